/* Splits a count that exceeded its bound by sender, line and outcome. */
import type { Evidence, FailedRun, Finding } from '../../suite/explainer.ts';
import type { Amount } from '../../suite/verdict.ts';
import { OMITTED, type Fact, type Replied, type Sent, type Wrote } from '../../trace/record.ts';
import { describeKind, kindOfCall, requestOf, sendersOf } from '../calls.ts';
import { factsOf, leadOf } from '../facts.ts';
import { kindsOfKeys, largestFirst, largestPart, sumOf } from '../shares.ts';
import { quote } from '../values.ts';
import { EXPLAIN } from '../words.ts';
import { stepOf } from './step.ts';
import { say } from './words.ts';

/** How many kinds a report lists. */
const MAX_KINDS = 4;

/** A row needs this fraction of the count. */
const MIN_SHARE = 0.05;

type Item = Sent | Replied | Wrote;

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
function countedItems(run: FailedRun<unknown>, unit: keyof typeof COUNTED, measured?: number): Item[] {
  const counts = (fact: Fact<unknown>): fact is Item => COUNTED[unit].includes(fact.kind);
  const readings = factsOf(run, 'measured').filter(({ what }) => what === 'counters');
  const end = readings.at(-1);
  if (measured === undefined || end === undefined) return run.facts.filter(counts);
  const last = readings.filter(({ atMs }) => atMs === end.atMs);
  const scope = last.every((one) => one.scope === end.scope) ? end.scope : undefined;
  const earlier = run.facts.slice(0, run.facts.lastIndexOf(end)).reverse();
  const back = (node: string, isStart: (sum: number) => boolean): Item[] | undefined => {
    const items: Item[] = [];
    let sum = 0;
    for (const fact of earlier) {
      if (fact.kind === 'measured' && fact.what === 'counters' && fact.atMs < end.atMs && isStart(sum)) break;
      if (!counts(fact) || (node !== '' && fact.node !== node)) continue;
      if (scope !== undefined && (fact.kind === 'replied' ? fact.call : fact).scope !== scope) continue;
      sum += unit === 'bytes' ? fact.bytes : 1;
      items.push(fact);
    }
    return isStart(sum) ? items.reverse() : undefined;
  };
  const only = last.every(({ node }) => node === end.node) ? end.node : '';
  for (const node of new Set([only, ...last.map((one) => one.node)])) {
    const exact = back(node, (sum) => sum === measured);
    if (exact !== undefined) return exact;
  }
  return back(only, () => true) ?? [];
}

/**
 * Lists the largest kinds of calls or writes that a bound has counted, and a typical one.
 *
 * @param layers the scopes of the layers below the student's code.
 */
export function splitCount(run: FailedRun<unknown>, layers: readonly string[]): Finding[] {
  const { unit = 'disk', measured } = leadOf<Amount>(run, 'amount') ?? {};
  const items = unit === 'disk' ? [] : countedItems(run, unit, measured);
  if (items.length === 0) return [];
  // Two times without a node limit the timeline to the measured period.
  const events = [items[0], items.at(-1)].map((item) => ({ atMs: item?.atMs ?? 0 }));
  const writes = items.filter((item) => item.kind === 'wrote');
  if (unit === 'writes') return [{ evidence: splitWrites(run, writes), events }];
  const weights = new Map<Sent, number>();
  for (const item of items.filter((one) => one.kind !== 'wrote')) {
    const call = item.kind === 'sent' ? item : item.call;
    weights.set(call, (weights.get(call) ?? 0) + (unit === 'bytes' ? item.bytes : 1));
  }
  const isPartial = factsOf(run, 'gap').some(({ atMs }) => atMs >= (items[0]?.atMs ?? 0));
  return [
    splitCalls(run, weights, unit === 'bytes', layers),
    { evidence: [isPartial && EXPLAIN.say('partial', {})], events },
  ];
}

