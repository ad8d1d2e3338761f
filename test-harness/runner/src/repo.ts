import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { cacheFolder, findRoot, isCheckout } from './places.mjs';

/**
 * The root of the repository or the installed package. It's found from this file's location, never from the current
 * folder.
 */
export const REPO_ROOT = findRoot(dirname(fileURLToPath(import.meta.url)));

/** True in a checkout, where the sources may change. False in an installed package. */
export const IS_CHECKOUT = isCheckout(REPO_ROOT);

/** The folder with a package's prebuilt programs. */
export const PREBUILT_FOLDER = join(REPO_ROOT, 'dist', 'programs');

let cache: string | undefined;

/** Returns the folder in which built programs are cached; see `places.mjs`. */
export function cacheFolderHere(): string {
  return (cache ??= cacheFolder(REPO_ROOT));
}

/** Finds the folder of a dependency, wherever the package manager put it. */
export function dependencyFolder(name: string): string {
  for (let folder = REPO_ROOT; ; folder = dirname(folder)) {
    const found = join(folder, 'node_modules', name);
    if (existsSync(join(found, 'package.json'))) return found;
    if (dirname(folder) === folder) throw new Error(`the package ${name} isn't installed for ${REPO_ROOT}`);
  }
}

const SOURCE_FOLDERS = ['libs', 'tools', 'test-harness', ''];

/** Resolves a specifier such as `@lockstep/simulator/suite` to a source file of this repository. */
export function ownModule(specifier: string): string | undefined {
  const [, name = '', path = ''] = /^@lockstep\/([^/]+)(\/.*)?$/.exec(specifier) ?? [];
  const folders = [
    ...SOURCE_FOLDERS.map((group) => join(group, name)),
    join('labs', name.replace(/^lab-/, '')),
  ];
  const folder = folders
    .map((candidate) => join(REPO_ROOT, candidate))
    .find((candidate) => existsSync(join(candidate, 'package.json')));
  if (name === '' || folder === undefined) return undefined;
  const { exports } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as {
    exports: Readonly<Record<string, unknown>>;
  };
  const file = exports[`.${path}`];
  return typeof file === 'string' ? join(folder, file) : undefined;
}
