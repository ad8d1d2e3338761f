import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Lead } from './leads.ts';
import { formatMs } from '../text/index.ts';
import { quote, type Exchange } from './call-history.ts';
import type { Finding } from './disk-history.ts';
import { groupBy, NAMED_PARTS } from './footprint.ts';
import type { Records } from './records.ts';
import { describeExchange, hasNews } from './stall.ts';
import { say } from './words.ts';

/** A message counts as late if it took longer than this, in ms. */
const LATE_MS = 100;

/** How many calls between servers a sentence lists for one operation. */
const MAX_CALLS = 4;

/** Lists the calls that a node sent and received before it acted, keeping only the last call of each method. */
export function explainUnprovoked(
  { calls: { exchanges }, boots }: Records,
  { node, atMs }: Lead & { readonly kind: 'unprovoked' },
): Finding {
  const bootMs = boots.findLast((boot) => boot.node === node && boot.atMs <= atMs)?.atMs ?? 0;
  const timeOf = (one: Exchange): number =>
    one.from === node ? one.sentMs : (one.arrivalsMs.findLast((ms) => ms < atMs) ?? -1);
  const own = exchanges
    .filter((one) => (one.from === node || one.to === node) && timeOf(one) >= bootMs && timeOf(one) < atMs)
    .sort((a, b) => timeOf(a) - timeOf(b));
  const last = groupBy(own, ({ from, method }) => `${from === node} ${method}`)
    .flatMap((kind) => kind.slice(-1))
    .sort((a, b) => timeOf(a) - timeOf(b))
    .slice(-NAMED_PARTS);
  const parts = last.map((one) => describeAt(timeOf(one), one));
  return {
    sentence: parts.length === 0 ? say('no calls before', { node }) : say('calls before', { node, parts }),
    events: [...last.map((one) => ({ node, atMs: timeOf(one) })), { node, atMs }],
  };
}

/** Describes the last request that brought a value to a node, if that request was late. */
export function explainMisplaced(
  { calls: { exchanges } }: Records,
  { text, name: value }: Lead & { readonly kind: 'misplaced' },
  node: NodeId,
): Finding | undefined {
  const arrivedMs = ({ arrivalsMs }: Exchange): number => arrivalsMs.at(-1) ?? -1;
  const [last] = exchanges
    .filter(({ to, request }) => to === node && request.includes(text))
    .sort((a, b) => arrivedMs(b) - arrivedMs(a));
  if (last === undefined || arrivedMs(last) - last.sentMs < LATE_MS) return undefined;
  const { from, method, request, sentMs } = last;
  const times = { at: formatMs(arrivedMs(last)), sent: formatMs(sentMs) };
  return {
    sentence: say('came late', { node, value, from, method, request: quote(request), ...times }),
    events: [{ node, atMs: arrivedMs(last) }],
  };
}

/**
 * Lists the calls between servers while an operation ran. They can reveal a retry, or a lock that was released too
 * early.
 */
export function explainTorn(
  { calls: { exchanges } }: Records,
  { call, returnedMs }: Lead & { readonly kind: 'torn' },
): Finding | undefined {
  const answer = exchanges.findLast((one) => one.from === call.node && one.returnedMs === returnedMs);
  if (answer === undefined) return undefined;
  const inScope = exchanges.filter(({ scope }) => scope === answer.scope);
  const servers = new Set(inScope.map(({ to }) => to));
  const during = inScope.filter(
    (one) =>
      one.from === answer.to && servers.has(one.to) && one.sentMs >= call.atMs && one.sentMs <= returnedMs,
  );
  // If a request was sent several times, show the last copy that got a reply.
  const distinct = groupBy(during.filter(hasNews), ({ method, request }) => `${method} ${request}`).flatMap(
    (copies) => copies.findLast(({ reply }) => reply !== undefined) ?? copies.slice(0, 1),
  );
  const shown = distinct.sort((a, b) => a.sentMs - b.sentMs).slice(-MAX_CALLS);
  if (shown.length === 0) return undefined;
  return {
    sentence: say('calls during', {
      node: answer.to,
      parts: shown.map((one) => describeAt(one.sentMs, one)),
    }),
    events: shown.map(({ from: node, sentMs: atMs }) => ({ node, atMs })),
  };
}

/** Names the servers that gave the two answers, and says whether the answers came from the same copy of the state. */
export function explainAnswers(
  { calls: { exchanges }, boots }: Records,
  { first, second }: Lead & { readonly kind: 'answers' },
): Finding | undefined {
  const [node, other] = [first, second].map(
    (answer) => exchanges.findLast((one) => one.from === answer.node && one.returnedMs === answer.atMs)?.to,
  );
  if (node === undefined || other === undefined) return undefined;
  const names = { first: first.name, second: second.name };
  const times = { firstAt: formatMs(first.atMs), secondAt: formatMs(second.atMs) };
  const [fromMs, toMs] = [Math.min(first.atMs, second.atMs), Math.max(first.atMs, second.atMs)];
  const boot = boots.findLast((one) => one.node === node && one.atMs > fromMs && one.atMs < toMs);
  // If one server gave both answers without restarting, there is nothing to add to the violation.
  if (node === other && boot === undefined) return undefined;
  const parts = [say('answers from', { node, other, ...names, ...times })];
  if (node !== other) parts.push(say('replicas may differ', {}));
  else if (boot !== undefined) parts.push(say('replay may differ', { node, at: formatMs(boot.atMs) }));
  return { sentence: say('sentences', { parts }), events: [] };
}

function describeAt(atMs: number, exchange: Exchange): Sentence {
  return say('at a time', { at: formatMs(atMs), what: describeExchange(exchange) });
}
