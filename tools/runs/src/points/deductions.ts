/* A part with a safety violation loses at least one point, or all that it has. So a test needs no points of its own. */
import type { CourseTerms, Row, TestInfo } from '@lockstep/test-harness/runner';
import type { z } from 'zod';
import { msg, pluralize, type Text } from '@lockstep/sentences';
import { triggersCeiling } from './ceiling.ts';
import { roundPoints, shortPoints, sum } from './credit.ts';
import type { deductionSchema } from './schemas.ts';

/** What a part loses for a safety violation, and the run that has it. */
export type Deduction = z.infer<typeof deductionSchema>;

/** A run that violated a safety property. */
export type UnsafeRun = Pick<Deduction, 'property' | 'seed'>;

/** A test's points, before any deduction. */
export interface TestPoints {
  readonly id: string;
  readonly possible: number;
  /** Absent if the test wasn't run. It has then neither earned nor lost its points. */
  readonly points?: number | undefined;
  readonly violation?: UnsafeRun | undefined;
  readonly isHidden?: boolean;
}

/** Returns the part in a test's id. */
export function partOfTest(id: string): string {
  return id.split('/')[1] ?? '';
}

/** Returns the first of a test's runs that would trigger a ceiling. */
export function firstViolation(
  test: Pick<TestInfo, 'safety'> | undefined,
  runs: readonly { readonly verdict: Row['verdict']; readonly seed?: string | undefined }[],
): UnsafeRun | undefined {
  const { verdict, seed } = runs.find((run) => triggersCeiling(run.verdict, test)) ?? {};
  if (verdict?.status !== 'fail') return undefined;
  return { property: verdict.property, ...(seed !== undefined && { seed }) };
}

/** Returns how much more a violation would cost this part. */
export function costOfViolation(part: string, tests: readonly TestPoints[]): number {
  const own = tests.filter(({ id }) => partOfTest(id) === part);
  // A teacher's bonus in one test doesn't make up for a loss in another.
  const lost = sum(own.map(({ possible, points = possible }) => Math.max(0, possible - points)));
  return Math.max(0, roundPoints(leastLoss(own) - lost));
}

function leastLoss(tests: readonly TestPoints[]): number {
  return Math.min(1, roundPoints(sum(tests.map(({ possible }) => possible))));
}

/** Lists the parts whose public tests lost too little for a violation. Each cites a public test if it can. */
export function findDeductions(tests: readonly TestPoints[]): Deduction[] {
  // Students may see that there is a deduction before they may see how the hidden tests went.
  const visible = tests.map((test) => (test.isHidden === true ? { ...test, points: undefined } : test));
  return [...Map.groupBy(tests, ({ id }) => partOfTest(id))].flatMap(([part, own]) => {
    const unsafe = own.filter(({ violation }) => violation !== undefined);
    const cited = unsafe.find(({ isHidden }) => isHidden !== true) ?? unsafe[0];
    if (!cited?.violation || costOfViolation(part, cited.isHidden === true ? own : visible) === 0) return [];
    const points = Math.min(costOfViolation(part, own), sum(own.map((test) => test.points ?? 0)));
    return { part, test: cited.id, ...cited.violation, atLeast: leastLoss(own), points };
  });
}

/** Finds the deductions that a course's grader would make, in each of the lab's assignments. */
export function deductionsInCourse(
  course: CourseTerms | undefined,
  tests: readonly TestPoints[],
): Deduction[] {
  if (course === undefined) return findDeductions(tests);
  return (course.assignments ?? [course]).flatMap((terms) => {
    if (!terms.deductions) return [];
    const graded = tests.flatMap(({ id, possible, points, violation }) => {
      const [worth, total = 0] = [worthIn(terms, id), worthIn(course, id)];
      if (worth === undefined) return [];
      const share = total === 0 ? 1 : worth / total;
      const counts = terms.scoring.awarded?.includes(id) !== true;
      const earned = points === undefined ? undefined : (counts ? points : possible) * share;
      return { id, possible: possible * share, points: earned, ...(counts && { violation }) };
    });
    return findDeductions(graded);
  });
}

function worthIn({ points, otherSuites }: CourseTerms, id: string): number | undefined {
  return [points, ...Object.values(otherSuites)].find((suite) => id in suite)?.[id];
}

/** Subtracts the deductions from a sum of points. */
export function deduct(points: number, deductions: readonly Deduction[]): number {
  if (deductions.length === 0) return points;
  return Math.max(0, roundPoints(points - sum(deductions.map((one) => one.points))));
}

/** Explains a deduction to the student. */
export function describeDeduction({ part, test, property, seed, atLeast }: Deduction): Text {
  const loss = pluralize(shortPoints(atLeast), 'point');
  return seed === undefined
    ? msg`Part ${part} loses at least ${loss}, because a run of ${test} violated safety (${property}).`
    : msg`Part ${part} loses at least ${loss}, because seed ${seed} of ${test} violated safety (${property}).`;
}
