/** How one test has fared on new seeds, with the code that failed and with the current code. */
export interface Comparison {
  readonly oldRuns: number;
  readonly oldFailures: number;
  /** None of these had the failure. */
  readonly newRuns: number;
}

/** The {@link chanceOfLuck} at which a check ends early. */
export const CLEAR = 0.0001;
/** The chance that is small enough when the time is up. */
export const ENOUGH = 0.02;

/**
 * Returns the chance that all failures would fall on the old code's runs, if the edit had fixed nothing. That is the
 * exact conditional test for two rates.
 */
export function chanceOfLuck(tests: readonly Comparison[]): number {
  return tests.reduce(
    (chance, { oldRuns, oldFailures, newRuns }) => chance * (oldRuns / (oldRuns + newRuns)) ** oldFailures,
    1,
  );
}
