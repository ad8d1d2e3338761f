import { msg, type Text } from '@lockstep/sentences';
import { readLimited } from '@lockstep/files';
import { UNREADABLE_WORK } from '@lockstep/runs';
import { readdirSync, existsSync, type Dirent } from 'node:fs';
import { basename, join } from 'node:path';
import { ARCHIVE_NAME, isIgnored, show } from '@lockstep/test-harness/load';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { chooseAttempt, type ChosenAttempt, type Upload } from './attempts.ts';
import { remarksOnIgnored, type Remarks } from './ignored-files.ts';
import { hold, type Hold } from '../../formats/holds.ts';
import { exportNameOf, platformIdOf, readExportNames } from '../../platforms/export-names.ts';
import { doubtOnGarbledWork } from './garbled-names.ts';
import type { ExportName, MetadataEntry } from '../../platforms/platform.ts';
import { downloadOf, readMetadata } from '../../platforms/platforms.ts';
import { looseFiles, type LooseFile } from './loose-files.ts';
import { ownNames, withLowerExtension } from './renamed-files.ts';
import { ROUTINE_NOTES } from './routine-notes.ts';
import type { Person, Submission } from '../../formats/submission.ts';
import { isUnpacked, isUnpackedInPlace } from './class-archive.ts';
import { UNPACKED } from './unpack-class.ts';

/** One student's files and folders in the class folder, as absolute paths. */
interface Pile {
  readonly name: string;
  /** Each item's name, parsed in the platform's format. */
  readonly exports: ExportName[];
  readonly folders: string[];
  readonly archives: string[];
  /** Source files, keyed by their names in the export. */
  readonly files: Map<string, string[]>;
  /** Text and links that the student typed in. */
  readonly typed: string[];
  /** Files that cannot be graded. */
  readonly others: string[];
  /** Set if the platform exports each attempt separately. */
  attempt?: ChosenAttempt;
}

type Problem = Pick<Submission, 'problem' | 'hasSeveral'>;

const SOURCE = /\.(ts|mts|json|go|mod)$/;

/** A folder that holds the submissions of a class. */
export class ClassFolder {
  readonly #folder: string;
  readonly #labs: readonly LabInfo[];
  readonly #entries: ReadonlySet<string>;
  readonly #metadata: ReadonlyMap<string, MetadataEntry>;
  readonly #piles = new Map<string, Pile>();
  readonly #strays: string[] = [];

  constructor(folder: string, labs: readonly LabInfo[]) {
    this.#folder = folder;
    this.#labs = labs;
    this.#entries = new Set(labs.map(({ entry }) => entry));
    this.#metadata = readMetadata(folder);
  }

