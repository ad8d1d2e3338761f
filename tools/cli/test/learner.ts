import type { LabInfo, Row } from '@lockstep/test-harness/runner';
import type { Step } from '@lockstep/handouts/steps';
import { allTests } from '../src/labs/choose.ts';
import { adviseStep, alwaysFailing, earlierTests, type Advice } from '../src/testing/steps/advised-step.ts';
import { updatePassed } from '../src/testing/steps/finished-steps.ts';
import { scriptedFirst, shortestFailures } from '../src/testing/report/pick-failure.ts';

/** Returns a test's runs on one version of the code. */
export type Code = (test: string) => Promise<Row[]>;

/** Returns a function that advises as `lockstep test` does, and remembers its earlier calls. */
export function learnerOf(lab: LabInfo, steps: readonly Step[]) {
  let passed: string[] = [];
  return async (code: Code, chosen: readonly string[], hasChosenStep = false): Promise<Advice> => {
    const results = [];
    for (const id of chosen) {
      const runs = await code(id);
      const status = runs.some(({ verdict }) => verdict.status === 'fail') ? 'fail' : 'pass';
      results.push({ id, part: id.split('/')[1] ?? '', status, runs } as const);
    }
    passed = updatePassed(steps, passed, results);
    const [all, runs] = [allTests(lab), results.flatMap((one) => one.runs)];
    const tests = chosen.flatMap((id) => all.filter((one) => one.id === id));
    const [shown] = scriptedFirst(shortestFailures(tests, runs), tests, results);
    const progress = { lab, steps, results, runs, shown, passed, hasChosenStep };
    for (const id of earlierTests(progress)) {
      const own = (await code(id)).slice(0, chosen.includes(id) ? undefined : 1);
      if (!chosen.includes(id)) runs.push(...own);
      if (alwaysFailing([id], own) !== undefined) break;
    }
    return adviseStep(progress);
  };
}

/** Lists the tests of the parts that a step has tests in, in the handout's order. */
export function partsAround(steps: readonly Step[], step: Step): string[] {
  const parts = step.tests.map((id) => id.split('/')[1]);
  return steps.flatMap(({ tests }) => tests.filter((id) => parts.includes(id.split('/')[1])));
}
