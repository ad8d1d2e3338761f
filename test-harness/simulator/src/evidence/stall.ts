import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Lead } from './leads.ts';
import { formatMs } from '../text/index.ts';
import { cut } from '../trace/bounded.ts';
import { quote, type Exchange } from './call-history.ts';
import type { Finding } from './disk-history.ts';
import { groupBy, NAMED_PARTS } from './footprint.ts';
import { listNodes } from './list-nodes.ts';
import type { Records } from './records.ts';
import { describeEarlyRetries, describeStartingOver, isDead } from './retries.ts';
import { forKey } from './service-calls.ts';
import { describeTimers } from './timers.ts';
import { say } from './words.ts';

/** A call that was sent less than this long ago may still be in flight. */
const IN_FLIGHT_MS = 500;

/** How many times a call must end the same way to count as a loop. */
const MIN_REPEATS = 3;

/** How many characters of a repeated call to quote. It's generous, because any field may matter. */
const LOOP_CHARACTERS = 320;

/** Replies that carry no information, such as the reply to a poll when nothing has changed. */
const EMPTY = new Set(['undefined', 'null', '[]', '{}']);

/**
 * Describes the calls made during a wait that timed out. It reports calls that kept ending the same way, and a lost
 * call that was never retried. It looks only at the scopes that the waiting nodes use, so a lower layer's heartbeats
 * don't show up.
 */
export function describeStall(
  { calls: { exchanges: all }, timers, boots, crashes }: Records,
  lead: Lead & { readonly kind: 'stall' },
  nowMs: number,
): Finding | undefined {
  const { sinceMs, waiting = [], text, expectedTimerMs } = lead;
  const scopes = new Set(all.filter(({ from }) => waiting.includes(from)).map(({ scope }) => scope));
  const relevant = all.filter(({ scope }) => scopes.size === 0 || scopes.has(scope));
  const during = relevant.filter(({ sentMs }) => sentMs >= sinceMs);
  const span = { from: formatMs(sinceMs), to: formatMs(nowMs) };
  // A handler that a crash interrupted isn't stuck.
  const isInterrupted = ({ to, arrivalsMs: [arrivedMs = Infinity] }: Exchange): boolean =>
    crashes.some(({ node, atMs }) => node === to && atMs >= arrivedMs);
  const settled = forKey(during, lead).filter(
    (one) => one.reply !== undefined || (one.sentMs <= nowMs - IN_FLIGHT_MS && !isInterrupted(one)),
  );
  const blocked = waiting.length === 0 ? [] : blockedAmong(settled, waiting);
  const loops = loopsOf(
    settled.filter((one) => !blocked.includes(one)),
    waiting,
    (sinceMs + nowMs) / 2,
  ).flatMap((loop) => describeLoop(loop) ?? []);
  const silent = nowMs - sinceMs < IN_FLIGHT_MS ? [] : silentAmong(relevant, during, waiting);
  const nodes = listNodes(silent.filter((node) => isUp(node, boots, crashes)));
  const pending = describeTimers(timers, relevant, {
    sinceMs: (sinceMs + nowMs) / 2,
    waiting,
    expectedTimerMs,
  });
  const parts = [
    nodes.length > 0
      ? say(pending === undefined ? 'no calls from' : 'silent', { ...span, nodes })
      : undefined,
    pending,
    blocked.length > 0 ? say('blocked', { parts: blocked.map(describeRequest) }) : undefined,
    loops.length > 0 ? say('repeated calls', { ...span, parts: loops }) : undefined,
    describeStartingOver(during),
    describeEarlyRetries(during),
    describeFutileCalls(settled, { boots, crashes }, (sinceMs + nowMs) / 2),
    (text === undefined ? undefined : describeTransfer(relevant, text, boots)) ??
      describeAbandoned(during, nowMs),
  ].filter((part) => part !== undefined);
  const events = blocked.map(({ to: node, arrivalsMs: [atMs = 0] }) => ({ node, atMs }));
  return parts.length === 0 ? undefined : { sentence: say('sentences', { parts }), events };
}

