import {
  assess,
  costOfViolation,
  dividePoints,
  jobBase,
  keyOf,
  partOfTest,
  recordFailures,
  RecordingTime,
  runMany,
  scoreBroken,
  testsOf,
  type Engine,
  type Evidence,
  type Loaded,
  type ReferenceShelf,
  type RunRequest,
  type RunsOutcome,
  type TestScore,
  type UndividedScore,
} from '@lockstep/runs';
import { ChildKeeper, type Row, type RunDefect, type TestInfo } from '@lockstep/test-harness/runner';
import type { Failure } from '@lockstep/test-harness/trace';
import { isMissing } from './config/catalogue.ts';
import { isShown, type Grading } from './config/grading.ts';
import { hold, type Hold } from './formats/holds.ts';
import type { LabPlan } from './config/plan.ts';
import { isAtStake, scoreMissing } from './points/remedies.ts';
import type { SeedCheck } from './runs/seed-check.ts';

/** The inputs for scoring one implementation in one lab. */
export interface LabTask {
  readonly engine: Engine;
  readonly references: ReferenceShelf;
  readonly loaded: Loaded;
  readonly plan: LabPlan;
  readonly grading: Grading;
  readonly signal: AbortSignal | undefined;
  /** Returns an earlier recording of this run, if there is one. */
  readonly known: (row: Row) => Failure | undefined;
  /** Called with the number of runs that were added to the plan. */
  readonly onPlanned: (runs: number) => void;
  readonly onRun: (row: Row) => void;
  /** Wraps the recording of failures, to report progress. */
  readonly whileRecording?: <T>(record: () => Promise<T>) => Promise<T>;
  /** Also records the failures that students mustn't see. */
  readonly keepsPrivateRuns?: boolean | undefined;
  /** If absent, no seed is replaced. */
  readonly seedCheck?: SeedCheck | undefined;
  /** Receives notes for the teacher. */
  readonly onNote?: (note: string) => void;
  /** Receives the doubts that hold the lab's grade. */
  readonly onHold?: (doubt: Hold) => void;
  /** How many child processes to use. Default 1. */
  readonly parallel?: number | undefined;
}

/** An implementation's scores and failure files. */
export interface LabScores {
  /** In the order of the tests. */
  readonly scores: readonly TestScore[];
  /** The failed tests. The search checks them to avoid deducting points twice for the same cost bound. */
  readonly undivided?: readonly UndividedScore[];
  readonly failures: readonly Failure[];
  /** The runs, keyed by the id of their score. A search keeps only its failing run. */
  readonly rows: readonly Row[];
  readonly runs: number;
  /** CPU time that the runs took, in ms. */
  readonly spentMs: number;
  /** CPU time that recording the failures took, in ms. Later runs don't lose it, because that could cost points. */
  readonly recordingMs: number;
}

/**
 * With `untilDecided`, seeds run in rounds. The first round has one seed. Each later round runs `ROUND` times as many
 * seeds as have run so far.
 */
const ROUND = 3;

/**
 * Runs every test with every seed, draws more seeds where needed, and scores the tests.
 *
 * @throws `Error` after an interrupt or an internal error.
 */
export function scoreLab(task: LabTask): Promise<LabScores> {
  return new Scoring(task).run();
}

/** Throws after an interrupt or an internal error. */
export function refuseFault(signal: AbortSignal | undefined, internalError: string | undefined): void {
  if (signal?.aborted === true) throw new Error('Interrupted.');
  if (internalError !== undefined) throw new Error(internalError);
}

/** An internal error becomes a reason in the results, which have no secret seeds. */
export function withoutSecretSeeds(
  error: string | undefined,
  runs: readonly RunRequest[],
  { hasSecret }: Grading,
): string | undefined {
  return hasSecret ? runs.reduce((text, { seed }) => text?.replaceAll(seed, '(secret)'), error) : error;
}

/**
 * Makes the failure files, and records them in the CPU time that the submission has left.
 *
 * @param used what the submission has used in this lab so far.
 * @throws `Error` after an interrupt or an internal error.
 */
export async function recordWithin(
  { engine, loaded, grading, signal, known, whileRecording = (record) => record() }: LabTask,
  tests: readonly TestInfo[],
  failing: Parameters<typeof recordFailures>[3],
  used: Pick<LabScores, 'spentMs' | 'recordingMs'>,
  suitesOf = (_test: string): readonly string[] => loaded.suites,
): Promise<Pick<LabScores, 'failures' | 'recordingMs'>> {
  const { wallMs = Infinity } = grading.limits;
  const time = new RecordingTime(loaded.lab, wallMs - used.spentMs, used.recordingMs);
  const { failures, defect } = await whileRecording(() =>
    recordFailures(engine, loaded, tests, failing, { signal, known, suitesOf, time }),
  );
  refuseFault(signal, withoutSecretSeeds(defect, failing, grading));
  return { failures, recordingMs: time.spentMs };
}

