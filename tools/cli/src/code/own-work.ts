import { msg } from '@lockstep/sentences';
import { isGoWorkFolder, workFolder } from '@lockstep/runs';
import {
  isStarterFile,
  LANGUAGE_FILES,
  PACKAGE_LABS,
  REPO_ROOT,
  type CoursePackage,
  type LabInfo,
} from '@lockstep/test-harness/runner';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { isLabInGo } from '../labs/go-course.ts';
import { readFiles, readText } from '../system/read-files.ts';
import { projectFolders } from '../system/project-folders.ts';
import { UsageError } from '../terminal/exit.ts';
import { ownCommand } from '../terminal/shell.ts';

type LabNames = Pick<LabInfo, 'id' | 'entry' | 'folder'>;

/** Lockstep's own sources have files with the names of the labs' entries. */
const OURS = /^(?:libs|labs|test-harness|tools(?!\/go\/example))(?:\/|$)/;

/** Returns the folder of the solution that the current folder is part of, if there is one for this lab. */
export function enclosingSolution(lab: LabNames): string | undefined {
  const isInGo = PACKAGE_LABS.values().some(({ id }) => id === lab.id);
  for (const folder of foldersAround()) {
    // In work/raft, the store is in work/kv.
    const beside = hasEntry(folder, `${basename(resolve(folder))}.ts`) ? [join(folder, '..', lab.id)] : [];
    const found = [folder, join(folder, 'src'), ...beside].find((one) => hasEntry(one, lab.entry));
    if (found !== undefined) return found;
    if (!isInGo || !isGoRoot(folder)) continue;
    // A course has a starter in TypeScript for each lab, whichever language the student uses.
    if (isStarted(lab, join(folder, workFolder(lab)))) return join(folder, workFolder(lab));
    return existsSync(join(folder, 'work')) && isGoWorkFolder(join(folder, 'src'))
      ? join(folder, 'src')
      : folder;
  }
  return undefined;
}

/** True if the starter's files are all there and unchanged. */
export function isStarter({ folder }: LabNames, textOf: (path: string) => string | undefined): boolean {
  const starter = join(folder, 'starter');
  return (
    existsSync(starter) &&
    Object.keys(readFiles(starter)).every((path) => isStarterFile(path, textOf(path) ?? ''))
  );
}

/** True if a folder has the lab's entry, and more than its starter. */
export function isStarted(lab: LabNames, folder: string): boolean {
  const textOf = (path: string): string | undefined =>
    existsSync(join(folder, path)) ? readText(join(folder, path)) : undefined;
  return existsSync(join(folder, lab.entry)) && !isStarter(lab, textOf);
}

/** Returns the folder for a command's `--impl`, unless that is the default here. */
export function implUnlessDefault(lab: LabNames, impl: string | undefined): string | undefined {
  const around = enclosingSolution(lab);
  return impl !== undefined && around !== undefined && resolve(impl) === resolve(around) ? undefined : impl;
}

/** The code that the current folder stands for. */
export interface Place {
  readonly impl: string;
  /** Absent if the code may have several labs. */
  readonly lab?: string;
  /** The package in Go that the current folder is in. */
  readonly within?: CoursePackage;
}

/** Finds the solution around the current folder, for a command that names no lab. */
export function placeAmong(labs: readonly LabNames[]): Place | undefined {
  for (const folder of foldersAround()) {
    for (const impl of [folder, join(folder, 'src')]) {
      const [lab, other] = labs.filter(({ entry }) => hasEntry(impl, entry));
      if (lab !== undefined) return other === undefined ? { impl, lab: lab.id } : { impl };
    }
    if (!isGoRoot(folder)) continue;
    const names = relative(resolve(folder, '..'), '.').split(sep);
    const isModule = existsSync(join(folder, LANGUAGE_FILES.manifest));
    const packages = names.slice(isModule ? 1 : 0).flatMap((name) => PACKAGE_LABS.get(name) ?? []);
    // The shardctrler inside shardkv1 has no tests of its own.
    const within = packages.find(({ isNested }) => isNested) ?? packages[0];
    return { impl: folder, ...(within && { lab: within.id, within }) };
  }
  return undefined;
}

