/* The grader reads only the files that it's given, so a file that the teacher forgot to name would change no grade. */
import { msg, type Text } from '@lockstep/sentences';
import { tokensOf, withoutZeros } from '@lockstep/runs';
import { dirname, extname, join, relative, resolve, sep } from 'node:path';
import { GradingError } from '../../formats/grading-error.ts';
import { readerOfList } from '../../platforms/platforms.ts';
import type { Table } from '../../formats/tables.ts';
import { filesIn } from '../../settings/files-in.ts';
import { namedLists, otherSettings } from '../../settings/other-settings.ts';
import { hasOverrides } from './overrides.ts';
import type { ReadConfig } from '../../settings/read-settings.ts';
import { readRosterTable } from './roster.ts';
import * as usual from './roster-columns.ts';
import { listsSections } from './sections.ts';
import { isFromPlatform } from './unused-columns.ts';

const LIST = /\.(csv|tsv|txt|xlsx?|ods)$/i;
const SPREADSHEET = /\.(xlsx?|ods)$/i;

/** A kind of list that affects grades. */
interface Kind {
  /** What the list seems to hold, and the setting that would name it. */
  readonly what: string;
  readonly setting: string;
  /** Matches the words in such a file's name, without the assignment's. We can't read the headers of spreadsheets. */
  readonly name: RegExp;
  readonly fits: (table: Table) => boolean;
  /** True if a grading needs only one such list. Any other is then an older copy, or for other work. */
  readonly isSingle?: true;
  /** True if the term names it, and not an assignment. */
  readonly isForTerm?: true;
}

const has =
  (...lists: (readonly string[])[]) =>
  ({ headers }: Table): boolean =>
    usual.headerFor(headers, lists.flat()) !== undefined;

const datesSections = (table: Table): boolean =>
  listsSections(table, {}) && has(usual.DUE_DATE, ['due'])(table);

const STUDENTS: Kind = {
  what: 'students',
  setting: 'roster: file',
  name: /roster/,
  fits: has(usual.ID, usual.EMAIL),
  isSingle: true,
  isForTerm: true,
};

const KINDS: readonly Kind[] = [
  { what: 'overrides', setting: 'overrides', name: /overrides|^override$/, fits: hasOverrides },
  {
    what: 'standing extensions',
    setting: 'roster: file',
    name: /^standing( extensions)?$/,
    fits: has(usual.STANDING),
    isForTerm: true,
  },
  {
    what: 'extensions',
    setting: 'roster: file',
    name: /extensions|^extension$/,
    fits: (table) => has(usual.EXTRA_DAYS, usual.EXTENDED_TO)(table) || datesSections(table),
  },
  {
    what: 'submission times',
    setting: 'roster: file',
    name: /^late( (days|work|times|submissions))?$/,
    fits: has(usual.HANDED_IN),
  },
  {
    what: 'groups',
    setting: 'roster: groups',
    name: /^(group|team)s\b/,
    fits: has(usual.GROUP),
    isSingle: true,
  },
  STUDENTS,
];

/**
 * Describes the lists that no settings name, if they lie beside the settings or beside a list that is named.
 *
 * @param purpose for an export, the teacher downloads the platform's lists again, so those don't count then.
 */
export function doubtsOnUnnamedLists(read: ReadConfig, purpose: 'grading' | 'export'): Text[] {
  const { config, folder } = read;
  const tableOf = (file: string): Table | undefined => {
    if (readerOfList(file) !== undefined) return undefined;
    try {
      return readRosterTable(file, {}, config.encoding);
    } catch (error) {
      if (error instanceof GradingError) return undefined;
      throw error;
    }
  };
  const ours = namedLists(read).all;
  const named = [...ours, ...otherSettings(read).flatMap(({ all }) => all)];
  const used = namedLists({ config, folder }).all.flatMap((file) => tableOf(file) ?? []);
  const hasOne = (kind: Kind): boolean =>
    kind === STUDENTS ? config.roster !== undefined || purpose === 'export' : used.some(kind.fits);
  const isNew = (kind: Kind, table: Table | undefined): boolean => {
    if (table !== undefined && isFromPlatform(table)) return purpose === 'grading' && !hasOne(kind);
    return kind.isSingle !== true || !hasOne(kind);
  };
  const places = new Set([
    resolve(folder),
    ...ours.map(dirname).filter((one) => one.startsWith(folder + sep)),
  ]);
  return [...places].flatMap((place) =>
    filesIn(place, LIST).flatMap((name) => {
      const file = join(place, name);
      const isSpreadsheet = SPREADSHEET.test(name);
      // A list is often saved from a spreadsheet of the same name.
      if (named.some((one) => one === file || (isSpreadsheet && stemOf(one) === stemOf(file)))) return [];
      const words = wordsForThisWork(stemOf(name), read);
      if (words === undefined) return [];
      const table = isSpreadsheet ? undefined : tableOf(file);
      if (table === undefined ? extname(name) === '.txt' : !listsStudents(table)) return [];
      const kind = KINDS.find(
        (one) => (one.name.test(words) || (table !== undefined && one.fits(table))) && isNew(one, table),
      );
      return kind === undefined ? [] : describeUnnamed(file, kind, read);
    }),
  );
}

/** Returns the words of a file's name without this assignment's, or `undefined` if it names only others. */
function wordsForThisWork(stem: string, { assignment, assignments = [] }: ReadConfig): string | undefined {
  const spaced = (text: string): string => ` ${tokensOf(withoutZeros(text)).join(' ')} `;
  // A bare number or letter could mean anything. `lab3a` is tried before `lab3`.
  const names = assignments
    .map(({ name }) => name)
    .filter((name) => !/^(\d+|.)$/.test(name))
    .sort((a, b) => b.length - a.length);
  let words = spaced(stem);
  const found: string[] = [];
  for (const name of names) {
    if (words.includes(spaced(name))) found.push(name);
    words = words.replaceAll(spaced(name), ' ');
  }
  const isForOthers = assignment !== undefined && found.length > 0 && !found.includes(assignment.name);
  return isForOthers ? undefined : words.replace(/ \d+(?= )/g, '').trim();
}

function describeUnnamed(file: string, { what, setting, isForTerm }: Kind, { assignment }: ReadConfig): Text {
  const key = assignment === undefined || isForTerm ? setting : `assignments: NAME: ${setting}`;
  return msg`${relative(process.cwd(), file)} seems to list ${what}, but it isn't used. If it counts, name it in
        grading.yaml under "${key}". Otherwise, move it to another folder.`;
}

function stemOf(file: string): string {
  return file.slice(0, -extname(file).length);
}

/** False for prose, for a list without lines, and for our own exports. */
function listsStudents(table: Table): boolean {
  return table.rows.length > 0 && !isExported(table) && !isProse(table);
}

function isProse(table: Table): boolean {
  return table.headers.length === 1 && !STUDENTS.fits(table);
}

/** Describes the settings in these folders, for a grading without `--config`. */
export function describeUnnamedConfigs(folders: readonly string[]): Text[] {
  return [...new Set(folders.map((folder) => resolve(folder)))].flatMap((folder) =>
    filesIn(folder, /^grading.*\.ya?ml$/i).map((name) => {
      const file = relative(process.cwd(), join(folder, name));
      return msg`${file} isn't used. If you wrote it, pass it with --config. Otherwise, move it to another
          folder.`;
    }),
  );
}

/** True for the output of `lockstep results export csv`. */
function isExported({ headers }: Table): boolean {
  return ['submission', 'possible', 'days late'].every((header) => headers.includes(header));
}
