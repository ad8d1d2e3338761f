import type { Sentence } from '@lockstep/sentences';
import type { FailedRun, Finding } from '../../suite/explainer.ts';
import type { Stall } from '../../suite/verdict.ts';
import { formatMs } from '../../text/index.ts';
import { groupBy } from '../../trace/group-by.ts';
import type { Sent, Wait } from '../../trace/record.ts';
import { methodOf, requestOf } from '../calls.ts';
import { factsOf, leadOf, listNodes, perRun, roleAt } from '../facts.ts';
import { outagesOf, type Outage } from '../outages.ts';
import { quote } from '../values.ts';
import { say } from '../words.ts';

/** Similar waits, and the time that they took together. */
export interface Share {
  readonly waits: readonly [Wait, ...Wait[]];
  readonly ms: number;
}

/** What became of a call's messages. */
type Fate = 'answered' | 'late' | 'no reply' | 'reply missing' | 'request missing' | 'request late';

/** How many characters of a message a row quotes. */
const MAX_QUOTED = 70;

/** A timeout this long stands for none, in ms. */
const NO_TIMEOUT_MS = 1e7;

/** A working link is rarely silent for this long, in ms. */
const UNUSED_MS = 500;

/** Returns what became of a call's messages. */
export function fateOf({ received, reply, returned, deadlineMs }: Sent): Fate {
  if (returned !== undefined) return returned.isInTime ? 'answered' : 'late';
  if (received === undefined) return 'request missing';
  if (received.atMs > deadlineMs) return 'request late';
  return reply === undefined ? 'no reply' : 'reply missing';
}

/** Returns a key that is equal for waits that one row can describe. */
export function kindOfWait({ kind, name, call, lines, error }: Wait): string {
  const fate = kind === 'call' && call !== undefined ? fateOf(call) : '';
  // Unrelated code often waits in the same helper.
  const place = lines.slice(0, kind === 'await' || kind === 'blocked' ? 2 : 1).map((line) => line.name);
  return [kind, call === undefined ? name : methodOf(call), fate, place, error !== undefined].join();
}

/** Names the outage that stopped a call's request or reply, if there was one. */
export function faultOf(run: FailedRun<unknown>, call: Sent): Sentence | undefined {
  const outage = outageOf(run, call);
  return outage && say(`fault/${outage.kind}`, { node: call.reply === undefined ? call.to : call.node });
}

/** Maps each call to the time of the next one on its link. */
const nextCalls = perRun((run) => {
  const links = groupBy(factsOf(run, 'sent'), ({ node, to }) => `${node} ${to}`);
  return new Map(links.flatMap((calls) => calls.map((call, i) => [call, calls[i + 1]?.atMs ?? Infinity])));
});

/** If a lost call kept its link unused long after an outage, returns when that outage ended. */
export function unusedSince(run: FailedRun<unknown>, wait: Wait): number | undefined {
  const { kind, call, atMs } = wait;
  const endMs = atMs + lengthOf(run, wait);
  if (kind !== 'call' || call === undefined || (nextCalls(run).get(call) ?? 0) < endMs) return undefined;
  // A candidate that has lost, or a leader that has stepped down, has nothing more to send.
  if (roleAt(run, call.node, endMs)?.isLeader === false) return undefined;
  const { toMs = Infinity } = outageOf(run, call) ?? {};
  return endMs - toMs >= UNUSED_MS ? toMs : undefined;
}

function outageOf(run: FailedRun<unknown>, call: Sent): Outage | undefined {
  const { reply, received } = call;
  if (fateOf(call) === 'answered') return undefined;
  const [from, to] = reply === undefined ? [call.node, call.to] : [call.to, call.node];
  const { atMs } = reply ?? received ?? call;
  const isHandling = received !== undefined && reply === undefined;
  return outagesOf(run).find(({ kind, node, peer, fromMs, toMs }) => {
    if (toMs <= atMs || fromMs > (isHandling ? call.deadlineMs : atMs)) return false;
    return kind === 'cut' ? !isHandling && node === from && peer === to : node === to;
  });
}

/**
 * Describes a share as one row, by its longest wait on a node that the test was waiting for.
 *
 * @param endedBy the wait that each event ended.
 */
