import type { Sentence } from '@lockstep/sentences';
import { formatMs } from '../text/index.ts';
import { cut, MAX_NAME } from '../trace/bounded.ts';
import type { Received, Returned, Sent } from '../trace/record.ts';
import { listNodes } from './facts.ts';
import { quote, shapeOf } from './values.ts';
import { say } from './words.ts';
import { largestFirst } from './shares.ts';

/** A call that was sent less than this long ago may simply be in flight. */
export const IN_FLIGHT_MS = 500;

/** A message that took longer than this counts as delayed. */
const DELAYED_MS = 100;

/** Returns a call's method with its scope, as the timeline shows it. */
export function methodOf({ scope, method }: Sent): string {
  return cut(scope === '' ? method : `${scope}.${method}`, MAX_NAME);
}

/** Describes a call and how it ended, as a sentence. */
export function describeCall(call: Sent): Sentence {
  const { node: from, to, atMs } = call;
  return say('call', { at: formatMs(atMs), from, to, request: requestOf(call), outcome: outcomeOf(call) });
}

/** Describes the message that a node was handling when it did something, and how old the message was. */
export function describeMessage(message: Received | Returned): Sentence {
  const { call, node, atMs } = message;
  const ageMs = atMs - call.atMs;
  const age = ageMs > DELAYED_MS ? say('sent earlier', { age: formatMs(ageMs) }) : '';
  const values = { node, request: requestOf(call), age };
  if (message.kind === 'returned')
    return say('handling a reply', { ...values, from: call.to, reply: quote(message.reply.value) });
  return say(call.received === message ? 'handling a request' : 'handling a duplicate', {
    ...values,
    from: call.node,
  });
}

/** Returns the calls since `fromMs`, without the latest ones that may simply be in flight at `toMs`. */
export function settledCalls(calls: readonly Sent[], fromMs: number, toMs: number): Sent[] {
  return calls.filter(
    ({ atMs, reply }) => atMs >= fromMs && (reply !== undefined || atMs < toMs - IN_FLIGHT_MS),
  );
}

/** Groups calls by method and by the kind of their outcome, most frequent first. */
export function kindsOfCalls(calls: readonly Sent[]): [Sent, ...Sent[]][] {
  const endOf = ({ received, reply }: Sent): string | boolean =>
    reply === undefined ? received === undefined : (reply.error ?? shapeOf(reply.value));
  return largestFirst(calls, (call) => `${methodOf(call)} ${endOf(call)}`);
}

/** Describes one of the groups of {@link kindsOfCalls}, and quotes its last call. */
export function describeCalls(calls: readonly [Sent, ...Sent[]]): Sentence {
  const [first] = calls;
  if (calls.length === 1) return describeCall(first);
  const last = calls.findLast(({ returned }) => returned !== undefined) ?? calls.at(-1) ?? first;
  const [from, to] = [listNodes(calls.map(({ node }) => node)), listNodes(calls.map((call) => call.to))];
  const values = { from, to, count: calls.length, since: formatMs(first.atMs), method: methodOf(first) };
  return last.received === undefined
    ? say('calls lost', values)
    : say('calls alike', {
        ...values,
        at: formatMs(last.atMs),
        request: quote(last.value),
        outcome: outcomeOf(last),
      });
}

/** Returns a call's method and argument. */
export function requestOf(call: Sent, characters?: number): string {
  return call.value === undefined ? methodOf(call) : `${methodOf(call)} ${quote(call.value, characters)}`;
}

function outcomeOf({ received, reply, returned, to }: Sent): Sentence {
  if (reply === undefined) return say(received === undefined ? 'not arrived' : 'not answered', { to });
  const values = { to, reply: quote(reply.value) };
  if (reply.error !== undefined) return say('failed', values);
  return say(
    returned === undefined ? 'reply not arrived' : returned.isInTime ? 'answered' : 'answered late',
    values,
  );
}
