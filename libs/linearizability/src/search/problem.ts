import { returnOf, type Model, type Operation } from '../model.ts';
import { plainText, States } from './states.ts';

/** The result of searching one partition. Indexes refer to the partition. */
export type SearchResult =
  /** `order`: the operations in the order of their linearization points. */
  | { readonly kind: 'linearizable'; readonly order?: readonly number[] }
  /**
   * `failing` is the first operation whose return can't be explained by any order. The history before it is
   * linearizable.
   */
  | { readonly kind: 'violated'; readonly failing: number }
  | { readonly kind: 'unknown'; readonly reached: 'steps' | 'configurations' | 'time' };

/**
 * One partition, converted to numbers for the search.
 *
 * In Wing & Gong's search, a configuration is a state and the set of linearized operations. Let `first` be the
 * unlinearized operation that returns earliest. Every operation that returns before `first` is linearized. Any other
 * linearized operation must still be open when `first` returns. So a configuration only needs `first`, a set of
 * *open* operations, and a state. Its size depends on how many operations overlap, not on how many there are. Each
 * operation gets a bit that no other operation uses while it is open.
 */
export interface Problem {
  /** The number of operations. Pending reads are left out, because they constrain nothing. */
  readonly size: number;
  /** Each operation's index in the partition. */
  readonly original: Int32Array;
  readonly call: Float64Array;
  readonly ret: Float64Array;
  /** Completed operations in the order of their returns. */
  readonly byReturn: Int32Array;
  /** Each operation's position in `byReturn`. Pending operations rank after all others. */
  readonly rank: Int32Array;
  /** All completed operations in the order of their calls. */
  readonly byCall: Int32Array;
  /** Pending operations in the order of their calls. */
  readonly pending: Int32Array;
  /**
   * For each operation, the last operation with the same input and output that returned before it, or -1 if there is
   * none. If both are open, the search only has to try the earlier one.
   */
  readonly twin: Int32Array;
  /** Each operation's bit. Completed operations come first, and pending ones start in a new word. */
  readonly slot: Int32Array;
  readonly completedWords: number;
  readonly words: number;
  readonly observes: Uint8Array;
  /**
   * The number of free operations, which may take effect at any time, any number of times. In calls to `step`, their
   * numbers start at `size`. Only the breadth-first search uses them.
   */
  readonly free: number;
  /** Returns the state after an operation, or -1 if the model rejects it. */
  readonly step: (state: number, operation: number) => number;
  /** The states reached so far. */
  readonly states: { readonly count: number; readonly weight: number };
}

/** Prepares a partition for the search. The `free` inputs may take effect any number of times. */
export function layOut<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
  free: readonly Input[] = [],
): Problem {
  const kept = [...operations.keys()].filter((index) => isRelevant(model, operations[index]));
  const call = Float64Array.from(kept, (index) => operations[index]?.call ?? 0);
  const ret = Float64Array.from(kept, (index) => endOf(operations[index]));
  const all = [...kept.keys()];
  const byCall = all.toSorted((a, b) => at(call, a) - at(call, b) || at(ret, a) - at(ret, b) || a - b);
  const completed = byCall.filter((index) => at(ret, index) < Number.POSITIVE_INFINITY);
  const byReturn = completed.toSorted((a, b) => at(ret, a) - at(ret, b) || a - b);
  const rank = new Int32Array(kept.length).fill(completed.length);
  for (const [place, index] of byReturn.entries()) rank[index] = place;
  const pending = byCall.filter((index) => at(ret, index) === Number.POSITIVE_INFINITY);
  const { slot, used } = assignSlots(completed, byReturn, call, ret);
  const completedWords = Math.ceil(used / 32);
  for (const [place, index] of pending.entries()) slot[index] = completedWords * 32 + place;
  const chosen = kept.map((index) => operations[index]);
  const others = free.map((input): Operation<Input, Output> => ({ client: '', call: 0, input }));
  const states = new States(model, model.representative?.([...operations, ...others]));
  return {
    size: kept.length,
    original: Int32Array.from(kept),
    call,
    ret,
    byReturn: Int32Array.from(byReturn),
    rank,
    byCall: Int32Array.from(completed),
    pending: Int32Array.from(pending),
    twin: twinsOf([...byReturn, ...pending], chosen),
    slot,
    completedWords,
    words: completedWords + Math.ceil(pending.length / 32),
    observes: Uint8Array.from(chosen, (operation) => (isObserver(model, operation) ? 1 : 0)),
    free: free.length,
    step: stepper(model, states, [...chosen, ...others]),
    states,
  };
}

function stepper<State, Input, Output>(
  model: Model<State, Input, Output>,
  states: States<State>,
  operations: readonly (Operation<Input, Output> | undefined)[],
): (state: number, operation: number) => number {
  return (state, index) => {
    const operation = operations[index];
    if (operation === undefined) return -1;
    const output = operation.ret === undefined ? undefined : operation.output;
    const next = model.step(states.valueOf(state), operation.input, output);
    return next === undefined ? -1 : states.idOf(next);
  };
}

function isObserver<Input, Output>(
  model: Pick<Model<never, Input, Output>, 'observes'>,
  operation: Operation<Input, Output> | undefined,
): boolean {
  if (operation === undefined || model.observes === undefined) return false;
  return model.observes(operation.input, operation.ret === undefined ? undefined : operation.output);
}

function isRelevant<Input, Output>(
  model: Pick<Model<never, Input, Output>, 'observes'>,
  operation: Operation<Input, Output> | undefined,
): boolean {
  return operation !== undefined && (operation.ret !== undefined || !isObserver(model, operation));
}

function endOf(operation: Operation<unknown, unknown> | undefined): number {
  return operation === undefined ? Number.POSITIVE_INFINITY : returnOf(operation);
}

function at(numbers: ArrayLike<number>, index: number): number {
  return numbers[index] ?? 0;
}

function twinsOf<Input, Output>(
  order: readonly number[],
  operations: readonly (Operation<Input, Output> | undefined)[],
): Int32Array {
  const latest = new Map<string, number>();
  const twin = new Int32Array(operations.length).fill(-1);
  for (const index of order) {
    const operation = operations[index];
    const output = operation?.ret === undefined ? undefined : operation.output;
    const text = plainText([operation?.input, output]);
    if (text === undefined) continue;
    twin[index] = latest.get(text) ?? -1;
    latest.set(text, index);
  }
  return twin;
}

/**
 * Assigns a bit to each operation, the way a compiler allocates registers. Operations that overlap get different
 * bits, and a bit is freed when its operation returns.
 */
function assignSlots(
  byCall: readonly number[],
  byReturn: readonly number[],
  call: Float64Array,
  ret: Float64Array,
): { slot: Int32Array; used: number } {
  const slot = new Int32Array(call.length);
  const free: number[] = [];
  let used = 0;
  let next = 0;
  const open = (until: number): void => {
    while (next < byCall.length && at(call, byCall[next] ?? 0) <= until) {
      slot[byCall[next] ?? 0] = free.pop() ?? used++;
      next += 1;
    }
  };
  for (const index of byReturn) {
    open(at(ret, index));
    free.push(at(slot, index));
  }
  return { slot, used };
}
