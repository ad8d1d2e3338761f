import { msg, type Text } from '@lockstep/sentences';
import { existsSync } from 'node:fs';
import { refuseOtherStudent } from './class-lists.ts';
import { itemNamed } from '../../settings/manual-items.ts';
import { findInRoster, ownHeader, type Roster } from './roster.ts';
import { EMAIL, headerFor, ID, NAME } from './roster-columns.ts';
import { GradingError } from '../../formats/grading-error.ts';
import type { RosterColumns } from '../../formats/schema.ts';
import {
  adviceOnAmount,
  parseAmount,
  placeOfRow,
  plainKey,
  plainNumber,
  readTable,
  type Table,
} from '../../formats/tables.ts';
import { describeTarget } from '../../formats/override-target.ts';

/** Points that a teacher sets by hand. */
export interface Override {
  /** The student's id, name or email, or the submission's name. */
  readonly student: string;
  /** The id of a test, of a lab or of an item that a person grades, or `total`. */
  readonly target: string;
  readonly points: number;
  /** The maximum that the points are out of, as in `4 of 5`. They are scaled to the target's maximum. */
  readonly outOf?: number;
  /** Only for the teacher. */
  readonly reason: string;
  /** For the student. */
  readonly note?: string;
  /** True if the points may exceed the maximum. */
  readonly isBonus?: true;
  /** Whether it applies only to the named member of a group, if the line says so. */
  readonly isPersonal?: boolean;
}

/** The accepted headers for each column. The first one is the name that we document. */
const COLUMNS = {
  student: ['student', ...ID, 'email', 'email address', 'name'],
  test: ['test', 'lab'],
  points: ['points', 'score'],
  reason: ['reason', 'comment', 'note'],
} as const;

/** The same for the columns that a file may leave out. */
const OPTIONAL = {
  scope: ['scope'],
  note: ['note for student', 'note for the student'],
  bonus: ['bonus'],
} as const;

/** Options for {@link readOverrides}. */
export interface OverridesOptions {
  /** The class. If a line has both an id and a name, they must belong to the same student. */
  readonly roster?: Roster;
  /** The teacher's own header for the students' ids. */
  readonly id?: RosterColumns['id'];
  /** The ids of the items that a person grades. */
  readonly items?: readonly string[];
  /** Checks the whole table first. It also gets each row's target, in lowercase, and the used columns. */
  readonly check?: (table: Table, targets: readonly string[], used?: readonly string[]) => void;
}

/** True if a table has the columns of a file of overrides, with or without reasons. */
export function hasOverrides({ headers }: Table): boolean {
  return [COLUMNS.student, COLUMNS.test, COLUMNS.points].every(
    (usual) => headerFor(headers, usual) !== undefined,
  );
}

function readOverridesTable(file: string, known: string[], encoding: string | undefined): Table {
  if (!existsSync(file))
    throw new GradingError(
      msg`There is no file ${file}. A new list of overrides begins with "student,test,points,reason".`,
    );
  return readTable(file, { known, encoding });
}

