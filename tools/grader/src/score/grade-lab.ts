import { MessageError, type Text } from '@lockstep/sentences';
import {
  assess,
  costOfViolation,
  dividePoints,
  failedAspect,
  jobBase,
  keyOf,
  partOfTest,
  recordFailures,
  RecordingTime,
  runMany,
  scoreBroken,
  sum,
  testsOf,
  type Engine,
  type Evidence,
  type LoadedImplementation,
  type ReferenceCache,
  type RunRequest,
  type RunsOutcome,
  type TestScore,
  type UndividedScore,
} from '@lockstep/runs';
import { ChildKeeper, type Row, type RunDefect, type TestInfo } from '@lockstep/test-harness/runner';
import type { Failure } from '@lockstep/test-harness/trace';
import { isMissing } from '../settings/catalogue.ts';
import { isShown, type Grading } from '../read/grading.ts';
import { hold, type Hold } from '../formats/holds.ts';
import type { LabPlan } from '../settings/plan.ts';
import { affectsScore, scoreMissing } from './remedies.ts';
import type { SeedCheck } from '../run/seed-check.ts';

/** The inputs for scoring one implementation in one lab. */
export interface LabTask {
  readonly engine: Engine;
  readonly references: ReferenceCache;
  readonly loaded: LoadedImplementation;
  readonly plan: LabPlan;
  readonly grading: Grading;
  readonly signal: AbortSignal | undefined;
  /** Returns an earlier recording of this run, if there is one. */
  readonly known: (row: Row) => Failure | undefined;
  /** Called with the number of runs that were added to the plan. It's negative if tests have stopped early. */
  readonly onPlanned: (runs: number) => void;
  readonly onRun: (row: Row) => void;
  /** Wraps the recording of failures, to report progress. */
  readonly whileRecording?: <T>(record: () => Promise<T>) => Promise<T>;
  /** Also records the failures that students mustn't see. */
  readonly keepsPrivateRuns?: boolean | undefined;
  /** If absent, no seed is replaced. */
  readonly seedCheck?: SeedCheck | undefined;
  /** Receives notes for the teacher. */
  readonly onNote?: (note: Text) => void;
  /** Receives the reasons to withhold the lab's grade until the teacher has reviewed it. */
  readonly onHold?: (doubt: Hold) => void;
  /** How many child processes to use. Default 1. */
  readonly parallel?: number | undefined;
}

/** An implementation's scores and failure files. */
export interface LabScores {
  /** In the order of the tests. */
  readonly scores: readonly TestScore[];
  /** The failed tests before `dividePoints`. The graded search needs them, so that no cost bound is charged twice. */
  readonly undivided?: readonly UndividedScore[];
  readonly failures: readonly Failure[];
  /** The result of each run. Its `test` is the id of its score. A search keeps only its failing run. */
  readonly rows: readonly Row[];
  /** How many runs there were. */
  readonly runs: number;
  /** CPU time that the runs took, in ms. */
  readonly spentMs: number;
  /** CPU time that recording the failures took, in ms. It isn't taken from the time for runs, which decide points. */
  readonly recordingMs: number;
}

/**
 * With `untilDecided`, seeds run in rounds. The first round has one seed. Each later round runs `ROUND_GROWTH`
 * times as many seeds as have run so far.
 */
const ROUND_GROWTH = 3;

/**
 * Runs every test with every seed, draws more seeds where needed, and scores the tests.
 *
 * @throws `Error` after an interrupt or an internal error.
 */
export function scoreLab(task: LabTask): Promise<LabScores> {
  return new Scoring(task).run();
}

/** Throws after an interrupt or an internal error. */
export function throwIfStopped(signal: AbortSignal | undefined, internalError: Text | undefined): void {
  if (signal?.aborted === true) throw new Error('Interrupted.');
  if (internalError !== undefined) throw new MessageError(internalError);
}

