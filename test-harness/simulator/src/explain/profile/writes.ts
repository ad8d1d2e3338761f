/* Profiles disk writes. For example, a server persists its term on every heartbeat, although the term is unchanged. */
import type { Sentence } from '@lockstep/sentences';
import type { FailedRun, Finding } from '../../suite/explainer.ts';
import { formatMs } from '../../text/index.ts';
import { OMITTED, type DiskWriteFact } from '../../trace/record.ts';
import { factsOf } from '../facts.ts';
import { describeBatch, stepOf } from '../follow/step.ts';
import { kindsOfKeys, largestFirst } from '../shares.ts';
import { fingerprint } from '../store/data.ts';
import { tabulate, type Row, type Scope } from './table.ts';
import { say } from './words.ts';

/** The writes of the same kinds of keys from one line. */
interface WriteRow extends Row {
  readonly repeats: number;
  readonly writes: readonly DiskWriteFact[];
}

/** Profiles these writes. A write is a repeat if it changes nothing. */
export function profileWrites(
  run: FailedRun<unknown>,
  scope: Scope,
  writes: readonly DiskWriteFact[],
): Finding {
  const rows = rowsOf(writes, redundantWrites(run));
  // The largest row may be necessary work. A row with many redundant writes says more.
  const wasteful = rows.find(({ repeats }) => repeats >= writes.length / 4);
  const row = wasteful ?? rows[0];
  if (row === undefined) return {};
  const [ofBusiestNode] = largestFirst(row.writes, ({ node }) => node);
  if (ofBusiestNode === undefined) return {};

  const example = ofBusiestNode[Math.floor(ofBusiestNode.length / 2)] ?? ofBusiestNode[0];
  const table = tabulate(run, scope, rows, describeRow(row, ofBusiestNode));
  return { evidence: [table, stepOf(run, example, describeBatch(example))] };
}

/** Returns the run's writes that stored only what the disk already had. */
function redundantWrites(run: FailedRun<unknown>): Set<DiskWriteFact> {
  const stored = new Map<string, unknown>();
  const redundant = new Set<DiskWriteFact>();
  for (const write of factsOf(run, 'wrote')) {
    const { node, entries, lostMs } = write;
    const changesNothing = entries.every(([key, value]) => {
      const oldValue = stored.get(`${node} ${key}`);
      return value !== OMITTED && fingerprint(oldValue) === fingerprint(value);
    });
    if (changesNothing) redundant.add(write);
    // A write that a crash discarded has to be made again.
    if (lostMs !== undefined) continue;
    for (const [key, value] of entries) stored.set(`${node} ${key}`, value);
  }
  return redundant;
}

/** Groups writes by their keys and their line, largest group first. */
function rowsOf(writes: readonly DiskWriteFact[], redundant: ReadonlySet<DiskWriteFact>): WriteRow[] {
  const keysOf = ({ entries }: DiskWriteFact): string[] => entries.map(([key]) => key);
  const kindOf = kindsOfKeys(writes.flatMap(keysOf));
  const labelOf = (write: DiskWriteFact): string => {
    const kinds = new Set(keysOf(write).map(kindOf));
    return [...kinds].sort().join(' + ');
  };
  const groups = largestFirst(writes, (write) => [labelOf(write), write.lines?.[0]?.id].join());
  return groups.map((group) => ({
    what: labelOf(group[0]),
    line: group[0].lines?.[0],
    count: group.length,
    costs: group.map(({ atMs, event }) => ({ atMs, event, amount: 1 })),
    repeats: group.filter((write) => redundant.has(write)).length,
    writes: group,
  }));
}

/** Says that most of a row's writes were redundant, or else how often one node made them. */
function describeRow(
  { what: keys, count, repeats }: WriteRow,
  ofNode: readonly [DiskWriteFact, ...DiskWriteFact[]],
): Sentence {
  if (repeats >= count / 2) return say('unchanged', { keys, count, repeats });
  const [first] = ofNode;
  const last = ofNode.at(-1) ?? first;
  const time = formatMs(last.atMs - first.atMs);
  return say('writes', { keys, count: ofNode.length, node: first.node, time });
}