/** The state of one test. */
interface Progress {
  readonly test: TestInfo;
  readonly runs: Row[];
  drawn: number;
  reference?: readonly Row[];
  /** Runs in which the test itself threw. */
  readonly defects: RunDefect[];
  score?: TestScore | undefined;
}

class Scoring {
  readonly #task: LabTask;
  readonly #tests: readonly Progress[];
  /** CPU time of all runs so far, in ms. `limits.wallMs` applies to this total, not to each job. */
  #spentMs = 0;
  /** All rounds share one child process, because a new process is slow until V8 has optimized its code. */
  readonly #keeper = new ChildKeeper();

  constructor(task: LabTask) {
    this.#task = task;
    const { lab, search } = task.plan;
    this.#tests = testsOf(lab)
      .filter(({ id }) => id !== search?.test.id)
      .map((test) => ({
        test,
        runs: [],
        drawn: 0,
        defects: [],
        ...(isMissing(test) && { score: scoreMissing(test) }),
      }));
  }

  async run(): Promise<LabScores> {
    const { plan, grading, onPlanned } = this.#task;
    // Run all tests with one seed before moving to the next seed, so that we find out early if the code hangs in
    // every test.
    let wanted: RunRequest[] = [];
    const most = grading.untilDecided
      ? 1
      : Math.max(0, ...this.#tests.map(({ test }) => plan.seedsOf(test.id)));
    for (let i = 0; i < most; i++) {
      for (const progress of this.#tests)
        if (progress.score === undefined && i < plan.seedsOf(progress.test.id))
          wanted.push(this.#draw(progress));
    }
    try {
      while (wanted.length > 0) {
        onPlanned(wanted.length);
        await this.#replaceUnfair(await this.#make(wanted));
        wanted = await this.#assessAll();
      }
    } finally {
      await this.#keeper.close();
    }
    return this.#finish();
  }

  async #finish(): Promise<LabScores> {
    const { plan, grading } = this.#task;
    const undivided = this.#tests.flatMap(({ test, runs, defects, score }) =>
      score === undefined || score.status !== 'fail' || defects.length > 0
        ? []
        : [{ test, runs, asked: plan.seedsOf(test.id), points: score.points }],
    );
    const divided = dividePoints(undivided, plan.lab.costs ?? [], grading.credit);
    const scores = this.#tests.flatMap(({ score }) =>
      score ? [{ ...score, ...divided.get(score.id) }] : [],
    );
    const rows = this.#tests.flatMap(({ runs }) => runs);
    const failing = scores.flatMap(({ id, failure }) =>
      this.#task.keepsPrivateRuns === true || isShown(id, plan, grading)
        ? (rows.find(({ test, seed }) => test === id && seed === failure?.seed) ?? [])
        : [],
    );
    const tests = this.#tests.map(({ test }) => test);
    const recorded = await recordWithin(
      this.#task,
      tests,
      failing,
      { spentMs: this.#spentMs, recordingMs: 0 },
      (test) => plan.suitesOf(test),
    );
    return { scores, undivided, ...recorded, rows, runs: rows.length, spentMs: this.#spentMs };
  }

  #draw(progress: Progress): RunRequest {
    const { id } = progress.test;
    return { test: id, seed: this.#task.plan.seedAt(id, progress.drawn++) };
  }

  async #replaceUnfair(rows: readonly Row[]): Promise<void> {
    const { seedCheck, plan, onNote, onHold, onPlanned } = this.#task;
    const wanted: RunRequest[] = [];
    for (const [row, { note, replacement, isUnfairTest }] of (await seedCheck?.findings(plan, rows)) ?? []) {
      if (isUnfairTest === true && isAtStake(plan, row.test)) onHold?.(hold('unfair-test', note));
      else onNote?.(note);
      if (replacement === undefined) continue;
      const runs = this.#tests.find(({ test }) => test.id === row.test)?.runs;
      runs?.splice(runs.indexOf(row), 1);
      wanted.push({ test: row.test, seed: replacement });
    }
    if (wanted.length === 0) return;
    onPlanned(wanted.length);
    await this.#make(wanted);
  }

  async #make(requests: readonly RunRequest[]): Promise<Row[]> {
    const { engine, loaded, plan, grading, signal, parallel, onRun } = this.#task;
    const earlier = this.#tests.flatMap(({ runs }) => runs);
    const base = { ...jobBase(loaded), earlier, spentMs: this.#spentMs, limits: grading.limits };
    const keepers = [this.#keeper];
    const outcome = await runMany(engine, base, requests, { signal, parallel, keepers, onRow: onRun });
    // If one of the teacher's tests throws, only that test's points are affected.
    const areAdded = outcome.defects.every(({ test }) => plan.hidden.has(test));
    refuseFault(signal, outcome.isOfRuns === true && areAdded ? undefined : outcome.internalError);
    this.#spentMs += outcome.spentMs;
    const order = new Map(requests.map((request, i) => [keyOf(request), i]));
    const position = (row: Row): number => order.get(keyOf(row)) ?? 0;
    const rows = [...outcome.rows, ...outcome.charged].sort((a, b) => position(a) - position(b));
    for (const { test, runs, defects } of this.#tests) {
      runs.push(...rows.filter((row) => row.test === test.id));
      defects.push(...outcome.defects.filter((defect) => defect.test === test.id));
    }
    return rows;
  }

  /** Scores the tests that are decided, and returns the runs that are still needed. */
  async #assessAll(): Promise<RunRequest[]> {
    const wanted: RunRequest[] = [];
    for (const progress of this.#tests) {
      if (progress.score !== undefined) continue;
      progress.score = await this.#scoreBroken(progress);
      if (progress.score !== undefined) continue;
      let assessment = assess(this.#evidence(progress));
      if (assessment.next === 'reference') {
        progress.reference = await this.#referenceRuns(progress, assessment.seeds);
        assessment = assess(this.#evidence(progress));
      }
      if (assessment.next === 'done') progress.score = assessment.score;
      if (assessment.next === 'more') {
        for (let i = this.#roundOf(progress, assessment.count); i > 0; i--) wanted.push(this.#draw(progress));
      }
    }
    return wanted;
  }

  /** A students' edition has no reference to ask. It assumes that correct code reaches every situation. */
  async #referenceRuns({ test, runs }: Progress, seeds: readonly string[]): Promise<readonly Row[]> {
    const { references, loaded, signal } = this.#task;
    if ((await references.bundleIfThere(loaded.lab.id)) === undefined)
      return runs.map((run) => ({
        ...run,
        verdict: { status: 'pass' },
        reached: Object.keys(test.situations),
      }));
    const { rows, internalError } = await this.#tryReference(test, seeds);
    refuseFault(signal, internalError);
    return rows;
  }

  /** The size of the next round. The requested seeds run before any extra seeds, just as they do without rounds. */
  #roundOf({ test, runs }: Progress, wanted: number): number {
    const { plan, grading } = this.#task;
    if (!grading.untilDecided) return wanted;
    const left = plan.seedsOf(test.id) - runs.length;
    return Math.min(wanted, ROUND * runs.length, left > 0 ? left : Infinity);
  }

  #evidence({ test, runs, reference }: Progress): Evidence {
    const { plan, grading } = this.#task;
    const deducts = plan.catalogue.deductions;
    return {
      test,
      asked: plan.seedsOf(test.id),
      credit: grading.credit,
      costs: plan.lab.costs,
      hasCeiling: deducts || plan.safetyCeiling !== undefined,
      seeksViolation: deducts && grading.untilDecided && this.#costOfViolation(test) > 0,
      runs,
      reference,
    };
  }

  /** Counts only the losses that are final once `failing` has lost its points. */
  #costOfViolation(failing: TestInfo): number {
    const { plan, grading } = this.#task;
    const tests = this.#tests.map(({ test: { id, points, general }, runs }) => {
      const isFinal =
        general !== true &&
        !plan.hidden.has(id) &&
        isAtStake(plan, id) &&
        grading.overrides.every(({ target }) => target !== id);
      const isLost = id === failing.id || (isFinal && runs.some(({ verdict }) => verdict.status === 'fail'));
      return { id, possible: points, points: isLost ? 0 : points };
    });
    return costOfViolation(partOfTest(failing.id), tests);
  }

  /**
   * Scores one of the teacher's tests that threw an error. If the test also throws on the reference, it doesn't count
   * for anyone. This also applies to students whose runs failed before the test could throw.
   */
  async #scoreBroken(progress: Progress): Promise<TestScore | undefined> {
    const { plan, references, loaded } = this.#task;
    const { test, defects } = progress;
    if (!plan.hidden.has(test.id)) return undefined;
    const seeds = Array.from({ length: plan.seedsOf(test.id) }, (_, i) => plan.seedAt(test.id, i));
    const tried = await references.once(`${loaded.lab.id} ${test.id}`, () => this.#tryReference(test, seeds));
    const [mistake] = this.#defectsOf(tried);
    if (mistake !== undefined) return scoreBroken(this.#evidence(progress), mistake, defects.length, true);
    const [defect] = defects;
    if (defect === undefined) return undefined;
    // The test threw on an extra seed, which we haven't run on the reference yet.
    const isOwnFault = this.#defectsOf(await this.#tryReference(test, [defect.seed])).length > 0;
    return scoreBroken(this.#evidence(progress), defect, defects.length, isOwnFault);
  }

  #defectsOf({ defects, isOfRuns, internalError }: RunsOutcome): readonly RunDefect[] {
    refuseFault(this.#task.signal, isOfRuns === true ? undefined : internalError);
    return defects;
  }

  async #tryReference({ id }: TestInfo, seeds: readonly string[]): Promise<RunsOutcome> {
    const { engine, references, loaded, signal } = this.#task;
    const reference = { ...(await references.load(loaded.lab)), suites: loaded.suites };
    const runs = seeds.map((seed) => ({ test: id, seed }));
    return runMany(engine, jobBase(reference), runs, { signal });
  }
}
