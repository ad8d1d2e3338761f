import { findInRoster, type Roster } from './roster.ts';
import { headerFor, ID } from './roster-columns.ts';
import { BadGrading } from './bad-grading.ts';
import { parseAmount, plainKey, plainNumber, readTable } from './tables.ts';

/** Points that a teacher sets by hand. */
export interface Override {
  /** The student's id, name or email, or the submission's name. */
  readonly student: string;
  /** A test id, a lab id or `total`. */
  readonly target: string;
  readonly points: number;
  readonly reason: string;
}

/** The accepted headers for each column. The first one is the name that we document. */
const COLUMNS = {
  student: ['student', ...ID, 'email', 'email address', 'name'],
  test: ['test', 'lab'],
  points: ['points', 'score'],
  reason: ['reason', 'comment', 'note'],
} as const;

/** Reads a file of overrides. Throws {@link BadGrading}. */
export function readOverrides(file: string, encoding?: string): Override[] {
  const { headers, rows, lines } = readTable(file, { known: Object.values(COLUMNS).flat(), encoding });
  const names = new Map(
    Object.entries(COLUMNS).map(([column, usual]) => [column, headerFor(headers, usual)]),
  );
  const missing = [...names].flatMap(([column, header]) => (header === undefined ? [column] : []));
  if (missing.length > 0) {
    const needed = [...names.keys()].join(', ');
    throw new BadGrading(`${file} has no column "${missing.join('", "')}"; it needs ${needed}.`);
  }
  const seen = new Set<string>();
  return rows.map((row, i) => {
    const cell = (column: keyof typeof COLUMNS): string => row[names.get(column) ?? ''] ?? '';
    const where = `${file}, line ${lines[i] ?? i + 2}`;
    const points = parseAmount(cell('points'));
    if (points === undefined || points < 0) {
      throw new BadGrading(`${where}: "${cell('points')}" is not a number of points.`);
    }
    if (cell('student') === '') throw new BadGrading(`${where}: an override needs a student.`);
    if (cell('reason') === '') throw new BadGrading(`${where}: an override needs a reason.`);
    const override = {
      student: plainNumber(cell('student')),
      target: cell('test'),
      points,
      reason: cell('reason'),
    };
    const key = `${plainKey(override.student)} ${override.target.toLowerCase()}`;
    if (seen.has(key)) {
      throw new BadGrading(
        `${where}: there is already an override of ${override.target} for ${override.student}.`,
      );
    }
    seen.add(key);
    return override;
  });
}

/**
 * Corrects the spelling of students and tests in the overrides. Spreadsheets strip leading zeros from ids, and people
 * write `Total` for `total`.
 */
export function asNamed(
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
