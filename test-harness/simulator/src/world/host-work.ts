/**
 * The work that code under test has made the harness do, in steps. A loop that prints or sends takes few steps of its
 * own, so the runner's step counter reads this too. Nothing else may depend on it.
 */
export const hostWork = { steps: 0 };

/**
 * What each kind of work costs. Every cost is below the cycles that the work takes. Otherwise a fast machine could
 * finish an event that exceeds the budget, before the runner suspects it.
 */
export const WORK_STEPS = {
  /** Any call of a `Host` or a device. */
  call: 4,
  /** A printed line, and each value that `console` formats for it. */
  line: 200,
  printedValue: 150,
  /** A message or a disk operation. Each of its bytes is one more step. */
  operation: 5000,
  timer: 50,
  /** Each object that `structuredClone` copies, and each value in it. */
  clonedObject: 200,
  clonedValue: 20,
  /** An error with its stack trace: one that the code catches, or a call that the harness rejects. */
  error: 10_000,
} as const;
