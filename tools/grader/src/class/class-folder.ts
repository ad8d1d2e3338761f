import { readdirSync, readFileSync, existsSync, type Dirent } from 'node:fs';
import { basename, join } from 'node:path';
import { ARCHIVE_NAME, isIgnored, show } from '@lockstep/test-harness/load';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { exportNameOf, readExportNames, type ExportName } from './export-names.ts';
import { METADATA, readGradescope, type GradescopeEntry } from './gradescope.ts';
import { looseFiles, type LooseFile } from './loose-files.ts';
import { ownNames, withLowerExtension } from './renamed-files.ts';
import type { Person, Submission } from './submission.ts';
import { isUnpacked } from './class-archive.ts';

/** All that one student has in a class's folder; absolute paths. */
interface Pile {
  readonly name: string;
  /** The platform's name for each. */
  readonly exports: ExportName[];
  readonly folders: string[];
  readonly archives: string[];
  /** Source files by the names that they were exported under. */
  readonly files: Map<string, string[]>;
  /** Text and addresses that were typed in. */
  readonly typed: string[];
  /** Files that cannot be graded. */
  readonly others: string[];
}

const SOURCE = /\.(ts|mts|json)$/;

/** A folder with what a class has handed in. */
export class ClassFolder {
  readonly #folder: string;
  readonly #entries: ReadonlySet<string>;
  readonly #gradescope: ReadonlyMap<string, GradescopeEntry>;
  readonly #piles = new Map<string, Pile>();
  readonly #strays: string[] = [];

  constructor(folder: string, labs: readonly LabInfo[]) {
    this.#folder = folder;
    this.#entries = new Set(labs.map(({ entry }) => entry));
    this.#gradescope = readGradescope(folder);
  }

