/* A lab keeps its worked solution in the files `steps/STEP.diff`. */
import type { WorkedSolution } from '@lockstep/handouts/worked-solution';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { readFiles, readText } from '../system/read-files.ts';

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

/** Reads as much of a lab's worked solution as this edition has. */
export function readSolution(labFolder: string): WorkedSolution {
  return {
    starter: readFiles(join(labFolder, 'starter')),
    steps: storedSteps(labFolder).map((id) => ({ id, diff: readText(diffPath(labFolder, id)) })),
  };
}
