import { msg, textOfError, type Text } from '@lockstep/sentences';
import { SizeLimitError, readLimited } from '@lockstep/files';
import { decodeText, encodingNamed, UnreadableText } from '@lockstep/test-harness/decode';
import { CsvError, parse, type Options } from 'csv-parse/sync';
import { isDeepStrictEqual } from 'node:util';
import { GradingError } from './grading-error.ts';

/** A row of a CSV file, keyed by header. */
export type TableRow = Readonly<Record<string, string>>;

/** A CSV file with a header line. */
export interface Table {
  /** The keys of each row. They are the titles, with a number added to duplicates. */
  readonly headers: readonly string[];
  /** The cells of the header line. */
  readonly titles: readonly string[];
  readonly rows: readonly TableRow[];
  /** The line on which each row ends, counted from 1. */
  readonly lines: readonly number[];
}

/** Options for {@link readTable}. */
export interface TableOptions {
  /** Expected headers, in any spelling. The line with the most of them is the header line. */
  readonly known?: readonly string[];
  /** The encoding of a file without a byte order mark. The default is UTF-8. */
  readonly encoding?: string | undefined;
  /** How the user names an encoding. The default is the setting in `grading.yaml`. */
  readonly setting?: 'encoding:' | '--encoding';
}

const SEPARATORS = [',', ';', '\t', '|'];
/** How many lines to search for the header. A title or a few notes may come before it. */
const TITLE_LINES = 12;

/**
 * Reads a CSV file with commas, semicolons, tabs or bars, any line endings, and an optional title above the header.
 * Throws {@link GradingError}.
 */
export function readTable(
  file: string,
  { known = [], encoding, setting = 'encoding:' }: TableOptions = {},
): Table {
  const text = withoutEmptyRows(decoded(file, encoding, setting));
  // Excel may name the separator on the first line.
  const [, own] = /^sep=(.)\n/.exec(text) ?? [];
  const body = own === undefined ? text : text.replace(/^.*/, '');
  const names = new Set(known.map(plainHeader));
  // A general detector only counts cells, so a title or "Doe, Jane" misleads it. We know which headers to expect.
  const parsed = (own === undefined ? SEPARATORS : [own]).map((mark) => parseWith(body, mark, names));
  const best = parsed.reduce((one, other) => (other.score > one.score ? other : one));
  if (best.hasOpenQuote) {
    const before = best.records.at(-1)?.line ?? 0;
    const line = body.split('\n').findIndex((one, i) => i >= before && one.includes('"')) + 1;
    throw new GradingError(
      msg`${file}, line ${line}, opens a quote that isn't closed. Close it, or remove it.`,
    );
  }
  const [first = NO_RECORD, ...below] = best.records.slice(best.header);
  const titles = first.cells;
  // A list that was joined from several repeats its header.
  const rest = below.filter(({ cells }) => !isDeepStrictEqual(cells, titles));
  const headers = titles.map((title, i) => {
    const before = titles.slice(0, i).filter((other) => other === title).length;
    return before === 0 ? title : `${title} [${before + 1}]`;
  });
  const rows = rest.map(({ cells, line }) => {
    refuseMisfit(file, { cells, line }, titles);
    return Object.fromEntries(headers.map((header, i) => [header, cells[i] ?? '']));
  });
  return {
    headers,
    titles,
    rows,
    lines: rest.map(({ line }) => line),
  };
}

/** Names the file and the line of a table's row, for a message. */
export function placeOfRow(file: string, { lines }: Table, row: number): Text {
  return msg`${file}, line ${lines[row] ?? row + 2}`;
}

/** Refuses a line whose cells would end up under the wrong titles. */
function refuseMisfit(file: string, { cells, line }: TableRecord, titles: readonly string[]): void {
  if (titles.length > 1 && SEPARATORS.some((mark) => isSeparatedBy(mark, cells, titles.length)))
    throw new GradingError(
      msg`${file}, line ${line}, has another separator than the header. Use the same one on every line.`,
    );
  const beyond = cells.slice(titles.length).find((cell) => cell !== '');
  if (beyond !== undefined) {
    throw new GradingError(
      msg`${file}, line ${line}, has more cells than the header (${JSON.stringify(beyond.slice(0, 60))}).
          Check for a missing line break, or for missing quotes around a cell that contains the separator.`,
    );
  }
  if (titles.length === 1) return;
  if (isDeepStrictEqual(cells.toSorted(), titles.toSorted()))
    throw new GradingError(
      msg`${file}, line ${line}, repeats the header in another order. Give all lines the same columns.`,
    );
}

