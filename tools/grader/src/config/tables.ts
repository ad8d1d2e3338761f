import { decodeText } from '@lockstep/test-harness/load';
import { parse } from 'csv-parse/sync';
import { readFileSync } from 'node:fs';
import { BadGrading } from './bad-grading.ts';

/** A row of a CSV file, by the headers. */
export type TableRow = Readonly<Record<string, string>>;

/** A CSV file with a header line. */
export interface Table {
  /** The names of the cells in each row: the titles, with a number where two columns have the same. */
  readonly headers: readonly string[];
  /** The cells of the header line. */
  readonly titles: readonly string[];
  readonly rows: readonly TableRow[];
  /** The line of the file on which each row ends, from 1. */
  readonly lines: readonly number[];
}

/** How {@link readTable} finds its way. */
export interface TableOptions {
  /** Headers that the table may have, in any spelling: the line with the most of them is the header. */
  readonly known?: readonly string[];
  /** The encoding of a file that is not in Unicode. */
  readonly encoding?: string | undefined;
}

/** A title and a few notes may stand above the header, but not pages of them. */
const TITLE_LINES = 12;

/**
 * Reads a CSV file as spreadsheets and platforms save it: with commas, semicolons, tabs or bars, any line ends, a title
 * above the header. Throws {@link BadGrading}.
 */
export function readTable(file: string, { known = [], encoding }: TableOptions = {}): Table {
  const text = readList(file, encoding);
  // Excel may say in a line of its own what stands between the cells.
  const [, own] = /^sep=(.)\r?\n/.exec(text) ?? [];
  const body = own === undefined ? text : text.replace(/^.*/, '');
  const names = new Set(known.map(plainHeader));
  const parsed = (own === undefined ? [',', ';', '\t', '|'] : [own]).map((mark) =>
    parseWith(body, mark, names),
  );
  const best = parsed.reduce((one, other) => (other.score > one.score ? other : one));
  if (best.error !== undefined) throw new BadGrading(`${file} cannot be read as CSV: ${best.error}.`);
  const [first = NO_RECORD, ...rest] = best.records.slice(best.header);
  const titles = first.cells;
  const headers = titles.map((title, i) => {
    const before = titles.slice(0, i).filter((other) => other === title).length;
    return before === 0 ? title : `${title} [${before + 1}]`;
  });
  const rows = rest.map(({ cells, line }) => {
    const beyond = cells.slice(headers.length).find((cell) => cell !== '');
    if (beyond !== undefined) {
      throw new BadGrading(
        `${file}, line ${line}, has more cells than the header (${JSON.stringify(beyond.slice(0, 60))}): ` +
          'two lines may have run into one, or a text with a separator in it needs quotes.',
      );
    }
    return Object.fromEntries(headers.map((header, i) => [header, cells[i] ?? '']));
  });
  return {
    headers,
    titles,
    rows,
    lines: rest.map(({ line }) => line),
  };
}

interface TableRecord {
  readonly cells: readonly string[];
  readonly line: number;
}

const NO_RECORD: TableRecord = { cells: [], line: 1 };

interface Parsed {
  readonly records: readonly TableRecord[];
  /** Which record is the header. */
  readonly header: number;
  /** How much speaks for this delimiter. */
  readonly score: number;
  readonly error?: string;
}

function parseWith(text: string, delimiter: string, known: ReadonlySet<string>): Parsed {
  try {
    // Lines that were appended may end otherwise than those before them.
    const parsed: unknown = parse(text, {
      info: true,
      delimiter,
      record_delimiter: ['\r\n', '\n', '\r'],
      relax_column_count: true,
      relax_quotes: true,
      skip_empty_lines: true,
      skip_records_with_empty_values: true,
    });
    // Its types do not know what `info` does to the result.
    const records = (parsed as { record: string[]; info: { lines: number } }[]).map(({ record, info }) => ({
      cells: record.map(plainCell),
      line: info.lines,
    }));
    const counts = records.slice(0, TITLE_LINES).map(({ cells }) => knownIn(cells, known));
    const most = Math.max(0, ...counts);
    const header = most === 0 ? 0 : counts.indexOf(most);
    return { records, header, score: most * 1000 + (records[header]?.cells.length ?? 0) };
  } catch (error) {
    return { records: [], header: 0, score: -1, error: (error as Error).message };
  }
}

