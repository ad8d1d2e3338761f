import { listSuites } from '@lockstep/runs';
import { GradingError } from '../formats/grading-error.ts';

/** Expands files and folders into absolute paths of suite files, in a stable order. */
export function suiteFiles(paths: readonly string[], folder: string): string[] {
  return listSuites(paths, folder, GradingError);
}
