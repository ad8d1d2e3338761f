import { returnOf, type Decision, type Operation } from '../model.ts';
import { Heap } from './heap.ts';
import type { CounterInput } from '../models/operations.ts';

type CounterOperation = Operation<CounterInput, number>;

/**
 * Checks a counter whose additions all have the same amount, which makes them interchangeable. It goes through the
 * calls and returns in order, and delays each addition as long as possible. An addition takes effect when it returns,
 * or earlier if a read needs a higher count. When a read needs an addition, we pick the one that returns first. No
 * other choice can be better.
 */
export function decideCounter(operations: readonly CounterOperation[]): Decision | undefined {
  const amount = amountOf(operations);
  if (amount === undefined) return undefined;
  const run = new CounterRun(operations, amount);
  const suspects = run.run();
  return suspects === undefined
    ? { linearizable: true, order: () => run.order }
    : { linearizable: false, suspects };
}

/** Returns the common amount, or `undefined` if the amounts differ or a read's result is unknown. */
function amountOf(operations: readonly CounterOperation[]): number | undefined {
  let amount: number | undefined;
  for (const { input, ret, output } of operations) {
    if (input.op === 'read') {
      if (ret !== undefined && output === undefined) return undefined;
      continue;
    }
    if (input.by === 0 || (amount !== undefined && amount !== input.by)) return undefined;
    amount = input.by;
  }
  return amount ?? 1;
}

class CounterRun {
  readonly #operations: readonly CounterOperation[];
  readonly #amount: number;
  /** The additions that may take effect, earliest return first. */
  readonly #ready: Heap<number>;
  readonly #isDone: Uint8Array;
  /** The reads that are waiting for each count. */
  readonly #waiting = new Map<number, number[]>();
  #count = 0;
  readonly order: number[] = [];

  constructor(operations: readonly CounterOperation[], amount: number) {
    this.#operations = operations;
    this.#amount = amount;
    this.#ready = new Heap((a, b) => this.#returnOf(a) < this.#returnOf(b));
    this.#isDone = new Uint8Array(operations.length);
  }

  /** Returns the known contradicting operations, or `undefined` if the history is linearizable. */
  run(): number[] | undefined {
    const indexes = [...this.#operations.keys()];
    const byCall = indexes.toSorted((a, b) => this.#callOf(a) - this.#callOf(b));
    const byReturn = indexes
      .filter((index) => this.#returnOf(index) < Number.POSITIVE_INFINITY)
      .toSorted((a, b) => this.#returnOf(a) - this.#returnOf(b));
    let next = 0;
    for (const index of byReturn) {
      for (; next < byCall.length && this.#callOf(byCall[next] ?? 0) <= this.#returnOf(index); next += 1)
        this.#begin(byCall[next] ?? 0);
      if (!this.#finish(index)) return [];
    }
    return undefined;
  }

  #begin(index: number): void {
    const operation = this.#operations[index];
    if (operation === undefined) return;
    if (operation.input.op === 'add') this.#ready.push(index);
    else if (operation.ret !== undefined) this.#await(index, this.#countOf(index));
  }

  #await(index: number, count: number): void {
    if (count === this.#count) {
      this.#isDone[index] = 1;
      this.order.push(index);
      return;
    }
    this.#waiting.getOrInsert(count, []).push(index);
  }

  /** Makes an operation take effect by its return. Returns false if that is impossible. */
  #finish(index: number): boolean {
    const isRead = this.#operations[index]?.input.op === 'read';
    while (this.#isDone[index] === 0) {
      if (isRead && !(this.#count < this.#countOf(index))) return false;
      if (!this.#add()) return false;
    }
    return true;
  }

  #add(): boolean {
    const index = this.#ready.pop();
    if (index === undefined) return false;
    this.#isDone[index] = 1;
    this.order.push(index);
    this.#count += 1;
    for (const reader of this.#waiting.get(this.#count) ?? []) {
      this.#isDone[reader] = 1;
      this.order.push(reader);
    }
    this.#waiting.delete(this.#count);
    return true;
  }

  /**
   * The number of additions that a read saw. The result is a fraction if the value that was read isn't a multiple of
   * the amount.
   */
  #countOf(index: number): number {
    const count = (this.#operations[index]?.output ?? 0) / this.#amount;
    return count === 0 ? 0 : count;
  }

  #callOf(index: number): number {
    return this.#operations[index]?.call ?? 0;
  }

  #returnOf(index: number): number {
    const operation = this.#operations[index];
    return operation === undefined ? Number.POSITIVE_INFINITY : returnOf(operation);
  }
}