/** Lists the current folder and those above it, up to the root of its project. */
function foldersAround(): string[] {
  if (OURS.test(relative(REPO_ROOT, '.').replaceAll(sep, '/'))) return [];
  return projectFolders('.')
    // A stray file in the user's home doesn't make a solution of everything below it.
    .filter((folder, i) => folder !== REPO_ROOT && (i === 0 || folder !== homedir()))
    .map((folder) => relative('.', folder) || '.');
}

/** Ignores the letter case, as the grader does. A teacher's suite may have an entry's name too. */
function hasEntry(folder: string, entry: string): boolean {
  try {
    const name = readdirSync(folder).find((one) => one.toLowerCase() === entry.toLowerCase());
    return name !== undefined && !readFileSync(join(folder, name), 'utf8').includes('@lockstep/test-harness');
  } catch {
    return false;
  }
}

/** True for a repository of MIT's labs, its module, or a lab's package that is on its own. */
function isGoRoot(folder: string): boolean {
  const { siblings, packages } = LANGUAGE_FILES;
  const has = (place: string, names: readonly string[]): boolean =>
    names.some((name) => existsSync(join(folder, place, name)));
  if (!isGoWorkFolder(folder)) return false;
  if (has('.', siblings) || has('src', siblings)) return true;
  // A package belongs to the folder above. A `work` folder may have solutions in both languages.
  const isPackage = has('..', siblings) || packages.includes(basename(resolve(folder)));
  const above = join(folder, '..');
  return !(isPackage && foldersAround().includes(above) && isGoWorkFolder(above)) && !has('.', ['work']);
}

/** Looks for the student's work around the current folder, and then in the same folders as the grader. */
export function findOwnWork(lab: LabInfo): string | undefined {
  const own = [
    workFolder(lab),
    lab.id,
    ...foldersAround().map((folder) => join(folder, workFolder(lab))),
    // Anywhere in a checkout, `new` creates the work at its top.
    ...(projectFolders('.').includes(REPO_ROOT) ? [relative('.', join(REPO_ROOT, workFolder(lab)))] : []),
  ].find((folder) => hasEntry(folder, lab.entry));
  const around = enclosingSolution(lab);
  // The grader prefers work/raft to src.
  if (around !== undefined && (around !== 'src' || own === undefined || isGoWorkFolder(around)))
    return around;
  return own ?? [workFolder(lab), '.'].find((folder) => isGoWorkFolder(folder));
}

/**
 * Finds the folder with the student's work.
 *
 * @throws {@link UsageError} if there is none.
 */
export function ownWork(lab: LabInfo, option = '--impl'): string {
  const found = findOwnWork(lab);
  if (found !== undefined) return found;
  if (lab.course !== undefined && isLabInGo(lab.id, [lab.course]))
    throw new UsageError(
      msg`There is no Go code here or in src. Copy MIT's skeleton into the course's folder as src, or use
          ${option} to name another folder.`,
    );
  const command = `${ownCommand()} new ${lab.id}`;
  throw new UsageError(msg`There is no ${lab.entry} here, in ${workFolder(lab)} or in src. Run "${command}"
      to create one, or use ${option} to name another folder.`);
}

/**
 * Finds the folder to watch. A learner types the same command for weeks, and often in the work's own folder, so the
 * path may start at any folder above, up to the top of the project.
 *
 * @throws {@link UsageError} if there is none, because no save would ever come.
 */
export function folderToWatch(impl: string): string {
  if (existsSync(impl)) return impl;
  const found = projectFolders('.')
    .map((folder) => resolve(folder, impl))
    .find((path) => existsSync(path));
  if (found === undefined) throw new UsageError(msg`There is no folder or archive ${impl}.`);
  return relative('.', found) || '.';
}

/** A Go package needs its module, so `src/raft` stands for `src`. */
export function withModule(impl: string): string {
  const [path, above] = [resolve(impl), dirname(resolve(impl))];
  const { packages, entries, manifest, siblings } = LANGUAGE_FILES;
  const has = (name: string): boolean => existsSync(join(path, name));
  const hasUsualName = packages.includes(basename(path)) && isGoWorkFolder(above);
  const isPackage = (hasUsualName || entries.some(has)) && !has(manifest);
  return isPackage && siblings.some((name) => existsSync(join(above, name))) ? above : path;
}

/** Returns the same absolute path for every way to name a solution, such as a Go repository and its packages. */
export function rootOf(impl: string): string {
  const own = withModule(impl);
  return isGoWorkFolder(join(own, 'src')) ? join(own, 'src') : own;
}
