import { findDeductions, firstViolation, testsOf, type Deduction } from '@lockstep/runs';
import type { LabPlan } from '../settings/plan.ts';
import type { TestResult } from '../formats/results.ts';
import { affectsScore } from './remedies.ts';

/** Finds a lab's deductions. A test's failure is a violation if it has one, and an override of the test waives it. */
export function deductionsOf(plan: LabPlan | undefined, results: readonly TestResult[]): Deduction[] {
  if (plan === undefined || !plan.catalogue.deductions) return [];
  const tests = new Map(testsOf(plan.lab).map((test) => [test.id, test]));
  return findDeductions(
    results.map(({ id, points, possible, failure, override }) => {
      const counts = failure?.kind === 'safety' && override === undefined && affectsScore(plan, id);
      const runs = counts
        ? [{ seed: failure.seed, verdict: { ...failure, status: 'fail', kind: 'safety', atMs: 0 } as const }]
        : [];
      return {
        id,
        points,
        possible,
        violation: firstViolation(tests.get(id), runs),
        isHidden: plan.hidden.has(id),
      };
    }),
  );
}
