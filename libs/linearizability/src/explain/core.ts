import { isObserver, type Model, type Operation } from '../model.ts';
import { Budget } from '../limit.ts';
import { plainText } from '../search/states.ts';
import { isContradiction } from '../search/search.ts';
import { judge } from '../judge.ts';
import { minimize } from './minimize.ts';

/** The relaxed check gets more steps than the exact check, because it's more likely to succeed. */
const STEPS_FOR_FREE = 10;
/** The total budget, as a multiple of the steps per check. */
const TOTAL_STEPS_FACTOR = 200;
const MAX_CONFIGURATIONS = 30_000;
/** Each check reads the whole history, even if it needs no steps. Together they may read this many operations. */
const MAX_READ = 5_000_000;

/** A minimal contradiction. */
export interface Core {
  /** Indexes in the partition. */
  readonly indexes: readonly number[];
  /** False if a limit was hit, so some operations may be unnecessary. */
  readonly isMinimal: boolean;
}

/**
 * Finds a minimal set of operations that contradict each other.
 *
 * To leave an operation out, we forget its timing, its result, and whether it took effect. A forgotten read has no
 * effect on the check. A forgotten write may take effect at any time, or never. (We can't just remove a write,
 * because every read of its value would then be a contradiction.)
 *
 * Forgetting an operation never rules out an order, so we can reach a minimal set by leaving out one operation at a
 * time. The search starts from the first candidate set that contains a contradiction. If there is none, it starts
 * from all operations.
 */
export function findCore<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
  candidates: readonly (() => readonly number[])[],
  steps: number,
): Core {
  const minimizer = new Minimizer(model, operations, steps);
  for (const candidate of candidates) {
    const indexes = candidate();
    if (indexes.length > 0 && minimizer.contradicts(indexes, false)) return minimizer.run(indexes);
  }
  return minimizer.run([...operations.keys()]);
}

class Minimizer<State, Input, Output> {
  readonly #model: Model<State, Input, Output>;
  readonly #operations: readonly Operation<Input, Output>[];
  readonly #steps: number;
  #isMinimal = true;
  #spent = 0;
  #read = 0;

  constructor(
    model: Model<State, Input, Output>,
    operations: readonly Operation<Input, Output>[],
    steps: number,
  ) {
    this.#model = model;
    this.#operations = operations;
    this.#steps = steps;
  }

  /**
   * True if these operations contradict each other, regardless of the rest. It first tries a cheaper, relaxed check,
   * in which the other operations may take effect any number of times. With `isThorough`, the exact check follows.
   */
  contradicts(indexes: readonly number[], isThorough: boolean): boolean {
    if (this.#isExhausted) return false;
    const kept = new Set(indexes);
    const relaxed = relax(this.#model, this.#operations, kept);
    this.#read += this.#operations.length;
    const decision = this.#model.decide?.(relaxed, this.#steps);
    if (decision !== undefined) return !decision.linearizable;
    this.#spent += this.#steps;
    const operations = this.#operations.filter((_, index) => kept.has(index));
    const budget = new Budget({ steps: this.#steps * STEPS_FOR_FREE, configurations: MAX_CONFIGURATIONS });
    const isContradictory = isContradiction(this.#model, operations, this.#freeInputs(kept), budget);
    this.#spent += budget.steps;
    if (isContradictory) return true;
    if (!isThorough) return false;
    const { verdict } = judge(this.#model, relaxed, this.#steps);
    this.#spent += this.#steps;
    if (verdict === 'unknown') this.#isMinimal = false;
    return verdict === 'violated';
  }

  get #isExhausted(): boolean {
    return this.#spent > this.#steps * TOTAL_STEPS_FACTOR || this.#read > MAX_READ;
  }

  /** The distinct inputs of all other operations. */
  #freeInputs(kept: ReadonlySet<number>): Input[] {
    const inputs = new Map<unknown, Input>();
    for (const [index, operation] of this.#operations.entries()) {
      if (kept.has(index) || isObserver(this.#model, operation)) continue;
      const { input } = operation;
      inputs.set(plainText(input) ?? Symbol('equal to nothing else'), input);
    }
    return [...inputs.values()];
  }

  /**
   * Leaves out read-only operations first, because writes make a better explanation. Within each kind, it starts with
   * the oldest.
   */
  run(start: readonly number[]): Core {
    const order = start.toSorted((a, b) => this.#callOf(a) - this.#callOf(b));
    const all = [
      ...order.filter((index) => this.#isObserver(index)),
      ...order.filter((index) => !this.#isObserver(index)),
    ];
    const indexes = minimize(
      all,
      (rest, size) => rest.length > 0 && this.contradicts(rest, size <= 1),
      () => this.#isExhausted,
    );
    return { indexes, isMinimal: this.#isMinimal && !this.#isExhausted };
  }

  #callOf(index: number): number {
    return this.#operations[index]?.call ?? 0;
  }

  #isObserver(index: number): boolean {
    const operation = this.#operations[index];
    return operation !== undefined && isObserver(this.#model, operation);
  }
}

/** Returns a copy of the history in which only the kept operations still have their timing and outcome. */
export function relax<Input, Output>(
  model: Pick<Model<never, Input, Output>, 'observes'>,
  operations: readonly Operation<Input, Output>[],
  kept: ReadonlySet<number>,
): Operation<Input, Output>[] {
  const earliest = operations.reduce((least, { call }) => Math.min(least, call), 0);
  return operations.flatMap((operation, index) => {
    if (kept.has(index)) return operation;
    if (isObserver(model, operation)) return [];
    const { client, input } = operation;
    return { client, call: earliest, ret: undefined, input, output: undefined };
  });
}
