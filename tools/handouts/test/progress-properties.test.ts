import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { progressOf, runsThatMatter, stepsNeededBy, type StoredRun } from '../src/progress.ts';
import { PLAN, ran } from './plans.ts';

const TESTS = PLAN.steps.flatMap(({ tests }) => tests);
const CODES = ['a', 'b', 'c', 'd', 'e', 'f'];
const OPTIONS = { seed: 1, numRuns: 200 };

/** How one version does in one test. Runs are deterministic, so this never changes. */
const behaviour = fc.oneof(
  { weight: 6, arbitrary: fc.constant(undefined) },
  fc.record({ from: fc.constantFrom(1, 3, 17), kind: fc.constantFrom('wrong', 'unsafe', 'unwritten') }),
);

/** One press of the button. */
const press = fc.record({
  code: fc.constantFrom(...CODES),
  tests: fc.oneof(fc.subarray(TESTS), fc.constant(TESTS)),
  seeds: fc.constantFrom(1, 5, 5, 20),
  isStopped: fc.constantFrom(false, false, false, true),
  forStep: fc.constantFrom(undefined, '4'),
});

/** The runs of each press, in a world where each version has its own bugs. */
const histories = fc
  .tuple(
    fc.array(behaviour, { minLength: CODES.length * TESTS.length, maxLength: CODES.length * TESTS.length }),
    fc.array(press, { maxLength: 25, size: 'max' }),
  )
  .map(([behaviours, presses]) =>
    presses.map(({ code, tests, seeds, isStopped, forStep }) =>
      tests.flatMap((id) => {
        const bug = behaviours[CODES.indexOf(code) * TESTS.length + TESTS.indexOf(id)];
        if (bug === undefined || bug.from > seeds)
          return ran(code, [id], { seeds, forStep, status: isStopped ? 'unfinished' : 'pass' });
        const seed = String(bug.from);
        const violation = bug.kind === 'unsafe' ? { property: 'durability', seed } : undefined;
        return ran(code, [id], {
          status: 'fail',
          seeds,
          seed,
          violation,
          isUnbegun: bug.kind === 'unwritten',
        });
      }),
    ),
  );

async function forAnyRuns(check: (runs: StoredRun[], code: string) => void): Promise<void> {
  const property = fc.property(histories, fc.constantFrom(...CODES), (all, code) => check(all.flat(), code));
  await fc.assert(property, OPTIONS);
}

test('every tick has one version behind it that has passed all tests of its step or part', async () => {
  await forAnyRuns((runs, current) => {
    const { done } = progressOf(PLAN, runs, { code: current });
    const passes = runs.filter(({ status, seeds }) => status === 'pass' && seeds >= 5);
    const ticked = [
      ...PLAN.steps.filter(({ id }) => done.steps.includes(id)).map(({ tests }) => tests),
      ...PLAN.parts.filter(({ id }) => done.parts.includes(id)).map(({ tests }) => tests.map(({ id }) => id)),
    ];
    const isPassedBy = (code: string, id: string): boolean =>
      passes.some((run) => run.code === code && run.test === id);
    expect(
      ticked.filter((tests) => !CODES.some((code) => tests.every((id) => isPassedBy(code, id)))),
    ).toEqual([]);
  });
});

test('no step has a tick on code that is known to fail it, or a written step that it builds on', async () => {
  await forAnyRuns((runs, code) => {
    const { done } = progressOf(PLAN, runs, { code });
    const failuresIn = (tests: readonly string[]): StoredRun[] =>
      runs.filter((run) => run.code === code && run.status === 'fail' && tests.includes(run.test));
    const isUnwritten = (tests: readonly string[]): boolean =>
      runs.some((run) => run.isUnbegun === true && tests.includes(run.test));
    for (const step of PLAN.steps.filter(({ id }) => done.steps.includes(id))) {
      const written = stepsNeededBy(PLAN, step.id).filter(({ tests }) => !isUnwritten(tests));
      expect(failuresIn([step, ...written].flatMap(({ tests }) => tests))).toEqual([]);
    }
  });
});

test('later runs take away nothing that has passed, and points only by a deduction', async () => {
  await forAnyRuns((runs, code) => {
    const before = progressOf(PLAN, runs.slice(0, runs.length / 2), { code });
    const after = progressOf(PLAN, runs, { code });
    for (const kind of ['tests', 'steps', 'parts'] as const)
      expect(after.passed[kind]).toEqual(expect.arrayContaining([...before.passed[kind]]));
    expect(after.points + after.deductions.length).toBeGreaterThanOrEqual(before.points);
  });
});

test('the runs that matter, kept up run by run, give the progress of all runs on any current code', async () => {
  const property = fc.property(histories, fc.constantFrom(...CODES), (presses, code) => {
    const all: StoredRun[] = [];
    let kept: StoredRun[] = [];
    const withRunsOf = (wanted: string | undefined): StoredRun[] =>
      all.filter((run) => run.code === wanted || kept.includes(run));
    for (const runs of presses) {
      all.push(...runs);
      kept = runsThatMatter(withRunsOf(runs[0]?.code));
    }
    expect(progressOf(PLAN, withRunsOf(code), { code })).toEqual(progressOf(PLAN, all, { code }));
  });
  await fc.assert(property, OPTIONS);
});

test('of 2,000 versions that pass and fail by turns, only the runs of the last two matter', () => {
  const runs = Array.from({ length: 2000 }, (_, i) =>
    ran(`${i}`, TESTS, { status: i % 2 ? 'fail' : 'pass' }),
  );
  expect(runsThatMatter(runs.flat())).toEqual(runs.slice(-2).flat());
});
