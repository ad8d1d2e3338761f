import type { Sentence } from '@lockstep/sentences';
import { formatMs } from '../text/index.ts';
import { cut, MAX_NAME } from '../trace/bounded.ts';
import { MAX_PREVIEW } from '../trace/preview.ts';
import type { Line, Received, Returned, Sent } from '../trace/record.ts';
import { listNodes, type Facts } from './facts.ts';
import { say } from './follow/words.ts';
import { outagesOf, type Outage } from './outages.ts';
import { largestFirst, sumOf } from './shares.ts';
import { quoteBriefly, shapeOf } from './values.ts';
import { EXPLAIN } from './words.ts';

/** A call that was sent less than this long ago may simply be in flight. */
export const IN_FLIGHT_MS = 500;

/** A message that took longer than this counts as delayed. */
const DELAYED_MS = 100;

/** What became of a call's messages. */
type Fate = 'answered' | 'late' | 'no reply' | 'reply missing' | 'request missing' | 'request late';

/** Returns a call's method with its scope, as the timeline shows it. */
export function methodOf({ scope, method }: Sent): string {
  return cut(scope === '' ? method : `${scope}.${method}`, MAX_NAME);
}

/** Counts calls or other facts, including those that a flood's sample stands for. */
export function countOf(facts: Iterable<Pick<Sent, 'node' | 'weight'>>): number {
  return sumOf([...facts], ({ weight = 1 }) => weight);
}

/** Returns a call's method and argument. */
export function requestOf(call: Sent): string {
  return call.value === undefined ? methodOf(call) : `${methodOf(call)} ${quoteBriefly(call.value)}`;
}

/** Names a line and its callers, in parentheses. */
export function placeOf(lines: readonly Line[]): Sentence | '' {
  return lines.length === 0 ? '' : EXPLAIN.say('place', { frame: lines.map(({ name }) => name).join(' ← ') });
}

/** Returns what became of a call's messages. */
export function fateOf({ received, reply, returned, deadlineMs }: Sent): Fate {
  if (returned !== undefined) return returned.isInTime ? 'answered' : 'late';
  if (received === undefined) return 'request missing';
  if (received.atMs > deadlineMs) return 'request late';
  return reply === undefined ? 'no reply' : 'reply missing';
}

/** Returns the outage that stopped a call's request or reply, if there was one. */
export function outageOf(run: Facts, call: Sent): Outage | undefined {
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

/** Says how a call ended, with the line that replied. Given the run, it also names the fault in the call's way. */
export function outcomeOf(call: Sent, run?: Facts): Sentence {
  const outage = run && outageOf(run, call);
  const [line] = call.reply?.lines ?? [];
  const { error, value } = call.reply ?? {};
  return say(error === undefined ? fateOf(call) : 'failed', {
    reply:
      error !== undefined && typeof value === 'string'
        ? JSON.stringify(cut(value, MAX_PREVIEW))
        : quoteBriefly(value),
    place: line === undefined ? '' : say('from a line', { line: line.name }),
    fault: outage === undefined ? '' : EXPLAIN.say(`fault/${outage.kind}`, { node: outage.node }),
  });
}

/** Describes a call and how it ended, as a sentence. */
export function describeCall(call: Sent): Sentence {
  return describeKind(undefined, [call]);
}

/** Says how long ago a message's request was sent, if it was delayed. */
export function ageOf({ call, atMs }: Received | Returned): Sentence | '' {
  return atMs - call.atMs > DELAYED_MS ? say('age', { age: formatMs(atMs - call.atMs) }) : '';
}

/** Describes the message that a node was handling when it did something, and how old the message was. */
export function describeMessage(message: Received | Returned): Sentence {
  const { call, node } = message;
  const values = { node, request: requestOf(call), age: ageOf(message) };
  if (message.kind === 'returned')
    return say('handling a reply', { ...values, from: call.to, reply: quoteBriefly(message.reply.value) });
  const id = call.received === message ? 'handling a request' : 'handling a duplicate';
  return say(id, { ...values, from: call.node });
}

/** Returns the calls since `fromMs`, without the latest ones that may simply be in flight at `toMs`. */
export function settledCalls(calls: readonly Sent[], fromMs: number, toMs: number): Sent[] {
  return calls.filter(
    ({ atMs, reply }) => atMs >= fromMs && (reply !== undefined || atMs < toMs - IN_FLIGHT_MS),
  );
}

/** Returns a key that is equal for calls with the same method, line and kind of outcome. */
export function kindOfCall(call: Sent): string {
  const { lines, reply } = call;
  const answer = reply && [reply.error ?? shapeOf(reply.value), reply.lines?.[0]?.id];
  return [methodOf(call), lines?.[0]?.id, fateOf(call), answer].join();
}

/** Groups calls by method, line and the kind of their outcome, most frequent first. */
export function kindsOfCalls(calls: readonly Sent[]): [Sent, ...Sent[]][] {
  return largestFirst(calls, kindOfCall, ({ weight = 1 }) => weight);
}

/** Describes one of the groups of {@link kindsOfCalls}, and quotes its last request and reply. */
export function describeCalls(calls: readonly [Sent, ...Sent[]]): Sentence {
  const { value } = calls.slice(1).at(-1) ?? {};
  const notes = value === undefined ? [] : [say('last request', { request: quoteBriefly(value) })];
  return describeKind(undefined, calls, notes);
}

/** Like {@link describeCalls}, with the fault in the calls' way, and further notes. */
export function describeKind(
  run: Facts | undefined,
  calls: readonly [Sent, ...Sent[]],
  notes: readonly Sentence[] = [],
): Sentence {
  const last = calls.at(-1) ?? calls[0];
  const outcome = outcomeOf(last, run);
  if (calls.length === 1)
    return say('call', { from: last.node, to: last.to, request: requestOf(last), outcome, notes });
  const to = listNodes(calls.map((call) => call.to));
  const quoted = quoteBriefly(last.reply?.value);
  const areMixed =
    fateOf(last) === 'answered' && calls.some(({ reply }) => quoteBriefly(reply?.value) !== quoted);
  return say('calls', {
    from: sendersOf(calls),
    to: to.length > 5 ? [...to.slice(0, 4), '…'] : to,
    count: countOf(calls),
    method: methodOf(last),
    place: placeOf(last.lines?.slice(0, 1) ?? []),
    outcome,
    notes: [
      say('first call', { at: formatMs(calls[0].atMs) }),
      areMixed ? say('mixed replies', {}) : [],
      notes,
    ].flat(),
  });
}

/** Names the nodes behind most of these facts, each with its share if there are several. */
export function sendersOf(facts: readonly { readonly node: string }[]): (string | Sentence)[] {
  const groups = largestFirst(facts, ({ node }) => node);
  const named = groups
    .slice(0, 3)
    .map((same) =>
      groups.length > 1 ? say('of a node', { node: same[0].node, amount: countOf(same) }) : same[0].node,
    );
  return groups.length > 3 ? [...named, '…'] : named;
}
