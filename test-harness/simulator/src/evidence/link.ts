import type { Lead } from './leads.ts';
import { formatMs } from '../text/index.ts';
import { quote, type Exchange } from './call-history.ts';
import type { Finding } from './disk-history.ts';
import { describeExchange } from './stall.ts';
import { say } from './words.ts';

/** Even a reliable network reorders messages by up to this many ms. */
const JITTER_MS = 1;

/** If a node acts within this many ms of receiving a reply, the reply has probably triggered the action. */
const REACTION_MS = 0.25;

/** A failure timeout is almost never shorter than this, in ms. */
const SHORTEST_TIMEOUT_MS = 15;

/** Describes the first request from `from` to `to` since `sinceMs`, if it was lost or a later request overtook it. */
export function explainGap(
  exchanges: readonly Exchange[],
  { from, to, sinceMs }: Lead & { readonly kind: 'gap' },
): Finding | undefined {
  const [first, ...later] = exchanges.filter(
    (one) => one.from === from && one.to === to && one.sentMs >= sinceMs,
  );
  if (first === undefined) return undefined;
  const arrivalOf = ({ arrivalsMs: [atMs = Infinity] }: Exchange): number => atMs;
  const [overtaker] = later
    .filter((one) => arrivalOf(one) < arrivalOf(first) - JITTER_MS)
    .sort((a, b) => arrivalOf(a) - arrivalOf(b));
  if (overtaker === undefined) return undefined;
  const isLate = first.arrivalsMs.length > 0;
  const sentence = say(isLate ? 'overtaken' : 'gap', {
    from,
    to,
    sent: formatMs(first.sentMs),
    method: first.method,
    request: quote(first.request),
    arrived: isLate ? formatMs(arrivalOf(first)) : '',
    laterSent: formatMs(overtaker.sentMs),
    laterArrived: formatMs(arrivalOf(overtaker)),
  });
  const arrivals = [overtaker, ...(isLate ? [first] : [])].map((one) => ({ node: to, atMs: arrivalOf(one) }));
  return { sentence, events: arrivals };
}

/** Says how long a node had gone without a message when it gave up on its peer, and whether either had sent one. */
export function explainSuspicion(
  exchanges: readonly Exchange[],
  { node, atMs }: Lead & { readonly kind: 'suspicion' },
): Finding | undefined {
  const receivedAt = (one: Exchange): number => {
    const times = one.to === node ? one.arrivalsMs : one.from === node ? [one.returnedMs ?? Infinity] : [];
    return times.findLast((ms) => ms <= atMs) ?? -1;
  };
  const [last] = exchanges
    .filter((one) => receivedAt(one) >= 0)
    .sort((a, b) => receivedAt(b) - receivedAt(a));
  if (last === undefined) return undefined;
  const [peer, lastMs] = [last.to === node ? last.from : last.to, receivedAt(last)];
  const pair = [node, peer];
  const count = exchanges.filter(
    ({ from, to, sentMs }) => pair.includes(from) && pair.includes(to) && sentMs > lastMs && sentMs <= atMs,
  ).length;
  const values = { node, peer, count, at: formatMs(lastMs), silence: formatMs(atMs - lastMs) };
  return {
    sentence:
      atMs - lastMs < SHORTEST_TIMEOUT_MS
        ? say('no silence', { ...values, call: describeExchange(last), took: formatMs(lastMs - last.sentMs) })
        : say(count === 0 ? 'no heartbeats' : 'heartbeats missed', values),
    events: [
      { node, atMs: lastMs },
      { node, atMs },
    ],
  };
}

/** Describes the reply that a node got just before it acted, if that reply is too old to justify the action. */
export function explainOldReply(
  exchanges: readonly Exchange[],
  { node, sinceMs, atMs }: Lead & { readonly kind: 'unacknowledged' },
): Finding | undefined {
  const fromMs = Math.max(sinceMs, atMs - REACTION_MS);
  const call = exchanges.findLast(
    ({ from, returnedMs = -1 }) => from === node && returnedMs >= fromMs && returnedMs <= atMs,
  );
  if (call === undefined || call.sentMs >= sinceMs) return undefined;
  const times = {
    at: formatMs(call.returnedMs ?? atMs),
    sent: formatMs(call.sentMs),
    since: formatMs(sinceMs),
  };
  return {
    sentence: say('old reply', {
      node,
      peer: call.to,
      method: call.method,
      reply: quote(call.reply?.text ?? ''),
      ...times,
    }),
    events: [],
  };
}