function knownIn(cells: readonly string[], known: ReadonlySet<string>): number {
  return cells.filter((cell) => known.has(plainHeader(cell))).length;
}

/** A cell without what cannot be seen, and without the formula by which a spreadsheet is kept from changing it. */
function plainCell(cell: string): string {
  const text = cell
    .replace(/[\0\u200b\u200e\u200f\u2060\ufeff]/g, '')
    .replace(/[\u00a0\u202f]/g, ' ')
    .trim();
  return /^="([^"]*)"$/.exec(text)?.[1] ?? text;
}

/** A header as it is compared: `Handed in`, `handedIn` and `handed_in` are one. */
export function plainHeader(header: string): string {
  return header
    .normalize()
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, '');
}

/**
 * A number as people write it, with a point or a comma; `undefined` when it is none, or when the comma may stand for
 * thousands.
 */
export function parseAmount(text: string): number | undefined {
  const plain = text.normalize('NFKC');
  if (!/^[+-]?\d+([.,]\d+)?(E[+-]?\d+)?$/i.test(plain) || /^[1-9]\d{0,2},\d{3}$/.test(plain))
    return undefined;
  return Number(plain.replace(',', '.'));
}

/** A name, number or address as it is compared: in any case, with any apostrophe; `Doe, Jane` is `jane doe`. */
export function plainKey(key: string): string {
  return key
    .normalize()
    .replace(/[\uff01-\uff5e]/g, (fullWidth) => fullWidth.normalize('NFKC'))
    .replace(/[’‘ʼ`´]/g, "'")
    .toLowerCase()
    .replace(/^([^,]+), *([^,]+)$/, '$2 $1');
}

/** Reads a file of the teacher's, as text in Unicode or in a code page that can be told. Throws {@link BadGrading}. */
export function readText(file: string): string {
  return decoded(file, undefined, '').replace(/\r\n?/g, '\n');
}

/** Reads one of the class's lists, whose encoding `grading.yaml` may name. */
function readList(file: string, encoding: string | undefined): string {
  const remedy = ', or name its encoding in grading.yaml, such as `encoding: windows-1252`';
  return decoded(file, encoding, remedy);
}

/** How files of spreadsheet programs begin: archives, and what they were before. */
const SPREADSHEET = [
  [0x50, 0x4b, 0x03, 0x04],
  [0xd0, 0xcf, 0x11, 0xe0],
];

function decoded(file: string, encoding: string | undefined, remedy: string): string {
  const bytes = readBytes(file);
  if (SPREADSHEET.some((start) => start.every((byte, i) => bytes[i] === byte)))
    throw new BadGrading(`${file} is no text, but perhaps a spreadsheet: save it there as "CSV UTF-8".`);
  const result = decodeText(bytes, encoding);
  if (result.ok) return result.text;
  throw new BadGrading(`${file}, line ${result.line}, ${result.reason}${remedy}.`);
}

/** Reads a file of the teacher's. Throws {@link BadGrading}. */
export function readBytes(file: string): Buffer {
  try {
    return readFileSync(file);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw new BadGrading(
      code === 'ENOENT' ? `There is no file ${file}.` : `${file} cannot be read: ${code ?? ''}.`,
    );
  }
}

/** A student's number, without the decimals that a program has given it: `1001.0`. */
export function plainNumber(text: string): string {
  return /^\d+\.0+$/.test(text) ? text.replace(/\..*$/, '') : text;
}
