import type { AskedRun, LabInfo, Row, TestInfo } from '@lockstep/test-harness/runner';
import type { Submission } from './class/submissions.ts';
import type { Grading } from './config/grading.ts';
import type { FolderOptions } from './grade-folder.ts';
import { Regrade } from './regrade.ts';
import { searchOf } from './config/search-plan.ts';
import type { Engine } from './runs/engine.ts';
import { gradeClass, type GradeOptions } from './grade-class.ts';
import { checkHiddenTests } from './runs/hidden-tests.ts';
import { jobBase, ReferenceShelf, testsOf } from './runs/implementation.ts';
import type { ResultsFolder } from './output/results-folder.ts';
import { sum } from './points/credit.ts';
import type { SubmissionResult } from './results.ts';
import { withStoredRuns } from './stored-runs/stored-runs.ts';

/** The outcome of a dry run. */
export interface Preview {
  /** The rows that grading would produce. Students, statuses and late days are accurate, but points are not. */
  readonly submissions: readonly SubmissionResult[];
  /** An upper bound on the number of runs. A submission that fails early needs fewer. */
  readonly runs: number;
  /** The number of runs that are already stored. */
  readonly known: number;
  /** The estimated CPU time in ms, based on a few runs of the reference on this machine. */
  readonly estimatedMs: number;
  /** The number of runs in another language. The estimate omits them, because it times only the reference. */
  readonly untimed?: number;
}

/** The key under which the runs in another language are counted. */
const UNTIMED = '(untimed)';
/** How many tests of each lab are timed for the estimate. */
const TIMED = 6;
/** How many runs of a search are timed. We need more of these, because they are short and the first few are slow. */
const TIMED_OF_SEARCH = 32;

/**
 * Previews a grading without running any submission or writing any file. Throws `BadGrading` in the same cases as a
 * real grading.
 */
export async function previewClass(
  engine: Engine,
  labs: readonly LabInfo[],
  submissions: readonly Submission[],
  grading: Grading,
  folder: ResultsFolder,
  options: Pick<GradeOptions, 'jobs' | 'signal'> & Pick<FolderOptions, 'students'>,
): Promise<Preview> {
  const { students, ...rest } = options;
  const regrade = new Regrade(submissions, grading, folder, students);
  await checkHiddenTests(engine, labs, grading, options.signal);
  const asked = new Map<string, number>();
  const stored = withStoredRuns(countRuns(engine, asked), folder.runs, {
    suitesOf: (lab, test) => grading.plans.find((plan) => plan.lab.id === lab)?.suitesOf(test),
    isReadOnly: true,
  });
  let all = 0;
  // Treat the seeds as secret, so that no failure gets recorded.
  const unseen = { ...grading, hasSecret: true, showsHiddenFailures: false };
  const progress = {
    planned: (runs: number) => void (all += runs),
    ran: () => undefined,
    finished: () => undefined,
  };
  const graded = (await regrade.replacement(engine))?.graded ?? regrade.submissions;
  const { results } = await gradeClass(stored, labs, graded, unseen, {
    ...rest,
    select: (everybody) => regrade.select(everybody),
    kept: regrade.kept,
    hasUnknownOthers: regrade.hasUnknownOthers,
    progress,
  });
  const runs = sum([...asked.values()]);
  let estimatedMs = 0;
  for (const { lab } of grading.plans) {
    for (const [id, timed] of [
      [lab.id, timedTests(labs, lab)] as const,
      [searchOf(lab.id), timedSearch(lab)] as const,
    ]) {
      const own = asked.get(id) ?? 0;
      if (own > 0) estimatedMs += own * (await timeOfRun(engine, labs, lab, timed));
    }
  }
  return {
    submissions: results.submissions,
    runs,
    known: Math.max(0, all - runs),
    estimatedMs,
    untimed: asked.get(UNTIMED) ?? 0,
  };
}

/** Wraps the engine to count runs instead of executing them. Each lab and each search has its own count. */
function countRuns(engine: Engine, asked: Map<string, number>): Engine {
  return {
    ...engine,
    runJob: ({ lab, runs, search }, onRow) => {
      const what = lab.dialect !== undefined ? UNTIMED : search === undefined ? lab.id : searchOf(lab.id);
      asked.set(what, (asked.get(what) ?? 0) + (search?.runs ?? runs.length));
      if (search !== undefined) return Promise.resolve({ rows: [], search: { runs: search.runs } });
      const tests = new Map(testsOf(lab).map((test) => [test.id, test]));
      const rows = runs.map(({ test, seed }) => passed(test, seed, tests.get(test)));
      for (const row of rows) onRow(row);
      return Promise.resolve({ rows });
    },
  };
}

const NO_COUNTERS = { calls: 0, messages: 0, bytes: 0, events: 0, timers: 0, diskWrites: 0, diskBytes: 0 };

/** Fakes a passing run that reached all of its situations, so no extra seeds are drawn. */
function passed(test: string, seed: string, info: TestInfo | undefined): Row {
  const reached = Object.keys(info?.situations ?? {});
  const nothing = { counters: NO_COUNTERS, faults: {}, bounds: [], plan: null, simulatedMs: 0, wallMs: 0 };
  return { test, seed, verdict: { status: 'pass' }, reached, traceHash: '0', ...nothing };
}

/** Picks a sample of the lab's own tests. */
function timedTests(labs: readonly LabInfo[], lab: LabInfo): AskedRun[] {
  const known = new Set(testsOf(labs.find(({ id }) => id === lab.id) ?? lab).map(({ id }) => id));
  const tests = testsOf(lab).filter(({ id }) => known.has(id));
  const step = Math.max(1, Math.ceil(tests.length / TIMED));
  return tests.filter((_, i) => i % step === 0).map(({ id }) => ({ test: id, seed: '1' }));
}

/** Picks a sample of the runs that a search would make. */
function timedSearch({ searched = [] }: LabInfo): AskedRun[] {
  return Array.from({ length: TIMED_OF_SEARCH }, (_, i) =>
    searched.map(({ id }) => ({ test: id, seed: String(i) })),
  ).flat();
}

/** Measures the average time of these runs on the reference, in ms. */
async function timeOfRun(
  engine: Engine,
  labs: readonly LabInfo[],
  lab: LabInfo,
  runs: readonly AskedRun[],
): Promise<number> {
  const references = new ReferenceShelf(engine, labs);
  if (runs.length === 0 || (await references.bundleIfThere(lab.id)) === undefined) return 0;
  const loaded = await references.load(labs.find(({ id }) => id === lab.id) ?? lab);
  const { rows } = await engine.runJob({ ...jobBase(loaded), runs }, () => undefined, {});
  return sum(rows.map(({ wallMs }) => wallMs)) / Math.max(1, rows.length);
}
