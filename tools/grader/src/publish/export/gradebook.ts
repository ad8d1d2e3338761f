import { msg, type Text } from '@lockstep/sentences';
import { createHash } from 'node:crypto';
import { statSync } from 'node:fs';
import { parseRoster, type Roster } from '../../read/lists/roster.ts';
import { headerFor, ID, ROSTER_HEADERS } from '../../read/lists/roster-columns.ts';
import { GradingError } from '../../formats/grading-error.ts';
import type { RosterColumns } from '../../formats/schema.ts';
import { spreadsheetText } from '../../formats/spreadsheet-text.ts';
import {
  adviceOnAmount,
  parseAmount,
  plainHeader,
  readTable,
  type Table,
  type TableRow,
} from '../../formats/tables.ts';
import { hasOnlyNames, meansWork } from '../../reconcile/column-lab.ts';
import type { ExportInput } from './export-input.ts';

/** The file that the teacher downloaded from a platform. */
export interface Download {
  readonly file: string;
  readonly table: Table;
}

/** Reads the file of `--roster`. Throws {@link GradingError}. */
export function readGradebook(
  { roster: file, encoding, columns = {} }: ExportInput,
  platform: string,
): Download {
  if (file === undefined)
    throw new GradingError(
      msg`${platform} can only import its own gradebook. Download it and pass it with --roster.`,
    );
  const known = [...ROSTER_HEADERS, ...Object.values(columns).flat()];
  return { file, table: readTable(file, { known, encoding, setting: '--encoding' }) };
}

/** A platform's gradebook, with its students. */
export class Gradebook {
  readonly file: string;
  readonly table: Table;
  readonly roster: Roster;
  /** Differs for each download, even if the contents are equal. */
  readonly download: string;
  /** The download is no newer than this. It may be older, because copying a file gives it a new time. */
  readonly downloadedMs: number;
  readonly #input: ExportInput;

  /** @param found the columns that the platform's layout shows. Those of the settings come first. */
  constructor(input: ExportInput, { file, table }: Download, found: RosterColumns = {}) {
    this.file = file;
    this.table = table;
    this.#input = input;
    const headersOf = (field: 'id' | 'name' | 'email' | 'handedIn'): string[] =>
      [input.columns?.[field] ?? [], found[field] ?? []].flat();
    const columns = { id: headersOf('id'), name: headersOf('name'), email: headersOf('email') };
    const times = { handedIn: headersOf('handedIn') };
    this.roster = parseRoster(file, table, { ...columns, ...times }, true).roster;
    const { mtimeMs } = statSync(file);
    this.downloadedMs = Math.min(mtimeMs, Date.now());
    this.download = createHash('sha256')
      .update(JSON.stringify([mtimeMs, table.rows]))
      .digest('hex')
      .slice(0, 16);
  }

  /** Returns the rows that aren't students: everything above the first student, and the "Points Possible" row. */
  otherRows(): readonly TableRow[] {
    const id = headerFor(this.table.headers, ID) ?? '';
    const first = this.roster[0]?.rows[0] ?? 0;
    const isLabeled = (row: TableRow): boolean =>
      Object.values(row).some((cell) => /points possible/i.test(cell));
    return this.table.rows.filter((row, i) => isLabeled(row) || (i < first && (row[id] ?? '') === ''));
  }

  /**
   * Returns the column for the points: the one that the teacher named, or the only candidate.
   *
   * @param keyOf gives a column's key in the history of exports.
   */
  column(
    possible: readonly string[],
    shortTitle: (header: string) => string,
    keyOf: (header: string) => string,
  ): string {
    const { column, history = [] } = this.#input;
    if (column !== undefined) {
      const { headers } = this.table;
      const [own, ...more] =
        [
          headers.filter((header) => header === column),
          headers.filter((header) => shortTitle(header) === column),
          headers.filter((header) => plainHeader(header) === plainHeader(column)),
          headers.filter((header) => plainHeader(shortTitle(header)) === plainHeader(column)),
        ].find((found) => found.length > 0) ?? [];
      if (own !== undefined && more.length === 0) return own;
      if (own === undefined) throw columnMissing(msg`${this.file} has no column "${column}".`, headers);
      throw new GradingError(
        msg`${this.file} has several columns "${column}". Use the full title, such as "${own}".`,
      );
    }
    const { results, labs } = this.#input;
    const { assignment: id } = results;
    const meant = possible.filter((header) => meansWork(shortTitle(header), results));
    // A gradebook's only column may be last week's.
    if (id !== undefined) {
      const chosen = possible.filter((header) => history.some((cell) => cell.column === keyOf(header)));
      const [own, ...more] = meant.length === 0 && labs === undefined ? chosen : meant;
      if (own !== undefined && more.length === 0) return own;
      if (own === undefined) throw columnMissing(msg`${this.file} has no column for ${id}.`, possible);
      throw new GradingError(
        msg`Choose the column for ${id} with --column, among these: ${possible.join(', ')}.`,
      );
    }
    const [only, ...others] = labs !== undefined && meant.length > 0 ? meant : possible;
    if (only === undefined) throw columnMissing(msg`${this.file} has no assignment column.`, []);
    if (others.length > 0)
      throw new GradingError(
        msg`Choose the column for the points with --column. ${this.file} has several: ${possible.join(', ')}.`,
      );
    if (hasOnlyNames(shortTitle(only), results)) return only;
    const all = results.labs.map((lab) => lab.id).join(', ');
    throw columnMissing(msg`${this.file} has no column for ${all}.`, possible);
  }

  /** Parses the points possible. An empty text gives 0. */
  amount(text: string, column: string): number {
    const amount = text === '' ? 0 : parseAmount(text);
    if (amount !== undefined) return amount;
    throw new GradingError(
      msg`${this.file} has "${text}" under ${column}. That isn't a number.${adviceOnAmount(text)}`,
    );
  }
}

/** The gradebook is often older than the assignment. Choosing another column would then overwrite other points. */
function columnMissing(problem: Text, others: readonly string[]): GradingError {
  const choice =
    others.length === 0
      ? ''
      : msg` If the column has another name, choose it with --column: ${others.join(', ')}.`;
  return new GradingError(
    msg`${problem} Create the assignment on your platform, and download the gradebook again.${choice}`,
  );
}

/** Returns the header line and the rows' cells, with formulas escaped. */
export function linesOf(headers: readonly string[], rows: readonly TableRow[]): (readonly string[])[] {
  return [headers, ...rows.map((row) => headers.map((header) => spreadsheetText(row[header] ?? '')))];
}
