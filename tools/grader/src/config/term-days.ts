import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { MatchedClass } from '../class/match.ts';
import type { Person } from '../class/submission.ts';
import { resultsSchema, type Results } from '../results.ts';
import { BadGrading } from './bad-grading.ts';
import type { ReadConfig } from './read.ts';
import { plainKey } from './tables.ts';

/** The late days that each student has for the whole term. */
export interface TermDays {
  readonly days: number;
  /** For each earlier assignment, the students who used some. */
  readonly used: readonly (readonly (Person & { readonly days: number })[])[];
}

/**
 * Reads how many late days the earlier assignments have used. Throws {@link BadGrading}.
 *
 * @param out this grading's folder. It and the later folders don't count, so a regrade gives the same points.
 */
export function readTermDays({ config, folder }: ReadConfig, out?: string): TermDays | undefined {
  if (config.termLateDays === undefined) return undefined;
  const { days, results = [] } = config.termLateDays;
  const paths = [...new Set(results.map((path) => resolve(folder, path.replace(/results\.json$/, ''))))];
  const own = out === undefined ? -1 : paths.indexOf(resolve(out));
  return { days, used: paths.slice(0, own === -1 ? undefined : own).map(usedIn) };
}

function usedIn(folder: string): TermDays['used'][number] {
  let results: Results;
  try {
    results = resultsSchema.parse(JSON.parse(readFileSync(join(folder, 'results.json'), 'utf8')));
  } catch {
    throw new BadGrading(
      `termLateDays: can't read the results in ${folder}. Grade the assignments in the listed order, each with ` +
        'its folder as --out.',
    );
  }
  return results.submissions
    .flatMap((row) => row.members ?? [row])
    .flatMap(({ name, students = [{ id: name }], late: { termDays = 0 } = {} }) =>
      termDays === 0 ? [] : students.map((student) => ({ ...student, days: termDays })),
    );
}

/** Moodle numbers its participants anew for each assignment, so an email takes precedence over an id. */
function isSamePerson(one: Person, other: Person): boolean {
  if (one.email !== undefined && other.email !== undefined)
    return plainKey(one.email) === plainKey(other.email);
  return plainKey(one.id) === plainKey(other.id);
}

/** Returns the late days that a student has left before this assignment. */
export function daysLeft({ days, used }: TermDays, student: Person): number {
  const own = used.map((all) =>
    Math.max(0, ...all.flatMap((one) => (isSamePerson(one, student) ? one.days : []))),
  );
  return Math.max(
    0,
    own.reduce((left, one) => left - one, days),
  );
}

/** Names the students who used late days, but aren't in the class. With a changed id, they would get them back. */
export function notesOnTermDays(term: TermDays | undefined, { identities, absent }: MatchedClass): string[] {
  const people = [
    ...[...identities].flatMap(([{ name }, { students }]) =>
      students.length > 0 ? students : [{ id: name }],
    ),
    ...absent.flatMap(({ identity }) => identity.students),
  ];
  const unknown = (term?.used.flat() ?? []).filter((one) => !people.some((own) => isSamePerson(one, own)));
  if (unknown.length === 0) return [];
  const ids = [...new Set(unknown.map(({ id }) => id))].join(', ');
  return [`These students used late days earlier, but nobody in this class has their id or email: ${ids}.`];
}
