import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Lead } from '../leads.ts';
import { formatMs } from '../../text/index.ts';
import type { Exchange } from '../call-history.ts';
import { describeKeys, type Finding } from '../disk-history.ts';
import { groupBy, NAMED_PARTS } from '../footprint.ts';
import type { Records, Role } from '../records.ts';
import { describeStartingOver } from '../retries.ts';
import { describeTimed, kindsOf } from '../stall.ts';
import { describeTimers } from '../timers.ts';
import { say } from '../words.ts';
import { explainIgnoredTerm } from './leaderless.ts';
import { explainTrigger, findingOf, joined } from './messages.ts';
import { describeOutage, emptyFieldOf } from './outage.ts';
import { Roles } from './roles.ts';

type Lag = Lead & { readonly kind: 'behind' };

/** A call must repeat this many times before we treat it as a loop. */
const MIN_REPEATS = 10;

/** A write with this many keys may have been cut short by a limit. */
const MANY_KEYS = 100;

/** A call that was sent less than this long ago may still be in flight. */
const IN_FLIGHT_MS = 500;

/** Explains why a server of a replicated log stays behind: what its disk lacks, and what it has been sent. */
export function explainLaggard(records: Records, lead: Lag, nowMs: number): Finding | undefined {
  const { exchanges } = records.calls;
  const { node, sinceMs } = lead;
  const received = exchanges.filter(
    ({ to, sentMs, reply }) => to === node && sentMs >= sinceMs && reply !== undefined,
  );
  const cutShort = describeCutShort(records, lead);
  // The calls and the leader's disk would only show the consequences of that write.
  if (cutShort !== undefined) return findingOf(cutShort);
  const isLacking = records.disks.holds(node, lead.entries.slice(-1)).includes(false);
  return joined([
    findingOf([describeOutage(exchanges, lead)]),
    explainDisk(records, lead),
    explainIgnoredTerm(records, sinceMs),
    findingOf([describeStartingOver(received) ?? describeLoop(received, isLacking)]),
    explainLastCalls(records, lead, nowMs),
  ]);
}

/** Reports that a server lost an entry in a restart, because a large write ended just before that entry. */
function describeCutShort({ disks }: Records, lead: Lag): Sentence[] | undefined {
  const {
    node,
    first: index,
    entries: [text],
    previous,
    appliedBefore = 0,
  } = lead;
  if (text === undefined || previous === undefined || index > appliedBefore) return undefined;
  const { write } = disks.copyOn(node, Infinity, previous) ?? {};
  if (write === undefined || write.entries.length < MANY_KEYS) return undefined;
  if (disks.movesOf(text).some((move) => move.write.node === node)) return undefined;
  const values = { node, index, at: formatMs(write.atMs), what: describeKeys(write) };
  return [say('applied, never written', values), say('large write ended', values)];
}

/** Finds the first of the awaited entries that isn't on the server's disk, and what happened to it. */
function explainDisk({ calls, disks, crashes }: Records, lead: Lag): Finding | undefined {
  const { node, first, entries, appliedBefore = 0 } = lead;
  const isStored = disks.holds(node, entries);
  const position = isStored.indexOf(false);
  const text = entries[position];
  if (text === undefined) {
    const index = first + entries.length - 1;
    const stored = entries.length === 0 ? undefined : say('has the entries', { node, index });
    return joined([
      findingOf([stored]),
      explainLeaderDisk({ calls, disks }, lead, index, entries.at(-1), true),
    ]);
  }
  // If no disk has ever shown the entry, the implementation may use an encoding of its own.
  if (!disks.wasStored(text)) return undefined;
  const index = first + position;
  const last = first + isStored.lastIndexOf(true);
  const lacks =
    last > index ? say('has a hole', { node, index, last }) : say('lacks the entry', { node, index });
  const drop = disks.lastDrop(node, text);
  if (drop !== undefined) {
    const dropped = findingOf([lacks, say('dropped the entry', { write: drop.description })]);
    const crash = crashes.find(
      (one) => one.node === node && one.atMs >= drop.atMs && one.atMs < drop.atMs + IN_FLIGHT_MS,
    );
    const interrupted = crash && findingOf([disks.describeCrash(node, crash.atMs)]);
    return joined([dropped, explainTrigger(calls.exchanges, node, drop.atMs), interrupted]);
  }
  const unwritten = index <= appliedBefore ? say('applied, never written', { node, index }) : undefined;
  return joined([findingOf([lacks, unwritten]), explainLeaderDisk({ calls, disks }, lead, index, text)]);
}

/**
 * Reports that the leader's own disk lacks an entry, unless a snapshot has replaced the entry. A leader may send an
 * entry before it has written it, so a missing write counts only if the leader's disk is the only suspect.
 */
