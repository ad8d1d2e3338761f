/* The record of what students were told. `lockstep course` keeps it beside the settings, for the grader. */
import { msg } from '@lockstep/sentences';
import { SizeLimitError, writeWhole } from '@lockstep/files';
import { GradingError, type ReadConfig } from '@lockstep/grader';
import { readJson, toJson } from '@lockstep/runs';
import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import * as z from 'zod';
import { readEdition } from '../labs/course-edition.ts';
import { ownCommand, shellWord, shortPath } from '../terminal/shell.ts';
import { publicationSchema, publicationsIn, termsIn, type Publication } from './course-terms.ts';
import { upgradeLock } from './migrations/lock-file.ts';

const VERSION = 'lockstep-lock/2';

/** An assignment takes a few KiB. */
export const LOCK_LIMIT = { mib: 64, name: 'the limit for a lock file' } as const;

const lockSchema = z.object({
  version: z.literal(VERSION),
  /** The course's folder, relative to the lock file, if it's known. */
  course: z.string().optional(),
  /** The fingerprint of the term's generated secret, so that a second grader doesn't generate another. */
  secretCheck: z.string().optional(),
  /** How many updates have changed the terms. Results record it, so that an old copy of this file confirms nothing. */
  revision: z.int().optional(),
  published: z.array(publicationSchema),
});

/** The contents of a lock file. */
export type Lock = Omit<z.infer<typeof lockSchema>, 'version'>;

/** Returns the path of the lock file for a file of settings. */
export function lockFileOf(config: string): string {
  return `${config.replace(/\.ya?ml$/i, '')}.lock.json`;
}

/** Writes the lock file. */
export function writeLock(config: string, lock: Lock): void {
  writeWhole(lockFileOf(config), toJson({ version: VERSION, ...lock }));
}

/** Reads the lock file, if there is one. Throws `GradingError` or {@link SizeLimitError}. */
export function readLock(config: string): Lock | undefined {
  const file = lockFileOf(config);
  if (!existsSync(file)) return undefined;
  try {
    return lockSchema.parse(upgradeLock(readJson(file, LOCK_LIMIT)));
  } catch (error) {
    if (error instanceof SizeLimitError) throw error;
    throw new GradingError(
      msg`${file} is damaged. To write it again, run "lockstep course" with --update and --config.`,
    );
  }
}

/** Returns the command that gives students today's settings, and records that. A second grader may lack the course. */
export function courseCommand(config: string): string {
  const recorded = readLock(config)?.course;
  const folder = recorded === undefined ? undefined : resolve(dirname(config), recorded);
  const course = folder !== undefined && existsSync(folder) ? shellWord(shortPath(folder)) : 'FOLDER';
  return `${ownCommand()} course ${course} --config ${shellWord(config)} --update`;
}

/** Finds what students were given. Without a lock file, the settings may name the course. */
export async function findPublished(
  file: string,
  { config, folder }: ReadConfig,
): Promise<Publication[] | undefined> {
  const [locked, course] = [readLock(file)?.published, config.similarity?.course];
  if (locked !== undefined || course === undefined) return locked;
  const terms = termsIn(await readEdition(resolve(folder, course)));
  return terms.size === 0 ? undefined : publicationsIn(terms);
}
