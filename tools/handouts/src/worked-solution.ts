import { applyPatch, createTwoFilesPatch, FILE_HEADERS_ONLY, parsePatch } from 'diff';
import type { Files } from './files.ts';

/** A lab's worked solution: a chain of unified diffs that begins at the English starter. */
export interface WorkedSolution {
  readonly starter: Files;
  readonly steps: readonly { readonly id: string; readonly diff: string }[];
}

/** The code before and after one step. */
export interface WorkedStep {
  readonly id: string;
  readonly before: Files;
  readonly after: Files;
}

const NO_FILE = '/dev/null';

/**
 * Returns the code of each step.
 *
 * @throws if a diff doesn't apply.
 */
export function workedSteps({ starter, steps }: WorkedSolution): WorkedStep[] {
  const worked: WorkedStep[] = [];
  for (const { id, diff } of steps) {
    const before = worked.at(-1)?.after ?? starter;
    const after = applyDiff(before, diff);
    if (after === undefined) throw new Error(`steps/${id}.diff doesn't apply to the code before that step`);
    worked.push({ id, before, after });
  }
  return worked;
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

/** Lists the files that a result of {@link diffOf} adds or changes. */
export function changedFiles(diff: string): string[] {
  const names = diff.trim() === '' ? [] : parsePatch(diff).flatMap(({ newFileName }) => newFileName ?? []);
  return names.filter((name) => name !== NO_FILE).map((name) => name.slice('b/'.length));
}

/** Applies a result of {@link diffOf}. Returns `undefined` if it doesn't fit. */
function applyDiff(before: Files, diff: string): Files | undefined {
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