/** Reads a file of overrides. Throws {@link GradingError}. */
export function readOverrides(file: string, encoding?: string, options: OverridesOptions = {}): Override[] {
  const { roster = [], id = [], items = [] } = options;
  const table = readOverridesTable(file, [...Object.values(COLUMNS), id].flat(), encoding);
  const { headers, rows } = table;
  const names = new Map(
    Object.entries(COLUMNS).map(([column, usual]) => [column, headerFor(headers, usual)]),
  );
  names.set('student', headerFor(headers, ['student']) ?? ownHeader(headers, id) ?? names.get('student'));
  const missing = [...names].flatMap(([column, header]) => (header === undefined ? [column] : []));
  if (missing.length > 0) {
    const needed = [...names.keys()].join(', ');
    throw new GradingError(msg`${file} has no column "${missing.join('", "')}"; it needs ${needed}.`);
  }
  const optional = new Map(
    Object.entries(OPTIONAL).map(([column, usual]) => [column, headerFor(headers, usual)]),
  );
  const used = [...names.values(), ...optional.values()].flatMap((header) => header ?? []);
  options.check?.(
    table,
    rows.map((row) => row[names.get('test') ?? '']?.toLowerCase() ?? ''),
    used,
  );
  const further = headers.filter((header) => !used.includes(header));
  const people = further.filter((header) => headerFor([header], [...NAME, ...EMAIL]) !== undefined);
  const seen = new Set<string>();
  return rows.flatMap((row, i) => {
    const cell = (column: keyof typeof COLUMNS | keyof typeof OPTIONAL): string => {
      const header = names.get(column) ?? optional.get(column);
      return header === undefined ? '' : (row[header] ?? '');
    };
    const where = placeOfRow(file, table, i);
    const item = itemNamed(where, cell('test'), items);
    // A teacher may list the whole class first, and fill in the points while reading.
    if (item !== undefined && cell('points') === '') return [];
    const points = shareIn(where, cell('points'));
    if (cell('student') === '') throw new GradingError(msg`${where}: an override needs a student.`);
    if (cell('reason') === '' && item === undefined)
      throw new GradingError(msg`${where}: an override needs a reason.`);
    if (/^\d{1,2}$/.test(cell('reason')))
      throw new GradingError(
        msg`${where}: the reason is "${cell('reason')}". If the points have a decimal comma, write a point
            instead, and add a reason.`,
      );
    const override = {
      student: plainNumber(cell('student')),
      target: item ?? cell('test'),
      ...points,
      reason: cell('reason'),
      ...(cell('note') !== '' && { note: cell('note') }),
      ...bonusIn(where, cell('bonus')),
      ...scopeIn(where, cell('scope')),
    };
    const own = findInRoster(roster, [override.student]);
    if (own !== undefined)
      refuseOtherStudent(
        roster,
        where,
        own,
        people.map((header) => row[header]),
      );
    const key = `${plainKey(override.student)} ${override.target.toLowerCase()}`;
    if (seen.has(key)) {
      throw new GradingError(
        msg`${where}: there is already an override of ${describeTarget(override.target)} for ${override.student}.`,
      );
    }
    seen.add(key);
    return override;
  });
}

function scopeIn(where: Text, text: string): Pick<Override, 'isPersonal'> {
  if (text === '') return {};
  if (/^(?:student|group|team)$/i.test(text)) return { isPersonal: text.toLowerCase() === 'student' };
  throw new GradingError(msg`${where}: the scope is "${text}", but must be "student", "group" or empty.`);
}

function bonusIn(where: Text, text: string): Pick<Override, 'isBonus'> {
  if (/^(?:no|false)?$/i.test(text)) return {};
  if (/^(?:yes|true|x)$/i.test(text)) return { isBonus: true };
  throw new GradingError(msg`${where}: the bonus is "${text}", but must be "yes", "no" or empty.`);
}

function shareIn(where: Text, text: string): Pick<Override, 'points' | 'outOf'> {
  const [, part, whole] = /^(\S+)\s+(?:out\s+)?of\s+(\S+)$/i.exec(text) ?? [];
  if (part === undefined || whole === undefined) return { points: pointsIn(where, text) };
  const outOf = pointsIn(where, whole);
  if (outOf === 0) throw new GradingError(msg`${where}: "${text}" is not a number of points.`);
  return { points: pointsIn(where, part), outOf };
}

function pointsIn(where: Text, text: string): number {
  if (/^[+\-−–±]\s*\d/.test(text.normalize('NFKC')))
    throw new GradingError(
      msg`${where}: "${text}" has a sign, but an override replaces the points instead of adding to them.
          Write the points that the student should get.`,
    );
  const points = parseAmount(text);
  if (points !== undefined) return points;
  throw new GradingError(msg`${where}: "${text}" is not a number of points.${adviceOnAmount(text)}`);
}

/**
 * Corrects the spelling of students and tests in the overrides. Spreadsheets strip leading zeros from ids, and people
 * write `Total` for `total`.
 */
export function normalizeOverrideNames(
  overrides: readonly Override[],
  roster: Roster,
  targets: readonly string[],
): readonly Override[] {
  return overrides.map((override) => {
    const student = plainKey(override.student);
    const isKnown = roster.some(({ keys }) => keys.has(student));
    const target = targets.find((one) => one.toLowerCase() === override.target.toLowerCase());
    return {
      ...override,
      student: isKnown ? override.student : (findInRoster(roster, [student])?.id ?? override.student),
      target: target ?? override.target,
    };
  });
}
