/* Every line of a list counts for the work that is being graded, so a list may not have lines for other work. */
import { squeeze } from '@lockstep/runs';
import { BadGrading } from '../formats/bad-grading.ts';
import type { ReadConfig } from './read.ts';
import { GROUP, headerFor, LATENESS, ROSTER_HEADERS } from './roster-columns.ts';
import type { Table } from '../formats/tables.ts';
import { columnTitle, unusedColumns } from './unused-columns.ts';

/** Checks the rows of a list that affect a grade, given by index. Throws {@link BadGrading}. */
export type LineCheck = (
  file: string,
  table: Table,
  rows: readonly number[],
  used?: readonly string[],
) => void;

/** Makes the check for a grading of these labs. A class that is already graded gets only warnings. */
export function lineCheck(
  { config, assignment, assignments }: ReadConfig,
  labs: readonly string[],
  isGraded: boolean,
  warn: (note: string) => void,
): LineCheck {
  const own = assignment?.name ?? labs.join(', ');
  const names = assignments?.map(({ name }) => name) ?? Object.keys(config.labs ?? {});
  // A bare number or letter could mean anything.
  const others = names.filter((name) => name !== own && !/^(\d+|.)$/.test(name));
  const { ignoreColumns: ignored = [], roster } = config;
  const known = [ROSTER_HEADERS, LATENESS, 'reason', ...Object.values(roster?.columns ?? {})].flat();
  return (file, table, rows, used = []) => {
    const users = (assignments ?? []).filter(({ ownLists = [] }) => ownLists.includes(file));
    const cells = unusedColumns(table, [...known, ...used, ...ignored])
      .flatMap((header) => rows.map((row) => ({ header, row, text: table.rows[row]?.[header] ?? '' })))
      .filter(({ text }) => !/^[-–—]?$/.test(text));
    const named = cells.find(({ text }) => others.some((name) => name.toLowerCase() === text.toLowerCase()));
    const evidence = named ?? (users.length > 1 ? cells[0] : undefined);
    const cell = evidence ?? cells.find(({ text }) => others.map(squeeze).includes(squeeze(text)));
    const countsFor = users.length > 1 ? users.map(({ name }) => name).join(', ') : own;
    if (cell !== undefined) {
      const titles = (users.length > 1 ? cells : [cell]).map(({ header }) => columnTitle(table, header));
      const setting = `ignoreColumns: ${JSON.stringify([...new Set([...ignored, ...titles])])}`;
      const doubt =
        `${file}, line ${table.lines[cell.row]}: this line counts for ${countsFor}, but its column ` +
        `"${columnTitle(table, cell.header)}" has "${cell.text}". If that means an assignment, give each assignment ` +
        `its own list. Otherwise, put this line into grading.yaml: ${setting}`;
      if (evidence !== undefined && !isGraded) throw new BadGrading(doubt);
      warn(doubt);
    } else if (users.length > 1 && rows.length > 0 && headerFor(table.headers, GROUP) === undefined)
      warn(`${file}: every line counts for each of these assignments: ${countsFor}.`);
  };
}
