/* `lockstep course` records beside the settings what students were given. The grader may never see the course. */
import { BadGrading, type ReadConfig } from '@lockstep/grader';
import { toJson, writeWhole } from '@lockstep/runs';
import type { CourseTerms } from '@lockstep/test-harness/runner';
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import * as z from 'zod';
import { readEdition, termsIn } from '../labs/course-edition.ts';
import { scoringOf } from '../labs/course-scoring.ts';
import { readText } from '../system/read-files.ts';

const VERSION = 'lockstep-lock/1';

const publication = z.object({
  lab: z.string(),
  assignment: z.string().optional(),
  release: z.int().min(1),
  credit: z.string(),
  safetyCeiling: z.number().optional(),
  raceCeiling: z.number().optional(),
  layers: z.string(),
  points: z.record(z.string(), z.number()),
});

const lockSchema = z.object({ version: z.literal(VERSION), published: z.array(publication) });

/** How students' own runs score one assignment, or a lab without assignments. */
export type Publication = z.infer<typeof publication>;

/** Lists what a course's terms publish. */
export function publicationsIn(terms: ReadonlyMap<string, CourseTerms>): Publication[] {
  return [...terms].flatMap(([lab, whole]) =>
    (whole.assignments ?? [whole]).map((course) =>
      publication.parse({ lab, ...course, ...scoringOf({ course }) }),
    ),
  );
}

/** Returns the path of the lock file for a file of settings. */
export function lockFileOf(config: string): string {
  return `${config.replace(/\.ya?ml$/i, '')}.lock.json`;
}

/** Records a course's terms for the grader. */
export function writeLock(config: string, terms: ReadonlyMap<string, CourseTerms>): void {
  writeWhole(lockFileOf(config), toJson({ version: VERSION, published: publicationsIn(terms) }));
}

/** Reads the lock file, if there is one. Throws `BadGrading`. */
export function readLock(config: string): Publication[] | undefined {
  const file = lockFileOf(config);
  if (!existsSync(file)) return undefined;
  try {
    return lockSchema.parse(JSON.parse(readText(file))).published;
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
  const [locked, course] = [readLock(file), config.similarity?.course];
  if (locked !== undefined || course === undefined) return locked;
  const terms = termsIn(await readEdition(resolve(folder, course)));
  return terms.size === 0 ? undefined : publicationsIn(terms);
}
