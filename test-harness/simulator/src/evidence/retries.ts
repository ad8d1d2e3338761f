import type { Sentence } from '@lockstep/sentences';
import { formatMs } from '../text/index.ts';
import { quote, type Exchange } from './call-history.ts';
import { groupBy } from './footprint.ts';
import { say } from './words.ts';

/** How many times something must start over to count as a pattern. */
const MIN_ROUNDS = 3;

/** Matches a numeric field in a message. */
const FIELD = /(\w+): (\d+)(?=[,}])/g;

/**
 * Describes a transfer that keeps starting over. We detect this from a number in its requests that rises and then
 * drops back to its lowest value. If none of the requests arrives, it describes the dead link instead.
 */
export function describeStartingOver(exchanges: readonly Exchange[]): Sentence | undefined {
  const links = groupBy(exchanges, ({ from, to, method }) => `${from} ${to} ${method}`);
  for (const link of links.sort((a, b) => Number(isDead(b)) - Number(isDead(a)))) {
    const fields = link.flatMap((call) => {
      const all = [...call.request.matchAll(FIELD)];
      // Skip field names that occur more than once, because they belong to list items.
      const single = all.filter(([, name]) => all.filter(([, other]) => other === name).length === 1);
      return single.map(([, field = '', digits]) => ({ call, field, value: Number(digits) }));
    });
    for (const series of groupBy(fields, ({ field }) => field)) {
      const values = series.map(({ value }) => value);
      const first = values.reduce((a, b) => Math.min(a, b));
      const drops = series.filter(({ value }, i) => value < (values[i - 1] ?? value));
      const [drop] = drops;
      if (drop === undefined || drops.length < MIN_ROUNDS || drops.some(({ value }) => value !== first))
        continue;
      const period = typical(gapsOf(drops.map(({ call }) => call)));
      if (period === undefined) continue;
      if (isDead(link)) return describeDeadLink(exchanges, drop.call, link.length);
      if (!link.some(carriesData)) continue;
      const { from, to, method } = drop.call;
      const highest = values.reduce((a, b) => Math.max(a, b));
      return say('started over', {
        from,
        to,
        method,
        count: drops.length,
        period,
        field: drop.field,
        first,
        highest,
      });
    }
  }
  return undefined;
}

/** True if there were several calls and none of them arrived. */
export function isDead(link: readonly Exchange[]): boolean {
  return link.length >= MIN_ROUNDS && link.every(({ arrivalsMs }) => arrivalsMs.length === 0);
}

/** Describes calls that never arrive. It also quotes the caller's other requests that mention the callee. */
function describeDeadLink(
  exchanges: readonly Exchange[],
  { from, to, method }: Exchange,
  count: number,
): Sentence {
  const lost = say('dead link', { from, to, method, count });
  const reports = exchanges.filter(
    (one) => one.from === from && one.arrivalsMs.length > 0 && one.request.includes(`"${to}"`),
  );
  const last = reports.at(-1);
  if (last === undefined) return lost;
  const values = { node: to, count: reports.length, to: last.to, method: last.method };
  return say('sentences', { parts: [lost, say('named it', { ...values, request: quote(last.request) })] });
}

/** Describes a request that was resent every time before its reply arrived, which suggests a short timeout. */
export function describeEarlyRetries(exchanges: readonly Exchange[]): Sentence | undefined {
  const answered = exchanges.filter(({ returnedMs }) => returnedMs !== undefined);
  const keyOf = ({ from, to, method, request }: Exchange): string => `${from} ${to} ${method} ${request}`;
  for (const copies of groupBy(answered, keyOf)) {
    const [first, ...retries] = copies;
    if (first === undefined || retries.length < MIN_ROUNDS) continue;
    if (retries.some(({ sentMs }, i) => sentMs >= (copies[i]?.returnedMs ?? 0))) continue;
    const period = typical(gapsOf(copies));
    const latency = typical(copies.map(({ sentMs, returnedMs = sentMs }) => returnedMs - sentMs));
    if (period === undefined || latency === undefined) continue;
    const { from, to, method } = first;
    return say('resent early', { from, to, method, count: retries.length, period, latency });
  }
  return undefined;
}

function gapsOf(calls: readonly Exchange[]): number[] {
  return calls.slice(1).map(({ sentMs }, i) => sentMs - (calls[i]?.sentMs ?? sentMs));
}

/**
 * Formats the median of some durations. Returns `undefined` if they vary too much for a single figure to represent
 * them.
 */
function typical(durationsMs: readonly number[]): string | undefined {
  const median = durationsMs.toSorted((a, b) => a - b)[Math.floor(durationsMs.length / 2)] ?? 0;
  return durationsMs.every((ms) => ms > median / 2 && ms < median * 2) ? formatMs(median) : undefined;
}

/** False for a call that has only numbers and a short reply. Such calls are polls, not pieces of a transfer. */
function carriesData({ request, reply }: Exchange): boolean {
  return /["[]| bytes/.test(request) || (reply !== undefined && quote(reply.text) !== reply.text);
}
