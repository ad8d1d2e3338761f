import { msg, type Text } from '@lockstep/sentences';
import { jobBase, ReferenceCache, sum, testsOf, type Engine } from '@lockstep/runs';
import type { RequestedRun, LabInfo, Row, TestInfo } from '@lockstep/test-harness/runner';
import type { Submission } from '../formats/submission.ts';
import type { GradeOptions, GradeProgress } from '../score/grade-options.ts';
import type { Grading } from '../read/grading.ts';
import type { FolderOptions } from './grade-folder.ts';
import { Regrade } from './regrade.ts';
import { searchOf } from '../settings/search-plan.ts';
import { gradeClass } from './grade-class.ts';
import { checkHiddenTests } from '../run/hidden-tests.ts';
import type { ResultsFolder } from '../publish/folder/results-folder.ts';
import type { SubmissionResult } from '../formats/results.ts';
import { withStoredRuns } from '../run/stored/stored-runs.ts';
import { UNMEASURED } from '../run/stored/without-runs.ts';
import { cpuBudgetOf } from '../run/cpu-budget.ts';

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
  /** True if the estimate omits other runs too, because a lab has no reference or only hidden tests. */
  readonly isIncomplete?: boolean;
  /** Warnings about the time. */
  readonly notes?: readonly Text[];
}

/** The key under which the runs in another language are counted. */
const UNTIMED = '(untimed)';
/** How many tests of each lab are timed for the estimate. */
const TIMED = 6;
/** How many runs of a search are timed. We need more of these, because they are short and the first few are slow. */
const TIMED_OF_SEARCH = 32;

/**
 * Previews a grading without running any submission or writing any file. Throws `GradingError` in the same cases as a
 * real grading.
 */
export async function previewClass(
  engine: Engine,
  labs: readonly LabInfo[],
  submissions: readonly Submission[],
  grading: Grading,
  folder: ResultsFolder,
  options: Pick<GradeOptions, 'jobs' | 'signal' | 'progress'> & Pick<FolderOptions, 'students'>,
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
  const progress: GradeProgress = {
    begins: (count) => options.progress?.begins?.(count),
    planned: (runs: number) => void (all += runs),
    ran: () => undefined,
    finished: (result, spentMs) => options.progress?.finished(result, spentMs),
  };
  const graded = (await regrade.replacement(engine))?.graded ?? regrade.submissions;
  const { results } = await gradeClass(stored, labs, graded, unseen, {
    ...rest,
    select: (everybody) => regrade.select(everybody),
    retained: regrade.retained,
    hasUnknownOthers: regrade.hasUnknownOthers,
    progress,
  });
  const runs = sum([...asked.values()]);
  return {
    submissions: results.submissions,
    runs,
    known: Math.max(0, all - runs),
    ...(await estimate(engine, labs, grading, asked)),
    untimed: asked.get(UNTIMED) ?? 0,
  };
}

async function estimate(
  engine: Engine,
  labs: readonly LabInfo[],
  grading: Grading,
  asked: ReadonlyMap<string, number>,
): Promise<Pick<Preview, 'estimatedMs' | 'isIncomplete' | 'notes'>> {
  const times: number[] = [];
  const notes: Text[] = [];
  for (const plan of grading.plans) {
    const { lab } = plan;
    const timeOf = async (id: string, timed: readonly RequestedRun[]): Promise<number> => {
      const runs = asked.get(id) ?? 0;
      if (runs === 0) return 0;
      const ms = await timeOfRun(engine, labs, lab, timed);
      times.push(runs * ms);
      return ms;
    };
    const testMs = await timeOf(lab.id, timedTests(labs, lab));
    const searchMs = await timeOf(searchOf(lab.id), timedSearch(lab));
    const eachMs = sum(
      testsOf(lab).map(({ id }) => plan.seedsOf(id) * (id === searchOf(lab.id) ? searchMs : testMs)),
    );
    if (eachMs > cpuBudgetOf(plan, grading))
      notes.push(
        msg`A correct ${lab.id} needs about ${Math.ceil(eachMs / 1000)} s, more than "seconds" under "limits"
            allows.`,
      );
  }
  return { estimatedMs: sum(times), isIncomplete: times.includes(0), notes };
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

/** Fakes a passing run that reached all of its situations, so no extra seeds are drawn. */
function passed(test: string, seed: string, info: TestInfo | undefined): Row {
  const reached = Object.keys(info?.situations ?? {});
  return { test, seed, verdict: { status: 'pass' }, reached, traceHash: '0', ...UNMEASURED };
}

/** Picks a sample of the lab's own tests. */
function timedTests(labs: readonly LabInfo[], lab: LabInfo): RequestedRun[] {
  const known = new Set(testsOf(labs.find(({ id }) => id === lab.id) ?? lab).map(({ id }) => id));
  const tests = testsOf(lab).filter(({ id }) => known.has(id));
  const step = Math.max(1, Math.ceil(tests.length / TIMED));
  return tests.filter((_, i) => i % step === 0).map(({ id }) => ({ test: id, seed: '1' }));
}

/** Picks a sample of the runs that a search would make. */
function timedSearch({ searched = [] }: LabInfo): RequestedRun[] {
  return Array.from({ length: TIMED_OF_SEARCH }, (_, i) =>
    searched.map(({ id }) => ({ test: id, seed: String(i) })),
  ).flat();
}

/** Measures the average time of these runs on the reference, in ms. */
async function timeOfRun(
  engine: Engine,
  labs: readonly LabInfo[],
  lab: LabInfo,
  runs: readonly RequestedRun[],
): Promise<number> {
  const references = new ReferenceCache(engine, labs);
  if (runs.length === 0 || (await references.bundleIfThere(lab.id)) === undefined) return 0;
  const loaded = await references.load(labs.find(({ id }) => id === lab.id) ?? lab);
  const { rows } = await engine.runJob({ ...jobBase(loaded), runs }, () => undefined, {});
  return sum(rows.map(({ wallMs }) => wallMs)) / Math.max(1, rows.length);
}
