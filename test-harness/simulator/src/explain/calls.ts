/* Says what became of calls, as in `c1 sent get {key: "a"} to n2, but nothing arrived (the link was cut)`. */
import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import { formatMs } from '../text/index.ts';
import { cut, MAX_NAME } from '../trace/bounded.ts';
import { MAX_PREVIEW } from '../trace/preview.ts';
import type { Line, ReceivedFact, RepliedFact, ReturnedFact, SentFact } from '../trace/record.ts';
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

/** A row names this many senders, and this many receivers. */
const MAX_SENDERS = 3;
const MAX_RECEIVERS = 5;

/** What became of a call's messages. */
type Fate = 'answered' | 'late' | 'no reply' | 'reply missing' | 'request missing' | 'request late';

/** Returns a call's method with its scope, as the timeline shows it. */
export function methodOf({ scope, method }: SentFact): string {
  return cut(scope === '' ? method : `${scope}.${method}`, MAX_NAME);
}

/** Counts calls or other facts, including those that a flood's sample stands for. */
export function countOf(facts: Iterable<Pick<SentFact, 'node' | 'weight'>>): number {
  return sumOf([...facts], ({ weight = 1 }) => weight);
}

/** Returns a call's method and argument. */
export function requestOf(call: SentFact): string {
  return call.value === undefined ? methodOf(call) : `${methodOf(call)} ${quoteBriefly(call.value)}`;
}

/** Names a line and its callers, in parentheses. */
export function placeOf(lines: readonly Line[]): Sentence | '' {
  if (lines.length === 0) return '';
  const names = lines.map(({ name }) => name);
  return EXPLAIN.say('place', { frame: names.join(' ← ') });
}

/** Returns what became of a call's messages. */
export function messageOutcomeOf({ received, reply, returned, deadlineMs }: SentFact): Fate {
  if (returned !== undefined) return returned.isInTime ? 'answered' : 'late';
  if (received === undefined) return 'request missing';
  if (received.atMs > deadlineMs) return 'request late';
  return reply === undefined ? 'no reply' : 'reply missing';
}

/** Returns the outage that stopped a call's request or reply, if there was one. */
export function outageOf(run: Facts, call: SentFact): Outage | undefined {
  if (messageOutcomeOf(call) === 'answered') return undefined;
  const { node, to, reply, received } = call;
  if (reply !== undefined) return outageOnLink(run, to, node, reply.atMs);
  if (received === undefined) return outageOnLink(run, node, to, call.atMs);
  // The request has arrived, so links no longer matter. But its server may have stopped before it could reply.
  return outagesOf(run).find((outage) => {
    const stopsServer = outage.kind !== 'cut' && outage.node === to;
    return stopsServer && outage.toMs > received.atMs && outage.fromMs <= call.deadlineMs;
  });
}

/** Returns the outage that stopped a message which was sent at `atMs`. */
function outageOnLink(run: Facts, sender: NodeId, receiver: NodeId, atMs: number): Outage | undefined {
  return outagesOf(run).find(({ kind, node, peer, fromMs, toMs }) => {
    if (atMs < fromMs || atMs >= toMs) return false;
    if (kind === 'cut') return node === sender && peer === receiver;
    return node === receiver;
  });
}

/** Says how a call ended, with the line that replied. Given the run, it also names the fault in the call's way. */
export function outcomeOf(call: SentFact, run?: Facts): Sentence {
  const { reply } = call;
  const outage = run && outageOf(run, call);
  const line = reply?.lines?.[0];
  return say(reply?.error === undefined ? messageOutcomeOf(call) : 'failed', {
    reply: quoteReply(reply),
    place: line === undefined ? '' : say('from a line', { line: line.name }),
    fault: outage === undefined ? '' : EXPLAIN.say(`fault/${outage.kind}`, { node: outage.node }),
  });
}

function quoteReply(reply: RepliedFact | undefined): string {
  // `quoteBriefly` would cut the middle out of an error's message.
  if (reply?.error !== undefined && typeof reply.value === 'string')
    return JSON.stringify(cut(reply.value, MAX_PREVIEW));
  return quoteBriefly(reply?.value);
}

/** Describes a call and how it ended, as a sentence. */
export function describeCall(call: SentFact): Sentence {
  return describeKind(undefined, [call]);
}