function explainLeaderDisk(
  { calls, disks }: Pick<Records, 'calls' | 'disks'>,
  { leader }: Lag,
  index: number,
  text: string | undefined,
  isOnlySuspect = false,
): Finding | undefined {
  if (leader === undefined || text === undefined || index <= leader.snapshotIndex) return undefined;
  const { node } = leader;
  if (disks.copyOn(node, Infinity, text) !== undefined) return undefined;
  const lacks = say('leader lacks the entry', { node, index });
  const drop = disks.lastDrop(node, text);
  if (drop === undefined)
    return isOnlySuspect ? findingOf([lacks, disks.describeLastWrite(node)]) : undefined;
  const dropped = findingOf([lacks, say('dropped the entry', { write: drop.description })]);
  return joined([dropped, explainTrigger(calls.exchanges, node, drop.atMs)]);
}

/** Describes a server's pending timers, and the last call of each kind that it was sent. */
function explainLastCalls(
  { calls: { exchanges }, timers, roles }: Records,
  { node, sinceMs, leader }: Lag,
  nowMs: number,
): Finding | undefined {
  const halfwayMs = (sinceMs + nowMs) / 2;
  const sent = exchanges.filter(
    ({ to, sentMs }) => to === node && sentMs >= sinceMs && sentMs <= nowMs - IN_FLIGHT_MS,
  );
  // Calls from the first half of the wait, such as an election's, don't explain why the server is still stuck. Lost
  // calls matter only if none arrived.
  const late = sent.filter(({ sentMs }) => sentMs >= halfwayMs);
  const arrived = late.filter(({ arrivalsMs }) => arrivalsMs.length > 0);
  const parts = kindsOf([arrived, late].find((calls) => calls.length > 0) ?? sent)
    .flatMap((kind) => kind.slice(-1))
    .sort((a, b) => a.sentMs - b.sentMs)
    .slice(-NAMED_PARTS)
    .map(describeTimed);
  const finding = findingOf([
    describeTimers(timers, exchanges, { sinceMs: halfwayMs, waiting: [node] }),
    leader && describeDiscontinued(exchanges, new Roles(roles).at(leader.node), node, late),
    parts.length === 0
      ? undefined
      : say('last calls during', { node, from: formatMs(sinceMs), to: formatMs(nowMs), parts }),
  ]);
  // The timeline ends at the last event that we mention, so an early call would hide the rest of the wait.
  const events = arrived.slice(-1).map(({ arrivalsMs: [atMs = 0] }) => ({ node, atMs }));
  return finding && { ...finding, events };
}

/** Describes the last call of a kind that the leader no longer sends to a server, such as a snapshot. */
function describeDiscontinued(
  exchanges: readonly Exchange[],
  leader: Role | undefined,
  node: NodeId,
  late: readonly Exchange[],
): Sentence | undefined {
  const methods = new Set(late.map(({ method }) => method));
  const last = exchanges.findLast(
    ({ from, to, method, sentMs }) =>
      from === leader?.node && to === node && sentMs > leader.atMs && !methods.has(method),
  );
  if (last === undefined || late.length === 0) return undefined;
  return say('discontinued', { to: node, method: last.method, call: describeTimed(last) });
}

/** Describes the most frequent call to a server, if it never changes or if one of its fields only counts down. */
function describeLoop(received: readonly Exchange[], isLacking: boolean): Sentence | undefined {
  const links = groupBy(received, ({ from, method }) => `${from} ${method}`);
  const [calls = []] = links.sort((a, b) => b.length - a.length);
  const [first] = calls;
  if (first === undefined || calls.length < MIN_REPEATS) return undefined;
  const { from, to, method } = first;
  const values = { from, to, method, count: calls.length };
  for (const [, field = ''] of first.request.matchAll(/(\w+): \d+(?=[,}])/g)) {
    const pattern = new RegExp(`\\b${field}: (\\d+)`);
    const series = calls.map(({ request }) => Number(pattern.exec(request)?.[1]));
    const [start = 0, end = 0] = [series[0], series.at(-1)];
    if (new Set(series).size >= MIN_REPEATS && series.every((value, i) => value <= (series[i - 1] ?? value)))
      return say('counting down', { ...values, field, start, end });
  }
  const last = calls.at(-1);
  const since = calls.findLastIndex(({ reply }) => reply?.text !== last?.reply?.text) + 1;
  const count = calls.length - since;
  if (count < MIN_REPEATS) return undefined;
  const same = say('same reply', { ...values, count, at: formatMs(calls[since]?.sentMs ?? 0) });
  const field = isLacking ? emptyFieldOf(calls.slice(since)) : undefined;
  return field === undefined ? same : say('sentences', { parts: [same, say('always empty', { field })] });
}
