/* Profiles disk writes and disk space. */
import { sizeOf } from '@lockstep/api';
import type { FailedRun, Finding } from '../../suite/explainer.ts';
import type { Amount } from '../../suite/verdict.ts';
import { formatMs } from '../../text/index.ts';
import { cut } from '../../trace/bounded.ts';
import { OMITTED, type Wrote } from '../../trace/record.ts';
import { factsOf, leadOf } from '../facts.ts';
import { describeBatch, stepOf } from '../follow/step.ts';
import { FOLLOW } from '../follow/words.ts';
import { kindsOfKeys, largestFirst, largestPart, MAX_KEY, sumOf } from '../shares.ts';
import { fingerprint } from '../store/data.ts';
import { tabulate, totalOf, type Row, type Scope } from './table.ts';
import { say } from './words.ts';

/** A test may count a value's bytes without its key, so its figure can differ from ours by this fraction. */
const TOLERANCE = 0.15;

/** Profiles these writes. A write is a repeat if it changes nothing. */
export function profileWrites(run: FailedRun<unknown>, scope: Scope, writes: readonly Wrote[]): Finding {
  const stored = new Map<string, unknown>();
  const idle = new Set(
    factsOf(run, 'wrote').filter(({ node, entries, lostMs }) => {
      const isSame = ([key, value]: Wrote['entries'][number]): boolean =>
        value !== OMITTED && fingerprint(stored.get(`${node} ${key}`)) === fingerprint(value);
      const isIdle = entries.every(isSame);
      if (lostMs === undefined) for (const [key, value] of entries) stored.set(`${node} ${key}`, value);
      return isIdle;
    }),
  );
  const kindOf = kindsOfKeys(writes.flatMap(({ entries }) => entries.map(([key]) => key)));
  const keysOf = ({ entries }: Wrote): string =>
    [...new Set(entries.map(([key]) => kindOf(key)))].sort().join(' + ');
  const rows = largestFirst(writes, (write) => [keysOf(write), write.lines?.[0]?.id].join()).map((same) => {
    const costs = same.map(({ atMs, event }) => ({ atMs, event, amount: 1 }));
    const repeats = same.filter((write) => idle.has(write)).length;
    return { what: keysOf(same[0]), line: same[0].lines?.[0], count: same.length, costs, repeats, same };
  });
  const row = rows.find(({ repeats }) => 4 * repeats >= writes.length) ?? rows[0];
  const [own] = largestFirst(row?.same ?? [], ({ node }) => node);
  if (row === undefined || own === undefined) return {};
  const write = own[own.length >> 1] ?? own[0];
  const time = formatMs((own.at(-1)?.atMs ?? 0) - own[0].atMs);
  const what =
    2 * row.repeats >= row.count
      ? say('unchanged', { keys: row.what, count: row.count, repeats: row.repeats })
      : say('writes', { keys: row.what, count: own.length, node: write.node, time });
  return { evidence: [tabulate(run, scope, rows, what), stepOf(run, write, describeBatch(write))] };
}

/** Profiles the fullest of the disks that the test has just measured. */
export function profileSpace(run: FailedRun<unknown>): Finding[] {
  const { unit, measured = 0, limit } = leadOf<Amount>(run, 'amount') ?? {};
  if (unit !== 'disk') return [];
  const readings = factsOf(run, 'measured').filter(({ what }) => what === 'disk');
  const read = readings.filter(({ atMs }) => atMs === run.endMs);
  const stored = [...run.disks]
    .filter(([node]) => read.length === 0 || read.some((one) => one.node === node))
    .flatMap(([node, disk]) =>
      [...disk].map(([key, value]) => ({ node, key, value, bytes: bytesOf(key, value) })),
    )
    .sort((a, b) => b.bytes - a.bytes);
  const weigh = ({ bytes }: { readonly bytes: number }): number => bytes;
  const disks = largestFirst(stored, ({ node }) => node, weigh);
  const [fullest] = disks;
  if (fullest === undefined) return [];
  const [{ node }] = fullest;
  const kindOf = kindsOfKeys(fullest.map(({ key }) => key));
  const sizes = new Map<string, number>();
  const changes = factsOf(run, 'wrote')
    .filter((write) => write.node === node && write.durableMs !== undefined)
    .flatMap((write) =>
      write.entries.map(([key, value]) => {
        const bytes = value === OMITTED ? write.bytes / write.entries.length : bytesOf(key, value);
        const amount = bytes - (sizes.get(key) ?? 0);
        sizes.set(key, bytes);
        return { atMs: write.durableMs ?? 0, amount, write, key, value, kind: kindOf(key) };
      }),
    );
  const rows = largestFirst(fullest, ({ key }) => kindOf(key), weigh).map((same) => {
    const what = kindOf(same[0].key);
    const costs = changes.filter(({ kind }) => kind === what);
    const last = costs.findLast(({ key }) => key === same[0].key)?.write;
    return { what, line: last?.lines?.[0], count: same.length, costs, same, last };
  });
  const isMeasured = (bytes: number): boolean => Math.abs(bytes - measured) <= TOLERANCE * bytes;
  const whole = isMeasured(sumOf(fullest, weigh)) ? rows[0] : rows.find((one) => isMeasured(totalOf(one)));
  // If the figure is no size that we see, it may be the growth since an earlier reading. A large key is then innocent.
  const sinceMs = readings.findLast(({ atMs }) => whole === undefined && atMs < run.endMs)?.atMs ?? -1;
  const growthOf = ({ costs }: Row): number =>
    sumOf(costs, ({ atMs, amount }) => (atMs > sinceMs ? amount : 0));
  const row = whole ?? rows.toSorted((a, b) => growthOf(b) - growthOf(a))[0];
  if (row === undefined) return [];
  const [{ key, value, bytes }] = row.same;
  const before = row.costs.findLast((one) => one.key === key && one.atMs <= sinceMs)?.value;
  const first = before === OMITTED ? 0 : bytesOf(key, before);
  const hasGrown = first > 0 && first < bytes;
  const deleted = row.costs.filter((one) => one.value === undefined).length;
  const part = largestPart(value, hasGrown ? before : undefined);
  const values = { node, key: cut(key, MAX_KEY), count: row.count, deleted, first, bytes, part };
  const what = say(row.count > 1 ? 'many keys' : hasGrown ? 'key grew' : 'one key', values);
  const nodes = disks.map((own) => FOLLOW.say('of a node', { node: own[0].node, amount: sumOf(own, weigh) }));
  const evidence = [
    tabulate(run, { unit, fromMs: 0, limit: whole && limit }, rows, what),
    row.last && stepOf(run, row.last, describeBatch(row.last)),
    disks.length > 1 && say('by node', { nodes: nodes.slice(0, 6) }),
  ];
  // The measurement took an instant, so the timeline doesn't need the latest calls.
  return [{ evidence, events: [{ atMs: run.endMs }, { atMs: run.endMs }] }];
}

function bytesOf(key: string, value: unknown): number {
  return value === undefined ? 0 : sizeOf(key) + sizeOf(value);
}