/** Says how long ago a message's request was sent, if it was delayed. */
export function ageOf({ call, atMs }: ReceivedFact | ReturnedFact): Sentence | '' {
  const ageMs = atMs - call.atMs;
  return ageMs > DELAYED_MS ? say('age', { age: formatMs(ageMs) }) : '';
}

/** Describes the message that a node was handling when it did something, and how old the message was. */
export function describeMessage(message: ReceivedFact | ReturnedFact): Sentence {
  const { call, node } = message;
  const values = { node, request: requestOf(call), age: ageOf(message) };
  if (message.kind === 'returned')
    return say('handling a reply', { ...values, from: call.to, reply: quoteBriefly(message.reply.value) });
  const isFirstDelivery = call.received === message;
  return say(isFirstDelivery ? 'handling a request' : 'handling a duplicate', { ...values, from: call.node });
}

/** Returns the calls since `fromMs`, without the latest ones that may simply be in flight at `toMs`. */
export function settledCalls(calls: readonly SentFact[], fromMs: number, toMs: number): SentFact[] {
  return calls.filter(
    ({ atMs, reply }) => atMs >= fromMs && (reply !== undefined || atMs < toMs - IN_FLIGHT_MS),
  );
}

/** Returns a key that is equal for calls with the same method, line and kind of outcome. */
export function kindOfCall(call: SentFact): string {
  const { lines, reply } = call;
  const answer = reply && [reply.error ?? shapeOf(reply.value), reply.lines?.[0]?.id];
  return [methodOf(call), lines?.[0]?.id, messageOutcomeOf(call), answer].join();
}

/** Groups calls by method, line and the kind of their outcome, most frequent first. */
export function kindsOfCalls(calls: readonly SentFact[]): [SentFact, ...SentFact[]][] {
  return largestFirst(calls, kindOfCall, ({ weight = 1 }) => weight);
}

/** Describes one of the groups of {@link kindsOfCalls}, and quotes its last request and reply. */
export function describeCalls(calls: readonly [SentFact, ...SentFact[]]): Sentence {
  // The sentence for a single call already quotes its request.
  const value = calls.length > 1 ? calls.at(-1)?.value : undefined;
  const notes = value === undefined ? [] : [say('last request', { request: quoteBriefly(value) })];
  return describeKind(undefined, calls, notes);
}

/** Like {@link describeCalls}, with the fault in the calls' way, and further notes. */
export function describeKind(
  run: Facts | undefined,
  calls: readonly [SentFact, ...SentFact[]],
  notes: readonly Sentence[] = [],
): Sentence {
  const last = calls.at(-1) ?? calls[0];
  const outcome = outcomeOf(last, run);
  if (calls.length === 1)
    return say('call', { from: last.node, to: last.to, request: requestOf(last), outcome, notes });

  const mixedReplies = haveMixedReplies(calls, last) ? [say('mixed replies', {})] : [];
  return say('calls since', {
    at: formatMs(calls[0].atMs),
    from: sendersOf(calls),
    to: receiversOf(calls),
    count: countOf(calls),
    method: methodOf(last),
    place: placeOf(last.lines?.slice(0, 1) ?? []),
    outcome,
    notes: [...mixedReplies, ...notes],
  });
}

/** A row quotes only the last reply. Without a warning, the reader would take all replies to be the same. */
function haveMixedReplies(calls: readonly SentFact[], last: SentFact): boolean {
  if (messageOutcomeOf(last) !== 'answered') return false;
  const quoted = quoteBriefly(last.reply?.value);
  return calls.some(({ reply }) => quoteBriefly(reply?.value) !== quoted);
}

function receiversOf(calls: readonly SentFact[]): string[] {
  const receivers = listNodes(calls.map(({ to }) => to));
  if (receivers.length <= MAX_RECEIVERS) return receivers;
  return [...receivers.slice(0, MAX_RECEIVERS - 1), '…'];
}

/** Names the nodes behind most of these facts, each with its share if there are several. */
export function sendersOf(facts: readonly { readonly node: string }[]): (string | Sentence)[] {
  const bySender = largestFirst(facts, ({ node }) => node);
  if (bySender.length === 1) return bySender.map(([{ node }]) => node);
  const named = bySender
    .slice(0, MAX_SENDERS)
    .map((sent) => say('of a node', { node: sent[0].node, amount: countOf(sent) }));
  return bySender.length > MAX_SENDERS ? [...named, '…'] : named;
}