/**
 * Returns the waiting nodes that sent nothing during the wait. If no node sent anything, the result also includes the
 * servers, but not the idle clients.
 */
function silentAmong(
  all: readonly Exchange[],
  during: readonly Exchange[],
  waiting: readonly NodeId[],
): NodeId[] {
  const [active, servers] = [new Set(during.map(({ from }) => from)), new Set(all.map(({ to }) => to))];
  // A node that is waiting for a reply has no reason to send anything.
  const isAwaitingReply = (node: NodeId): boolean => isUnanswered(all.findLast(({ from }) => from === node));
  return [...new Set(all.map(({ from }) => from))].filter((node) =>
    during.length === 0
      ? waiting.length === 0 || waiting.includes(node) || servers.has(node)
      : waiting.includes(node) && !active.has(node) && !isAwaitingReply(node),
  );
}

/** Describes the most frequent call to a node that is down. The bug may be that the caller never tries another node. */
function describeFutileCalls(
  exchanges: readonly Exchange[],
  { boots, crashes }: Pick<Records, 'boots' | 'crashes'>,
  halfwayMs: number,
): Sentence | undefined {
  const downSince = new Map(crashes.map(({ node, atMs }) => [node, atMs]));
  for (const node of downSince.keys()) if (isUp(node, boots, crashes)) downSince.delete(node);
  const futile = exchanges.filter(({ to, sentMs }) => sentMs >= (downSince.get(to) ?? Infinity));
  // If the caller sends the same call to other nodes too, it isn't stuck on this one. Examples are heartbeats and a
  // clerk's search for the leader.
  const spread = new Set(
    groupBy(exchanges, contentOf)
      .filter((calls) => calls.some(({ to }) => to !== calls[0]?.to))
      .flat(),
  );
  const [loop = []] = groupBy(futile, ({ to, method }) => `${to} ${method}`)
    .filter((calls) => persists(calls, halfwayMs) && !calls.some((one) => spread.has(one)))
    .sort((a, b) => b.length - a.length);
  const [first] = loop;
  if (first === undefined) return undefined;
  const { to, method } = first;
  const from = listNodes(loop.map((one) => one.from));
  return say('futile calls', { from, to, method, count: loop.length, at: formatMs(downSince.get(to) ?? 0) });
}

/** True if the node has booted since its last crash. */
export function isUp(node: NodeId, boots: Records['boots'], crashes: Records['crashes']): boolean {
  const lastMs = (events: Records['boots']): number =>
    events.findLast((one) => one.node === node)?.atMs ?? -1;
  return lastMs(boots) >= lastMs(crashes);
}

/** Returns the calls between servers whose handlers never replied, if they are few enough to list. */
function blockedAmong(exchanges: readonly Exchange[], waiting: readonly NodeId[]): Exchange[] {
  const servers = new Set(exchanges.map(({ to }) => to));
  const blocked = exchanges.filter(
    (one) => isUnanswered(one) && servers.has(one.from) && !waiting.includes(one.from),
  );
  return blocked.length <= NAMED_PARTS ? blocked : [];
}

function describeRequest({ from, to, method, request, sentMs }: Exchange): Sentence {
  return say('request at', { at: formatMs(sentMs), from, to, method, request: quote(request) });
}

