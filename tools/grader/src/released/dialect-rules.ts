import type { Results } from '../results.ts';

/**
 * The version of the rules by which Go is graded. Go's stored runs don't outlast a release, so a regrade applies the
 * current rules. Raise this when a verdict changes, and list the change in CHANGELOG.md.
 */
export const DIALECT_RULES = 2;

/** True if a regrade may change points, although neither the code nor the settings have changed. */
export function hasEarlierRules(results: Results | undefined): boolean {
  const labs = results?.submissions.flatMap((row) => row.labs) ?? [];
  return labs.some(({ dialect, rules }) => dialect !== undefined && rules !== DIALECT_RULES);
}
