/* The record of what students were told. `lockstep course` keeps it beside the settings, for the grader. */
import { writeWhole } from '@lockstep/files';
import { BadGrading, type ReadConfig } from '@lockstep/grader';
import {
  recordedTermsSchema,
  upgradeTerms,
  type KnownTerms,
  type NumberedTerms,
} from '@lockstep/grader/terms';
import { sum, toJson } from '@lockstep/runs';
import type { CourseTerms } from '@lockstep/test-harness/runner';
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import * as z from 'zod';
import { readEdition, termsIn } from '../labs/course-edition.ts';
import { scoringOf } from '../labs/course-scoring.ts';
import { readText } from '../system/read-files.ts';

const VERSION = 'lockstep-lock/1';

/** 1.7.0 recorded only some fields, and left out a ceiling that was off. */
const publication = z.object({
  lab: z.string(),
  assignment: z.string().optional(),
  ...recordedTermsSchema.shape,
  safetyCeiling: z.number().default(100),
  raceCeiling: z.number().default(100),
});

const lockSchema = z.object({
  version: z.literal(VERSION),
  /** The course's folder, relative to the lock file. Absent in 1.7.0. */
  course: z.string().optional(),
  published: z.array(publication),
});

/** The terms of one assignment, or of a lab without assignments, as students were given them. */
export type Publication = z.infer<typeof publication>;

/** The contents of a lock file. */
export type Lock = Omit<z.infer<typeof lockSchema>, 'version'>;

/** A course's file for one lab. Beside what students' commands need, it records the terms that it was made from. */
export interface RecordedCourseTerms extends CourseTerms {
  /** Absent up to 1.7.0, and for the sum of a lab's assignments. */
  readonly record?: KnownTerms;
  readonly assignments?: readonly RecordedCourseTerms[];
}

/** Lists what a course publishes. */
export function publicationsIn(terms: ReadonlyMap<string, RecordedCourseTerms>): Publication[] {
  return [...terms].flatMap(([lab, whole]) =>
    (whole.assignments ?? [whole]).map((one) =>
      publication.parse({
        lab,
        assignment: one.assignment,
        ...upgradeTerms(lab, { release: 1, ...(one.record ?? withoutRecord(one)) }),
      }),
    ),
  );
}

/** Collects the terms that an older course reveals. */
function withoutRecord(course: CourseTerms): NumberedTerms {
  const { release = 1, points, hiddenPoints, due = null } = course;
  const { credit, safetyCeiling, raceCeiling, layers } = scoringOf({ course });
  const total = sum(Object.values(points)) + hiddenPoints;
  return { release, total, points, hiddenPoints, credit, safetyCeiling, raceCeiling, layers, due };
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

/** Returns the path of the lock file for a file of settings. */
export function lockFileOf(config: string): string {
  return `${config.replace(/\.ya?ml$/i, '')}.lock.json`;
}

/** Writes the lock file. */
export function writeLock(config: string, lock: Lock): void {
  writeWhole(lockFileOf(config), toJson({ version: VERSION, ...lock }));
}

/** Reads the lock file, if there is one. Throws `BadGrading`. */
export function readLock(config: string): Lock | undefined {
  const file = lockFileOf(config);
  if (!existsSync(file)) return undefined;
  try {
    const lock = JSON.parse(readText(file)) as { published: (NumberedTerms & { lab: string })[] };
    return lockSchema.parse({ ...lock, published: lock.published.map((one) => upgradeTerms(one.lab, one)) });
  } catch {
    throw new BadGrading(
      `${file} is damaged. To write it again, run "lockstep course" with --update and --config.`,
    );
  }
}

/** Finds what students were given. Up to 1.6.0 there was no lock file, but the settings may name the course. */
export async function findPublished(
  file: string,
  { config, folder }: ReadConfig,
): Promise<Publication[] | undefined> {
  const [locked, course] = [readLock(file)?.published, config.similarity?.course];
  if (locked !== undefined || course === undefined) return locked;
  const terms = termsIn(await readEdition(resolve(folder, course)));
  return terms.size === 0 ? undefined : publicationsIn(terms);
}
