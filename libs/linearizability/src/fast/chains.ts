import { returnOf, type Operation } from '../model.ts';

/** Stands for no operation. */
export const NONE = -1;
/** A marker for "more than one operation fits". */
export const AMBIGUOUS = -2;

/**
 * The known order of a history's writes, when each value identifies its writer.
 *
 * A state is named after the write that created it. The initial state gets an extra write, `initial`, that precedes
 * everything. An append or compare-and-set directly follows the write whose state it changed. So writes form chains,
 * each starting with a write that ignores the state. A write that was never read forms a chain by itself, because the
 * next write must have overwritten it.
 */
export class Chains {
  readonly size: number;
  readonly initial: number;
  readonly call: number[];
  readonly ret: number[];
  /** The direct successor and predecessor of each write. */
  readonly next: number[];
  readonly previous: number[];
  /** For each write, an operation that proves which write came before it. */
  readonly shownBy: number[];
  /** For each read, the write whose state it saw. */
  readonly seen: number[];
  readonly isWrite: number[];
  /** For each state, the earliest return time and the latest call time among its reads, and which reads those are. */
  readonly firstReturn: number[];
  readonly firstReturnOf: number[];
  readonly lastCall: number[];
  readonly lastCallOf: number[];
  /**
   * The operations that are valid in every state, or in every state but one. Each maps to the state in which it's
   * invalid, or to NONE if there is no such state.
   */
  readonly floating = new Map<number, number>();

  constructor(operations: readonly Operation<unknown, unknown>[]) {
    const size = operations.length;
    this.size = size;
    this.initial = size;
    this.call = filled(size + 1, 0);
    this.ret = filled(size + 1, 0);
    for (let index = 0; index < size; index += 1) {
      const operation = operations[index];
      if (operation === undefined) continue;
      this.call[index] = operation.call;
      this.ret[index] = returnOf(operation);
    }
    this.call[size] = Number.NEGATIVE_INFINITY;
    this.ret[size] = Number.NEGATIVE_INFINITY;
    this.next = filled(size + 1, NONE);
    this.previous = filled(size + 1, NONE);
    this.shownBy = filled(size + 1, NONE);
    this.seen = filled(size + 1, NONE);
    this.isWrite = filled(size + 1, 0);
    this.isWrite[size] = 1;
    this.firstReturn = filled(size + 1, Number.POSITIVE_INFINITY);
    this.firstReturnOf = filled(size + 1, NONE);
    this.lastCall = filled(size + 1, Number.NEGATIVE_INFINITY);
    this.lastCallOf = filled(size + 1, NONE);
  }

  /** Records that a completed operation saw the state that `write` created. */
  see(reader: number, write: number): void {
    this.seen[reader] = write;
    const ret = this.ret[reader] ?? 0;
    const call = this.call[reader] ?? 0;
    if (this.firstReturnOf[write] === NONE || ret < (this.firstReturn[write] ?? 0)) {
      this.firstReturn[write] = ret;
      this.firstReturnOf[write] = reader;
    }
    if (this.lastCallOf[write] === NONE || call > (this.lastCall[write] ?? 0)) {
      this.lastCall[write] = call;
      this.lastCallOf[write] = reader;
    }
  }

  /** Records that `write` directly follows `previous`. On a contradiction, returns the operations involved. */
  link(previous: number, write: number, shownBy: number): readonly number[] | undefined {
    const known = this.next[previous] ?? NONE;
    if (known === write) return undefined;
    if (known !== NONE) return [shownBy, this.shownBy[known] ?? NONE].filter((index) => index !== NONE);
    if (this.previous[write] !== NONE)
      return [shownBy, this.shownBy[write] ?? NONE].filter((index) => index !== NONE);
    this.next[previous] = write;
    this.previous[write] = previous;
    this.shownBy[write] = shownBy;
    return undefined;
  }

  /**
   * True if some operation proves that the write took effect. Without such proof, a pending write may never have
   * taken effect.
   */
  isObserved(write: number): boolean {
    return this.firstReturnOf[write] !== NONE || this.next[write] !== NONE || this.previous[write] !== NONE;
  }
}

/** Uses plain arrays, because typed ones are slow to allocate and a store with many keys needs many of them. */
function filled(length: number, value: number): number[] {
  return new Array<number>(length).fill(value);
}
