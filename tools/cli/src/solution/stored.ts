/* A lab's worked solution is a chain of unified diffs, `steps/STEP.diff`, that begins at its starter. */
import type { Files } from '@lockstep/site/formats';
import { applyPatch, createTwoFilesPatch, FILE_HEADERS_ONLY, parsePatch } from 'diff';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';

/** The code before and after one step. */
export interface WorkedStep {
  readonly id: string;
  readonly before: Files;
  readonly after: Files;
}

const NO_FILE = '/dev/null';

/** Orders the numbers of steps: 0.2, 1, 8a, 8b, 10. */
export function compareSteps(a: string, b: string): number {
  return a.localeCompare(b, 'en', { numeric: true });
}

/** Returns the path of a step's diff. */
export function diffPath(labFolder: string, step: string): string {
  return join(labFolder, 'steps', `${step}.diff`);
}

/** Lists the steps whose solution this edition has, in order. */
export function storedSteps(labFolder: string): string[] {
  const folder = join(labFolder, 'steps');
  const names = existsSync(folder) ? readdirSync(folder) : [];
  return names.flatMap((name) => /^(\w.*)\.diff$/.exec(name)?.[1] ?? []).sort(compareSteps);
}

/**
 * Reads a lab's worked solution.
 *
 * @throws if a diff doesn't apply.
 */
export function readSolution(labFolder: string): WorkedStep[] {
  const steps: WorkedStep[] = [];
  for (const id of storedSteps(labFolder)) {
    const before = steps.at(-1)?.after ?? readFiles(join(labFolder, 'starter'));
    const path = diffPath(labFolder, id);
    const after = applyDiff(before, readText(path));
    if (after === undefined) throw new Error(`${path} doesn't apply to the code before that step`);
    steps.push({ id, before, after });
  }
  return steps;
}

/** Reads all files in a folder and its subfolders. */
export function readFiles(folder: string): Files {
  const paths = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((item) => item.isFile())
    .map((item) => relative(folder, join(item.parentPath, item.name)).split(sep).join('/'))
    .sort();
  return Object.fromEntries(paths.map((path) => [path, readText(join(folder, path))]));
}

function readText(path: string): string {
  return readFileSync(path, 'utf8')
    .replace(/^\uFEFF/, '')
    .replaceAll('\r\n', '\n');
}

/** Returns the unified diff between two versions of a folder. It's empty if they're equal. */
export function diffOf(before: Files, after: Files): string {
  return Object.keys({ ...before, ...after })
    .sort()
    .filter((path) => before[path] !== after[path])
    .map((path) =>
      createTwoFilesPatch(
        path in before ? `a/${path}` : NO_FILE,
        path in after ? `b/${path}` : NO_FILE,
        before[path] ?? '',
        after[path] ?? '',
        undefined,
        undefined,
        { context: 3, headerOptions: FILE_HEADERS_ONLY },
      ),
    )
    .join('');
}

/** Applies a result of {@link diffOf}. Returns `undefined` if it doesn't fit. */
export function applyDiff(before: Files, diff: string): Files | undefined {
  const after = { ...before };
  for (const patch of diff.trim() === '' ? [] : parsePatch(diff)) {
    const isDeleted = patch.newFileName === NO_FILE;
    const path = (isDeleted ? patch.oldFileName : patch.newFileName)?.slice('a/'.length);
    if (path === undefined) return undefined;
    const text = applyPatch(before[path] ?? '', patch);
    if (text === false) return undefined;
    if (isDeleted) delete after[path];
    else after[path] = text;
  }
  return after;
}