/** True if a line has too few or too many cells, but another mark in it would give one for each column. */
function isSeparatedBy(mark: string, cells: readonly string[], columns: number): boolean {
  if (cells.length === columns || cells[0]?.includes(mark) !== true) return false;
  return cells.join('').split(mark).length === columns;
}

interface TableRecord {
  readonly cells: readonly string[];
  readonly line: number;
}

const NO_RECORD: TableRecord = { cells: [], line: 1 };

interface Parsed {
  readonly records: readonly TableRecord[];
  /** The index of the header record. */
  readonly header: number;
  /** How well this delimiter fits the file. */
  readonly score: number;
  /** The records end where a quote would have swallowed the next lines. */
  readonly hasOpenQuote: boolean;
}

function parseWith(text: string, delimiter: string, known: ReadonlySet<string>): Parsed {
  const dialect: Options = { delimiter, ltrim: true, skip_empty_lines: true, relax_column_count: true };
  const records: TableRecord[] = [];
  let hasOpenQuote = false;
  try {
    parse(text, {
      ...dialect,
      raw: true,
      relax_quotes: true,
      skip_records_with_empty_values: true,
      on_record: (parsed, { lines }) => {
        // The library's types don't reflect the `raw` option.
        const { record, raw } = parsed as unknown as { record: string[]; raw: string };
        // A stray quote is harmless within a line. A row of several lines must follow the rules, or this throws.
        if (record.some((cell) => cell.includes('\n'))) parse(raw, { ...dialect, rtrim: true });
        records.push({ cells: record.map(plainCell), line: lines });
        return null;
      },
    });
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    hasOpenQuote = true;
  }
  const counts = records.slice(0, TITLE_LINES).map(({ cells }) => knownIn(cells, known));
  const most = Math.max(0, ...counts);
  const header = most === 0 ? 0 : counts.indexOf(most);
  return { records, header, hasOpenQuote, score: most * 1000 + (records[header]?.cells.length ?? 0) };
}

function knownIn(cells: readonly string[], known: ReadonlySet<string>): number {
  return cells.filter((cell) => known.has(plainHeader(cell))).length;
}

/**
 * Removes invisible characters from a cell. Also unwraps `="…"`, which people write to stop a spreadsheet from
 * reformatting a value.
 */
function plainCell(cell: string): string {
  const text = cell
    .replace(/[\u200b\u200e\u200f\u2060\ufeff]/g, '')
    .replace(/[\u00a0\u202f]/g, ' ')
    .trim();
  return /^="([^"]*)"$/.exec(text)?.[1] ?? text;
}

/** Normalizes a header, so that `Handed in`, `handedIn` and `handed_in` are equal. */
export function plainHeader(header: string): string {
  return header
    .normalize()
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, '');
}

