/*
 * Sums up the user's files that a work folder's results depend on. Nx can't: they may be ignored by Git, lie behind a
 * link, or lie outside the workspace. Lockstep's own files are ordinary inputs.
 */
import { textOf } from '@lockstep/runs/work-settings';
import { hash } from 'node:crypto';
import { lstatSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { entriesOf, filesBelow, foldersUpTo, fromRoot, OUR_FOLDERS } from './folders.ts';
import { readSettings } from './settings.ts';

/** Other files count only if code names them. Otherwise a log or a note, written during a run, would void it. */
const CODE = /\.(?:[cm]?[jt]sx?|json)$/i;
const RELATIVE_PATH = /(?<=['"`])\.\.?(?:\/[^'"`\n]*)?(?=['"`])/g;
const ENDINGS = ['', '.ts', '.tsx', '.mts', '.js', '.mjs', '.json', '/index.ts', '/index.js'];

/** The seeds of a run without options. Its pass covers them, so a failure remembered for one adds nothing. */
export const DEFAULT_RUN_SEEDS = ['1', '2', '3', '4', '5'];

/** Where a command runs, and on which work. `folder` is a path from `root`. */
export interface Place {
  readonly root: string;
  readonly cwd: string;
  readonly folder: string;
}

/** Returns the name of the environment variable that carries a folder's digests to Nx's cache key. */
export function digestVariable(folder: string, kind: 'CODE' | 'SEEDS'): string {
  return `LOCKSTEP_NX_${kind}_${hash('sha256', folder).slice(0, 16).toUpperCase()}`;
}

/** Lists the absolute paths of a folder's code, its lower layers, and the user's other files that they import. */
export function codeFiles({ root, cwd, folder }: Place): string[] {
  const { layers = [] } = readSettings(root, join(root, folder));
  const places = [join(root, folder), ...layers.map(({ choice }) => resolve(cwd, choice))];
  // A layer may be an archive.
  const found = new Set(
    places.flatMap((path) => (isFile(path) ? path : filesBelow(path).filter((file) => CODE.test(file)))),
  );
  const isOurs = (file: string): boolean => OUR_FOLDERS.includes(fromRoot(root, file).split('/')[0] ?? '');
  // A loop over a set also visits the members that it adds.
  for (const file of found) for (const named of filesNamedIn(file)) if (!isOurs(named)) found.add(named);
  return [...found];
}

/** Returns a digest of the {@link codeFiles}. It never throws. */
export function codeDigest(place: Place): string {
  const files = codeFiles(place).map((file) => [fromRoot(place.root, file), contentOf(file)]);
  return hash('sha256', JSON.stringify(files));
}

/**
 * Returns a digest of the unusual runs that `lockstep test` repeats because they once failed. After a search has found
 * a rare failure, the same code no longer passes.
 */
export function seedsDigest({ root, cwd, folder }: Place): string {
  const { lab } = readSettings(root, join(root, folder));
  const notes = [cwd, ...foldersUpTo(root, join(root, folder))]
    .map((one) => join(one, '.lockstep/known'))
    .flatMap((known) =>
      entriesOf(known).flatMap(({ name }) => (name.startsWith(`${lab}-`) ? join(known, name) : [])),
    )
    .flatMap(filesBelow);
  return hash('sha256', [...new Set(notes.flatMap(unusualRunIn))].toSorted().join());
}

function unusualRunIn(note: string): string[] {
  try {
    const { test, seed, overrides = {}, plan = null } = JSON.parse(textOf(note)) as Record<string, unknown>;
    // Without overrides, the plan is the seed's own.
    const isUsual = DEFAULT_RUN_SEEDS.includes(String(seed)) && JSON.stringify(overrides) === '{}';
    return isUsual ? [] : [JSON.stringify([test, seed, overrides, plan])];
  } catch {
    // `lockstep test` skips a damaged note too.
    return [];
  }
}

/** Takes every relative path in quotes for an import. A file too many costs only a run. */
function filesNamedIn(file: string): string[] {
  if (!CODE.test(file) || !isFile(file)) return [];
  return (textOf(file).match(RELATIVE_PATH) ?? [])
    .flatMap((path) => [path, path.replace(/\.(m?)js$/, '.$1ts')])
    .flatMap((path) => ENDINGS.map((ending) => resolve(dirname(file), path + ending)))
    .filter(isFile);
}

function contentOf(file: string): string {
  try {
    // Lockstep refuses a link in place of a source, whatever it leads to.
    const kind = lstatSync(file).isSymbolicLink() ? 'link' : 'file';
    return isFile(file) ? `${kind} ${hash('sha256', readFileSync(file))}` : 'no file';
  } catch {
    return 'unreadable';
  }
}

function isFile(path: string): boolean {
  try {
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
