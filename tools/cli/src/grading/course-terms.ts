/* The terms that a students' edition records for its labs. */
import { recordedTermsSchema, type KnownTerms } from '@lockstep/grader/terms';
import { COURSE_TERMS, type CourseTerms } from '@lockstep/test-harness/runner';
import * as z from 'zod';
import { upgradeCourseTerms } from './migrations/course-terms.ts';

/** The file in a lab's folder of a students' edition with the stock tests that students have, if it has no terms. */
export const STOCK_CATALOGUE = 'catalogue.json';

/** A course's file for one lab. Beside what students' commands need, it records the terms that it was made from. */
export interface RecordedCourseTerms extends CourseTerms {
  /** Absent for the sum of a lab's assignments. */
  readonly record?: KnownTerms;
  readonly assignments?: readonly RecordedCourseTerms[];
}

/** Validates a {@link Publication}. */
export const publicationSchema = z.object({
  lab: z.string(),
  assignment: z.string().optional(),
  ...recordedTermsSchema.shape,
});

/** The terms of one assignment, or of a lab without assignments, as students were given them. */
export type Publication = z.infer<typeof publicationSchema>;

/** Returns the terms in an edition's files, by lab. */
export function termsIn(files: ReadonlyMap<string, string>): Map<string, RecordedCourseTerms> {
  return new Map(
    [...files].flatMap(([path, text]) => {
      const [top, lab = '', name] = path.split('/');
      return top === 'labs' && name === COURSE_TERMS ? [[lab, upgradeCourseTerms(lab, text, files)]] : [];
    }),
  );
}

/** Lists what a course publishes. */
export function publicationsIn(terms: ReadonlyMap<string, RecordedCourseTerms>): Publication[] {
  return [...terms].flatMap(([lab, whole]) =>
    (whole.assignments ?? [whole]).map(({ assignment, record }) =>
      publicationSchema.parse({ lab, assignment, ...record }),
    ),
  );
}

/** Finds an assignment's publication. One that was split from a lab's settings continues that lab's. */
export function publicationOf(
  all: readonly Publication[],
  lab: string,
  name?: string,
): Publication | undefined {
  return all.find(
    (one) => one.lab === lab && (one.assignment ?? name)?.toLowerCase() === name?.toLowerCase(),
  );
}
