/* How commands take and print the students of a graded class. */
import { withoutZeros } from '@lockstep/runs';
import { plainKey } from './tables.ts';
import type { SubmissionResult } from './results.ts';

type Named = Pick<SubmissionResult, 'name' | 'students' | 'aliases'>;

/** Everything that a teacher may type for a row. */
export function keysOfRow({ name, students = [], aliases = [] }: Named): string[] {
  const texts = [name, ...aliases, ...students.flatMap(({ id, name: called, email }) => [id, called, email])];
  return texts.flatMap((text) => (text === undefined ? [] : plainKey(text)));
}

/** Finds the rows of a student, by name, email or any id on the roster. */
export function rowsOfStudent<Row extends Named>(rows: readonly Row[], typed: string): Row[] {
  const key = plainKey(typed);
  const exact = rows.filter((row) => keysOfRow(row).includes(key));
  if (exact.length > 0 || !/^\d+$/.test(key)) return exact;
  // Spreadsheets drop leading zeros.
  return rows.filter((row) => keysOfRow(row).map(withoutZeros).includes(withoutZeros(key)));
}

/** Names a row's students and its id, as in `Ann Adler (101)`. */
export function fullName({ name, students = [] }: Named): string {
  const people = students.flatMap((student) => student.name ?? []).join(', ');
  return people === '' || people === name ? name : `${people} (${name})`;
}

/** Like {@link fullName}, for the name of a row or the id of a group's member. Any other text stays as it is. */
export function fullNameIn(rows: readonly Named[], name: string): string {
  const row = rows.find((one) => one.name === name);
  return fullName(
    row ?? {
      name,
      students: rows
        .flatMap(({ students = [] }) => students)
        .filter(({ id }) => id === name)
        .slice(0, 1),
    },
  );
}
