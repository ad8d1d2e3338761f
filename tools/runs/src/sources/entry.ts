import { msg, type Text } from '@lockstep/sentences';
import { ARCHIVE_NAME, show } from '@lockstep/test-harness/load';
import type { Sources } from '@lockstep/test-harness/load';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { posix } from 'node:path';
import { compactName } from './names.ts';

/** The folder that `lockstep new` makes for a lab in a clone of the course. */
export function workFolder({ id }: Pick<LabInfo, 'id'>): string {
  return `work/${id}`;
}

/** The part of a submission that belongs to a lab, or the reason why there is nothing to grade. */
export interface LocatedEntry {
  /** The sources, with the entry file's folder as their root. */
  readonly sources?: Sources;
  /** The entry file's folder within the submission. Absent if it is the root. */
  readonly folder?: string;
  /** The entry file's actual path, if it differs in letter case. */
  readonly spelled?: string;
  /** A sentence that explains why there are no sources. */
  readonly missing?: Text;
  /** The files that `missing` names. */
  readonly named?: readonly string[];
}

/** The course's own folders in a clone: starters, references and examples. */
export const COURSE = /^(labs|libs|examples|tools|test-harness|simulator|runner|node_modules)\//;

/** Finds a lab's entry file. Looks in the root, then in the lab's work folder, then for a single match elsewhere. */
export function locateEntry(lab: LabInfo, sources: Sources): LocatedEntry {
  const spelled = new Map<string, string>();
  for (const path of [...sources.files.keys(), ...sources.unread.keys()]) {
    const plain = posix.join(posix.dirname(path), lab.entry);
    // Windows and macOS treat `Raft.ts` and `raft.ts` as the same file.
    const isSame = plain.toLowerCase() === path.toLowerCase() && !sources.files.has(plain);
    if (isSame && path !== plain) spelled.getOrInsert(plain, path);
  }
  const found = locate(lab, spelled.size === 0 ? sources : renamed(sources, spelled));
  const own = spelled.get(posix.join(found.folder ?? '', lab.entry));
  return found.sources === undefined || own === undefined ? found : { ...found, spelled: own };
}

/** @param names maps each new name to the file's current name. */
function renamed(sources: Sources, names: ReadonlyMap<string, string>): Sources {
  const given = new Map(names.entries().map(([name, own]) => [own, name]));
  const rename = (files: ReadonlyMap<string, string>): Map<string, string> =>
    new Map(files.entries().map(([path, text]) => [given.get(path) ?? path, text]));
  return { ...sources, files: rename(sources.files), unread: rename(sources.unread) };
}

function locate(lab: LabInfo, sources: Sources): LocatedEntry {
  const { entry } = lab;
  const names = [...sources.files.keys(), ...sources.unread.keys()];
  if (names.includes(entry)) return { sources };
  const places = names
    .filter((name) => name.endsWith(`/${entry}`))
    .map((name) => name.slice(0, -entry.length - 1));
  const work = places.filter((place) => `/${place}`.endsWith(`/${workFolder(lab)}`));
  const own = places.filter((place) => !COURSE.test(`${place}/`));
  const [folder, ...others] = work.length > 0 ? work : own;
  if (folder !== undefined && others.length === 0) return { sources: within(sources, folder), folder };
  const [archive] = sources.archives ?? [];
  if (names.length === 0 && archive !== undefined)
    return {
      missing: msg`There is no code, only another archive, ${show(archive)}. Hand in its contents instead.`,
      named: [archive],
    };
  return describeMissing(entry, names, folder === undefined ? [] : [folder, ...others]);
}

/** Files that come with a repository or an editor. They don't show that the student did any work. */
const BOILERPLATE =
  /(^|\/)(readme[^/]*|licen[cs]e[^/]*|thumbs\.db|desktop\.ini|[^/]*\.(config\.\w+|d\.ts|md|json|ya?ml|lock))$/i;

/**
 * If a submission has no entry file for the lab, names the files that may still contain the work. Examples are
 * `raft.rar`, `my-raft.ts`, or two files named `raft.ts`. Returns `undefined` if there are none.
 *
 * @param labs all labs. If the submission has work for another lab, most of its files belong to that lab.
 */
export function misplacedWork(lab: LabInfo, sources: Sources, labs: readonly LabInfo[]): Text | undefined {
  const code = [...sources.files.keys(), ...sources.unread.keys()];
  const others = labs.filter((other) => locateEntry(other, sources).sources !== undefined);
  const isOfLab = (path: string, { id }: LabInfo): boolean =>
    compactName(posix.basename(path)).includes(compactName(id));
  const isCandidate = (path: string): boolean => {
    // The course's own files are in every clone of it.
    if (COURSE.test(path) || path.startsWith('docs/') || BOILERPLATE.test(path)) return false;
    if (others.length === 0) return true;
    if (others.some((other) => isOfLab(path, other))) return false;
    return isOfLab(path, lab) || ARCHIVE_NAME.test(path) || UNREADABLE_WORK.test(path);
  };
  const candidates = [...code, ...(sources.ignored ?? [])].filter(isCandidate);
  if (candidates.length === 0) return undefined;
  const { missing, named = [] } = locateEntry(lab, sources);
  if (candidates.some((path) => named.includes(path))) return missing;
  const names = candidates.slice(0, 3).map((path) => show(path));
  return msg`There is no ${lab.entry}, but the submission has ${names.join(', ')}.`;
}

function within(sources: Sources, folder: string): Sources {
  const inner = (files: ReadonlyMap<string, string>): Map<string, string> =>
    new Map(
      [...files].flatMap(([path, text]) =>
        path.startsWith(`${folder}/`) ? [[path.slice(folder.length + 1), text] as const] : [],
      ),
    );
  return { ...sources, files: inner(sources.files), unread: inner(sources.unread) };
}

/** Explains that the entry file is missing or ambiguous. */
function describeMissing(entry: string, names: readonly string[], places: readonly string[]): LocatedEntry {
  const [first] = names;
  if (first === undefined) return { missing: msg`There is no ${entry} or any other TypeScript file.` };
  if (places.length > 1) {
    const named = places.slice(0, 3).map((place) => `${place}/${entry}`);
    const shown = named.map((path) => show(path)).join(', ');
    return { missing: msg`There is more than one ${entry}: ${shown}. Delete all but the right one.`, named };
  }
  const missing =
    names.length === 1
      ? msg`There is no ${entry}; there is only ${show(first)}.`
      : msg`There is no ${entry}; there is ${show(first)}.`;
  return { missing, named: [first] };
}

/** Files that probably contain a student's work, but in a format that we can't read. */
export const UNREADABLE_WORK =
  /\.(rar|7z|zipx|gz|xz|bz2|zst|txz|tbz2?|ipynb|[mc]?js|tsx|ts\.\w+|go\.(?!mod$|sum$|work$|zip$|tar$|tgz$)\w+)$/i;
