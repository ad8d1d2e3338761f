import type { GradeProgress } from '@lockstep/grader';

/** Don't estimate the remaining time until grading has run for this long. */
const MIN_MS = 3000;

interface UnderWay {
  planned: number;
  ran: number;
}

/** Tracks the progress of a grading and estimates the time left. */
export class Pace implements GradeProgress {
  readonly #clock: () => number;
  readonly #underWay = new Map<string, UnderWay>();
  #ranByDone = 0;
  #firstMadeAt: number | undefined;
  #lastRanAt = 0;
  /** The total number of submissions. */
  all = 0;
  /** The number of finished submissions. */
  done = 0;
  /** The number of finished runs, including stored ones. */
  runs = 0;
  /** The number of runs that weren't stored and had to be executed. */
  runsMade = 0;
  /** The submission that has taken longest so far. */
  slowest: { readonly name: string; readonly ms: number } | undefined;

  /** @param clock returns the time in ms. */
  constructor(clock: () => number) {
    this.#clock = clock;
  }

  begins(submissions: number): void {
    this.all = submissions;
  }

  planned(runs: number, submission: string): void {
    this.#of(submission).planned += runs;
  }

  ran(submission: string): void {
    this.#of(submission).ran++;
    this.runs++;
    this.#lastRanAt = this.#clock();
  }

  made(): void {
    this.#firstMadeAt ??= this.#clock();
    this.runsMade++;
  }

  finished({ name }: { readonly name: string }, spentMs: number): void {
    this.done++;
    this.#ranByDone += this.#of(name).ran;
    this.#underWay.delete(name);
    if (spentMs > (this.slowest?.ms ?? 0)) this.slowest = { name, ms: spentMs };
  }

  /**
   * Estimates the remaining time in ms from the pace so far. The estimate is too high if some of the remaining runs
   * are stored, because those take no time.
   */
  leftMs(): number | undefined {
    const passedMs = this.#clock() - (this.#firstMadeAt ?? Infinity);
    if (passedMs < MIN_MS || this.runsMade === 0) return undefined;
    const leftMs = (this.#leftRuns() * passedMs) / this.runsMade;
    // The pace says nothing about a wait as long as this, such as for Go's compiler.
    return this.#clock() - this.#lastRanAt > leftMs ? undefined : leftMs;
  }

  /** Assumes that the remaining submissions need as many runs as the others. */
  #leftRuns(): number {
    const underWay = [...this.#underWay.values()];
    const planned = underWay.reduce((sum, one) => sum + one.planned, 0);
    const ran = underWay.reduce((sum, one) => sum + one.ran, 0);
    const known = this.done + underWay.length;
    const usual = this.done === 0 ? planned / Math.max(1, known) : this.#ranByDone / this.done;
    const others = Math.max(0, this.all - known) * usual;
    return others + Math.max(planned, this.done === 0 ? 0 : underWay.length * usual) - ran;
  }

  #of(submission: string): UnderWay {
    return this.#underWay.getOrInsert(submission, { planned: 0, ran: 0 });
  }
}
