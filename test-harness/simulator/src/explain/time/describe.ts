import type { Sentence } from '@lockstep/sentences';
import type { FailedRun, Finding } from '../../suite/explainer.ts';
import { formatMs } from '../../text/index.ts';
import type { Sent, Wait } from '../../trace/record.ts';
import { methodOf, requestOf } from '../calls.ts';
import { listNodes } from '../facts.ts';
import { outagesOf } from '../outages.ts';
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
  return [kind, call === undefined ? name : methodOf(call), fate, lines[0]?.name, error !== undefined].join();
}

/** Names the outage that stopped a call's request or reply, if there was one. */
export function faultOf(run: FailedRun<unknown>, call: Sent): Sentence | undefined {
  const { reply, received } = call;
  if (fateOf(call) === 'answered') return undefined;
  const [from, to] = reply === undefined ? [call.node, call.to] : [call.to, call.node];
  const { atMs } = reply ?? received ?? call;
  const isHandling = received !== undefined && reply === undefined;
  const outage = outagesOf(run).find(({ kind, node, peer, fromMs, toMs }) => {
    if (toMs <= atMs || fromMs > (isHandling ? call.deadlineMs : atMs)) return false;
    return kind === 'cut' ? !isHandling && node === from && peer === to : node === to;
  });
  return outage && say(`fault/${outage.kind}`, { node: to });
}

/**
 * Describes a share as one row, by its longest wait.
 *
 * @param endedBy the wait that each event ended.
 */
export function describeShare(
  run: FailedRun<unknown>,
  { waits, ms }: Share,
  endedBy: ReadonlyMap<number, Wait>,
): Finding {
  const wait = waits.reduce((most, one) => (lengthOf(run, one) >= lengthOf(run, most) ? one : most));
  const others = listNodes(waits.map(({ node }) => node)).filter((node) => node !== wait.node);
  const [line, caller] = wait.lines;
  const similar = { count: waits.length, nodes: others };
  const parts = [
    describeWait(run, wait, endedBy.get(wait.cause)),
    ...(waits.length === 1 ? [] : [say(others.length === 0 ? 'so many' : 'so many, elsewhere', similar)]),
  ];
  const frame =
    line && (caller === undefined ? line.name : say('called from', { line: line.name, caller: caller.name }));
  // The terminal quotes the line with this id.
  const values = {
    time: formatMs(ms),
    parts,
    place: frame === undefined ? '' : say('place', { frame }),
    line: line?.id ?? 0,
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
  const end = wait.ended === undefined ? 'open' : wait.ended.atMs < deadlineMs ? 'failed' : 'timeout';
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
