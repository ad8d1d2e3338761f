/*
 * Moodle skips a row if its grade is newer than the row's "Last modified (grade)". That protects whatever a colleague
 * has typed since the download, so we send back the very time that the worksheet has. But Moodle writes it in the
 * teacher's language and zone, and reads it in English and in the site's zone. In UTC, it means the same to every site.
 */
import type { TableRow } from '../../formats/tables.ts';
import { formatUtc, parseDateTime, withPlainDates } from '../../time/date-times.ts';

/** A worksheet's column with the time at which each grade or its feedback last changed. */
export class GradeTimes {
  readonly #header: string;
  readonly #msByText: ReadonlyMap<string, number | undefined>;

  /** @param zone the zone of the teacher's profile, which the worksheet doesn't name. */
  constructor(rows: readonly TableRow[], header: string, zone: string) {
    this.#header = header;
    const texts = rows.map((row) => this.#textIn(row));
    const plain = withPlainDates(texts);
    this.#msByText = new Map(texts.map((text, i) => [text, parseDateTime(plain[i] ?? text, zone)]));
  }

  /** Returns `undefined` if the row has no time, or if we can't read it. */
  msOf(row: TableRow): number | undefined {
    return this.#msByText.get(this.#textIn(row));
  }

  /** Like {@link msOf}, but returns `null` if the row has never had a grade or feedback. */
  modifiedAt(row: TableRow): number | null | undefined {
    return this.#textIn(row) === '-' ? null : this.msOf(row);
  }

  /** True if the row has a time that we can't read. Moodle couldn't read it either, and would skip the row. */
  isUnreadable(row: TableRow): boolean {
    return !['', '-'].includes(this.#textIn(row)) && this.msOf(row) === undefined;
  }

  /** Returns the row with its time in UTC. A time after the download would let the row replace newer grades. */
  inUtc(row: TableRow, downloadedMs: number): TableRow {
    const ms = this.msOf(row);
    return ms === undefined ? row : { ...row, [this.#header]: formatUtc(Math.min(ms, downloadedMs)) };
  }

  #textIn(row: TableRow): string {
    return row[this.#header] ?? '';
  }
}
