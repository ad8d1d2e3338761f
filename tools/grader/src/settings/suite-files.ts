import { listSuites } from '@lockstep/runs';
import { BadGrading } from '../formats/bad-grading.ts';

/** Expands files and folders into absolute paths of suite files, in a stable order. */
export function suiteFiles(paths: readonly string[], folder: string): string[] {
  return listSuites(paths, folder, BadGrading);
}