function splitWrites(run: FailedRun<unknown>, writes: readonly Wrote[]): Evidence[] {
  const kindOf = kindsOfKeys(writes.flatMap(({ entries }) => entries.map(([key]) => key)));
  const keysOf = ({ entries }: Wrote): string =>
    [...new Set(entries.map(([key]) => kindOf(key)))].sort().join(' + ');
  const kinds = largestFirst(writes, (write) => [keysOf(write), write.lines?.[0]?.id].join());
  return kinds.slice(0, MAX_KINDS).map((same) => {
    const what = say('writes', { nodes: sendersOf(same), keys: keysOf(same[0]), count: same.length });
    return stepOf(run, same[same.length >> 1] ?? same[0], what);
  });
}

function splitCalls(
  run: FailedRun<unknown>,
  weights: ReadonlyMap<Sent, number>,
  isBySize: boolean,
  layers: readonly string[],
): Finding {
  const calls = [...weights.keys()];
  const weigh = (call: Sent): number => weights.get(call) ?? 0;
  const shareOf = (some: readonly Sent[]): number => sumOf(some, weigh) / sumOf(calls, weigh);
  const repeats = repeatsIn(calls.filter(({ scope }) => !layers.includes(scope.split('/')[0] ?? '')));
  const kinds = largestFirst(calls, kindOfCall, weigh).slice(0, MAX_KINDS);
  const rows = kinds.flatMap((same, i) => {
    const count = same.filter((call) => repeats.has(call)).length;
    const size = isBySize ? [say('size', { bytes: sumOf(same, weigh) })] : [];
    const notes = count > 0 ? [...size, say('repeats', { count })] : size;
    // The example stands for a single call.
    const isShown = i === 0 ? same.length > 1 : shareOf(same) >= MIN_SHARE;
    return isShown ? { at: same[0], sentence: describeKind(run, same, notes) } : [];
  });
  return { evidence: [...rows, ...describeTypical(run, kinds[0] ?? [], isBySize)] };
}

/** Returns the calls that repeat their sender's earlier request. A broadcast doesn't repeat itself. */
function repeatsIn(calls: readonly Sent[]): Set<Sent> {
  const prints = new Map<unknown, string>();
  const latest = new Map<string, { readonly call: Sent; readonly receivers: Set<string> }>();
  const repeats = new Set<Sent>();
  for (const call of calls.filter(({ value }) => value !== OMITTED)) {
    // Equal messages often share one copy in the record. Whole texts of large ones wouldn't fit into memory.
    if (!prints.has(call.value)) prints.set(call.value, `${call.bytes} ${quote(call.value, 400)}`);
    const key = `${call.node} ${call.method} ${prints.get(call.value)}`;
    const { call: last, receivers = new Set<string>() } = latest.get(key) ?? {};
    const hasEnded = (last?.returned?.atMs ?? last?.deadlineMs ?? 0) <= call.atMs;
    if (last !== undefined && (hasEnded || receivers.has(call.to))) repeats.add(call);
    latest.set(key, { call, receivers: receivers.add(call.to) });
  }
  return repeats;
}

/** Shows what made a node send a typical call, and which of its fields is large. */
function describeTypical(run: FailedRun<unknown>, calls: readonly Sent[], isBySize: boolean): Evidence[] {
  const sizeOf = ({ bytes, reply }: Sent): number => bytes + (reply?.bytes ?? 0);
  const meanBytes = isBySize ? sumOf(calls, sizeOf) / calls.length : 0;
  const large = calls.filter((one) => sizeOf(one) >= meanBytes);
  const call = large[large.length >> 1];
  if (call === undefined) return [];
  const { bytes, value } = call.reply !== undefined && call.reply.bytes > call.bytes ? call.reply : call;
  const size = isBySize ? say('typical size', { bytes, part: largestPart(value) }) : '';
  const example = say('example', { from: call.node, to: call.to, request: requestOf(call), size });
  // The receiver's previous reply shows why so much was sent.
  const at = factsOf(run, 'returned').findLast(
    (one) => isBySize && one.node === call.node && one.call.to === call.to && one.atMs <= call.atMs,
  );
  return [...(at ? [{ at, sentence: describeKind(run, [at.call]) }] : []), stepOf(run, call, example)];
}
