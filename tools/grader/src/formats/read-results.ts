import { SizeLimitError } from '@lockstep/files';
import { readJson, RESULTS_LIMIT } from '@lockstep/runs';
import { parseResults } from '../migrations/results.ts';
import { timesSchema, type Results, type Times } from './results.ts';

/** Reads a results file with any name. Returns `undefined` if it's missing or bad. Throws {@link SizeLimitError}. */
export function readResults(file: string): Results | undefined {
  return readValid(file, parseResults);
}

/** Does the same for a `times.json`. */
export function readTimes(file: string): Times | undefined {
  return readValid(file, (data) => timesSchema.parse(data));
}

function readValid<T>(file: string, parse: (data: unknown) => T): T | undefined {
  try {
    return parse(readJson(file, RESULTS_LIMIT));
  } catch (error) {
    if (error instanceof SizeLimitError) throw error;
    return undefined;
  }
}
