/* The limits of this lab's tests. All times are virtual. */

/** The worker timeout that the suite sets in `Job.workerTimeoutMs`. */
export const WORKER_TIMEOUT_MS = 1_000;

/** The extra time that a job may take when nothing fails. */
export const SLACK_MS = 3_000;

/** The extra time that a job may take for each machine that crashes or stops responding. */
export const PER_FAILURE_MS = 4_000;

/** How long a worker may take to learn that the job is over. */
export const EXIT_MS = 5_000;

/** A worker may buffer this many times its memory limit. */
export const MEMORY_FACTOR = 4;

/** The RPCs that the scale tests allow for each worker in a second, or in a worker timeout if that is shorter. */
export const STEADY_CALLS = 20;

/** The split size in most tests, which is a handful of lines. */
export const SPLIT_BYTES = 600;

/** Extends a time limit in proportion to the worker timeout, if the timeout is longer than usual. */
export function scaleTimeLimit(ms: number, timeoutMs: number): number {
  return Math.ceil(ms * Math.max(1, timeoutMs / WORKER_TIMEOUT_MS));
}

/** Returns how many RPCs the scale tests allow for this many workers in this time, not counting tasks and fetches. */
export function steadyCalls(workers: number, ms: number, timeoutMs: number): number {
  return Math.ceil((STEADY_CALLS * workers * ms) / Math.min(timeoutMs, 1_000));
}

/** The limits on a run of a scale test. They leave room for code that polls ten times a second for an hour. */
export const SCALE_BUDGET = { events: 1_500_000, messages: 400_000, bytes: 200_000_000 };

/** The virtual time limit of a scale test. Each job in the test has its own, earlier deadline. */
export const SCALE_TIME_LIMIT_MS = 500_000_000;