/** Groups the calls that ended the same way. The waiting nodes' calls come first. */
function loopsOf(
  exchanges: readonly Exchange[],
  waiting: readonly NodeId[],
  halfwayMs: number,
): Exchange[][] {
  const isWaiting = ({ from }: Exchange): boolean => waiting.includes(from);
  const nodes = [...new Set(exchanges.flatMap(({ from, to }) => [from, to]))];
  const keyOf = (one: Exchange): string => [isWaiting(one), one.method, outcomeOf(one)].join(' ');
  // A stuck handler is the best clue to the cause. Redirects and lost requests are the weakest clues.
  const rankOf = ([first]: readonly Exchange[]): number => {
    const text = first?.reply?.text;
    if (text === undefined) return isUnanswered(first) ? 3 : 0;
    return nodes.some((node) => text.includes(`"${node}"`)) ? 1 : 2;
  };
  const loops = groupBy(exchanges, keyOf)
    .filter((loop) => !EMPTY.has(loop[0]?.reply?.text ?? '') && persists(loop, halfwayMs))
    .sort((a, b) => rankOf(b) - rankOf(a) || b.length - a.length);
  const own = loops.filter((loop) => loop.some(isWaiting)).slice(0, 2);
  const others = loops.filter((loop) => !loop.some(isWaiting) && (own.length === 0 || rankOf(loop) > 1));
  return [...own, ...others.slice(0, NAMED_PARTS)];
}

/** Returns a grouping key for how a call ended. It ignores numbers and node names. */
function outcomeOf(exchange: Exchange): string {
  const { reply } = exchange;
  if (reply === undefined) return isUnanswered(exchange) ? '(unanswered)' : '(lost)';
  return quote(reply.text.replace(/\w*\d\w*/g, '#'));
}

/** Groups calls by method and outcome, and leaves out polls with an empty reply. */
export function kindsOf(exchanges: readonly Exchange[]): Exchange[][] {
  return groupBy(exchanges.filter(hasNews), (one) => `${one.method} ${outcomeOf(one)}`);
}

/** False for a poll that got an empty reply. */
export function hasNews({ reply }: Exchange): boolean {
  return !EMPTY.has(reply?.text ?? '');
}

/** Describes a call, with the time at which it was sent. */
export function describeTimed(exchange: Exchange): Sentence {
  return say('at a time', { at: formatMs(exchange.sentMs), what: describeExchange(exchange) });
}

/** Describes a call and how it ended. */
export function describeExchange(exchange: Exchange): Sentence {
  const { from, to, method, request, preview } = exchange;
  return say(request === 'undefined' ? 'bare exchange' : 'exchange', {
    from,
    to,
    method,
    request: quote(request, preview),
    outcome: describeOutcome(exchange),
  });
}

function describeOutcome(exchange: Exchange): Sentence {
  const { reply } = exchange;
  if (reply !== undefined) return say('with the reply', { reply: quote(reply.text, reply.preview) });
  return say(isUnanswered(exchange) ? 'without a reply' : 'but lost', {});
}

/** True if the calls were still repeating in the second half of the wait, or if a handler never replied. */
function persists(loop: readonly Exchange[], halfwayMs: number): boolean {
  const last = loop.at(-1);
  return isUnanswered(last) || (loop.length >= MIN_REPEATS && (last?.sentMs ?? 0) >= halfwayMs);
}

function isUnanswered(exchange: Exchange | undefined): boolean {
  return exchange !== undefined && exchange.reply === undefined && exchange.arrivalsMs.length > 0;
}

function describeLoop(loop: readonly Exchange[]): Sentence | undefined {
  const last = loop.at(-1);
  if (last === undefined) return undefined;
  const nodes = (end: 'from' | 'to'): NodeId[] => listNodes(loop.map((one) => one[end]));
  const values = { count: loop.length, from: nodes('from'), to: nodes('to'), method: last.method };
  if (last.reply !== undefined) {
    const { text } = last.reply;
    const areEqual = loop.every(({ reply }) => reply?.text === text);
    if (text !== quote(text)) {
      const [request, reply] = [cut(last.request, LOOP_CHARACTERS), cut(text, LOOP_CHARACTERS)];
      return say('calls answered at length', { ...values, request, reply });
    }
    return say(areEqual ? 'calls answered' : 'calls answered alike', { ...values, reply: text });
  }
  return say(isUnanswered(last) ? 'calls unanswered' : 'calls lost', values);
}

