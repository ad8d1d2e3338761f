/* Up to 1.7.0, results didn't name their settings. */
import { BadGrading, readGradingConfig } from '@lockstep/grader';
import { foldersOf } from '@lockstep/grader/terms';
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';

/** Finds the settings of a folder of results. A file in a usual place counts if it names that folder. */
export function findSettings(folder: string): string | undefined {
  return [resolve(folder, '../../grading.yaml'), 'grading.yaml'].filter(existsSync).find((file) => {
    try {
      return foldersOf(readGradingConfig(file)).includes(folder);
    } catch (error) {
      if (error instanceof BadGrading) return false;
      throw error;
    }
  });
}
