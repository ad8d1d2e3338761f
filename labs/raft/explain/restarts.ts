import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import { describeWrite, factsOf, groupBy, observationsOf, restartOf } from '@lockstep/test-harness/explain';
import type { Evidence, Finding, Stamp } from '@lockstep/test-harness/explain';
import type { LogRun } from '../src/leads.ts';
import { say } from './words.ts';

/** The fields of `inspect()` that must survive a crash. */
const PERSISTENT = ['currentTerm', 'votedFor', 'lastIndex', 'lastIncludedIndex', 'lastIncludedTerm'] as const;

/** How many writes before a crash a report shows. */
const MAX_WRITES = 2;

/**
 * Describes the last restart in a period that changed a server's state, or else its last one. The writes before it
 * show whether the state was never written or never read back.
 */
export function describeRestart(run: LogRun, node: NodeId, fromMs = 0, toMs = Infinity): Evidence[] {
  const boots = factsOf(run, 'boot').filter(
    (one) => one.node === node && one.atMs > fromMs && one.atMs <= toMs,
  );
  const boot =
    boots.findLast((one) => (changesAt(run, one)?.length ?? 0) > 0) ?? restartOf(run, node, fromMs, toMs);
  if (boot === undefined) return [];
  const changes = changesAt(run, boot) ?? [];
  const isReady = observationsOf(run, 'status').some(
    (one) => one.node === node && one.atMs >= boot.atMs && one.atMs <= toMs,
  );
  const writes = factsOf(run, 'wrote').filter(
    (write) => write.node === node && write.atMs < boot.atMs && write.entries.length > 0,
  );
  const latest = groupBy(writes.toReversed(), ({ entries }) =>
    [...new Set(entries.map(([key]) => key.replace(/\d+/g, '')))].join(),
  );
  return [
    ...latest
      .slice(0, seemsIntact(run, node, boot.atMs) ? 0 : MAX_WRITES)
      .map(([at]) => ({ at, sentence: describeWrite(at) })),
    { at: boot, sentence: say(changes.length === 0 ? 'booted' : 'booted with changes', { node, changes }) },
    ...(isReady || toMs === Infinity ? [] : [{ at: { atMs: toMs }, sentence: say('booting', { node }) }]),
  ];
}

/** Describes the restart of a failing server that hasn't got back to what it had applied before it crashed. */
export function failedRecovery(run: LogRun): Finding[] {
  const { node = '', kind } = run.violation;
  const boot = restartOf(run, node);
  if (boot === undefined || kind === 'budget' || seemsIntact(run, node)) return [];
  const statuses = observationsOf(run, 'status').filter((one) => one.node === node);
  const before = statuses.findLast(({ atMs }) => atMs < boot.atMs)?.seen.applied ?? 0;
  const hasRecovered = statuses.some(
    ({ atMs, seen }) => atMs >= boot.atMs && atMs < run.endMs && seen.applied >= before,
  );
  return hasRecovered ? [] : [{ evidence: describeRestart(run, node, boot.atMs - 1) }];
}

/** True if `inspect()` showed the same state before and after a server's last restart up to `toMs`. */
export function seemsIntact(run: LogRun, node: NodeId, toMs = Infinity): boolean {
  const boot = restartOf(run, node, 0, toMs);
  return boot !== undefined && changesAt(run, boot)?.length === 0;
}

/** Compares `inspect()` before and after a restart. Returns `undefined` if either is unknown. */
export function changesAt(run: LogRun, { node, atMs }: Stamp): Sentence[] | undefined {
  const states = observationsOf(run, 'inspected').filter((one) => one.node === node);
  const [before, after] = [states.findLast((one) => one.atMs < atMs), states.find((one) => one.atMs >= atMs)];
  // A later term shows that the server has moved on since it read its state.
  if (before === undefined || after === undefined || after.seen.currentTerm > before.seen.currentTerm)
    return undefined;
  // Unless the algorithm keeps its log, a restarted server may show only the part that it knows to be chosen.
  const fields = PERSISTENT.filter((field) => field !== 'lastIndex' || run.settings['keepsLog'] !== false);
  return fields.flatMap((field) => {
    const [old, now] = [String(before.seen[field]), String(after.seen[field])];
    return old === now ? [] : [say('changed', { field, old, now })];
  });
}