  submissions(): Submission[] {
    const items = classItems(this.#folder);
    const single = items.flatMap(({ item, known }) =>
      known === undefined && item.isFile() ? [item.name] : [],
    );
    const loose = looseFiles(this.#folder, single, this.#entries);
    const attempts = new Map<string, Upload[]>();
    for (const { item, known } of items) {
      const [own, path] = [loose.get(item.name), join(this.#folder, item.name)];
      if (own !== undefined) this.#takeLoose(item.name, own);
      else if (known?.attempt === undefined) this.#sort(item, path, known);
      else attempts.getOrInsert(known.id, []).push({ item, path, known });
    }
    for (const uploads of attempts.values()) this.#takeAttempts(uploads);
    return [...this.#piles.values()].map((pile) => this.#submission(pile));
  }

  #takeAttempts(uploads: readonly Upload[]): void {
    const attempt = chooseAttempt(uploads);
    for (const { item, path, known } of attempt.uploads) this.#sort(item, path, known, attempt);
  }

  /** Returns the submission that these attempts would be on their own. */
  #submissionOf(uploads: readonly Upload[]): Submission | undefined {
    const folder = new ClassFolder(this.#folder, this.#labs);
    folder.#takeAttempts(uploads);
    const [pile] = folder.#piles.values();
    return pile && folder.#submission(pile);
  }

  #takeLoose(name: string, { owner, file }: LooseFile): void {
    const pile = this.#piles.getOrInsert(`files of ${owner}`, emptyPile(owner));
    pile.files.getOrInsert(file, []).push(join(this.#folder, name));
  }

  #sort(item: Dirent, path: string, known: ExportName | undefined, attempt?: ChosenAttempt): void {
    const isArchive = item.isFile() && ARCHIVE_NAME.test(item.name);
    if (known === undefined && !item.isDirectory() && !isArchive) {
      this.#strays.push(item.name);
      return;
    }
    const name = known?.id ?? (isArchive ? item.name.replace(ARCHIVE_NAME, '') : item.name);
    // A folder and an archive with the same name count as separate submissions, unless the platform says that they
    // belong to the same student.
    const key = known === undefined ? item.name : `${known.id} of ${known.platform}`;
    const pile = this.#piles.getOrInsert(key, emptyPile(name));
    if (known !== undefined) pile.exports.push(known);
    if (attempt !== undefined) pile.attempt = attempt;
    const file = withLowerExtension(known?.file ?? '');
    // Moodle makes one folder per submission type. The folder for text exists even if nothing was typed.
    if (known?.typed !== undefined) pile.typed.push(path);
    else if (item.isDirectory()) pile.folders.push(path);
    else if (isArchive) pile.archives.push(path);
    else if (item.isFile() && SOURCE.test(file)) pile.files.getOrInsert(file, []).push(path);
    else pile.others.push(path);
  }

  #submission(pile: Pile): Submission {
    const known = pile.folders
      .map((path) => this.#metadata.get(basename(path)))
      .find((one) => one !== undefined);
    const [first] = pile.exports;
    const { person, handedIn, exportName = firstOf(pile) } = pile.attempt ?? {};
    const students = known?.students ?? (person === undefined ? personOf(first) : [person]);
    const name = students.map(({ id }) => id).join('+') || pile.name;
    const files = ownNames(pile.files, this.#entries);
    const { notes, routineNotes, holds: ofFiles } = remarksOn(pile, files);
    const holds = [
      ...ofFiles,
      ...doubtOnGarbledWork(pile.folders),
      ...doubtOnLeftovers(first),
      ...(known === undefined ? doubtOnUnlisted(first) : []),
    ];
    const previous = pile.attempt?.before && this.#submissionOf(pile.attempt.before);
    return {
      name,
      students,
      ...(first === undefined ? {} : { platform: first.platform, exportName }),
      ...platformIdOf(first),
      ...(handedIn === undefined ? {} : { handedIn }),
      ...(known?.handedInAt === undefined ? {} : { handedInAt: known.handedInAt }),
      ...(pile.exports.some(({ isLate }) => isLate === true) ? { isMarkedLate: true as const } : {}),
      ...(notes.length === 0 ? {} : { notes }),
      ...(routineNotes.length === 0 ? {} : { routineNotes }),
      ...(holds.length === 0 ? {} : { holds }),
      ...(this.#strays.length === 0 ? {} : { strays: this.#strays }),
      ...(previous && { previous }),
      ...this.#handin(name, { ...pile, files }),
    };
  }

  #handin(name: string, pile: Pile): Pick<Submission, 'handin'> & Problem {
    const why = problemOf(pile);
    const [whole] = [...pile.folders, ...pile.archives];
    if (whole !== undefined) {
      const path = pile.folders.length === 1 ? archiveWithin(whole) : whole;
      return { handin: { name, path }, ...why };
    }
    const others = [...pile.typed, ...pile.others].map((path) => [basename(path), path] as const);
    const sources = [...pile.files].flatMap(([file, [path = '']]) => [[file, path] as const]);
    // Files other than sources are never read. List them anyway, so that a student who has no source files still gets
    // a unique path.
    const files = new Map(sources.length > 0 ? sources : others);
    const earlier = pile.attempt?.earlier;
    return { handin: { name, path: this.#folder, files, ...(earlier && { earlier: earlier.path }) }, ...why };
  }
}

/** The student's first file. Feedback for the platform is named after it. */
function firstOf({ folders, archives, files, typed, others }: Pile): string {
  const [first = ''] = [...folders, ...archives, ...[...files.values()].flat(), ...others, ...typed];
  return exportNameOf(first);
}

function emptyPile(name: string): Pile {
  const lists = { exports: [], folders: [], archives: [], typed: [], others: [] };
  return { name, ...lists, files: new Map<string, string[]>() };
}

/**
 * Explains why a student's files can't be graded. If it's unclear which files count, we report that instead of
 * guessing.
 */
function problemOf({ exports, folders, archives, files, typed, others }: Pile): Problem {
  const sources = [...files.values()].flat();
  const everything = [...folders, ...archives, ...sources];
  // In Brightspace, the name in a group's attempt includes the member who handed it in.
  if (new Set(exports.map(({ person, attempt }) => (attempt === undefined ? person : ''))).size > 1) {
    const all = list([...everything, ...typed, ...others]);
    return several(
      msg`These files have the same id but different names: ${all}. Remove those that aren't this student's.`,
    );
  }
  const twice = files.entries().find(([, paths]) => paths.length > 1);
  if (twice !== undefined) {
    const [file, paths] = twice;
    return several(
      msg`This student has more than one ${show(file)}: ${list(paths)}. Delete all but the right one.`,
    );
  }
  const hasCode = files.keys().some((file) => /\.(m?ts|go)$/.test(file));
  if (folders.length + archives.length > (hasCode ? 0 : 1)) {
    return several(
      msg`This student has more than one submission: ${list(everything)}. Delete all but the right one.`,
    );
  }
  return everything.length > 0 ? {} : { problem: whyUnreadable(typed, others) };
}

function several(problem: Text): Problem {
  return { problem, hasSeveral: true };
}

function whyUnreadable(typed: readonly string[], others: readonly string[]): Text {
  if (others.length === 0)
    return msg`The student typed in text or a link instead of uploading a file: ${list(typed)}. Only files
        can be graded.`;
  return msg`Only TypeScript files, Go files and zip or tar archives can be graded. This student handed in
        ${list([...typed, ...others])}.`;
}

/** Notes which files were ignored or renamed. */
function remarksOn(
  pile: Pile,
  files: ReadonlyMap<string, readonly string[]>,
): Remarks & { routineNotes: Text[] } {
  const routineNotes: Text[] = [];
  const notes = [...(pile.attempt?.notes ?? [])];
  for (const [name, paths] of files) {
    const [path = ''] = paths;
    const before = pile.files.entries().find(([, all]) => all.includes(path))?.[0] ?? name;
    if (before !== name && paths.length === 1) routineNotes.push(ROUTINE_NOTES.renamed(name, before));
  }
  const hasFiles = pile.folders.length + pile.archives.length + pile.files.size > 0;
  const typed = pile.typed.filter((path) => hasText(path));
  if (hasFiles && typed.length > 0) notes.push(msg`Typed text was ignored: ${list(typed)}.`);
  const unreadable = hasFiles ? pile.others.filter((path) => UNREADABLE_WORK.test(path)) : [];
  const ignored = remarksOnIgnored(unreadable.map((path) => basename(path)));
  return { notes: [...notes, ...ignored.notes], routineNotes, holds: ignored.holds };
}

/** A larger page counts as text, without being read. */
const TYPED_PAGE_LIMIT = { mib: 1, name: 'the limit for a typed answer' } as const;

/** True if the student typed anything. The platform adds HTML around the text. */
function hasText(path: string): boolean {
  try {
    return typedText(path) !== '';
  } catch {
    return true;
  }
}

/** Canvas exports the text as a file, Moodle as a file inside a folder. */
function typedText(path: string): string {
  const file = path.endsWith('.html') ? path : join(path, 'onlinetext.html');
  const page = readLimited(file, TYPED_PAGE_LIMIT).toString();
  // Neither pattern may search to the end again for each tag that is never closed.
  return page
    .replace(/<(head|style|script)\b.*?(?:<\/\1>|$)/gis, '')
    .replace(/<[^<>]*>|&nbsp;/g, '')
    .trim();
}

/** The most file names that a message lists. */
const LISTED = 8;

function list(paths: readonly string[]): Text {
  const names = paths.slice(0, LISTED).map((path) => show(basename(path)));
  const more = paths.length - names.length;
  return more === 0 ? names.join(', ') : msg`${names.join(', ')} and ${more} more`;
}

/** If the folder holds one archive and no code, returns the archive. Otherwise returns the folder. */
export function archiveWithin(folder: string): string {
  const items = readdirSync(folder, { withFileTypes: true }).filter(({ name }) => !isIgnored(name));
  const archives = items.filter((item) => item.isFile() && ARCHIVE_NAME.test(item.name));
  const hasMore = items.some((item) => item.isDirectory() || /\.(m?ts|go)$/i.test(item.name));
  const [archive] = archives;
  return archive !== undefined && archives.length === 1 && !hasMore ? join(folder, archive.name) : folder;
}

function personOf(known: ExportName | undefined): Person[] {
  if (known === undefined) return [];
  return [{ id: known.id, ...(known.person === undefined ? {} : { name: known.person }) }];
}

/** A file or folder in the class folder, with its parsed platform name. */
export interface ClassItem {
  readonly item: Dirent;
  readonly known?: ExportName;
}

/** macOS stores metadata in files with this prefix. */
const SHADOW = '._';

/** Lists the items in a folder that could be submissions. Skips what an earlier grading wrote. */
export function classItems(folder: string): ClassItem[] {
  const items = readdirSync(folder, { withFileTypes: true }).filter(
    ({ name }) => !name.startsWith(SHADOW) && !name.toLowerCase().endsWith(`.zip${UNPACKED}`),
  );
  const exported = readExportNames(items.map(({ name }) => name));
  const folders = new Set(items.flatMap((item) => (item.isDirectory() ? [item.name] : [])));
  return items.flatMap((item): ClassItem[] => {
    const known = exported.get(item.name);
    if (known !== undefined) return [{ item, known }];
    const path = join(folder, item.name);
    // Browsers add a number when they download a file again.
    const stem = item.name.replace(ARCHIVE_NAME, '').replace(/ \(\d+\)$/, '');
    const isPacked =
      stem !== item.name &&
      ((folders.has(stem) && isUnpacked(path, join(folder, stem))) || isUnpackedInPlace(path));
    // A student's name may begin with a dot.
    return isIgnored(item.name) || isPacked || isResults(path) ? [] : [{ item }];
  });
}

/** True for an output folder of `lockstep grade`, finished or not. */
function isResults(folder: string): boolean {
  const has = (name: string): boolean => existsSync(join(folder, name));
  return ['results.json', 'times.json', 'report.html'].every(has) || has('unfinished/report.html');
}

/** Holds a submission that its platform's metadata should have listed. */
function doubtOnUnlisted(name: ExportName | undefined): Hold[] {
  const { metadata } = downloadOf(name?.platform);
  if (metadata === undefined) return [];
  const text = msg`${metadata.file} is unreadable or doesn't list this submission.`;
  return [hold('unclear-owner', text, 'Export the submissions again.')];
}

/** A platform that numbers its groups may put all other students into one without a number, who share any upload. */
function doubtOnLeftovers(known: ExportName | undefined): Hold[] {
  if (known === undefined || !downloadOf(known.platform).numbersGroups || known.id !== known.person)
    return [];
  const advice =
    'If all of them did this work, accept the points. Otherwise, give them groups on the platform, and download again.';
  return [hold('unclear-owner', 'All students without a group share this upload.', advice)];
}