export function describeShare(
  run: FailedRun<unknown>,
  { waits, ms }: Share,
  endedBy: ReadonlyMap<number, Wait>,
): Finding {
  const awaited = waits.filter(({ node }) => leadOf<Stall>(run, 'stall')?.waiting?.includes(node));
  const wait = (awaited.length > 0 ? awaited : waits).reduce((most, one) =>
    lengthOf(run, one) >= lengthOf(run, most) ? one : most,
  );
  const others = listNodes(waits.map(({ node }) => node)).filter((node) => node !== wait.node);
  const [line, ...callers] = wait.lines;
  // One of a goroutine's callers may hold the lock.
  const caller = callers
    .slice(0, wait.kind === 'blocked' ? undefined : 1)
    .map(({ name }) => name)
    .join(', ');
  const [unusedMs, rivals] = [unusedSince(run, wait), [...new Set(wait.rivals?.map(({ name }) => name))]];
  const similar = { count: waits.length, nodes: others };
  const parts = [
    describeWait(run, wait, endedBy.get(wait.cause)),
    ...(unusedMs === undefined
      ? []
      : [say('link unused', { node: wait.node, to: wait.call?.to ?? '', at: formatMs(unusedMs) })]),
    ...(rivals.length === 0 ? [] : [say('woke together', { lines: rivals })]),
    ...(waits.length === 1 ? [] : [say(others.length === 0 ? 'so many' : 'so many, elsewhere', similar)]),
  ];
  const frame = line && (caller === '' ? line.name : say('called from', { line: line.name, caller }));
  // The terminal quotes the lines with these ids.
  const values = {
    time: formatMs(ms),
    parts,
    place: frame === undefined ? '' : say('place', { frame }),
    line: line?.id ?? 0,
    caller: callers[0]?.id ?? 0,
    kind: wait.kind,
  };
  return { sentence: say('wait', values) };
}

/** Returns how long a wait took, or has taken so far. */
export function lengthOf({ endMs }: FailedRun<unknown>, { atMs, ended }: Wait): number {
  return (ended?.atMs ?? endMs) - atMs;
}

function describeWait(run: FailedRun<unknown>, wait: Wait, before: Wait | undefined): Sentence {
  const { kind, node, name = '', call, ended, error, ms = 0 } = wait;
  const values = { node, name, at: formatMs(wait.atMs) };
  if (call !== undefined) return describeCall(run, wait, call);
  if (wait.on !== undefined) {
    const blocked = { ...values, what: say(`on/${wait.on}`, {}), time: formatMs(lengthOf(run, wait)) };
    if (wait.isNil === true) return say('wait/nil', blocked);
    return say(ended === undefined ? 'wait/blocked' : 'wait/resumed', {
      ...blocked,
      after: wait.on === 'sleep' ? describeCause(before) : '',
    });
  }
  if (kind === 'await') return say('wait/await', values);
  if (kind === 'disk') return say('wait/disk', values);
  if (error !== undefined) return say('wait/refused', { ...values, error });
  if (kind !== 'timer') return say(ended === undefined ? 'wait/open' : 'wait/device', values);
  const timer = { ...values, ms: Math.round(ms * 10) / 10, after: describeCause(before) };
  return say(ended === undefined ? 'wait/pending' : 'wait/timer', timer);
}

function describeCall(run: FailedRun<unknown>, wait: Wait, call: Sent): Sentence {
  const { node, to, atMs, deadlineMs, returned } = call;
  const values = { node, to, method: methodOf(call), at: formatMs(atMs) };
  if (wait.kind === 'request' || wait.kind === 'reply') return say(`wait/${wait.kind}`, values);
  const [fate, timeout] = [fateOf(call), formatMs(deadlineMs - atMs)];
  const open = deadlineMs - atMs < NO_TIMEOUT_MS ? 'open' : 'never';
  const end = wait.ended === undefined ? open : wait.ended.atMs < deadlineMs ? 'failed' : 'timeout';
  const reply = quote(call.reply?.value, MAX_QUOTED);
  return say('wait/call', {
    ...values,
    request: requestOf(call, MAX_QUOTED),
    fate: say(`fate/${fate}`, { to, reply, time: formatMs((returned?.atMs ?? atMs) - atMs) }),
    fault: faultOf(run, call) ?? '',
    end: fate === 'answered' ? '' : say(`end/${end}`, { timeout, time: formatMs(lengthOf(run, wait)) }),
  });
}

/** A timer is often a pause before a retry, so the result before it says why the node waits. */
function describeCause(before: Wait | undefined): Sentence | '' {
  const { kind, call, name = '', error } = before ?? {};
  if (kind === 'device') return say(error === undefined ? 'after/returned' : 'after/failed', { name });
  if (call === undefined || kind === 'request') return '';
  const values = { name: methodOf(call), to: call.to, reply: quote(call.reply?.value, MAX_QUOTED) };
  return say(kind === 'reply' ? 'after/reply' : 'after/failed', values);
}

/** Maps each event to the wait that it ended. A reply wins over its call, because it leads to the handler. */
export function byEnd(waits: readonly Wait[]): Map<number, Wait> {
  const ends = new Map<number, Wait>();
  for (const wait of waits) if (wait.ended !== undefined) ends.set(wait.ended.event, wait);
  return ends;
}
