/*
 * Compares what a crash left on a server's disk with what the server made of it. Say that a server writes `log/7` and
 * `log/8` at the same time, and the crash keeps only `log/8`. Whatever fails later, the gap is the place to look.
 */
import type { NodeId } from '@lockstep/api';
import { describeWrite, factsOf, observationsOf, quote } from '@lockstep/test-harness/explain';
import type { Finding, Stamp, DiskWriteFact } from '@lockstep/test-harness/explain';
import type { LogRun } from '../src/leads.ts';
import { changesAt } from './restarts.ts';
import { say } from './words.ts';

/** How many unread keys a report names. */
const MAX_KEYS = 3;

/** The durable keys, each with the write that set it. */
type Disk = ReadonlyMap<string, DiskWriteFact>;

/** A server's latest restart. */
interface Restart {
  readonly crash: Stamp;
  readonly boot: Stamp;
  readonly disk: Disk;
  /** The writes that the crash discarded. */
  readonly lost: readonly DiskWriteFact[];
}

/** Finds a server that restarted with a gap in its log, or without reading all of its state. */
export function badRecovery(run: LogRun): Finding[] {
  const { kind, node: failing } = run.violation;
  if (kind === 'budget') return [];
  const failingFirst = run.servers.toSorted((a, b) => Number(b === failing) - Number(a === failing));
  const findings: Finding[] = [];
  for (const node of failingFirst) {
    const restart = latestRestart(run, node);
    if (restart !== undefined) findings.push(...gapInLog(run, restart), ...unreadState(run, restart));
  }
  // One is enough, and a proven mistake beats a suspicion.
  const proven = findings.find(({ wrong }) => wrong !== undefined);
  return proven === undefined ? findings.slice(0, 1) : [proven];
}

function latestRestart(run: LogRun, node: NodeId): Restart | undefined {
  const boot = factsOf(run, 'boot').findLast((fact) => fact.node === node);
  if (boot === undefined) return undefined;
  const crash = factsOf(run, 'crash').findLast((fact) => fact.node === node && fact.atMs <= boot.atMs);
  if (crash === undefined) return undefined;
  const writes = factsOf(run, 'wrote').filter((write) => write.node === node);
  const durable = writes.filter(({ durableMs = Infinity }) => durableMs <= crash.atMs);
  const lost = writes.filter(({ lostMs }) => lostMs === crash.atMs);
  return { crash, boot, disk: diskAfter(durable), lost };
}

function diskAfter(writes: readonly DiskWriteFact[]): Disk {
  const disk = new Map<string, DiskWriteFact>();
  for (const write of writes) {
    for (const [key, value] of write.entries) {
      if (value === undefined) disk.delete(key);
      else disk.set(key, write);
    }
  }
  return disk;
}

/** Finds a lost write of one entry, although a later entry survived the crash. */
function gapInLog(run: LogRun, { crash, boot, disk, lost }: Restart): Finding[] {
  const { node } = crash;
  // Paxos allows gaps.
  if (run.settings['keepsLog'] === false) return [];
  // A server may drop whatever follows a gap, and only `inspect()` shows that it didn't.
  const recovered = observationsOf(run, 'inspected').find(
    (state) => state.node === node && state.atMs >= boot.atMs,
  );
  if (recovered === undefined) return [];

  for (const lostWrite of lost) {
    for (const [lostKey, value] of lostWrite.entries) {
      if (value === undefined || disk.has(lostKey)) continue;
      const kept = findLaterEntry(disk, lostKey);
      if (kept === undefined || recovered.seen.lastIndex <= splitKey(lostKey).index) continue;
      const summary = say('left a gap', { node, lost: quote(lostKey), kept: quote(kept.key) });
      const evidence = [lostWrite, kept.write].map((at) => ({ at, sentence: describeWrite(at) }));
      const wrong = { title: 'overlapping writes leave a gap', at: crash };
      return [{ summary, evidence, rule: say('rule of writes', {}), wrong }];
    }
  }
  return [];
}

function findLaterEntry(disk: Disk, lostKey: string): { key: string; write: DiskWriteFact } | undefined {
  const lost = splitKey(lostKey);
  for (const [key, write] of disk) {
    const { stem, index } = splitKey(key);
    if (stem === lost.stem && index > lost.index) return { key, write };
  }
  return undefined;
}

/** Splits `log/12` into `log/` and 12. A key without a number gets NaN, which is neither before nor after another. */
function splitKey(key: string): { stem: string; index: number } {
  const digits = /\d{1,16}$/.exec(key);
  if (digits === null) return { stem: key, index: Number.NaN };
  return { stem: key.slice(0, digits.index), index: Number(digits[0]) };
}

/** Finds keys that a server saved, but didn't read after its restart. */
function unreadState(run: LogRun, { crash, boot, disk, lost }: Restart): Finding[] {
  const { node } = boot;
  const unread = unreadKeys(run, boot, disk);
  // A server that hasn't reported its status yet may still be reading.
  const hasBooted = observationsOf(run, 'status').some((status) => isSinceBoot(status, boot));
  if (unread.length === 0 || !hasBooted) return [];
  const changes = changesAt(run, boot);
  // If the server came back with the same state, it didn't need those keys.
  if (changes?.length === 0) return [];

  const keys = unread.slice(0, MAX_KEYS).map((key) => quote(key));
  if (unread.length > MAX_KEYS) keys.push('…');
  const summary = say('unread', { node, keys });
  const restart = changes && { at: boot, sentence: say('booted with changes', { node, changes }) };
  // A lost write could explain the changes too.
  const isProven = changes !== undefined && lost.length === 0;
  if (!isProven) return [{ evidence: [restart, summary], events: [crash] }];
  const wrong = { title: 'saved state not read back', at: boot };
  return [{ summary, evidence: [restart], events: [crash], wrong }];
}

function unreadKeys(run: LogRun, boot: Stamp, disk: Disk): string[] {
  const reads = factsOf(run, 'read').filter((read) => isSinceBoot(read, boot));
  // A server that reads some entries of a log may have a reason to skip the others.
  const stems = new Set(reads.map(({ key }) => splitKey(key).stem));
  const prefixes = reads.filter(({ isPrefix }) => isPrefix).map(({ key }) => key);
  const wasRead = (key: string): boolean =>
    stems.has(splitKey(key).stem) || prefixes.some((prefix) => key.startsWith(prefix));
  return [...disk.keys()].filter((key) => !wasRead(key));
}

function isSinceBoot(fact: Stamp, boot: Stamp): boolean {
  return fact.node === boot.node && fact.atMs >= boot.atMs;
}
