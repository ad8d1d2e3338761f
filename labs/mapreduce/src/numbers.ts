/* The limits of this lab's tests. All times are virtual. */

/** The worker timeout that the suite sets in `Job.workerTimeoutMs`. */
export const WORKER_TIMEOUT_MS = 1_000;

/** The extra time that a job may take when nothing fails. */
export const SLACK_MS = 3_000;

/** The extra time that a job may take for each machine that crashes or stops responding. */
export const PER_FAILURE_MS = 4_000;

/** How long a worker may take to learn that the job is over. */
export const EXIT_MS = 5_000;

/** The split size in most tests, which is a handful of lines. */
export const SPLIT_BYTES = 600;
