import { returnOf, type Model, type Operation } from '../model.ts';
import { judgeAgain, type Judgement } from '../judge.ts';
import { bisect } from './bisect.ts';

/** The point at which a partition stops being linearizable. */
export interface BreakingPoint {
  /** The index in the partition of the operation whose return makes it non-linearizable. */
  readonly failing: number;
  /** False if a limit cut the search short. The history may then stop being linearizable at an earlier return. */
  readonly isEarliest: boolean;
}

/** The completed operations in return order, and each one's position in that order. */
export interface Returns {
  readonly order: readonly number[];
  /** Pending operations come after all others. */
  readonly places: Int32Array;
}

/** Sorts the returns of a partition. */
export function returnsOf(operations: readonly Operation<unknown, unknown>[]): Returns {
  const order = returnOrder(operations);
  const places = new Int32Array(operations.length).fill(order.length);
  for (const [place, index] of order.entries()) places[index] = place;
  return { order, places };
}

/** Completed operations in the order of their returns. */
export function returnOrder(operations: readonly Operation<unknown, unknown>[]): number[] {
  const ends = operations.map(returnOf);
  return [...operations.keys()]
    .filter((index) => (ends[index] ?? 0) < Number.POSITIVE_INFINITY)
    .toSorted((a, b) => (ends[a] ?? 0) - (ends[b] ?? 0) || a - b);
}

/**
 * Returns the history just after the first `count` returns. Open operations become pending, and later ones are left
 * out. `indexes` maps back to the original operations.
 */
export function prefixOf<Input, Output>(
  operations: readonly Operation<Input, Output>[],
  { order, places }: Returns,
  count: number,
): { readonly operations: Operation<Input, Output>[]; readonly indexes: number[] } {
  // On a tie, calls come first, because intervals that touch are concurrent.
  const until = endOf(operations, order[count - 1]);
  const prefix: Operation<Input, Output>[] = [];
  const indexes: number[] = [];
  for (let index = 0; index < operations.length; index += 1) {
    const operation = operations[index];
    if (operation === undefined || operation.call > until) continue;
    prefix.push(
      (places[index] ?? 0) < count ? operation : { ...operation, ret: undefined, output: undefined },
    );
    indexes.push(index);
  }
  return { operations: prefix, indexes };
}

function endOf(operations: readonly Operation<unknown, unknown>[], index: number | undefined): number {
  const operation = index === undefined ? undefined : operations[index];
  return operation === undefined ? Number.NEGATIVE_INFINITY : returnOf(operation);
}

/**
 * Finds the first return after which a partition isn't linearizable. Every prefix of a linearizable history is
 * linearizable, so binary search works. `failing` is where the search of the whole partition got stuck. The answer may
 * be later than that, because that search also used the results of operations that hadn't returned yet. It is never
 * earlier.
 */
export function breakingPoint<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
  steps: number,
  { failing: stuck, suspects }: Judgement & { readonly verdict: 'violated' },
): BreakingPoint {
  const returns = returnsOf(operations);
  let isEarliest = true;
  const breaks = (count: number): boolean => {
    const { verdict } = judgeAgain(model, prefixOf(operations, returns, count).operations, steps);
    // If the check is inconclusive, we report a later return, which is always safe.
    if (verdict === 'unknown') isEarliest = false;
    return verdict === 'violated';
  };
  const placeOf = (index: number): number => returns.places[index] ?? 0;
  const legal = stuck === undefined ? 0 : placeOf(stuck);
  // The breaking point is usually close to where the search got stuck, or to the last return among the suspects.
  const clues = stuck === undefined ? suspects : [stuck];
  const lastClue = clues.map(placeOf).sort((a, b) => b - a)[0];
  const illegal = bisect(
    legal,
    returns.order.length,
    breaks,
    lastClue === undefined ? undefined : lastClue + 1,
  );
  return { failing: returns.order[illegal - 1] ?? 0, isEarliest };
}
