import { readdirSync, statSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { BadGrading } from '../formats/bad-grading.ts';
import { hasOverrides } from './overrides.ts';
import type { ReadConfig } from './read.ts';
import { readRosterTable } from './roster.ts';
import * as usual from './roster-columns.ts';
import type { Table } from '../formats/tables.ts';

const LIST = /\.(csv|tsv|txt|xlsx?|ods)$/i;
/** A class list is much smaller than this. */
const MOST_BYTES = 1 << 22;

/** A kind of list that affects grades. */
interface Kind {
  /** What the list seems to hold, and the setting that would name it. */
  readonly what: string;
  readonly setting: string;
  /** Matches the usual names of such files. We can't read the headers of spreadsheets. */
  readonly name: RegExp;
  readonly fits: (table: Table) => boolean;
  /** True if a class usually has only one such list. Other copies are then probably for other assignments. */
  readonly isSingle?: true;
}

const has =
  (...lists: (readonly string[])[]) =>
  ({ headers }: Table): boolean =>
    usual.headerFor(headers, lists.flat()) !== undefined;

const KINDS: readonly Kind[] = [
  { what: 'overrides', setting: 'overrides', name: /overrid/i, fits: hasOverrides },
  {
    what: 'extensions',
    setting: 'roster: file',
    name: /extension/i,
    fits: has(usual.EXTRA_DAYS, usual.EXTENDED_TO),
  },
  {
    what: 'submission times',
    setting: 'roster: file',
    name: /^late\b/i,
    fits: has(usual.HANDED_IN),
    isSingle: true,
  },
  {
    what: 'groups',
    setting: 'roster: groups',
    name: /^(group|team)s\b/i,
    fits: has(usual.GROUP),
    isSingle: true,
  },
  {
    what: 'students',
    setting: 'roster: file',
    name: /roster/i,
    fits: has(usual.ID, usual.EMAIL),
    isSingle: true,
  },
];

/** Warns about lists next to `grading.yaml` that it doesn't name. The grader never reads them by itself. */
export function notesOnUnnamedLists({ config, folder, assignments }: ReadConfig): string[] {
  const { encoding } = config;
  const named = (assignments?.map((one) => one.config) ?? [config])
    .flatMap(({ roster, overrides }) => [roster?.file, roster?.groups, overrides])
    .flat()
    .flatMap((name) => (name === undefined ? [] : resolve(folder, name)));
  const tableOf = (file: string): Table | undefined => {
    try {
      return readRosterTable(file, {}, encoding);
    } catch (error) {
      if (error instanceof BadGrading) return undefined;
      throw error;
    }
  };
  const used = named.flatMap((file) => tableOf(file) ?? []);
  return filesIn(folder, LIST).flatMap((name) => {
    const file = resolve(folder, name);
    if (named.includes(file)) return [];
    const table = tableOf(file);
    if (table !== undefined && (table.rows.length === 0 || isExported(table))) return [];
    const kind = KINDS.find(
      (one) =>
        one.name.test(name) ||
        (table !== undefined && one.fits(table) && !(one.isSingle === true && used.some(one.fits))),
    );
    if (kind === undefined) return [];
    return (
      `${relative(process.cwd(), file)} seems to list ${kind.what}, but it isn't used. To use it, name it in ` +
      `grading.yaml under ${kind.setting}.`
    );
  });
}

/** Warns about configurations in these folders, for a grading without `--config`. */
export function notesOnUnnamedConfigs(folders: readonly string[]): string[] {
  return [...new Set(folders.map((folder) => resolve(folder)))].flatMap((folder) =>
    filesIn(folder, /^grading.*\.ya?ml$/i).map((name) => {
      const file = relative(process.cwd(), join(folder, name));
      return `${file} isn't used. If you wrote it, pass it with --config.`;
    }),
  );
}

/** True for the output of `lockstep results export csv`. */
function isExported({ headers }: Table): boolean {
  return ['submission', 'possible', 'days late'].every((header) => headers.includes(header));
}

/** Lists the names of a folder's small files that match. */
export function filesIn(folder: string, names: RegExp): string[] {
  try {
    // Office programs keep a lock file next to each open file.
    return readdirSync(folder).filter((name) => {
      const stats =
        names.test(name) && !/^[.~]/.test(name)
          ? statSync(join(folder, name), { throwIfNoEntry: false })
          : undefined;
      return stats?.isFile() === true && stats.size <= MOST_BYTES;
    });
  } catch {
    return [];
  }
}
