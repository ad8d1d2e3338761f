import { readSteps } from '@lockstep/cli/labs/handout-order';
import { DEFAULT_SEEDS } from '@lockstep/cli/terminal/seed-option';
import { stepOfFailure } from '@lockstep/cli/testing/next-step';
import type { LabInfo, TestInfo } from '@lockstep/test-harness/runner';
import { withMistake, type Lesson } from './lessons.ts';
import type { Trials } from './trials.ts';

/** One thing that the check has proven or disproven. */
export interface Claim {
  readonly holds: boolean;
  readonly text: string;
}

/** Lists the tests of a step and of all steps before it. */
export function testsSoFar(lessons: readonly Lesson[], lesson: Lesson): TestInfo[] {
  return lessons.slice(0, lessons.indexOf(lesson) + 1).flatMap(({ tests }) => tests);
}

/** Checks that a step's solution passes these tests. */
export async function checkPasses(
  trials: Trials,
  { after }: Lesson,
  tests: readonly TestInfo[],
  seeds: number,
): Promise<Claim[]> {
  const problems: string[] = [];
  for (const test of tests) {
    const failed = await trials.firstFailure(after, [test], seeds);
    if (failed !== undefined) problems.push(`the solution fails ${failed.text}`);
    else if (!(await trials.reaches(after, test)))
      problems.push(`the solution's runs of ${test.id} are void`);
  }
  return problems.length > 0
    ? problems.map((text) => ({ holds: false, text }))
    : [{ holds: true, text: `the solution passes (tests: ${tests.length}, seeds: ${seeds})` }];
}

/** Checks that a student who skips the step sees one of its tests fail. */
export async function checkPrevious(trials: Trials, { kind, before, tests }: Lesson): Promise<Claim[]> {
  if (kind !== 'required') return [];
  const failed = await trials.firstFailure(before, tests, DEFAULT_SEEDS);
  const outcome = failed === undefined ? "passes the step's tests" : `fails ${failed.text}`;
  return [{ holds: failed !== undefined, text: `the previous code ${outcome}` }];
}

/** Checks that the report sends a student who skips the step to that step, and to no other. */
export async function checkPointsToStep(trials: Trials, lab: LabInfo, lesson: Lesson): Promise<Claim[]> {
  const { id, kind, before, tests } = lesson;
  const failed = kind === 'required' ? await trials.firstFailure(before, tests, DEFAULT_SEEDS) : undefined;
  if (failed === undefined) return [];
  // For a general test, the choice depends on the step's other results.
  const isGeneral = tests.some((test) => test.id === failed.row.test && test.general === true);
  const results = [];
  for (const test of isGeneral ? tests : []) {
    const runs = [];
    for (let i = 0; i < (test.id === failed.row.test ? DEFAULT_SEEDS : 1); i++)
      runs.push(await trials.run(before, test, i));
    results.push({ id: test.id, runs });
  }
  const named = stepOfFailure(lab, readSteps(lab), results, failed.row)?.id;
  return [{ holds: named === id, text: `the report names step ${named ?? 'none'} for ${failed.text}` }];
}

/** Checks that a student who makes one of the step's mistakes sees one of its tests fail. */
export async function checkMistakes(trials: Trials, lesson: Lesson): Promise<Claim[]> {
  const claims: Claim[] = [];
  for (const mistake of lesson.mistakes) {
    const { id, caughtBy, breaks } = mistake;
    const tests = lesson.tests.filter((test) => test.id === (caughtBy ?? test.id));
    const failed = await trials.firstFailure(withMistake(lesson, mistake), tests, DEFAULT_SEEDS);
    if (failed === undefined)
      claims.push({
        holds: false,
        text: `the mistake ${id} isn't caught by ${caughtBy ?? 'any test'} in this step`,
      });
    else if (breaks.length > 0 && !breaks.includes(failed.property))
      claims.push({
        holds: false,
        text: `the mistake ${id} breaks an undeclared property in ${failed.text}`,
      });
    else claims.push({ holds: true, text: `the mistake ${id} fails ${failed.text}` });
  }
  return claims;
}

/**
 * Checks that the solution at the end of a part earns at most a quarter of each later part. A part without a
 * required step is exempt, and the table of parts must say so.
 */
export async function checkPoints(
  trials: Trials,
  lab: LabInfo,
  lessons: readonly Lesson[],
  part: string,
  seeds: number,
): Promise<Claim[]> {
  const last = lessons.findLast((lesson) => lesson.part === part);
  if (last === undefined) return [];
  const claims: Claim[] = [];
  for (const { id, tests } of lab.parts.slice(lab.parts.findIndex((one) => one.id === part) + 1)) {
    const earning = (await trials.scores(last.after, tests, seeds)).filter(({ points }) => points > 0);
    const [earned, possible] = [total(earning), total(tests)];
    const isRequired = lessons.some((lesson) => lesson.part === id && lesson.kind === 'required');
    const holds = !isRequired || earned <= possible / 4;
    const sources = holds ? '' : `: ${earning.map((score) => `${score.id} ${total([score])}`).join(', ')}`;
    claims.push({ holds, text: `earns ${earned} of ${possible} points in part ${id}${sources}` });
  }
  return claims;
}

function total(items: readonly { readonly points: number }[]): number {
  return Math.round(items.reduce((sum, { points }) => sum + points, 0) * 100) / 100;
}
