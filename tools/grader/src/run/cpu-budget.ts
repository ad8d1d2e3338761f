import { msg, type Text } from '@lockstep/sentences';
import { sum, testsOf } from '@lockstep/runs';
import type { Row } from '@lockstep/test-harness/runner';
import type { Grading } from '../read/grading.ts';
import type { LabPlan } from '../settings/plan.ts';

/** The CPU time for one seed of all tests of a lab. It's more than ten times what a correct Raft needs. */
const MS_PER_SEED = { typeScript: 180_000, go: 720_000 };

/** The CPU time that a submission may use for a lab, in ms. */
export function cpuBudgetOf(
  plan: LabPlan,
  { limits: { wallMs = Infinity }, hasDefaultAllowance }: Grading,
): number {
  if (hasDefaultAllowance !== true) return wallMs;
  const tests = testsOf(plan.lab);
  const seeds = Math.ceil(sum(tests.map(({ id }) => plan.seedsOf(id))) / tests.length);
  return Math.max(wallMs, seeds * MS_PER_SEED[plan.lab.dialect?.id ?? 'typeScript']);
}

/** True if the allowance ended, unless every run before that hung or crashed. A slow machine may be the cause. */
export function ranOutOfTime(rows: readonly Row[]): boolean {
  const made = rows.filter(({ notRun }) => notRun !== true);
  return (
    rows.some(({ verdict }) => verdict.status === 'fail' && verdict.property === 'bounded time') &&
    (made.length === 0 || made.some(({ traceHash }) => traceHash !== ''))
  );
}

/** The reason why a student who ran out of time needs review. */
export function describeOutOfTime(allowanceMs: number): Text {
  return msg`The runs need more than ${allowanceMs / 1000} s of CPU time. Raise "seconds" under "limits" and grade
      again.`;
}