const GROUPED = /^([+-]?[1-9]\d{0,2}([,. '’])\d{3}(?:\2\d{3})*)([.,]\d+)?$/;

/**
 * Parses a number with a decimal point or comma, and optional thousands separators. Returns `undefined` if it is
 * invalid, or if its only comma could be either.
 */
export function parseAmount(text: string): number | undefined {
  const plain = withoutGrouping(text.normalize('NFKC'));
  if (!/^[+-]?\d+([.,]\d+)?(E[+-]?\d+)?$/i.test(plain) || isAmbiguous(text)) return undefined;
  return Number(plain.replace(',', '.'));
}

/** Removes thousands separators that can't be a decimal mark, as in `1,000.50`, `1.000,50` and `1 000`. */
function withoutGrouping(text: string): string {
  const [, whole = '', mark, fraction = ''] = GROUPED.exec(text) ?? [];
  const isDecimal = fraction === '' && /^[+-]?\d+[.,]\d+$/.test(whole);
  if (mark === undefined || isDecimal || fraction.startsWith(mark)) return text;
  return whole.replaceAll(mark, '') + fraction;
}

function isAmbiguous(text: string): boolean {
  return /^[+-]?[1-9]\d{0,2},\d{3}$/.test(text.normalize('NFKC'));
}

/** Tells the teacher how to write a value that {@link parseAmount} rejects. The advice starts with a space. */
export function adviceOnAmount(text: string): Text {
  if (isAmbiguous(text)) return msg` Write ${text.replace(',', '')} or ${text.replace(',', '.')}.`;
  return /\d ?[%％]|\d\/\d/.test(text) ? ' Write the number itself, not a percentage or a fraction.' : '';
}

/** Normalizes case, width and apostrophes in a name, id or email. `Doe, Jane` becomes `jane doe`. */
export function plainKey(key: string): string {
  return key
    .normalize()
    .replace(/[\uff01-\uff5e]/g, (fullWidth) => fullWidth.normalize('NFKC'))
    .replace(/[’‘ʼ`´]/g, "'")
    .toLowerCase()
    .replace(/^([^,]+), *([^,]+)$/, '$2 $1');
}

/** Reads YAML or JSON, which allow only Unicode. Throws {@link GradingError}. */
export function readText(file: string): string {
  return decoded(file);
}

/** Matches a row of empty cells, or captures a quoted cell, whose lines aren't rows. */
const EMPTY_ROW = /^(?:[,;\t| ]|"")+$|(?<=^|[,;\t|])("[^"]*(?:""[^"]*)*")/gm;

/** Excel may save a million empty rows, which take the parser minutes. The other rows keep their line numbers. */
function withoutEmptyRows(text: string): string {
  return text.replace(EMPTY_ROW, '$1').replace(/(?<!\n)\n+$/, '\n');
}

/** The first bytes of zip-based spreadsheets (.xlsx, .ods) and of the older .xls. */
const SPREADSHEET = [
  [0x50, 0x4b, 0x03, 0x04],
  [0xd0, 0xcf, 0x11, 0xe0],
];

function decoded(file: string, encoding?: string, setting?: string): string {
  const bytes = readBytes(file);
  if (SPREADSHEET.some((start) => start.every((byte, i) => bytes[i] === byte)))
    throw new GradingError(
      msg`${file} looks like a spreadsheet, not a text file. Open it and save it as "CSV UTF-8".`,
    );
  if (encoding !== undefined && encodingNamed(encoding) === undefined)
    throw new GradingError(
      msg`There is no encoding ${encoding}. Use a name such as windows-1252, gbk or shift_jis.`,
    );
  try {
    // Appended lines may have different line endings.
    return decodeText(bytes, encoding).replace(/\r\n?/g, '\n');
  } catch (error) {
    if (!(error instanceof UnreadableText)) throw error;
    const message = error.describe(file, setting);
    throw new GradingError(
      setting === 'encoding:'
        ? msg`${message} A spreadsheet calls the format "CSV UTF-8". The setting belongs in grading.yaml.`
        : message,
    );
  }
}

/** The largest of these files is Gradescope's metadata, which has the output of every attempt. */
export const TEACHERS_FILE_LIMIT = { mib: 256, name: 'the limit for a list or settings' } as const;

/** Reads one of the teacher's files. Throws {@link GradingError}. */
export function readBytes(file: string): Buffer {
  try {
    return readLimited(file, TEACHERS_FILE_LIMIT);
  } catch (error) {
    if (error instanceof SizeLimitError) throw new GradingError(textOfError(error));
    const { code } = error as NodeJS.ErrnoException;
    throw new GradingError(
      code === 'ENOENT' ? msg`There is no file ${file}.` : msg`${file} cannot be read: ${code ?? ''}.`,
    );
  }
}

/** Removes what programs add to an id: the decimals of `1001.0`, and the mark of Brightspace's `#1001`. */
export function plainNumber(text: string): string {
  return text.replace(/^#(?=[^#])/, '').replace(/^(\d+)\.0+$/, '$1');
}
