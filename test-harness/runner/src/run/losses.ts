import { withPhrase } from '@lockstep/simulator/trace';
import type { Job, Row } from '../protocol/job.ts';
import type { RunFailure } from './failed-row.ts';
import { broken } from './words.ts';

/** Once retries have confirmed crashes in this many tests, we stop retrying. */
const CONFIRMED_AFTER_TESTS = 3;
/** The default for `Limits.lostRuns`. */
const DEFAULT_LOST_RUNS = 3;
/** The default for `Limits.lostMs`. */
const DEFAULT_LOST_MS = 180_000;

/** Tracks a job's lost runs (runs that killed their child process), and decides which other runs to skip. */
export class LostRuns {
  readonly #limits: NonNullable<Job['limits']>;
  readonly #areKnownLost: boolean;
  /** The lost runs of each test. */
  readonly #rows = new Map<string, Row[]>();
  readonly #passedTests = new Set<string>();
  /** The tests that had a run kill its child again when it was retried alone. */
  readonly #confirmedTests = new Set<string>();
  /** The CPU time that lost runs took, in ms. */
  cpuMs = 0;

  constructor({ limits = {}, areLost = false, earlier = [] }: Job) {
    this.#limits = limits;
    this.#areKnownLost = areLost;
    for (const row of earlier) {
      if (row.verdict.status === 'pass') this.notePass(row.test);
      else if (row.traceHash === '' && row.notRun !== true) this.note(row);
    }
  }

  notePass(test: string): void {
    this.#passedTests.add(test);
  }

  note(row: Row): void {
    this.#rows.getOrInsert(row.test, []).push(row);
  }

  /** Records that one of this test's runs killed its child process a second time, when it was retried alone. */
  confirm(test: string): void {
    this.#confirmedTests.add(test);
  }

  /** True once lost runs no longer need to be retried. */
  get areConfirmed(): boolean {
    return this.#areKnownLost || this.#confirmedTests.size >= CONFIRMED_AFTER_TESTS;
  }

  /** True if this code has lost a run, or is known to. */
  get areAny(): boolean {
    return this.#areKnownLost || this.#rows.size > 0;
  }

  get #all(): Row[] {
    return [...this.#rows.values()].flat();
  }

  /**
   * Returns the failure to record for a run that should be skipped. Once several runs of a test have killed their
   * child, we don't start a new process for each remaining seed. If lost runs have wasted too much time, all
   * remaining runs are skipped.
   */
  skipReason(test: string): RunFailure | undefined {
    const { lostMs = DEFAULT_LOST_MS, lostRuns = DEFAULT_LOST_RUNS, lostTests = Infinity } = this.#limits;
    const own = this.#rows.get(test) ?? [];
    if (own.length >= lostRuns)
      return skipped(
        own.at(-1),
        `${lostRuns === 1 ? 'a run' : `${lostRuns} runs`} of this test already failed this way`,
      );
    const last = this.#all.at(-1);
    if (this.#rows.size >= lostTests && !this.#passedTests.has(test)) {
      const names = [...this.#rows.keys()].slice(0, lostTests).join(', ');
      return skipped(last, `runs of ${names} already failed this way`);
    }
    if (this.cpuMs <= lostMs) return undefined;
    return skipped(last, `other runs already wasted ${lostMs / 1000} s`);
  }

  /** Returns the failure for all remaining runs once the job's CPU time is up. */
  overdue(): RunFailure {
    const { property, message, phrase } = broken(
      'bounded time/cpu',
      { limit: (this.#limits.wallMs ?? 0) / 1000 },
      { kind: 'hang' },
    );
    return broken('not run', { what: withPhrase(message, phrase) }, { kind: 'hang', property });
  }
}

function skipped(like: Row | undefined, why: string): RunFailure | undefined {
  if (like?.verdict.status !== 'fail') return undefined;
  const { kind, property, message, phrase } = like.verdict;
  const what = withPhrase(message, phrase);
  return broken('not run after others', { why, what }, { kind: kind === 'hang' ? kind : 'crash', property });
}
