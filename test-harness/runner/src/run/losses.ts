import { worded } from '@lockstep/simulator/trace';
import type { Job, Row } from '../protocol/job.ts';
import { MEMORY_PROPERTY } from './lost-run.ts';
import type { Death } from './failed-row.ts';
import { broken } from './words.ts';

/** Tests of a submission in which a loss was confirmed, after which a loss is believed at once. */
const BELIEVED_AFTER_TESTS = 3;
/** See `Limits.lostRuns`; unless the job says otherwise. */
const DEFAULT_LOST_RUNS = 3;
/** Wall time that runs may take in vain, unless the job says otherwise, in ms; then the others are charged. */
const DEFAULT_LOST_MS = 180_000;

/** The runs of a job that took their child down, and what they mean for the others. */
export class Losses {
  readonly #limits: NonNullable<Job['limits']>;
  readonly #areTold: boolean;
  /** By test. */
  readonly #rows = new Map<string, Row[]>();
  readonly #passedTests = new Set<string>();
  /** Tests of which a run was lost twice: among others, and alone. */
  readonly #confirmedTests = new Set<string>();
  /** The wall time that they took. */
  wallMs = 0;

  constructor({ limits = {}, areLost = false, earlier = [] }: Job) {
    this.#limits = limits;
    this.#areTold = areLost;
    for (const row of earlier) {
      if (row.verdict.status === 'pass') this.notePass(row.test);
      else if (row.traceHash === '' && row.notRun !== true) this.note(row);
    }
  }

  notePass(test: string): void {
    this.#passedTests.add(test);
  }

  note(row: Row): void {
    this.#rows.set(row.test, [...(this.#rows.get(row.test) ?? []), row]);
  }

  /** A run of this test was lost alone, too. */
  confirm(test: string): void {
    this.#confirmedTests.add(test);
  }

  /** True when a loss needs no second look any more. */
  get areBelieved(): boolean {
    return this.#areTold || this.#confirmedTests.size >= BELIEVED_AFTER_TESTS;
  }

  /** True if one was for want of memory. Others may only seem to hang: when a heap is full depends on the machine. */
  get fillMemory(): boolean {
    return this.#all.some(({ verdict }) => verdict.status === 'fail' && verdict.property === MEMORY_PROPERTY);
  }

  get #all(): Row[] {
    return [...this.#rows.values()].flat();
  }

  /**
   * The end that a further run of this test is charged with. After some runs of a test have taken their process down,
   * its other seeds are not worth a process each; and when lost runs have taken too much time in all, nothing else is.
   */
  whyHopeless(test: string): Death | undefined {
    const { lostMs = DEFAULT_LOST_MS, lostRuns = DEFAULT_LOST_RUNS, lostTests = Infinity } = this.#limits;
    const own = this.#rows.get(test) ?? [];
    if (own.length >= lostRuns)
      return charged(own.at(-1), `${lostRuns === 1 ? 'a run' : `${lostRuns} runs`} of this test ended so`);
    const last = this.#all.at(-1);
    if (this.#rows.size >= lostTests && !this.#passedTests.has(test)) {
      const names = [...this.#rows.keys()].slice(0, lostTests).join(', ');
      return charged(last, `runs of ${names} ended so`);
    }
    if (this.wallMs <= lostMs) return undefined;
    return charged(last, `other runs have held up everything for ${lostMs / 1000} s`);
  }

  /** The end of all further runs once the job's wall time is over. */
  overdue(): Death {
    const { property, message, phrase } = broken(
      'bounded time/all',
      { limit: (this.#limits.wallMs ?? 0) / 1000 },
      { kind: 'hang' },
    );
    return broken('not run', { what: worded(message, phrase) }, { kind: 'hang', property });
  }
}

function charged(like: Row | undefined, why: string): Death | undefined {
  if (like?.verdict.status !== 'fail') return undefined;
  const { kind, property, message, phrase } = like.verdict;
  const what = worded(message, phrase);
  return broken('not run after others', { why, what }, { kind: kind === 'hang' ? kind : 'crash', property });
}
