/* The tests that a solution has passed. They tell a step that an edit broke from one that isn't written yet. */
import { writeWhole } from '@lockstep/files';
import type { Loaded } from '@lockstep/runs';
import { cacheFolderHere } from '@lockstep/test-harness/programs';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { folderId } from './known-failures.ts';

type Solution = Pick<Loaded, 'lab' | 'layers'> & { readonly source: Pick<Loaded['source'], 'path'> };

/** Replaces the list of the tests that a solution has passed. */
export function notePassed(solution: Solution, tests: readonly string[]): void {
  const [file, text] = [fileOf(solution), tests.join('\n')];
  try {
    if (file !== undefined && text !== passedBy(solution).join('\n'))
      writeWhole(file, text, { isScratch: true });
  } catch {
    // Only advice depends on this, so a cache that isn't writable must not fail the command.
  }
}

/** Lists the tests that {@link notePassed} has stored. */
export function passedBy(solution: Solution): string[] {
  const file = fileOf(solution);
  return file !== undefined && existsSync(file) ? readFileSync(file, 'utf8').split('\n') : [];
}

function fileOf({ lab, source: { path }, layers }: Solution): string | undefined {
  if (path === undefined) return undefined;
  const below = Object.values(layers).flatMap((layer) => layer.path ?? layer.lab ?? []);
  const key = createHash('sha256')
    .update([folderId(path), ...below].join('\n'))
    .digest('hex');
  return join(cacheFolderHere(), 'passed', `${lab.id}-${key.slice(0, 16)}`);
}
