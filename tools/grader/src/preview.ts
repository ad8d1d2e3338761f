import type { AskedRun, LabInfo, Row, TestInfo } from '@lockstep/test-harness/runner';
import type { Submission } from './class/submissions.ts';
import type { Grading } from './config/grading.ts';
import type { FolderOptions } from './grade-folder.ts';
import { Regrade } from './regrade.ts';
import { searchOf } from './config/search-plan.ts';
import type { Engine } from './runs/engine.ts';
import { gradeClass, type GradeOptions } from './grade-class.ts';
import { jobBase, ReferenceShelf, testsOf } from './runs/implementation.ts';
import type { ResultsFolder } from './output/results-folder.ts';
import { sum } from './points/credit.ts';
import type { SubmissionResult } from './results.ts';
import { withStoredRuns } from './stored-runs/stored-runs.ts';

/** The effects that a grading would have. */
export interface Preview {
  /** As their results will be, but for the points: whose they are, what can be graded, how late they are. */
  readonly submissions: readonly SubmissionResult[];
  /** Runs to make, at most: a submission that fails early needs fewer. */
  readonly runs: number;
  /** Runs that were made before, and need not be made again. */
  readonly known: number;
  /** Processor time of the runs to make, in ms, from a few runs of the reference on this machine. */
  readonly estimatedMs: number;
}

/** Tests of each lab that are timed for the estimate. */
const TIMED = 6;
/** Runs of a search that are timed: they are short, and the first ones are slow. */
const TIMED_OF_SEARCH = 32;

/**
 * Finds out what a grading would do, without running anything of a submission or writing anything. Throws `BadGrading`
 * as the grading would.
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
  const asked = new Map<string, number>();
  const stored = withStoredRuns(countRuns(engine, asked), folder.runs, {
    suitesOf: (lab, test) => grading.plans.find((plan) => plan.lab.id === lab)?.suitesOf(test),
    isReadOnly: true,
  });
  let all = 0;
  // With seeds that may not be seen, no failure is recorded.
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
  return { submissions: results.submissions, runs, known: Math.max(0, all - runs), estimatedMs };
}

/** The engine, which makes no run, and counts those that it was asked for, by lab; those of searches apart. */
function countRuns(engine: Engine, asked: Map<string, number>): Engine {
  return {
    ...engine,
    runJob: ({ lab, runs, search }, onRow) => {
      const what = search === undefined ? lab.id : searchOf(lab.id);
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

/** A run that came to all that its test is about, so that no further seeds are drawn. */
function passed(test: string, seed: string, info: TestInfo | undefined): Row {
  const reached = Object.keys(info?.situations ?? {});
  const nothing = { counters: NO_COUNTERS, faults: {}, bounds: [], plan: null, simulatedMs: 0, wallMs: 0 };
  return { test, seed, verdict: { status: 'pass' }, reached, traceHash: '0', ...nothing };
}

/** Some runs of the lab's own tests. */
function timedTests(labs: readonly LabInfo[], lab: LabInfo): AskedRun[] {
  const known = new Set(testsOf(labs.find(({ id }) => id === lab.id) ?? lab).map(({ id }) => id));
  const tests = testsOf(lab).filter(({ id }) => known.has(id));
  const step = Math.max(1, Math.ceil(tests.length / TIMED));
  return tests.filter((_, i) => i % step === 0).map(({ id }) => ({ test: id, seed: '1' }));
}

/** Some runs as a search makes them. */
function timedSearch({ searched = [] }: LabInfo): AskedRun[] {
  return Array.from({ length: TIMED_OF_SEARCH }, (_, i) =>
    searched.map(({ id }) => ({ test: id, seed: String(i) })),
  ).flat();
}

/** How long a run of a lab takes here, in ms, on average of these. */
async function timeOfRun(
  engine: Engine,
  labs: readonly LabInfo[],
  lab: LabInfo,
  runs: readonly AskedRun[],
): Promise<number> {
  if (runs.length === 0) return 0;
  const loaded = await new ReferenceShelf(engine, labs).load(labs.find(({ id }) => id === lab.id) ?? lab);
  const { rows } = await engine.runJob({ ...jobBase(loaded), runs }, () => undefined, {});
  return sum(rows.map(({ wallMs }) => wallMs)) / Math.max(1, rows.length);
}
