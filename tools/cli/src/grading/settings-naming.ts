import { GradingError, readGradingConfig } from '@lockstep/grader';
import { filesIn, foldersOf } from '@lockstep/grader/terms';
import { join } from 'node:path';

/** True if a file has valid settings that name this folder of results. */
export function namesResults(file: string, results: string): boolean {
  try {
    return foldersOf(readGradingConfig(file)).includes(results);
  } catch (error) {
    if (error instanceof GradingError) return false;
    throw error;
  }
}

/** Finds the settings of a folder of results after they were renamed within `folder`. */
export function settingsNaming(results: string, folder: string): string | undefined {
  return filesIn(folder, /\.ya?ml$/i)
    .map((name) => join(folder, name))
    .find((file) => namesResults(file, results));
}
