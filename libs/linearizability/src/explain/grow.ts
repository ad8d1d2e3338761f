import { Budget } from '../limit.ts';
import { isObserver, type Model, type Operation } from '../model.ts';
import { plainText } from '../search/states.ts';
import { isContradiction } from '../search/search.ts';
import { returnOrder } from './prefix.ts';
import { minimize } from './minimize.ts';

/** Give up after this many rounds, or once the set has this many operations. */
const MAX_ROUNDS = 40;
const MAX_OPERATIONS = 300;
const MAX_CONFIGURATIONS = 30_000;
/** The total budget, as a multiple of the steps per check. */
const TOTAL_STEPS_FACTOR = 40;

/**
 * Builds a contradictory set, starting from one operation. Use this for histories that are too large to minimize.
 *
 * At first, all other operations are *free*: we know only their inputs, and they may take effect at any time. If the
 * set needs some free inputs to be linearizable, we add the real operations that have those inputs, along with their
 * timing. If it needs no free inputs, we add the most recent write that came before it. We repeat this until the set
 * is contradictory, and return `undefined` if that takes too long.
 */
export function growContradiction<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
  seed: number,
  steps: number,
): number[] | undefined {
  return new Growth(model, operations, seed, steps).run();
}

class Growth<State, Input, Output> {
  readonly #model: Model<State, Input, Output>;
  readonly #operations: readonly Operation<Input, Output>[];
  readonly #steps: number;
  readonly #kept: Set<number>;
  /** The operations that may change the state, grouped by their input. */
  readonly #kinds = new Map<unknown, number[]>();
  /** The writes that returned before the starting operation was called, in the order they returned. */
  readonly #before: number[];
  #spent = 0;

  constructor(
    model: Model<State, Input, Output>,
    operations: readonly Operation<Input, Output>[],
    seed: number,
    steps: number,
  ) {
    this.#model = model;
    this.#operations = operations;
    this.#steps = steps;
    this.#kept = new Set([seed]);
    for (const [index, operation] of operations.entries()) {
      if (isObserver(this.#model, operation)) continue;
      const kind = plainText(operation.input) ?? Symbol('equal to nothing else');
      this.#kinds.getOrInsert(kind, []).push(index);
    }
    const call = operations[seed]?.call ?? 0;
    this.#before = returnOrder(operations).filter((index) => {
      const operation = operations[index];
      return operation !== undefined && (operation.ret ?? call) < call && !isObserver(this.#model, operation);
    });
  }

  run(): number[] | undefined {
    for (let round = 0; round < MAX_ROUNDS && this.#kept.size <= MAX_OPERATIONS; round += 1) {
      const free = [...this.#kinds.keys()].filter((kind) => !this.#isWhole(kind));
      if (this.#contradicts(free)) return [...this.#kept];
      if (this.#isSpent) return undefined;
      if (!this.#contradicts([])) {
        const write = this.#before.findLast((index) => !this.#kept.has(index));
        if (write === undefined) return undefined;
        this.#kept.add(write);
        continue;
      }
      for (const kind of this.#needed(free))
        for (const index of this.#kinds.get(kind) ?? []) this.#kept.add(index);
    }
    return undefined;
  }

  /** Finds a minimal set of free inputs with which the kept operations are linearizable. */
  #needed(free: readonly unknown[]): readonly unknown[] {
    const isEnough = (rest: readonly unknown[]): boolean => {
      const others = new Set(rest);
      return this.#contradicts(free.filter((kind) => !others.has(kind)));
    };
    return minimize(free, isEnough, () => this.#isSpent);
  }

  get #isSpent(): boolean {
    return this.#spent > this.#steps * TOTAL_STEPS_FACTOR;
  }

  #isWhole(kind: unknown): boolean {
    return (this.#kinds.get(kind) ?? []).every((index) => this.#kept.has(index));
  }

  #contradicts(free: readonly unknown[]): boolean {
    const inputs = free.flatMap((kind) => {
      const operation = this.#operations[this.#kinds.get(kind)?.[0] ?? -1];
      return operation === undefined ? [] : [operation.input];
    });
    const kept = this.#operations.filter((_, index) => this.#kept.has(index));
    const budget = new Budget({ steps: this.#steps, configurations: MAX_CONFIGURATIONS });
    const isContradictory = isContradiction(this.#model, kept, inputs, budget);
    this.#spent += budget.steps;
    return isContradictory;
  }
}
