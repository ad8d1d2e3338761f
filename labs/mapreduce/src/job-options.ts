/* The jobs that a test can post, and what it expects of them. */
import type { Job } from '@lockstep/api';
import type { JobSpec } from './job-board.ts';
import type { Input, SequentialResult } from './sequential.ts';

/** A test's job. Anything that most tests don't care about has a default. */
export type JobOptions = Omit<JobSpec, 'job'> & {
  readonly inputs: readonly Input[];
  readonly job?: Partial<Job>;
  /** If true, the job doesn't set a split size or a worker timeout, so the implementation's defaults apply. */
  readonly usesDefaults?: boolean;
  /** Selects the bad records and keys, which the job should skip. */
  readonly isBad?: (record: string) => boolean;
};

/** The default job. Each of its three map tasks takes 200 ms, so that a fault can hit one. */
export const SMALL_JOB: JobOptions = {
  app: 'word-count',
  inputs: ['to be', 'or not', 'to be'].map((words, i) => ({
    path: `in/${i}`,
    text: `${2 * i} ${words}\n${2 * i + 1} that is the question\n`,
  })),
  recordMs: 100,
  job: { reduceTasks: 2 },
};

/** The expected result of a job. */
export interface ExpectedResult extends SequentialResult {
  /** The total time of its map calls and of its reduce calls, in ms. */
  readonly mapMs: number;
  readonly reduceMs: number;
}

/**
 * Returns the output folder of a run's `job`th job. Some of the names contain dots, spaces or `part-`, to catch code
 * that parses paths carelessly.
 */
export function outputFolder(job: number): string {
  return [`out-${job}`, `results/v1.2/part-${job}`, `my output (${job}) été+${job}`][job % 3] ?? '';
}
