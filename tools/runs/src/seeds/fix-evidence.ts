/** How one test has fared on new seeds, with the code that failed and with the current code. */
export interface Comparison {
  readonly oldRuns: number;
  readonly oldFailures: number;
  /** None of these had the failure. */
  readonly newRuns: number;
}

/** The {@link chanceOfLuck} at which a check ends early. */
export const EARLY_STOP_CHANCE = 0.0001;
/** The chance that is small enough when the time is up. */
const ENOUGH = 0.02;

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

/** True if luck is too unlikely a reason for the new code's passes. */
export function looksFixed(tests: readonly Comparison[]): boolean {
  return chanceOfLuck(tests) <= ENOUGH;
}

/** Returns the fewest new runs with which code {@link looksFixed}, if the old code failed one of its runs. */
export function runsToLookFixed(oldRuns: number): number {
  return Math.ceil(oldRuns * (1 / ENOUGH - 1));
}
