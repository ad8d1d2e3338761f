import { msg } from '@lockstep/sentences';
import type { Engine } from '@lockstep/runs';
import type { LabInfo, PartInfo } from '@lockstep/test-harness/runner';
import type { Failure } from '@lockstep/test-harness/trace';
import type { Submission } from '../formats/submission.ts';
import { GradingError } from '../formats/grading-error.ts';
import type { Grading } from '../read/grading.ts';
import type { LabPlan } from '../settings/plan.ts';
import { gradeClass } from './grade-class.ts';
import type { ResultsFolder } from '../publish/folder/results-folder.ts';
import { Regrade } from './regrade.ts';
import type { LabResult } from '../formats/results.ts';
import type { BuildWorked } from '../run/seed-check.ts';
import { withStoredRuns } from '../run/stored/stored-runs.ts';

/** A failed test in a class's results. */
export interface FailedTest {
  /** The name of the row. */
  readonly name: string;
  readonly lab: LabResult;
  readonly test: string;
  readonly buildWorked?: BuildWorked | undefined;
}

/**
 * Finds the run behind a failure that has no file, as with a secret seed on GitHub Actions. It changes nothing in the
 * folder. Throws {@link GradingError}.
 */
export async function findFailingRun(
  engine: Engine,
  labs: readonly LabInfo[],
  submissions: readonly Submission[],
  grading: Grading,
  folder: ResultsFolder,
  { name, lab, test, buildWorked }: FailedTest,
): Promise<Failure> {
  const regrade = new Regrade(submissions, grading, folder, [name]);
  const plans = grading.plans.filter((plan) => plan.lab.id === lab.lab).map((plan) => narrowed(plan, test));
  const { results, failures } = await gradeClass(
    withStoredRuns(engine, folder.runs, { suitesOf: (_, id) => plans[0]?.suitesOf(id), isReadOnly: true }),
    labs,
    (await regrade.replacement(engine))?.graded ?? regrade.submissions,
    { ...grading, plans, overrides: [], showsHiddenFailures: true },
    { jobs: 1, select: (everybody) => regrade.select(everybody), retained: regrade.retained, buildWorked },
  );
  const again = results.submissions.find((row) => row.name === name)?.labs[0];
  if (again?.reason !== undefined) throw new GradingError(again.reason);
  if (again?.hash !== lab.hash)
    throw new GradingError(
      msg`The code of ${name} isn't the code that was graded. Name the graded submission.`,
    );
  const failure = failures.get(again?.tests[0]?.failure?.artefact ?? '');
  if (failure === undefined)
    throw new GradingError(msg`No run of ${test} fails in this version of Lockstep. Grade the class again.`);
  return failure;
}

function narrowed({ search, ...plan }: LabPlan, test: string): LabPlan {
  const only = (parts: readonly PartInfo[]): PartInfo[] =>
    parts
      .map((part) => ({ ...part, tests: part.tests.filter(({ id }) => id === test) }))
      .filter(({ tests }) => tests.length > 0);
  return {
    ...plan,
    ...(search?.test.id === test && { search }),
    lab: { ...plan.lab, parts: only(plan.lab.parts) },
    choose: (parts) => only(plan.choose?.(parts) ?? parts),
  };
}
