import type { Sentence } from '@lockstep/sentences';

/**
 * One operation of a history: a client's request, the response, and their times. The interval from `call` to `ret` is
 * closed, so operations that touch are concurrent. Times can have any unit and origin; only their order matters.
 */
export interface Operation<Input, Output> {
  /** The client. It is used only in explanations, and doesn't affect the verdict. */
  readonly client: number | string;
  /** The time of the invocation. */
  readonly call: number;
  /** The time of the response. Absent for a pending operation, which may take effect at any later time, or never. */
  readonly ret?: number | undefined;
  readonly input: Input;
  /** The response. If it is `undefined`, the model accepts any response. */
  readonly output?: Output | undefined;
}

/**
 * The result of a decision procedure. The optional `order` is a linearization, without the pending operations that
 * never took effect. `suspects` lists the contradicting operations, or is empty if they are unknown.
 */
export type Decision =
  | { readonly linearizable: true; readonly order?: () => number[] }
  | { readonly linearizable: false; readonly suspects: readonly number[] };

/**
 * A sequential specification: an initial state, and the responses that each state allows. States are immutable, so
 * `step` returns a new one.
 */
export interface Model<State, Input, Output> {
  readonly name: string;
  readonly initial: State;
  /**
   * Returns the state after the operation, or `undefined` if this output is impossible in this state. An `undefined`
   * output is unknown and matches any result.
   */
  readonly step: (state: State, input: Input, output: Output | undefined) => State | undefined;
  /**
   * Names the independent object that an operation belongs to. Each partition is checked separately (Horn & Kroening
   * 2015, "Faster linearizability checking via P-compositionality"). If an operation names several partitions, they
   * are merged. By default there is only one.
   */
  readonly partition?: (input: Input) => string | readonly string[];
  /**
   * Identifies a state: equal keys mean equal states. By default, states are compared as plain data, and anything
   * else, such as a Map, is rejected.
   */
  readonly key?: (state: State) => string | number;
  /**
   * Returns a function that merges the states that these operations can't tell apart, so the search explores only one
   * of them. This affects speed, not the verdict.
   */
  readonly representative?: (operations: readonly Operation<Input, Output>[]) => (state: State) => State;
  /**
   * True if the operation with this response never changes the state, like a read or a failed compare-and-set. The
   * search linearizes such an operation as early as possible and never backtracks over it. This affects speed, not
   * the verdict.
   */
  readonly observes?: (input: Input, output: Output | undefined) => boolean;
  /**
   * Checks one partition without the general search, or returns `undefined` if it can't. A procedure that searches
   * internally gives up after `steps` steps.
   */
  readonly decide?: (operations: readonly Operation<Input, Output>[], steps?: number) => Decision | undefined;
  /** For stores that count the writes to each key. Only explanations use this. */
  readonly versions?: (input: Input, output: Output | undefined) => Versions;
  /**
   * Finds the operation that conflicts with `failing`, the first operation whose return makes the partition
   * non-linearizable. This is used only in explanations. Without it, an explanation lists a minimal contradiction,
   * which for a lock or a queue can be very long.
   */
  readonly conflict?: (
    operations: readonly Operation<Input, Output>[],
    failing: Operation<Input, Output>,
  ) => Conflict<Input, Output> | undefined;
  /**
   * If `reader` saw a value that isn't the initial one and that none of the operations wrote, returns that value. This
   * is used only in explanations.
   */
  readonly unwritten?: (
    operations: readonly Operation<Input, Output>[],
    reader: Operation<Input, Output>,
    initial: State,
  ) => UnwrittenValue | undefined;
  /** Formats an operation, as in `get(x) = "a"`. By default, input and output are shown as JSON. */
  readonly describe?: (input: Input, output: Output | undefined) => string | Sentence;
}

/** A model that describes its operations as plain strings. */
export interface TextModel<State, Input, Output> extends Model<State, Input, Output> {
  readonly describe: (input: Input, output: Output | undefined) => string;
}

/** The reason why an operation is impossible, and the other operation that proves it. */
export interface Conflict<Input, Output> {
  readonly kind:
    | 'two holders'
    | 'not locked'
    | 'refused though free'
    | 'same token'
    | 'token out of order'
    | 'lease lost'
    | 'dequeued twice'
    | 'value skipped';
  readonly other: Operation<Input, Output>;
}

/** A value that came from nowhere. */
export interface UnwrittenValue {
  readonly value: unknown;
  /** The value before the first write. A collection has none. */
  readonly initial?: unknown;
}

/** The versions that an operation touches, in a store where each write creates the next version. */
export interface Versions {
  /** The distinct keys that the operation writes. Empty if its condition failed. */
  readonly writes: readonly string[];
  /** The versions in the operation's response, whether it read or created them. */
  readonly seen: readonly (readonly [key: string, version: number])[];
  /** The value that it writes to each key. */
  readonly values?: ReadonlyMap<string, string>;
  /** The value that it read from each key. */
  readonly read?: ReadonlyMap<string, string>;
  /** The version that it created, if the response shows that. */
  readonly made?: readonly [key: string, version: number] | undefined;
  /** The version that it requires of each key, and the version that the key had, if the response shows that. */
  readonly conditions?: readonly {
    readonly key: string;
    readonly required: number;
    readonly found: number | undefined;
  }[];
}

/** A model with unknown types, for example in a table of all models. */
export type SomeModel = Model<unknown, unknown, unknown>;

/** Returns the time of the response, or infinity for a pending operation. */
export function returnOf(operation: Operation<unknown, unknown>): number {
  return operation.ret ?? Number.POSITIVE_INFINITY;
}

/** Formats an operation with the model's `describe`, or as JSON. */
export function describeOperation<Input, Output>(
  model: Pick<Model<never, Input, Output>, 'describe'>,
  operation: Operation<Input, Output>,
): string {
  return String(nameOperation(model, operation));
}

/** Like {@link describeOperation}, but keeps a `Sentence` translatable. */
export function nameOperation<Input, Output>(
  model: Pick<Model<never, Input, Output>, 'describe'>,
  operation: Operation<Input, Output>,
): string | Sentence {
  const output = operation.ret === undefined ? undefined : operation.output;
  if (model.describe) return model.describe(operation.input, output);
  const result = output === undefined ? '' : ` = ${JSON.stringify(output)}`;
  return `${JSON.stringify(operation.input)}${result}`;
}

/** True if the operation doesn't change the state, given what is known of its response. */
export function isObserver<Input, Output>(
  model: Pick<Model<never, Input, Output>, 'observes'>,
  { input, ret, output }: Operation<Input, Output>,
): boolean {
  return model.observes?.(input, ret === undefined ? undefined : output) === true;
}
