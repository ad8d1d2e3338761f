import { LANGUAGE_FILES } from '@lockstep/test-harness/runner';
import { decodeLossy } from '@lockstep/test-harness/decode';
import { readFileSync, statSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';

/*
 * When a student uploads a file with the same name again, Canvas appends a number. From the eighth upload on, it
 * appends a random id. Browsers write `raft (1).ts`. But a student may also have chosen a name like `log-2.ts`, so we
 * check the imports to decide.
 */

const RENAMED =
  /^(?<base>.+?)(?:-\d+|-[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}| \(\d+\))(?<end>(?:\.[A-Za-z][A-Za-z0-9]*)+)$/s;

/** Removes a suffix that Canvas or a browser may have added. Returns `undefined` if there is none. */
export function earlierName(name: string): string | undefined {
  const { base = '', end = '' } = RENAMED.exec(name)?.groups ?? {};
  return base === '' ? undefined : `${base}${end}`;
}

/** Turns `raft.TS` into `raft.ts`. */
export function withLowerExtension(name: string): string {
  return name.replace(/\.(m?ts|json|go)$/i, (extension) => extension.toLowerCase());
}

/**
 * Keys a student's files by the names that their code imports. A name has several paths if it is ambiguous.
 *
 * @param files paths, keyed by their names in the export.
 * @param entries the entry files of the labs.
 */
export function ownNames(
  files: ReadonlyMap<string, readonly string[]>,
  entries: ReadonlySet<string>,
): Map<string, string[]> {
  const names = new Map<string, string[]>();
  const isRenamed = files.keys().some((name) => earlierName(name) !== undefined);
  const wanted = isRenamed ? importedNames([...files.values()].flat()) : new Set<string>();
  for (const [name, paths] of files) {
    const before = earlierName(name);
    // Go imports packages, not files. But the course's files are recognized by their names.
    const isKnown =
      before !== undefined &&
      (entries.has(before.toLowerCase()) || wanted.has(before) || LANGUAGE_FILES.skeleton.test(before));
    const isOwn = before === undefined || wanted.has(name) || !isKnown;
    const own = isOwn ? name : before;
    names.getOrInsert(own, []).push(...paths);
  }
  return names;
}

const IMPORT = /(?:\bfrom|\bimport)\s*\(?\s*(['"])\.\/([^'"\n]+)\1/g;
const IMPORT_FROM_ANYWHERE = /(?:\bfrom|\bimport)\s*\(?\s*(['"])(\.\.?\/[^'"\n]+)\1/g;
/** Larger files are refused anyway. */
const MAX_BYTES = 1 << 20;

/** Lists the sibling files that these sources import. */
function importedNames(paths: readonly string[], pattern = IMPORT): Set<string> {
  const names = new Set<string>();
  for (const path of paths) {
    if (!/\.m?ts$/i.test(path) || (statSync(path, { throwIfNoEntry: false })?.size ?? Infinity) > MAX_BYTES)
      continue;
    for (const [, , name = ''] of decodeLossy(readFileSync(path)).matchAll(pattern)) {
      names.add(name);
      names.add(name.replace(/\.js$/, '.ts'));
      names.add(`${name}.ts`);
    }
  }
  return names;
}

/**
 * Finds the files that a source file imports from its folder, directly or not, keyed by relative path.
 *
 * @param followsParents also follows `../`. For a student's file, that may lead to a classmate's.
 */
export function importsOf(path: string, { followsParents = false } = {}): Map<string, string> {
  const folder = dirname(path);
  const found = new Map<string, string>();
  const queue = [path];
  // The loop also visits the files that it adds.
  for (const file of queue) {
    for (const name of importedNames([file], followsParents ? IMPORT_FROM_ANYWHERE : IMPORT)) {
      const imported = join(dirname(file), name);
      const isFile = /\.(m?ts|json)$/.test(name) && statSync(imported, { throwIfNoEntry: false })?.isFile();
      if (isFile !== true || queue.includes(imported)) continue;
      queue.push(imported);
      found.set(relative(folder, imported), imported);
    }
  }
  return found;
}
