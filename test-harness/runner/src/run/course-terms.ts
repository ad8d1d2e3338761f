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
  const known = new Set(stock.parts.flatMap(({ tests }) => tests.map(({ id }) => id)));
  const parts = withPoints(lab.parts, withUngraded(course.points, course), (id) => !known.has(id));
  const searches = searchesWithin(stock, Object.keys(course.points));
  const own = { course, ...(course.standIns && { standIns: course.standIns }) };
  return { ...lab, ...searches, parts, ...own };
}

/** Keeps the scenarios and searched tests that need no later part than the graded tests do. */
export function searchesWithin(
  lab: LabDescription,
  graded: readonly string[],
): Pick<LabDescription, 'scenarios' | 'searched'> {
  const { neededParts = {}, scenarios, searched } = lab;
  const parts = lab.parts.map(({ id }) => id);
  const last = parts.findLast((part) => graded.some((id) => id.startsWith(`${lab.id}/${part}/`)));
  const isWithin = ({ id }: { readonly id: string }): boolean => {
    const needed = neededParts[id.slice(lab.id.length + 1)] ?? neededParts['*'] ?? parts.at(-1) ?? '';
    // A course's lab may lack the needed part, so compare the letters.
    return last !== undefined && needed <= last;
  };
  return { scenarios: scenarios.filter(isWithin), ...(searched && { searched: searched.filter(isWithin) }) };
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
