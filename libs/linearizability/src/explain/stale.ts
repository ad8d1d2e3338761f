import { judgeAgain } from '../judge.ts';
import { returnOf, type Model } from '../model.ts';
import { bisect } from './bisect.ts';
import type { Broken } from './first-violation.ts';
import { prefixOf, returnsOf } from './prefix.ts';

/**
 * An operation is stale if its result would be right had it started earlier. If the failing operation is stale, this
 * returns the first operation that it missed, as an index in the partition.
 *
 * We search for the fewest predecessors that it can't follow. The last of them is the one it missed.
 */
export function firstMissed<State, Input, Output>(
  model: Model<State, Input, Output>,
  { partition: { operations }, failing, isEarliest, suspects }: Broken<Input, Output>,
  steps: number,
): number | undefined {
  const stale = operations[failing];
  if (stale === undefined || !isEarliest) return undefined;
  const returns = returnsOf(operations);
  const prefix = prefixOf(operations, returns, (returns.places[failing] ?? 0) + 1);
  const place = prefix.indexes.indexOf(failing);
  const ends = returns.order
    .map((index) => returnOf(operations[index] ?? stale))
    .filter((end) => end < stale.call);
  const verdictFrom = (count: number): string =>
    judgeAgain(model, prefix.operations.with(place, { ...stale, call: ends[count] ?? stale.call }), steps)
      .verdict;
  if (ends.length === 0 || verdictFrom(0) !== 'linearizable') return undefined;
  let isUnknown = false;
  const fails = (count: number): boolean => {
    const verdict = isUnknown ? 'unknown' : verdictFrom(count);
    isUnknown = verdict === 'unknown';
    return verdict !== 'linearizable';
  };
  // The first suspect to return is usually the last operation that the stale one saw. Otherwise start at the end.
  const lastSeen = suspects.reduce(
    (first, index) => Math.min(first, returns.places[index] ?? first),
    ends.length,
  );
  const fits = bisect(0, ends.length, fails, lastSeen + 1) - 1;
  if (isUnknown) return undefined;
  // If several operations returned at that moment, the times can't say which one was missed.
  return ends[fits - 1] === ends[fits] ? undefined : returns.order[fits];
}
