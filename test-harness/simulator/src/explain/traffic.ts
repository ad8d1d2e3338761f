import type { Sentence } from '@lockstep/sentences';
import type { FailedRun, Finding } from '../suite/explainer.ts';
import type { Amount, Unit } from '../suite/verdict.ts';
import { formatMs } from '../text/index.ts';
import { OMITTED, type Fact, type Replied, type Sent, type Wrote } from '../trace/record.ts';
import { describeCall, describeMessage, methodOf } from './calls.ts';
import { describeWrite } from './copies.ts';
import { factsOf, leadOf, messageAt } from './facts.ts';
import { kindsOfKeys, largestFirst, sharesOf, sumOf } from './shares.ts';
import { paragraph } from './paragraph.ts';
import { say } from './words.ts';

type Item = Sent | Replied | Wrote;

/** The messages or writes that exceeded a limit. */
export interface Measurement {
  readonly unit: Exclude<Unit, 'disk'>;
  readonly items: readonly Item[];
  readonly fromMs: number;
  readonly toMs: number;
}

const COUNTED = {
  calls: ['sent'],
  messages: ['sent', 'replied'],
  bytes: ['sent', 'replied'],
  writes: ['wrote'],
};

/**
 * Finds what an {@link Amount} counted. A measurement ends at the last reading of the counters, and starts at the
 * reading that gives the measured total. If there is none, as with an average, it starts at the previous reading.
 */
export function measurementOf(run: FailedRun<unknown>): Measurement | undefined {
  const { unit = 'disk', measured } = leadOf<Amount>(run, 'amount') ?? {};
  if (unit === 'disk') return undefined;
  const counts = (fact: Fact<unknown>): fact is Item => COUNTED[unit].includes(fact.kind);
  const readings = factsOf(run, 'measured').filter(({ what }) => what === 'counters');
  const end = readings.at(-1);
  if (measured === undefined || end === undefined)
    return { unit, items: run.facts.filter(counts), fromMs: 0, toMs: run.endMs };
  const last = readings.filter(({ atMs }) => atMs === end.atMs);
  const scope = last.every((one) => one.scope === end.scope) ? end.scope : undefined;
  const earlier = run.facts.slice(0, run.facts.lastIndexOf(end)).reverse();
  const back = (node: string, isStart: (sum: number) => boolean): Measurement | undefined => {
    const items: Item[] = [];
    let [sum, fromMs] = [0, 0];
    for (const fact of earlier) {
      if (fact.kind === 'measured' && fact.what === 'counters' && fact.atMs < end.atMs && isStart(sum)) {
        fromMs = fact.atMs;
        break;
      }
      if (!counts(fact) || (node !== '' && fact.node !== node)) continue;
      if (scope !== undefined && (fact.kind === 'replied' ? fact.call : fact).scope !== scope) continue;
      sum += unit === 'bytes' ? fact.bytes : 1;
      items.push(fact);
    }
    return isStart(sum) ? { unit, items: items.reverse(), fromMs, toMs: end.atMs } : undefined;
  };
  const only = last.every(({ node }) => node === end.node) ? end.node : '';
  for (const node of new Set([only, ...last.map((one) => one.node)])) {
    const exact = back(node, (sum) => sum === measured);
    if (exact !== undefined) return exact;
  }
  return back(only, () => true);
}

/** Breaks down the calls, bytes or writes that exceeded a limit, and shows typical ones. */
export function traffic(run: FailedRun<unknown>): Finding[] {
  const measurement = measurementOf(run);
  if (measurement === undefined) return [];
  const { unit, items, fromMs, toMs } = measurement;
  const weigh = ({ bytes }: Item): number => (unit === 'bytes' ? bytes : 1);
  const keysOf = (item: Item): string[] => (item.kind === 'wrote' ? item.entries.map(([key]) => key) : []);
  const kindOf = kindsOfKeys(items.flatMap(keysOf));
  const nameOf = (item: Item): string =>
    item.kind === 'wrote'
      ? `"${[...new Set(keysOf(item).map(kindOf))].sort().join(' + ')}"`
      : methodOf(item.kind === 'sent' ? item : item.call);
  const kinds = largestFirst(items, (item) => `${item.kind} ${nameOf(item)}`, weigh);
  const parts = sharesOf(kinds, weigh, (same, bytes) => {
    const name = same[0].kind === 'replied' ? say('replies', { method: nameOf(same[0]) }) : nameOf(same[0]);
    return say(unit === 'bytes' ? 'weighed' : 'counted', { bytes, count: same.length, name });
  });
  const nodes = sharesOf(
    largestFirst(items, ({ node }) => node, weigh),
    weigh,
    ([{ node }], amount) => say('of a node', { node, amount }),
  );
  const [link] = largestFirst(
    kinds[0] ?? [],
    (item) => `${item.node} ${item.kind === 'sent' ? item.to : ''}`,
    weigh,
  );
  if (link === undefined) return [];
  const isPartial = unit !== 'writes' && factsOf(run, 'gap').some(({ atMs }) => atMs >= fromMs);
  const total = say(unit, { from: formatMs(fromMs), to: formatMs(toMs), parts });
  // Two times without a node limit the timeline to the measured period.
  const period = [{ atMs: fromMs }, { atMs: toMs }];
  return [
    ...paragraph([total, say('by node', { nodes }), isPartial && say('partial', {})], period),
    ...describeTypical(run, link, weigh),
  ];
}

/** Shows the request that was repeated most. If requests rarely repeat, shows two in a row. */
function describeTypical(
  run: FailedRun<unknown>,
  link: readonly [Item, ...Item[]],
  weigh: (item: Item) => number,
): Finding[] {
  const describe = (item: Item): Sentence =>
    item.kind === 'wrote' ? describeWrite(item) : describeCall(item.kind === 'sent' ? item : item.call);
  // Equal messages share one copy in the record.
  const [same = link] = largestFirst(
    link,
    (item) => (item.kind !== 'sent' || item.value === OMITTED ? item : item.value),
    weigh,
  );
  const isBySize = weigh(same[0]) > 1;
  const isRepeated = same.length > 1 && (isBySize || 4 * same.length >= link.length);
  // The start of a large transfer shows why it began.
  const large = sumOf(link, weigh) / link.length / 4;
  const start = isBySize ? link.findIndex(({ bytes }) => bytes >= large) : (link.length - 1) >> 1;
  const [first = same[0], second] = isRepeated ? [] : link.slice(start, start + 2);
  const { node, atMs } = first;
  const lastMs = same.at(-1)?.atMs ?? atMs;
  // The first of many heartbeats follows an election, which says nothing about the others.
  const isTimed = isRepeated && !isBySize && messageAt(run, node, lastMs) === undefined;
  const trigger = isTimed || first.kind === 'replied' ? undefined : messageAt(run, node, atMs);
  const to = isBySize && first.kind === 'sent' ? first.to : undefined;
  const reply = factsOf(run, 'returned').findLast(
    (one) => one.node === node && one.call.to === to && one.atMs < atMs,
  );
  const before = reply && say('reply before', { at: formatMs(reply.atMs), call: describeCall(reply.call) });
  const sentences = [
    say('example', { what: describe(first) }),
    isRepeated && say('repeated', { node, count: same.length, time: formatMs(lastMs - atMs) }),
    trigger === undefined ? before : describeMessage(trigger),
    second && describe(second),
  ];
  return paragraph(sentences, [first]);
}
