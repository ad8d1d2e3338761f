import type { LabInfo, Row } from '@lockstep/test-harness/runner';
import { COUNTING_SEEDS, progressOf, stepsNeededBy, type StoredRun } from '@lockstep/handouts/progress';
import type { Step } from '@lockstep/handouts/steps';
import { planOf } from '../src/code/progress.ts';
import { allTests } from '../src/labs/choose.ts';
import { adviseStep, alwaysFailing, earlierTests, type Advice } from '../src/testing/steps/advised-step.ts';
import { scriptedFirst, shortestFailures } from '../src/testing/report/pick-failure.ts';

/** Returns a test's runs on one version of the code. */
export type Code = (test: string) => Promise<Row[]>;

/** Returns a function that advises as `lockstep test` does, and remembers its earlier calls. */
export function learnerOf(lab: LabInfo, steps: readonly Step[]) {
  const plan = planOf(lab);
  // A step passes on one version of the code, and stays passed. So only the latest version's runs are needed.
  let version: { readonly code?: Code; readonly runs: StoredRun[] } = { runs: [] };
  let passed: readonly string[] = [];
  const store = async (code: Code, tests: readonly string[], seeds: number): Promise<void> => {
    if (version.code !== code) version = { code, runs: [] };
    for (const test of tests) {
      const failed = (await code(test)).find(({ verdict }) => verdict.status === 'fail');
      const status = failed === undefined ? 'pass' : 'fail';
      version.runs.push({ code: '', test, at: 0, status, seeds, seed: failed?.seed ?? '1' });
    }
  };
  return async (code: Code, chosen: readonly string[], hasChosenStep = false): Promise<Advice> => {
    const results = [];
    for (const id of chosen) {
      const runs = await code(id);
      const status = runs.some(({ verdict }) => verdict.status === 'fail') ? 'fail' : 'pass';
      results.push({ id, part: id.split('/')[1] ?? '', status, runs } as const);
    }
    await store(code, chosen, COUNTING_SEEDS);
    if (hasChosenStep && results.every(({ status }) => status === 'pass')) {
      const { id = '' } = steps.find(({ tests }) => tests[0] === chosen[0]) ?? {};
      await store(
        code,
        stepsNeededBy(plan, id).flatMap(({ tests }) => tests),
        1,
      );
    }
    passed = [...new Set([...passed, ...progressOf(plan, version.runs, { code: '' }).passed.steps])];
    const [all, runs] = [allTests(lab), results.flatMap((one) => one.runs)];
    const tests = chosen.flatMap((id) => all.filter((one) => one.id === id));
    const [shown] = scriptedFirst(shortestFailures(tests, runs), tests, results);
    const findings = { lab, steps, results, runs, shown, passed, hasChosenStep };
    for (const id of earlierTests(findings)) {
      const own = (await code(id)).slice(0, chosen.includes(id) ? undefined : 1);
      if (!chosen.includes(id)) runs.push(...own);
      if (alwaysFailing([id], own) !== undefined) break;
    }
    return adviseStep(findings);
  };
}

/** Lists the tests of the parts that a step has tests in, in the handout's order. */
export function partsAround(steps: readonly Step[], step: Step): string[] {
  const parts = step.tests.map((id) => id.split('/')[1]);
  return steps.flatMap(({ tests }) => tests.filter((id) => parts.includes(id.split('/')[1])));
}
