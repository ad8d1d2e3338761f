import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { CourseTerms, LabDescription, PartInfo } from '../lab-info.ts';

/** The file with a teacher's terms, in a lab's folder. Only a students' edition has it. */
export const COURSE_TERMS = 'course.json';

/** Reads the teacher's terms for the lab in this folder, if there are any. */
export function readCourseTerms(folder: string): CourseTerms | undefined {
  const file = join(folder, COURSE_TERMS);
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as CourseTerms) : undefined;
}

/**
 * Gives a lab the teacher's tests and points.
 *
 * @param stock the lab without extra suites. The tests of those suites stay as they are.
 */
export function withCourseTerms<Lab extends LabDescription>(
  lab: Lab,
  course: CourseTerms,
  stock: LabDescription = lab,
): Lab & { readonly course: CourseTerms } {
  const { replaced = [] } = lab;
  const isGraded = ({ id }: { readonly id: string }): boolean => id in course.points;
  const known = new Set(stock.parts.flatMap(({ tests }) => tests.map(({ id }) => id)));
  const whole = lab.parts.map((part) => {
    const restored = replaced.filter((test) => isGraded(test) && test.id.startsWith(`${lab.id}/${part.id}/`));
    return { ...part, tests: [...part.tests, ...restored] };
  });
  const parts = withPoints(whole, withUngraded(course.points, course), (id) => !known.has(id));
  return { ...lab, parts, replaced: replaced.filter((test) => !isGraded(test)), course };
}

/** Adds a course's ungraded tests to the points of a suite. */
export function withUngraded(
  points: CourseTerms['points'],
  { ungraded = [] }: CourseTerms,
): CourseTerms['points'] {
  return { ...Object.fromEntries(ungraded.map((id) => [id, 0])), ...points };
}

/** Keeps the tests that `points` lists, with those points. */
export function withPoints(
  parts: readonly PartInfo[],
  points: CourseTerms['points'],
  isKept: (test: string) => boolean = () => false,
): PartInfo[] {
  return parts
    .map((part) => ({
      ...part,
      tests: part.tests
        .filter(({ id }) => id in points || isKept(id))
        .map((test) => ({ ...test, points: points[test.id] ?? test.points })),
    }))
    .filter(({ tests }) => tests.length > 0);
}

/** Identifies a suite in {@link CourseTerms.otherSuites}. */
export function suiteKey(parts: readonly PartInfo[]): string {
  return parts.flatMap(({ tests }) => tests.map(({ id }) => id)).join(' ');
}