/** Removes the secret seeds from an internal error, because the results will quote it. */
function withoutSecretSeeds(
  error: Text | undefined,
  runs: readonly RunRequest[],
  { hasSecret }: Grading,
): Text | undefined {
  if (error === undefined || !hasSecret) return error;
  // The phrase is dropped, because its values may have a seed too.
  return runs.reduce((text, { seed }) => text.replaceAll(seed, '(secret)'), String(error));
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
  const options = { signal, known, suitesOf, time };
  const repeats = repeatsOfUnwrittenCode(failing);
  const others = failing.filter((row) => !repeats.includes(row));
  const { failures, defect } = await whileRecording(() =>
    recordFailures(engine, loaded, tests, others, options),
  );
  throwIfStopped(signal, withoutSecretSeeds(defect, failing, grading));
  const plain = await recordFailures(engine, loaded, tests, repeats, { ...options, isRecorded: false });
  return { failures: [...failures, ...plain.failures], recordingMs: time.spentMs };
}

/** Finds the runs that ended at the same unwritten code as an earlier one. Their timelines would add nothing. */
function repeatsOfUnwrittenCode<Run extends Row>(runs: readonly Run[]): Run[] {
  const places = new Set<string>();
  return runs.filter(({ verdict }) => {
    if (verdict.status === 'pass' || verdict.notImplemented !== true) return false;
    const isKnown = places.has(verdict.message);
    places.add(verdict.message);
    return isKnown;
  });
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

/**
 * Scores one lab:
 *
 * 1. Draw seeds for each test, and run them.
 * 2. Replace the unfair seeds, on which correct code fails too.
 * 3. Let `assess` score each test, or ask for more seeds. Repeat until every test has a score.
 * 4. Give the failed tests their partial credit, and record their failures.
 */
class Scoring {
  readonly #task: LabTask;
  readonly #tests: readonly Progress[];
  /** CPU time of all runs so far, in ms. `limits.wallMs` applies to this total, not to each job. */
  #spentMs = 0;
  /** How many runs `onPlanned` knows of, not counting replacements for unfair seeds. */
  #planned = 0;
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
    try {
      await this.#decide(this.#drawUpTo(this.#task.grading.untilDecided ? 1 : Infinity));
      // Exceeding a cost bound loses points in only one test. A test that stopped at its first failure may exceed the
      // bound on a later seed, and so spare another test. We only find out by running those seeds.
      if (this.#mayLoseCostShare()) await this.#decide(this.#drawUpTo(Infinity));
    } finally {
      await this.#keeper.close();
    }
    return this.#finish();
  }

  /** Executes these runs, and then more until every test has a score. */
  async #decide(first: readonly RunRequest[]): Promise<void> {
    for (let wanted = first; wanted.length > 0; wanted = await this.#assessAll()) {
      this.#announcePlan();
      await this.#replaceUnfair(await this.#execute(wanted));
    }
    this.#announcePlan();
  }

  /** Plans all seeds of an undecided test, and not only the next round's, so that the time left can be estimated. */
  #announcePlan(): void {
    const { plan, onPlanned } = this.#task;
    const planned = sum(
      this.#tests.map(({ test, drawn, score }) =>
        score === undefined ? Math.max(drawn, plan.seedsOf(test.id)) : drawn,
      ),
    );
    if (planned !== this.#planned) onPlanned(planned - this.#planned);
    this.#planned = planned;
  }

  /**
   * Draws each test's requested seeds, up to `most` in all, and reopens a test that was scored on fewer. All tests
   * get one seed before any gets the next, so that we find out early if the code hangs in every test.
   */
  #drawUpTo(most: number): RunRequest[] {
    const countOf = ({ test }: Progress): number =>
      isMissing(test) ? 0 : Math.min(most, this.#task.plan.seedsOf(test.id));
    const wanted: RunRequest[] = [];
    for (;;) {
      const open = this.#tests.filter((progress) => progress.drawn < countOf(progress));
      if (open.length === 0) return wanted;
      for (const progress of open) {
        progress.score = undefined;
        wanted.push(this.#draw(progress));
      }
    }
  }

  /** True if a general test loses only its share for cost, or if the search still might. */
  #mayLoseCostShare(): boolean {
    const { plan, grading } = this.#task;
    const { costs = [] } = plan.lab;
    if (costs.length > 0 && (plan.search?.test.points ?? 0) > 0) return true;
    const undivided = this.#undivided();
    const divided = dividePoints(undivided, costs, grading.credit);
    return undivided.some(
      ({ test, runs }) =>
        (divided.get(test.id)?.points ?? test.points) < test.points &&
        runs.every((run) => (failedAspect(run, costs) ?? 'cost') === 'cost'),
    );
  }

  #undivided(): UndividedScore[] {
    return this.#tests.flatMap(({ test, runs, defects, score }) =>
      score === undefined || score.status !== 'fail' || defects.length > 0
        ? []
        : [{ test, runs, asked: this.#task.plan.seedsOf(test.id), points: score.points }],
    );
  }

  async #finish(): Promise<LabScores> {
    const { plan, grading } = this.#task;
    const undivided = this.#undivided();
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
      if (isUnfairTest === true && affectsScore(plan, row.test)) onHold?.(hold('unfair-test', note));
      else onNote?.(note);
      if (replacement === undefined) continue;
      const runs = this.#tests.find(({ test }) => test.id === row.test)?.runs;
      runs?.splice(runs.indexOf(row), 1);
      wanted.push({ test: row.test, seed: replacement });
    }
    if (wanted.length === 0) return;
    onPlanned(wanted.length);
    await this.#execute(wanted);
  }

  async #execute(requests: readonly RunRequest[]): Promise<Row[]> {
    const { engine, loaded, plan, grading, signal, parallel, onRun } = this.#task;
    const earlier = this.#tests.flatMap(({ runs }) => runs);
    const base = { ...jobBase(loaded), earlier, spentMs: this.#spentMs, limits: grading.limits };
    const keepers = [this.#keeper];
    const outcome = await runMany(engine, base, requests, { signal, parallel, keepers, onRow: onRun });
    // If one of the teacher's hidden tests throws, only that test's points are affected.
    const areAllHidden = outcome.defects.every(({ test }) => plan.hidden.has(test));
    throwIfStopped(
      signal,
      outcome.isFromTestScript === true && areAllHidden ? undefined : outcome.internalError,
    );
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
      // Before we score a test that has thrown, its other seeds run, because one of them may show a violation.
      const left =
        progress.defects.length > 0 ? this.#task.plan.seedsOf(progress.test.id) - progress.drawn : 0;
      for (let i = 0; i < left; i++) wanted.push(this.#draw(progress));
      if (left > 0) continue;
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
    throwIfStopped(signal, internalError);
    return rows;
  }

  /** The size of the next round. The requested seeds run before any extra seeds, just as they do without rounds. */
  #roundOf({ test, runs }: Progress, wanted: number): number {
    const { plan, grading } = this.#task;
    if (!grading.untilDecided) return wanted;
    const left = plan.seedsOf(test.id) - runs.length;
    return Math.min(wanted, ROUND_GROWTH * runs.length, left > 0 ? left : Infinity);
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

  /**
   * Returns the extra points that a safety violation would cost the part of a failing test. A violation costs a part a
   * minimum, so this depends on what its other tests have lost. We count only losses that partial credit, a broken
   * hidden test, a remedy or an override can't give back.
   */
  #costOfViolation(failing: TestInfo): number {
    const { plan, grading } = this.#task;
    const tests = this.#tests.map(({ test: { id, points, general }, runs }) => {
      const isFinal =
        general !== true &&
        !plan.hidden.has(id) &&
        affectsScore(plan, id) &&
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
    const [onReference] = this.#defectsOf(tried);
    if (onReference !== undefined)
      return scoreBroken(this.#evidence(progress), onReference, defects.length, true);
    const [defect] = defects;
    if (defect === undefined) return undefined;
    // The test threw on an extra seed, which we haven't run on the reference yet.
    const throwsOnReference = this.#defectsOf(await this.#tryReference(test, [defect.seed])).length > 0;
    return scoreBroken(this.#evidence(progress), defect, defects.length, throwsOnReference);
  }

  #defectsOf({ defects, isFromTestScript, internalError }: RunsOutcome): readonly RunDefect[] {
    throwIfStopped(this.#task.signal, isFromTestScript === true ? undefined : internalError);
    return defects;
  }

  async #tryReference({ id }: TestInfo, seeds: readonly string[]): Promise<RunsOutcome> {
    const { engine, references, loaded, signal } = this.#task;
    const reference = { ...(await references.load(loaded.lab)), suites: loaded.suites };
    const runs = seeds.map((seed) => ({ test: id, seed }));
    return runMany(engine, jobBase(reference), runs, { signal });
  }
}