  submissions(): Submission[] {
    const items = classItems(this.#folder);
    const single = items.flatMap(({ item, known }) =>
      known === undefined && item.isFile() ? [item.name] : [],
    );
    const loose = looseFiles(this.#folder, single, this.#entries);
    for (const { item, known } of items) {
      const own = loose.get(item.name);
      if (own === undefined) this.#sort(item, known);
      else this.#takeLoose(item.name, own);
    }
    return [...this.#piles.values()].map((pile) => this.#submission(pile));
  }

  #takeLoose(name: string, { owner, file }: LooseFile): void {
    const key = `files of ${owner}`;
    const pile = this.#piles.get(key) ?? emptyPile(owner);
    this.#piles.set(key, pile);
    pile.files.set(file, [...(pile.files.get(file) ?? []), join(this.#folder, name)]);
  }

  #sort(item: Dirent, known: ExportName | undefined): void {
    const isArchive = item.isFile() && ARCHIVE_NAME.test(item.name);
    if (known === undefined && !item.isDirectory() && !isArchive) {
      this.#strays.push(item.name);
      return;
    }
    const name = known?.id ?? (isArchive ? item.name.replace(ARCHIVE_NAME, '') : item.name);
    // A folder and an archive of the same name are two submissions, unless a platform says whose they are.
    const key = known === undefined ? item.name : `${known.id} of ${known.platform}`;
    const pile = this.#piles.get(key) ?? emptyPile(name);
    this.#piles.set(key, pile);
    if (known !== undefined) pile.exports.push(known);
    const path = join(this.#folder, item.name);
    const file = withLowerExtension(known?.file ?? '');
    // Moodle makes a folder for each way of handing in; that of typed text is there even when nothing was typed.
    if (known?.typed !== undefined) pile.typed.push(path);
    else if (item.isDirectory()) pile.folders.push(path);
    else if (isArchive) pile.archives.push(path);
    else if (item.isFile() && SOURCE.test(file))
      pile.files.set(file, [...(pile.files.get(file) ?? []), path]);
    else pile.others.push(path);
  }

  #submission(pile: Pile): Submission {
    const known = pile.folders
      .map((path) => this.#gradescope.get(basename(path)))
      .find((one) => one !== undefined);
    const [first] = pile.exports;
    const students = known?.students ?? personOf(first);
    const name = students.map(({ id }) => id).join('+') || pile.name;
    const files = ownNames(pile.files, this.#entries);
    const notes = notesOn(pile, files);
    if (first?.platform === 'Gradescope' && known === undefined)
      notes.push(`${METADATA} does not say whose this is, or cannot be read; export it anew.`);
    return {
      name,
      students,
      ...(first === undefined ? {} : { platform: first.platform, exportName: firstOf(pile) }),
      ...(known?.handedInAt === undefined ? {} : { handedInAt: known.handedInAt }),
      ...(pile.exports.some(({ isLate }) => isLate === true) ? { isMarkedLate: true as const } : {}),
      ...(notes.length === 0 ? {} : { notes }),
      ...(this.#strays.length === 0 ? {} : { strays: this.#strays }),
      ...this.#handin(name, { ...pile, files }),
    };
  }

  #handin(name: string, pile: Pile): Pick<Submission, 'handin' | 'problem'> {
    const problem = problemOf(pile);
    const why = problem === undefined ? {} : { problem };
    const [whole] = [...pile.folders, ...pile.archives];
    if (whole !== undefined) {
      const path = pile.folders.length === 1 ? archiveWithin(whole) : whole;
      return { handin: { name, path }, ...why };
    }
    const others = [...pile.typed, ...pile.others].map((path) => [basename(path), path] as const);
    const sources = [...pile.files].flatMap(([file, [path = '']]) => [[file, path] as const]);
    // The others are not read, but they tell those apart who have handed in nothing else.
    const files = new Map(sources.length > 0 ? sources : others);
    return { handin: { name, path: this.#folder, files }, ...why };
  }
}

/** The first file, which gives its name to all that goes back to the platform. */
function firstOf({ folders, archives, files, typed, others }: Pile): string {
  const [first = ''] = [...folders, ...archives, ...[...files.values()].flat(), ...others, ...typed];
  return exportNameOf(first);
}

function emptyPile(name: string): Pile {
  const lists = { exports: [], folders: [], archives: [], typed: [], others: [] };
  return { name, ...lists, files: new Map<string, string[]>() };
}

/** Why a pile is not to be graded as it is. Whatever can't be told apart is said, and never chosen among. */
function problemOf({ exports, folders, archives, files, typed, others }: Pile): string | undefined {
  const sources = [...files.values()].flat();
  const everything = [...folders, ...archives, ...sources];
  if (new Set(exports.map(({ person }) => person)).size > 1) {
    const all = list([...everything, ...typed, ...others]);
    return `This number stands beside names of different people: ${all}; take away what is not this student's.`;
  }
  const twice = [...files].find(([, paths]) => paths.length > 1);
  if (twice !== undefined) {
    const [file, paths] = twice;
    return `There is more than one ${show(file)} of this student: ${list(paths)}; leave the one that counts.`;
  }
  const hasCode = [...files.keys()].some((file) => /\.m?ts$/.test(file));
  if (folders.length + archives.length > (hasCode ? 0 : 1)) {
    return `There is more than one submission of this student: ${list(everything)}; leave the one that counts.`;
  }
  if (everything.length > 0) return undefined;
  if (others.length === 0)
    return `Text or an address was typed in, and no file handed in: ${list(typed)}; only files can be graded.`;
  return `There is neither a TypeScript file nor an archive of this student, only ${list([...typed, ...others])}.`;
}

/** Notes on files that were set aside or taken under another name. */
function notesOn(pile: Pile, files: ReadonlyMap<string, readonly string[]>): string[] {
  const notes: string[] = [];
  for (const [name, paths] of files) {
    const [path = ''] = paths;
    const before = [...pile.files].find(([, all]) => all.includes(path))?.[0] ?? name;
    if (before !== name && paths.length === 1) notes.push(`${show(before)} was taken for ${show(name)}.`);
  }
  const hasFiles = pile.folders.length + pile.archives.length + pile.files.size > 0;
  const typed = pile.typed.filter((path) => hasText(path));
  if (hasFiles && typed.length > 0) notes.push(`Typed text was left aside: ${list(typed)}.`);
  return notes;
}

/** True if anything was typed; the rest of the file is the platform's. */
function hasText(path: string): boolean {
  try {
    return typedText(path) !== '';
  } catch {
    return true;
  }
}

/** Moodle has the text in a file of the folder. */
function typedText(path: string): string {
  const file = path.endsWith('.html') ? path : join(path, 'onlinetext.html');
  const page = readFileSync(file, 'utf8').replace(/<(head|style|script)\b.*?<\/\1>/gis, '');
  return page.replace(/<[^>]*>|&nbsp;/g, '').trim();
}

/** As many names as are read. */
const LISTED = 8;

function list(paths: readonly string[]): string {
  const names = paths.slice(0, LISTED).map((path) => show(basename(path)));
  const more = paths.length - names.length;
  return more === 0 ? names.join(', ') : `${names.join(', ')} and ${more} more`;
}

/** The one archive in a folder that holds no code itself; else the folder. */
export function archiveWithin(folder: string): string {
  const items = readdirSync(folder, { withFileTypes: true }).filter(({ name }) => !isIgnored(name));
  const archives = items.filter((item) => item.isFile() && ARCHIVE_NAME.test(item.name));
  const hasMore = items.some((item) => item.isDirectory() || /\.m?ts$/i.test(item.name));
  const [archive] = archives;
  return archive !== undefined && archives.length === 1 && !hasMore ? join(folder, archive.name) : folder;
}

function personOf(known: ExportName | undefined): Person[] {
  if (known === undefined) return [];
  return [{ id: known.id, ...(known.person === undefined ? {} : { name: known.person }) }];
}

/** Something in the folder of a class, with what a platform says of it. */
export interface ClassItem {
  readonly item: Dirent;
  readonly known?: ExportName;
}

/** The prefix of the file that macOS writes beside each other one: no part of a submission. */
const SHADOW = '._';

/** All in a folder that may be a submission. Results of an earlier grading, which may lie there, are not. */
export function classItems(folder: string): ClassItem[] {
  const items = readdirSync(folder, { withFileTypes: true }).filter(({ name }) => !name.startsWith(SHADOW));
  const exported = readExportNames(items.map(({ name }) => name));
  const folders = new Set(items.flatMap((item) => (item.isDirectory() ? [item.name] : [])));
  return items.flatMap((item): ClassItem[] => {
    const known = exported.get(item.name);
    if (known !== undefined) return [{ item, known }];
    const path = join(folder, item.name);
    // Browsers number a file that they have stored before.
    const stem = item.name.replace(ARCHIVE_NAME, '').replace(/ \(\d+\)$/, '');
    const isPacked = stem !== item.name && folders.has(stem) && isUnpacked(path, join(folder, stem));
    // A student's name may begin with a dot.
    return isIgnored(item.name) || isPacked || isResults(path) ? [] : [{ item }];
  });
}

/** True if `lockstep grade` writes there, or was interrupted when it did. */
function isResults(folder: string): boolean {
  const has = (name: string): boolean => existsSync(join(folder, name));
  return ['results.json', 'times.json', 'report.html'].every(has) || has('unfinished/report.html');
}
