import { msg, type Text } from '@lockstep/sentences';
import { DEFAULT_SPLIT_BYTES } from '@lockstep/api';
import { JobRefusedError } from './job-spec.ts';

/** The largest job and the largest generated text. An output's name has five digits, which bounds the reduce tasks. */
export const MR_LIMITS = {
  mapTasks: 1_000_000,
  reduceTasks: 100_000,
  workers: 1_000,
  words: 10_000_000,
} as const;

const ADVICE: Readonly<Record<keyof typeof MR_LIMITS, (limit: number) => Text>> = {
  mapTasks: (limit) => msg`A job can have at most ${limit} map tasks. Use a larger --split, or fewer files.`,
  reduceTasks: (limit) => msg`--reduce can be at most ${limit}.`,
  workers: (limit) => msg`--workers can be at most ${limit}.`,
  words: (limit) => msg`--words can be at most ${limit}.`,
};

/** Returns the number of map tasks for a file of this size. */
export function countMapTasks(bytes: number, splitBytes: number = DEFAULT_SPLIT_BYTES): number {
  return Math.ceil(bytes / splitBytes);
}

/** @throws {@link JobRefusedError} if a count is above its limit. */
export function checkLimit(what: keyof typeof MR_LIMITS, count: number): void {
  if (count > MR_LIMITS[what]) throw new JobRefusedError(ADVICE[what](MR_LIMITS[what]));
}
