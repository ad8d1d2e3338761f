/** Something that competes for time, such as a test that wants more seeds. */
export interface Contender {
  /** The time that it has had, in ms. */
  readonly spentMs: number;
  /** Its share of the time, relative to the others. With 0, it gets none. */
  readonly weight: number;
}

/**
 * Picks who gets the next turn, by weighted fair queuing. This shares out time and not turns, so a cheap test gets
 * many seeds. A tie goes to the earlier contender.
 */
export function nextTurn<T extends Contender>(contenders: Iterable<T>, turnMs: number): T | undefined {
  let [next, soonest]: [T | undefined, number] = [undefined, Infinity];
  for (const one of contenders) {
    const finish = (one.spentMs + turnMs) / one.weight;
    if (finish < soonest) [next, soonest] = [one, finish];
  }
  return next;
}

/** A test that wants new seeds. */
export interface TestContender extends Contender {
  /** The runs that have finished. */
  readonly runs: number;
  spentMs: number;
}

/** A general test's runs differ much more than those of a targeted test. */
const GENERAL_WEIGHT = 2;

/** Returns a test's share of the time. After a missed limit it keeps half, because a worse failure may be next. */
export function weightOf(
  test: { readonly general?: boolean | undefined },
  failure?: { readonly kind: string },
): number {
  const weight = test.general === true ? GENERAL_WEIGHT : 1;
  if (failure === undefined) return weight;
  return ['safety', 'crash', 'hang'].includes(failure.kind) ? 0 : weight / 2;
}

/** Deals seeds to tests, a turn at a time. Each test counts up from the same first seed. */
export class SeedTurns {
  readonly #drawn = new Map<TestContender, number>();
  readonly #firstSeed: number;
  readonly #turnMs: number;
  readonly #most: number;

  /** @param most how many seeds one test may get. */
  constructor(firstSeed: number, turnMs: number, most = Infinity) {
    this.#firstSeed = firstSeed;
    this.#turnMs = turnMs;
    this.#most = most;
  }

  /**
   * Runs turns, one after the other. Several workers may call this at once. Returns true if no test wants more seeds.
   *
   * @param run runs a test's seeds, and returns their time in ms.
   * @param isOver gets the time that this call's turns have taken.
   */
  async play<T extends TestContender>(
    tests: () => readonly T[],
    run: (test: T, seeds: readonly string[]) => Promise<number>,
    isOver: (spentMs: number) => boolean,
  ): Promise<boolean> {
    for (let spentMs = 0; !isOver(spentMs);) {
      const turn = this.#next(tests());
      if (turn === undefined) return true;
      const ms = await run(...turn);
      turn[0].spentMs += ms;
      spentMs += ms;
    }
    return false;
  }

  /** Returns the next test and its seeds. Every test gets a seed before any gets a second. */
  #next<T extends TestContender>(tests: readonly T[]): [test: T, seeds: string[]] | undefined {
    const open = tests.filter((one) => one.weight > 0 && this.#drawn.get(one) !== this.#most);
    const test =
      open.find((one) => !this.#drawn.has(one)) ?? nextTurn(open.map(contenderOf), this.#turnMs)?.test;
    if (test === undefined) return undefined;
    const drawn = this.#drawn.get(test) ?? 0;
    const fitting = Math.floor((this.#turnMs * test.runs) / Math.max(1, test.spentMs));
    // A turn at most doubles the runs, because a few say little about the cost.
    const length = Math.max(1, Math.min(fitting, test.runs, this.#most - drawn));
    this.#drawn.set(test, drawn + length);
    return [test, Array.from({ length }, (_, i) => String(this.#firstSeed + drawn + i))];
  }
}

/**
 * A test that costs 100 times as much gets ten times the time, and so a tenth of the seeds. With equal time, the
 * longest tests would get only a few seeds in five minutes, far fewer than the grader gives them.
 */
function contenderOf<T extends TestContender>(test: T): Contender & { readonly test: T } {
  const { spentMs, runs, weight } = test;
  return { test, spentMs, weight: weight * Math.sqrt(Math.max(1, spentMs / Math.max(1, runs))) };
}
