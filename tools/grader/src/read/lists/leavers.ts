/* An id from outside the class is usually mistyped. But if the term's results have it, the student has left. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { SubmissionResult } from '../../formats/results.ts';
import type { Person, Submission } from '../../formats/submission.ts';
import { plainKey } from '../../formats/tables.ts';
import type { ReadConfig } from '../../settings/read-settings.ts';
import { findInRoster, type Roster } from './roster.ts';
import type { RosterEntry } from '../../formats/roster-entry.ts';
import { foldersOf, resultsIn, studentsOf } from './term-days.ts';

/** The students who have left the class, and whom the teacher's lists or settings still name. */
export interface Leavers {
  readonly all: Roster;
  /** The leavers without a submission. Their lines have no effect. The others are graded as before. */
  readonly gone: Roster;
}

/** The grading that looks for leavers. */
export interface LeaversInput {
  readonly read: ReadConfig;
  /** The folder for its results. */
  readonly out?: string;
  /** Default: the submissions that have a row in that folder. */
  readonly submissions?: readonly Submission[];
  /** The stored corrections, which count as submissions. */
  readonly corrections: readonly { readonly name: string }[];
}

/**
 * Looks up the names that fit no student of the class in the term's results.
 *
 * @param names every student whom a list or a setting names.
 */
export function findLeavers(names: readonly string[], members: Roster, input: LeaversInput): Leavers {
  // Without a class list, nothing shows that a student has left.
  let open = members.length === 0 ? [] : names.filter((name) => findInRoster(members, [name]) === undefined);
  if (open.length === 0) return { all: [], gone: [] };
  const known = new Set(members.flatMap(({ keys }) => [...keys]));
  const handedIn = submissionNames(input);
  const all: RosterEntry[] = [];
  const gone: RosterEntry[] = [];
  for (const { student, row } of gradedStudents(input)) {
    // A student who only has a new id hasn't left, and must not lose their lines.
    const entry = entryOf(student, row);
    if (!entry.keys.isDisjointFrom(known)) continue;
    const others = open.filter((name) => findInRoster([entry], [name]) === undefined);
    if (others.length === open.length) continue;
    open = others;
    all.push(entry);
    const hasOwnWork = handedIn.has(row.name) && (row.students?.length ?? 1) === 1;
    if (!hasOwnWork) gone.push(entry);
    if (open.length === 0) break;
  }
  return { all, gone };
}

/** Leaves out the names that a submission carries itself. Their lines need no class list. */
export function withoutSubmissions(names: readonly string[], { submissions = [] }: LeaversInput): string[] {
  const own = new Set(
    submissions.flatMap(({ name, students }) => [plainKey(name), ...students.flatMap(keysOf)]),
  );
  return names.filter((name) => !own.has(plainKey(name)));
}

function keysOf({ id, name = id, email = id }: Person): string[] {
  return [id, name, email].map(plainKey);
}

function entryOf(student: Person, { name, students = [], aliases = [] }: SubmissionResult): RosterEntry {
  // A group's row has the aliases of all members, and of the group itself.
  const own = students.length === 1 ? [plainKey(name), ...aliases] : [];
  const keys = new Set([...keysOf(student), ...own]);
  return { ...student, keys, rows: [], onlyIn: 'supplement', hasLeft: true };
}

function submissionNames({ out, submissions, corrections }: LeaversInput): Set<string> {
  const found = submissions ?? (out === undefined ? undefined : resultsIn(out))?.submissions ?? [];
  return new Set([...found, ...corrections].map(({ name }) => name));
}

/** A regrade removes a leaver's row, but keeps the former results under `earlier`. Each file is read only if needed. */
function* gradedStudents({ read, out }: LeaversInput): Generator<{ student: Person; row: SubmissionResult }> {
  const folders = [...new Set([out ?? [], foldersOf(read)].flat())];
  const former = folders
    .map((folder) => join(folder, 'earlier'))
    .filter((folder) => existsSync(folder))
    .flatMap((folder) => readdirSync(folder).map((name) => join(folder, name)));
  for (const folder of [...folders, ...former]) {
    const results = resultsIn(folder);
    if (results !== undefined) yield* studentsOf(results);
  }
}
