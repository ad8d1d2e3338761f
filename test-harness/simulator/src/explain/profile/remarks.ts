/* Says what stands out in a traffic profile: data that is sent again, calls that are too large, or too many calls. */
import type { Sentence } from '@lockstep/sentences';
import type { FailedRun } from '../../suite/explainer.ts';
import { formatMs } from '../../text/index.ts';
import type { SentFact } from '../../trace/record.ts';
import { countOf, methodOf } from '../calls.ts';
import { largestFirst, sumOf } from '../shares.ts';
import type { CallRow } from './call-rows.ts';
import { bytesOf, contentOf, largestOf, typicalOf, type Calls } from './call-sizes.ts';
import { describeRepeats, isData, itemsOf, type Repeats } from './repeats.ts';
import { totalOf, type Scope } from './table.ts';
import { say } from './words.ts';

/** What stands out, and a call that shows it. */
export interface Remark {
  readonly sentence: Sentence;
  readonly example: SentFact;
}

/** A smaller fraction of the total can't be the reason for it. */
const MIN_SHARE = 0.05;

/** Fewer repeats may be ordinary retries. */
const MIN_REPEATS = 3;

/** Calls are growing if each third of them is larger than the third before by this factor. */
const GROWTH = 1.3;

/** Returns the most useful remark about these rows, which have the most expensive first. */
export function remarkOn(
  run: FailedRun<unknown>,
  rows: readonly CallRow[],
  unit: Scope['unit'],
): Remark | undefined {
  const [largest] = rows;
  if (largest === undefined) return undefined;
  if (unit === 'bytes') return findResentData(run, rows) ?? describeSizes(largest.calls);
  // A lost call has to be repeated. If there are too many of those, the reason is their pace.
  const answered = rows.filter(({ calls }) => calls.some(({ reply }) => reply !== undefined));
  return findResentData(run, answered) ?? describeRate(largest);
}

/** The largest row is often an innocent heartbeat or comparison. Data that is sent again and again says more. */
function findResentData(run: FailedRun<unknown>, rows: readonly CallRow[]): Remark | undefined {
  const minTotal = MIN_SHARE * sumOf(rows, totalOf);
  for (const row of rows) {
    const { calls, repeated } = row;
    const repeatsOften = repeated.size >= MIN_REPEATS && repeated.size >= calls.length / 3;
    if (totalOf(row) < minTotal || !repeatsOften) continue;
    const example = typicalOf([calls[0], ...repeated.keys()]);
    if (isData(run, example.value)) return { sentence: describeRepeats(calls, repeated, example), example };
  }
  return undefined;
}

/** Says that one call has much of the total, or that the calls keep growing, or else how large a typical call is. */
function describeSizes(calls: Calls): Remark {
  const largest = largestOf(calls);
  const values = { ...contentOf(largest), from: largest.node, to: largest.to };
  const isDominant = bytesOf(largest) >= sumOf(calls, bytesOf) / 3;
  if (isDominant) return { sentence: say('one call', values), example: largest };
  if (areGrowing(calls)) {
    const sentence = say('grew', { ...values, first: bytesOf(calls[0]) });
    return { sentence, example: largest };
  }
  const typical = typicalOf(calls);
  return { sentence: say('typical', contentOf(typical)), example: typical };
}

function areGrowing(calls: Calls): boolean {
  const meanOfThird = (i: number): number => {
    const start = (i * calls.length) / 3;
    const end = ((i + 1) * calls.length) / 3;
    const third = calls.slice(start, end);
    return sumOf(third, bytesOf) / third.length;
  };
  const early = meanOfThird(0);
  const middle = meanOfThird(1);
  const late = meanOfThird(2);
  return middle > GROWTH * early && late > GROWTH * middle;
}

/** Describes the pace on the busiest link, and what sets it. */
function describeRate(row: CallRow): Remark {
  const [calls = row.calls] = largestFirst(row.calls, ({ node, to }) => `${node} ${to}`);
  const [first] = calls;
  const last = calls.at(-1) ?? first;
  const example = middleOf(calls) ?? first;
  const sentence = say('rate', {
    from: example.node,
    to: example.to,
    method: methodOf(example),
    count: countOf(calls),
    time: formatMs(last.atMs - first.atMs),
    // Two calls show no pattern.
    why: calls.length > 2 ? describePatterns(calls, row.repeated, example) : '',
  });
  return { sentence, example };
}

/** Lists what most calls on a link have in common. Each pattern suggests a fix: wait, batch, or don't resend. */
function describePatterns(calls: Calls, repeated: Repeats, example: SentFact): Sentence[] {
  const areMost = (some: readonly SentFact[]): boolean => countOf(some) > countOf(calls) / 2;
  const patterns = [say('rate/gap', { gap: formatMs(medianGapMs(calls)) })];

  const afterReply = calls.filter(({ during }) => during?.kind === 'returned');
  if (areMost(afterReply)) patterns.push(say('rate/reply', {}));

  const withOneItem = calls.filter(({ value }) => itemsOf(value).items.length === 1);
  if (areMost(withOneItem)) patterns.push(say('rate/one item', itemsOf(example.value)));

  const repeats = calls.filter((call) => repeated.has(call));
  if (areMost(repeats)) patterns.push(say('rate/same', { count: countOf(repeats) }));
  return patterns;
}

function medianGapMs(calls: Calls): number {
  const gaps: number[] = [];
  let [previous] = calls;
  for (const call of calls.slice(1)) {
    // In the record of a flood, one call stands for several, and they share the gap.
    gaps.push((call.atMs - previous.atMs) / (previous.weight ?? 1));
    previous = call;
  }
  gaps.sort((a, b) => a - b);
  return middleOf(gaps) ?? 0;
}

function middleOf<T>(items: readonly T[]): T | undefined {
  return items[Math.floor(items.length / 2)];
}
