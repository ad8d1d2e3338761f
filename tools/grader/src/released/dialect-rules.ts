import type { LabInfo, Language, PartInfo } from '@lockstep/test-harness/runner';
import type { Results } from '../formats/results.ts';

/**
 * The version of the rules by which Go is graded. Go's stored runs don't outlast a release, so a regrade applies the
 * current rules. Raise this when a verdict or a seed's run changes, and list the change in CHANGELOG.md.
 */
export const DIALECT_RULES = 8;

/** True if a regrade may change points, although neither the code nor the settings have changed. */
export function hasEarlierRules(results: Results | undefined): boolean {
  const labs = results?.submissions.flatMap((row) => row.labs) ?? [];
  return labs.some(({ dialect, rules }) => dialect !== undefined && rules !== DIALECT_RULES);
}

/** Up to this release, Go had no part A of `kv`, and the other parts shared its points. */
const LAST_RELEASE_WITHOUT_KVSRV = 5;
/** Up to this release, Go had neither `kv/A/duplicates` nor the tests in {@link ADDED}. */
const LAST_RELEASE_WITHOUT_WORLDS = 7;

/** The tests that were added to Go's own parts, and the points that each took from others. */
const ADDED: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  'mapreduce/B/job-worlds': { 'mapreduce/B/hung-to-the-end': 1, 'mapreduce/B/worlds': 2 },
  'shardkv/A/change-worlds': { 'shardkv/A/basic': 2, 'shardkv/A/concurrent': 1 },
  'shardkv/B/handover-worlds': { 'shardkv/B/snapshots': 2, 'shardkv/B/unreliable': 2 },
  'shardkv/C/move-worlds': { 'shardkv/C/reconnected': 2, 'shardkv/C/takeovers': 2 },
};

/** Returns a language's own parts as they were in a class's release, but keeps a newer test that `listed` names. */
export function partsAsReleased(
  parts: readonly PartInfo[],
  release: number,
  listed: readonly string[],
): readonly PartInfo[] {
  if (release > LAST_RELEASE_WITHOUT_WORLDS) return parts;
  return parts.map((part) => {
    const added = part.tests.filter(({ id }) => id in ADDED && !listed.includes(id));
    const owed = (id: string): number => added.reduce((sum, one) => sum + (ADDED[one.id]?.[id] ?? 0), 0);
    const kept = part.tests.filter((test) => !added.includes(test));
    return { ...part, tests: kept.map((test) => ({ ...test, points: test.points + owed(test.id) })) };
  });
}

/** Returns the language with the tests that it had in a class's release, unless the teacher wants only newer ones. */
export function languageAsReleased(language: Language, { parts }: LabInfo, release: number): Language {
  const lacksKvsrv = release <= LAST_RELEASE_WITHOUT_KVSRV && parts.some(({ id }) => id !== 'A');
  return {
    ...language,
    whySkipped(test, dialect) {
      if (lacksKvsrv && test.startsWith('kv/A/'))
        return 'This class was first graded before Lockstep could test kvsrv.';
      return release <= LAST_RELEASE_WITHOUT_WORLDS && test === 'kv/A/duplicates'
        ? 'This class was first graded before Go had this test.'
        : language.whySkipped(test, dialect);
    },
  };
}