/** Describes the last request in which a node forwarded a value that another node had written. */
function describeTransfer(
  exchanges: readonly Exchange[],
  value: string,
  boots: Records['boots'],
): Sentence | undefined {
  const carriers = exchanges.filter(({ request }) => request.includes(value));
  const last = carriers.findLast(({ from }) => from !== carriers[0]?.from);
  if (last === undefined) return undefined;
  const { from, to, method, sentMs } = last;
  const outcome = describeOutcome(last);
  const carried = say('carried', { value, from, to, method, at: formatMs(sentMs), outcome });
  // The node that now holds the value may have forgotten to forward it.
  const holder = last.arrivalsMs.length === 0 ? from : to;
  const boot = boots.find(({ node, atMs }) => node === holder && atMs > sentMs);
  const restart =
    boot === undefined ? [] : [say('restarted after', { node: holder, at: formatMs(boot.atMs) })];
  const previous = carriers.findLast((one) => one.from !== from && one.sentMs < sentMs);
  const outdated = describeOutdated(exchanges, last, previous?.sentMs ?? 0);
  return say('sentences', { parts: [carried, ...restart, ...outdated] });
}

/**
 * Describes an old request that was resent after a value was last transferred. The sender may have mistaken the reply
 * to that request for an acknowledgement of the transfer. A request counts as old only if it was first answered
 * before the previous transfer. Among several such requests, we pick the one whose first fields best match the
 * transfer, since it's probably about the same data.
 */
function describeOutdated(
  exchanges: readonly Exchange[],
  transfer: Exchange,
  previousMs: number,
): Sentence[] {
  const informative = exchanges.filter(
    ({ reply, returnedMs }) => returnedMs !== undefined && !EMPTY.has(reply?.text ?? ''),
  );
  const old = new Map(
    informative.filter(({ returnedMs = 0 }) => returnedMs < previousMs).map((one) => [contentOf(one), one]),
  );
  const likeness = ({ request }: Exchange): number => sharedFields(request, transfer.request);
  const [again] = informative
    .filter((one) => one.sentMs > transfer.sentMs && old.has(contentOf(one)) && likeness(one) > 0)
    .sort((a, b) => likeness(b) - likeness(a));
  if (again === undefined) return [];
  const { from, to, method, request, sentMs } = again;
  const times = { at: formatMs(sentMs), first: formatMs(old.get(contentOf(again))?.sentMs ?? 0) };
  return [
    say('outdated', { from, to, method, request: quote(request), outcome: describeOutcome(again), ...times }),
  ];
}

/** Counts how many leading fields two messages have in common. */
function sharedFields(a: string, b: string): number {
  const [mine, others] = [a.split(', '), b.split(', ')];
  const first = mine.findIndex((field, i) => field !== others[i]);
  return first < 0 ? mine.length : first;
}

/**
 * Describes the latest request that was lost and never retried. A retry is a later call of the same method between
 * the same nodes.
 */
function describeAbandoned(exchanges: readonly Exchange[], nowMs: number): Sentence | undefined {
  const delivered = new Set(exchanges.filter(({ arrivalsMs }) => arrivalsMs.length > 0).map(contentOf));
  const [last] = groupBy(exchanges, ({ from, to, method }) => `${from} ${to} ${method}`)
    .flatMap((link) => (link.length < MIN_REPEATS ? link.slice(-1) : []))
    .filter((one) => !delivered.has(contentOf(one)) && one.sentMs <= nowMs - IN_FLIGHT_MS)
    // Ignore the request if the opposite direction is dead too, because a retry wouldn't have helped.
    .filter((one) => !isDead(exchanges.filter(({ from, to }) => from === one.to && to === one.from)))
    .sort((a, b) => b.sentMs - a.sentMs);
  if (last === undefined) return undefined;
  const { from, to, method, request, sentMs } = last;
  return say('not retried', {
    from,
    to,
    method,
    request: quote(request),
    at: formatMs(sentMs),
  });
}

function contentOf({ method, request }: Exchange): string {
  return `${method} ${request}`;
}
