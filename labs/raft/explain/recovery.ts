/* Compares what a crash left on a server's disk with what the server made of it. */
import { describeWrite, factsOf, observationsOf, quote } from '@lockstep/test-harness/explain';
import type { Finding, Stamp, Wrote } from '@lockstep/test-harness/explain';
import type { LogRun } from '../src/leads.ts';
import { changesAt } from './restarts.ts';
import { say } from './words.ts';

const MAX_KEYS = 3;

/** A server's latest restart. */
interface Restart {
  readonly crash: Stamp;
  readonly boot: Stamp;
  /** The keys that were durable at the boot, each with its write. */
  readonly disk: ReadonlyMap<string, Wrote>;
  /** The writes that the crash discarded. */
  readonly lost: readonly Wrote[];
}

/** Finds a server that restarted with a gap in its log, or without reading all of its state. */
export function badRecovery(run: LogRun): Finding[] {
  const { kind, node: failing } = run.violation;
  if (kind === 'budget') return [];
  const found = run.servers
    .toSorted((a, b) => Number(b === failing) - Number(a === failing))
    .flatMap((node) => latestRestart(run, node) ?? [])
    .flatMap((restart) => [...gapInLog(run, restart), ...unreadKeys(run, restart)]);
  return [...found.filter(({ wrong }) => wrong !== undefined), ...found].slice(0, 1);
}

function latestRestart(run: LogRun, node: string): Restart | undefined {
  const boot = factsOf(run, 'boot').findLast((one) => one.node === node);
  const crash = factsOf(run, 'crash').findLast((one) => one.node === node && one.atMs <= (boot?.atMs ?? 0));
  if (boot === undefined || crash === undefined) return undefined;
  const writes = factsOf(run, 'wrote').filter((one) => one.node === node);
  const disk = new Map<string, Wrote>();
  for (const write of writes.filter(({ durableMs = Infinity }) => durableMs <= crash.atMs))
    for (const [key, value] of write.entries)
      if (value === undefined) disk.delete(key);
      else disk.set(key, write);
  return { crash, boot, disk, lost: writes.filter(({ lostMs }) => lostMs === crash.atMs) };
}

function gapInLog(run: LogRun, { crash, boot, disk, lost }: Restart): Finding[] {
  const { node } = crash;
  // Paxos allows gaps.
  if (run.settings['keepsLog'] === false) return [];
  const after = observationsOf(run, 'inspected').find((one) => one.node === node && one.atMs >= boot.atMs);
  for (const write of lost)
    for (const [key, value] of write.entries) {
      const [family, index] = numbered(key);
      const isLater = ([other]: readonly [string, Wrote]): boolean =>
        numbered(other)[0] === family && numbered(other)[1] > index;
      const kept = value === undefined || disk.has(key) ? undefined : [...disk].find(isLater);
      // A server may drop whatever follows a gap, and only `inspect()` shows that it didn't.
      if (kept === undefined || after === undefined || after.seen.lastIndex <= index) continue;
      const summary = say('left a gap', { node, lost: quote(key), kept: quote(kept[0]) });
      const evidence = [write, kept[1]].map((at) => ({ at, sentence: describeWrite(at) }));
      const wrong = { title: 'overlapping writes leave a gap', at: crash };
      return [{ summary, evidence, rule: say('rule of writes', {}), wrong }];
    }
  return [];
}

/** Splits a key such as `log/12`. */
function numbered(key: string): [family: string, index: number] {
  const digits = /\d{1,16}$/.exec(key);
  return [key.slice(0, digits?.index), Number(digits?.[0])];
}

function unreadKeys(run: LogRun, { crash, boot, disk, lost }: Restart): Finding[] {
  const { node, atMs } = boot;
  const isSince = (one: Stamp): boolean => one.node === node && one.atMs >= atMs;
  const reads = factsOf(run, 'read').filter(isSince);
  // A server that reads some entries of a log may have a reason to skip the others.
  const families = new Set(reads.map(({ key }) => numbered(key)[0]));
  const prefixes = reads.filter(({ isPrefix }) => isPrefix);
  const unread = [...disk.keys()].filter(
    (name) => !families.has(numbered(name)[0]) && !prefixes.some(({ key }) => name.startsWith(key)),
  );
  const changes = changesAt(run, boot);
  if (unread.length === 0 || changes?.length === 0 || !observationsOf(run, 'status').some(isSince)) return [];
  const keys = [
    ...unread.slice(0, MAX_KEYS).map((key) => quote(key)),
    ...(unread.length > MAX_KEYS ? ['…'] : []),
  ];
  const summary = say('unread', { node, keys });
  const restart = changes && { at: boot, sentence: say('booted with changes', { node, changes }) };
  // A lost write could explain the changes too.
  if (changes === undefined || lost.length > 0) return [{ evidence: [restart, summary], events: [crash] }];
  const wrong = { title: 'saved state not read back', at: boot };
  return [{ summary, evidence: [restart], events: [crash], wrong }];
}
