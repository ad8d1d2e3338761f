/* Splits a count that exceeded its bound by sender, line and outcome. */
import type { Sentence } from '@lockstep/sentences';
import type { Evidence, FailedRun, Finding } from '../../suite/explainer.ts';
import type { Amount, Unit } from '../../suite/verdict.ts';
import { OMITTED, type Fact, type Replied, type Sent, type Wrote } from '../../trace/record.ts';
import { describeKind, fateOf, kindOfCall, methodOf, requestOf, sendersOf } from '../calls.ts';
import { factsOf, leadOf, listNodes } from '../facts.ts';
import { kindsOfKeys, largestFirst, largestPart, sumOf } from '../shares.ts';
import { fingerprint } from '../store/data.ts';
import { EXPLAIN } from '../words.ts';
import { describeBatch, stepOf } from './step.ts';
import { say } from './words.ts';

/** How many kinds a report lists. */
const MAX_KINDS = 4;

/** A row needs this fraction of the count. */
const MIN_SHARE = 0.05;

/** Repeated requests open the report if they make up this fraction of the count. */
const MIN_REPEATED = 0.2;

type Item = Sent | Replied | Wrote;

/** The messages or writes that exceeded a limit. */
interface Measurement {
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
function measurementOf(run: FailedRun<unknown>): Measurement | undefined {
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
    let sum = 0;
    let fromMs = 0;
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

/**
 * Lists the largest kinds of calls or writes that a bound has counted, and a typical one.
 *
 * @param layers the scopes of the layers below the student's code.
 */
export function splitCount(run: FailedRun<unknown>, layers: readonly string[]): Finding[] {
  const measurement = measurementOf(run);
  if (measurement === undefined || measurement.items.length === 0) return [];
  const { unit, items, fromMs, toMs } = measurement;
  // Two times without a node limit the timeline to the measured period.
  const events = [{ atMs: fromMs }, { atMs: toMs }];
  const writes = items.filter((item) => item.kind === 'wrote');
  if (unit === 'writes') return [{ evidence: splitWrites(run, writes), events }];
  const weights = new Map<Sent, number>();
  for (const item of items.filter((one) => one.kind !== 'wrote')) {
    const call = item.kind === 'sent' ? item : item.call;
    weights.set(call, (weights.get(call) ?? 0) + (unit === 'bytes' ? item.bytes : 1));
  }
  const { summary, evidence = [] } = splitCalls(run, weights, unit === 'bytes', layers);
  const isPartial = factsOf(run, 'gap').some(({ atMs }) => atMs >= fromMs);
  return [{ summary, evidence: [...evidence, isPartial && EXPLAIN.say('partial', {})], events }];
}

function splitWrites(run: FailedRun<unknown>, writes: readonly Wrote[]): Evidence[] {
  const kindOf = kindsOfKeys(writes.flatMap(({ entries }) => entries.map(([key]) => key)));
  const keysOf = ({ entries }: Wrote): string =>
    [...new Set(entries.map(([key]) => kindOf(key)))].sort().join(' + ');
  const kinds = largestFirst(writes, (write) => [keysOf(write), write.lines?.[0]?.id].join());
  const rows = kinds.slice(0, MAX_KINDS).map((same) => ({
    at: same[0],
    sentence: say('writes', { nodes: sendersOf(same), keys: keysOf(same[0]), count: same.length }),
  }));
  const typical = middleOf(kinds[0] ?? []);
  return typical === undefined ? rows : [...rows, stepOf(run, typical, describeBatch(typical))];
}

function splitCalls(
  run: FailedRun<unknown>,
  weights: ReadonlyMap<Sent, number>,
  isBySize: boolean,
  layers: readonly string[],
): Finding {
  const calls = [...weights.keys()];
  const weigh = (call: Sent): number => weights.get(call) ?? 0;
  const own = calls.filter(({ scope }) => !layers.includes(scope.split('/')[0] ?? ''));
  const earlier = earlierCopies(own);
  const kinds = largestFirst(calls, kindOfCall, weigh);
  const total = sumOf(calls, weigh);
  const large = kinds
    .slice(0, MAX_KINDS)
    .filter((same, i) => i === 0 || sumOf(same, weigh) >= MIN_SHARE * total);
  const rows = large.map((same) => {
    const count = same.filter((call) => earlier.has(call)).length;
    const notes = [
      ...(isBySize ? [say('size', { bytes: sumOf(same, weigh) })] : []),
      ...(count > 0 ? [say('repeats', { count })] : []),
    ];
    return { at: same[0], sentence: describeKind(run, same, notes) };
  });
  const amount = total - sumOf(large.flat(), weigh);
  const evidence = [...rows, amount >= MIN_SHARE * total && say('rest', { amount })];
  const [repeats] = largestFirst(isBySize ? [...earlier.keys()] : retriesIn(earlier), methodOf, weigh);
  const isRepeated = repeats !== undefined && sumOf(repeats, weigh) >= MIN_REPEATED * total;
  // The rows already show what a retry was for.
  const typical = isRepeated && !isBySize ? [] : describeTypical(run, kinds[0] ?? [], isBySize);
  if (!isRepeated) return { evidence: [...evidence, ...typical] };
  const method = methodOf(repeats[0]);
  const { length: all } = own.filter((call) => methodOf(call) === method);
  const from = listNodes(repeats.map(({ node }) => node)).slice(0, 5);
  const summary = say(isBySize ? 'repeated' : 'retried', { count: repeats.length, total: all, method, from });
  return { summary, evidence: [...evidence, ...typical] };
}

/** Returns the repeats of requests that got a different answer in the end. Heartbeats and polls don't. */
function retriesIn(earlier: ReadonlyMap<Sent, Sent>): Sent[] {
  const lastCopies = new Map<Sent, Sent>();
  return [...earlier].reverse().flatMap(([call, before]) => {
    const last = lastCopies.get(call) ?? call;
    lastCopies.set(before, last);
    return fateOf(last) === 'answered' && kindOfCall(last) !== kindOfCall(before) ? call : [];
  });
}

/** Maps each call to the previous one with the same sender and content. A broadcast doesn't repeat itself. */
function earlierCopies(calls: readonly Sent[]): Map<Sent, Sent> {
  const prints = new Map<unknown, string>();
  const latest = new Map<string, { readonly call: Sent; readonly receivers: Set<string> }>();
  const earlier = new Map<Sent, Sent>();
  for (const call of calls.filter(({ value }) => value !== OMITTED)) {
    // Equal messages often share one copy in the record.
    if (!prints.has(call.value)) prints.set(call.value, fingerprint(call.value));
    const key = `${call.node} ${call.method} ${prints.get(call.value)}`;
    const { call: last, receivers = new Set<string>() } = latest.get(key) ?? {};
    if (
      last !== undefined &&
      (receivers.has(call.to) || (last.returned?.atMs ?? last.deadlineMs) <= call.atMs)
    )
      earlier.set(call, last);
    latest.set(key, { call, receivers: receivers.add(call.to) });
  }
  return earlier;
}

/** Shows what made a node send a typical call, and which of its fields is large. */
function describeTypical(
  run: FailedRun<unknown>,
  calls: readonly Sent[],
  isBySize: boolean,
): (Evidence | Sentence)[] {
  const sizeOf = ({ bytes, reply }: Sent): number => bytes + (reply?.bytes ?? 0);
  const meanBytes = isBySize ? sumOf(calls, sizeOf) / calls.length : 0;
  const call = middleOf(calls.filter((one) => sizeOf(one) >= meanBytes));
  if (call === undefined) return [];
  const row = stepOf(run, call, say('example', { from: call.node, to: call.to, request: requestOf(call) }));
  const { bytes, value } = (call.reply?.bytes ?? 0) > call.bytes ? (call.reply ?? call) : call;
  return isBySize
    ? [row, say('typical', { method: methodOf(call), bytes, part: largestPart(value) })]
    : [row];
}

function middleOf<T>(items: readonly T[]): T | undefined {
  return items[items.length >> 1];
}
