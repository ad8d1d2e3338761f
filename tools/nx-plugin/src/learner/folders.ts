/* Finds the folders of `lockstep new`. It reads the disk, because Nx doesn't list the files that Git ignores. */
import { existsSync, readdirSync, type Dirent } from 'node:fs';
import { basename, dirname, join, relative, sep } from 'node:path';

/** The tag of every project that is a learner's work. */
export const WORK_TAG = 'work';

/** The top-level folders with Lockstep's own files. Any other belongs to the user. */
export const OUR_FOLDERS = ['.ci', '.github', 'docs', 'examples', 'labs', 'libs', 'test-harness', 'tools'];

/** Where `lockstep new` puts work unless the user names a folder. */
export const DEFAULT_WORK_FOLDER = 'work';

/** The file in a work folder that stands for the graded tests in vitest. */
export const LAB_TEST_FILE = 'lab.test.mjs';

/** `lockstep new` writes both. One is enough, because a learner may delete the first or not commit the second. */
const MARKS = [LAB_TEST_FILE, '.lockstep-api'];

/** Every Nx command searches, so a large tree of data must not slow it down. */
const MAX_LEVELS = 4;

/** Lists the work folders, as paths from the workspace's root with `/`. */
export function findWorkFolders(root: string): string[] {
  const search = (folder: string): string[] => {
    if (isWorkFolder(join(root, folder))) return [folder];
    // A course or another clone has a Lockstep of its own, with other terms.
    const isOtherProject = folder !== DEFAULT_WORK_FOLDER && existsSync(join(root, folder, 'package.json'));
    if (isOtherProject || folder.split('/').length === MAX_LEVELS) return [];
    return subfolders(join(root, folder)).flatMap((name) => search(`${folder}/${name}`));
  };
  return subfolders(root)
    .filter((name) => !OUR_FOLDERS.includes(name))
    .flatMap(search);
}

/** Returns the work folder that a path lies in. Elsewhere in `work`, which may hold code in Go, it returns `work`. */
export function enclosingWorkFolder(root: string, path: string): string | undefined {
  const names = fromRoot(root, path).split('/');
  const [top = ''] = names;
  if (['', '..', ...OUR_FOLDERS].includes(top)) return undefined;
  const folders = names.map((_, index) => names.slice(0, index + 1).join('/'));
  return (
    folders.find((one) => isWorkFolder(join(root, one))) ?? (top === DEFAULT_WORK_FOLDER ? top : undefined)
  );
}

/** Returns a work folder's name in Nx. It's a path, and always has a `/`, so it differs from the names of the labs. */
export function projectName(folder: string): string {
  return folder.includes('/') ? folder : `./${folder}`;
}

/** Returns a path from the workspace's root, with `/`. */
export function fromRoot(root: string, path: string): string {
  return relative(root, path).replaceAll(sep, '/');
}

/** Lists the files and links below a folder, without the ones that Lockstep never reads. */
export function filesBelow(folder: string): string[] {
  return entriesOf(folder).flatMap((entry) => {
    const path = join(folder, entry.name);
    return entry.isDirectory() ? filesBelow(path) : [path];
  });
}

/** Lists a folder and those above it, up to the workspace's root. */
export function foldersUpTo(root: string, folder: string): string[] {
  return folder === root || basename(folder) === ''
    ? [folder]
    : [folder, ...foldersUpTo(root, dirname(folder))];
}

/** Lists a folder's entries in a fixed order, without dot files and `node_modules`. An unreadable folder has none. */
export function entriesOf(folder: string): Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true })
      .filter(({ name }) => !name.startsWith('.') && name !== 'node_modules')
      .toSorted((a, b) => (a.name < b.name ? -1 : 1));
  } catch {
    return [];
  }
}

function isWorkFolder(path: string): boolean {
  return MARKS.some((name) => existsSync(join(path, name)));
}

function subfolders(folder: string): string[] {
  return entriesOf(folder)
    .filter((entry) => entry.isDirectory() || entry.isSymbolicLink())
    .map(({ name }) => name);
}
