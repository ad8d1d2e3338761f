import type { LabInfo, Language } from '@lockstep/test-harness/runner';
import type { Results } from '../results.ts';

/**
 * The version of the rules by which Go is graded. Go's stored runs don't outlast a release, so a regrade applies the
 * current rules. Raise this when a verdict changes, and list the change in CHANGELOG.md.
 */
export const DIALECT_RULES = 3;

/** True if a regrade may change points, although neither the code nor the settings have changed. */
export function hasEarlierRules(results: Results | undefined): boolean {
  const labs = results?.submissions.flatMap((row) => row.labs) ?? [];
  return labs.some(({ dialect, rules }) => dialect !== undefined && rules !== DIALECT_RULES);
}

/** Up to this release, Go had no part A of `kv`, and the other parts shared its points. */
const LAST_RELEASE_WITHOUT_KVSRV = 5;

/** Returns the language with the tests that it had in a class's release, unless the teacher wants only newer ones. */
export function languageAsReleased(language: Language, { parts }: LabInfo, release: number): Language {
  if (release > LAST_RELEASE_WITHOUT_KVSRV || parts.every(({ id }) => id === 'A')) return language;
  const why = 'This class was first graded before Lockstep could test kvsrv.';
  return {
    ...language,
    whySkipped: (test, dialect) => (test.startsWith('kv/A/') ? why : language.whySkipped(test, dialect)),
  };
}
