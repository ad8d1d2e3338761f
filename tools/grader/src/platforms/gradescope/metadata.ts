import { existsSync } from 'node:fs';
import { join, dirname } from 'node:path';
import { Composer } from 'yaml';
import * as z from 'zod';
import { GradingError } from '../../formats/grading-error.ts';
import type { Person } from '../../formats/submission.ts';
import { readText } from '../../formats/tables.ts';
import { yamlTokens } from '../../formats/yaml-depth.ts';
import type { MetadataEntry } from '../platform.ts';

const text = z.union([z.string(), z.number()]).nullish();

/** Gradescope writes the keys as Ruby symbols. */
const entrySchema = z.looseObject({
  ':submitters': z.array(z.looseObject({ ':name': text, ':sid': text, ':email': text })).nullish(),
  ':created_at': z.union([z.string(), z.date()]).nullish(),
});

/** The file in an export that lists the students of each folder. */
export const METADATA = 'submission_metadata.yml';

/**
 * Reads the students and times in an export's `submission_metadata.yml`, keyed by folder name. Returns an empty map
 * if the file is missing or isn't YAML. Throws `GradingError` if it isn't valid text, or is past a limit.
 */
export function readGradescope(folder: string): ReadonlyMap<string, MetadataEntry> {
  const file = join(folder, METADATA);
  if (!existsSync(file)) return new Map();
  const entries = Object.entries(readYaml(file));
  return new Map(
    entries.flatMap(([name, value]) => {
      const parsed = entrySchema.safeParse(value);
      return parsed.success ? [[name, entryOf(parsed.data)] as const] : [];
    }),
  );
}

function entryOf(entry: z.infer<typeof entrySchema>): MetadataEntry {
  const students = (entry[':submitters'] ?? []).flatMap((one): Person[] => {
    const [name, email] = [asText(one[':name']), asText(one[':email'])];
    const id = asText(one[':sid']) ?? email ?? name;
    if (id === undefined) return [];
    return [{ id, ...(name === undefined ? {} : { name }), ...(email === undefined ? {} : { email }) }];
  });
  const time = new Date(entry[':created_at'] ?? NaN);
  return { students, ...(Number.isNaN(time.getTime()) ? {} : { handedInAt: time.toISOString() }) };
}

/** The file writes a repeated time once and uses YAML aliases for the rest. */
const MAX_ALIASES = 100_000;

/** Merges all YAML documents, because the file sometimes has end markers between submissions. */
function readYaml(file: string): Record<string, unknown> {
  try {
    const parts = [...new Composer().compose(yamlTokens(file, readText(file)))];
    return Object.assign(
      {},
      ...parts.map((part) => (part.errors.length === 0 ? part.toJS({ maxAliasCount: MAX_ALIASES }) : {})),
    ) as Record<string, unknown>;
  } catch (error) {
    if (error instanceof GradingError) throw error;
    return {};
  }
}

function asText(value: string | number | null | undefined): string | undefined {
  const text_ = value === null || value === undefined ? '' : String(value).trim();
  return text_ === '' ? undefined : text_;
}

/** In an autograder, Gradescope puts this file next to the submission folder. */
const ONE_METADATA = 'submission_metadata.json';

const dates = z.looseObject({ due_date: z.string().nullish() }).nullish();

const metadataSchema = z.looseObject({
  created_at: z.string(),
  assignment: dates,
  users: z.array(
    z.looseObject({ name: z.string().nullish(), email: z.string().nullish(), assignment: dates }),
  ),
});

/** Every student has a due date. It is an extension only if it is later than the assignment's. */
function datesIn({
  assignment,
  users,
}: z.infer<typeof metadataSchema>): Pick<MetadataEntry, 'extendedTo' | 'classDue'> {
  const dueMs = (of: z.infer<typeof dates>): number => Date.parse(of?.due_date ?? '') || 0;
  const latest = Math.max(0, ...users.map((user) => dueMs(user.assignment)));
  return {
    ...(dueMs(assignment) > 0 ? { classDue: new Date(dueMs(assignment)).toISOString() } : {}),
    ...(latest > dueMs(assignment) ? { extendedTo: new Date(latest).toISOString() } : {}),
  };
}

/**
 * Reads the students, time and extension of the submission in a Gradescope autograder. Returns `undefined` for any
 * other folder.
 */
export function readAutograder(submission: string): MetadataEntry | undefined {
  const file = join(dirname(submission), ONE_METADATA);
  if (!existsSync(file)) return undefined;
  const source = readText(file);
  let data: unknown;
  try {
    data = JSON.parse(source);
  } catch {
    return undefined;
  }
  const parsed = metadataSchema.safeParse(data);
  if (!parsed.success) return undefined;
  const time = new Date(parsed.data.created_at);
  return {
    students: parsed.data.users.flatMap(({ name, email }) => {
      const id = email ?? name ?? '';
      if (id === '') return [];
      return [{ id, ...(name ? { name } : {}), ...(email ? { email } : {}) }];
    }),
    ...datesIn(parsed.data),
    ...(Number.isNaN(time.getTime()) ? {} : { handedInAt: time.toISOString() }),
  };
}
