import { testsOf } from '@lockstep/runs';
import {
  reclaimPoints,
  RELEASES,
  replacedTestsMatching,
  restoreTests,
  scoredTestsOf,
  scoringOf,
  searchesOf,
  successorsOf,
  type ReleasedTest,
} from '@lockstep/runs/released';
import type { LabInfo, TestInfo } from '@lockstep/test-harness/runner';
import { fitsPattern, patternsOf } from '../formats/patterns.ts';
import type { LabConfig } from '../formats/schema.ts';
import { costsAsReleased } from './former-costs.ts';

/** How the tests of one class differ from the current ones. */
export interface ClassTests {
  /** Tests added after the class was first graded. They count only if the teacher lists them. */
  readonly later: readonly string[];
  /** Replaced tests that the settings mention, and whose points come from the tests that replaced them. */
  readonly restored: readonly string[];
  /** Tests that aren't graded although a pattern matches them, because it also matches a test that they replaced. */
  readonly displaced: readonly string[];
  /** Returns the lab with the class's replaced tests, points and search. The lab may include private suites. */
  apply(lab: LabInfo): LabInfo;
}

/** Up to and including this release, a pattern matched replaced tests only if it matched no current test. */
const LAST_RELEASE_WITH_NARROW_PATTERNS = 3;

/** In this release, a pattern matched all replaced tests, and they took their points from the current ones. */
const RELEASE_WITH_WIDE_PATTERNS = 4;

/** Up to this release, a pattern that matched none of a class's tests selected its matches in every later version. */
const LAST_RELEASE_WITH_GROWING_PATTERNS = 5;

/**
 * Decides which replaced and which newer tests count for a class.
 *
 * @param release the number of the release that first graded the class.
 * @param namedTests the test ids that the overrides and the expected scores mention.
 */
export function classTests(
  current: LabInfo,
  config: LabConfig,
  release: number,
  namedTests: readonly string[],
): ClassTests {
  const patterns = config.tests ?? ['*'];
  // A course's lab already has the tests of its release, with the teacher's points.
  const knownThen =
    current.course?.release === release ? undefined : RELEASES[release - 1]?.[current.id]?.tests;
  const then = (one: LabInfo): LabInfo => (knownThen === undefined ? one : asReleased(one, release));
  const lab = then(current);
  const { replaced = [] } = lab;
  // Every test that a later release added counts as new for an older class, even if it has been replaced since.
  const since = knownThen === undefined ? [] : RELEASES.slice(release - 1);
  const released = since.flatMap((labs) => labs[lab.id]?.tests ?? []);
  const { selected, displaced } = select(lab, release > RELEASE_WITH_WIDE_PATTERNS ? patterns : []);
  const kept = replaced.filter(
    (test) => patterns.includes(test.id) || released.includes(test.id) || selected.includes(test),
  );
  const ids = new Set(namedTests.map((id) => id.toLowerCase()));
  const mentioned = mentionedByPatterns(lab, config, release);
  const restored = replaced
    .filter((test) => !kept.includes(test) && (mentioned.includes(test) || ids.has(test.id.toLowerCase())))
    .filter(({ id }) => patterns.some((pattern) => fitsPattern(id, pattern)));
  const isPayer = ({ id }: TestInfo): boolean => knownThen?.includes(id) !== false;
  const apply = (one: LabInfo): LabInfo =>
    reclaimPoints(restoreTests(then(one), [...kept, ...restored]), restored, isPayer);
  const restoredIds = restored.map(({ id }) => id);
  const all = testsOf(apply(current)).map(({ id }) => id);
  const asked = [...restored, ...selected].map(({ id }) => id);
  const known = [...since.map((labs) => labs[lab.id]?.tests ?? []), all];
  const later = laterTests(all, patterns, known, release).filter((id) => !asked.includes(id));
  return { later, restored: restoredIds, displaced, apply };
}

/** Undoes what has changed since a release, except that new tests stay in the lab. */
function asReleased(lab: LabInfo, release: number): LabInfo {
  const lastTests = scoredTestsOf(release, lab.id);
  const scoring = scoringOf(release);
  // A later test that the teacher has listed keeps the points that it first had.
  const scorings = RELEASES.slice(release - 1).map((_, i) => scoringOf(release + i));
  const firstScoring = (id: string): ReleasedTest | undefined => scorings.find((one) => one.has(id))?.get(id);
  const position = ({ id }: TestInfo): number => scoring.get(id)?.position ?? scoring.size;
  const undo = (tests: readonly TestInfo[]): TestInfo[] =>
    tests
      .map((test) => testAsReleased(test, firstScoring(test.id)))
      .sort((a, b) => position(a) - position(b));
  const replacedSince = (lab.replaced ?? []).filter(({ id }) => lastTests.includes(id));
  const { parts, replaced = [] } = restoreTests(lab, replacedSince);
  const searched = lab.searched?.filter(({ id }) => searchesOf(release).includes(id)) ?? [];
  return {
    ...lab,
    parts: parts.map((part) => ({ ...part, tests: undo(part.tests) })),
    replaced: undo(replaced),
    ...costsAsReleased(lab, release),
    ...(searched.length === 0 ? {} : { searched }),
  };
}

/** Stored runs can't have reached a situation that was added later, so such a situation isn't required. */
function testAsReleased(test: TestInfo, then: ReleasedTest | undefined): TestInfo {
  if (then === undefined) return test;
  const situations = Object.entries(test.situations).filter(([name]) => then.situations.includes(name));
  return { ...test, points: then.points, situations: Object.fromEntries(situations) };
}

/**
 * Finds the replaced tests that the patterns under `tests` select. They are graded in place of their replacements, so
 * that a configuration keeps the tests and the total that it had when it was written.
 */
function select(lab: LabInfo, patterns: readonly string[]): { selected: TestInfo[]; displaced: string[] } {
  const byPattern = patterns.map((pattern) => {
    const tests = matchedBy(lab, pattern);
    return { pattern, tests, successors: tests.flatMap((test) => successorsOf(lab, test)) };
  });
  const isDisplaced = (test: TestInfo): boolean => {
    const fitting = byPattern.filter(({ pattern }) => fitsPattern(test.id, pattern));
    return fitting.length > 0 && fitting.every(({ successors }) => successors.includes(test));
  };
  return {
    selected: byPattern.flatMap(({ tests }) => tests).filter((test) => !isDisplaced(test)),
    displaced: testsOf(lab)
      .filter(isDisplaced)
      .map(({ id }) => id),
  };
}

/** Tests that eecf59b6 had already replaced match only if no other test does. */
function matchedBy(lab: LabInfo, pattern: string): TestInfo[] {
  const matches = (id: string): boolean => fitsPattern(id, pattern);
  const graded = RELEASES.slice(LAST_RELEASE_WITH_NARROW_PATTERNS - 1).flatMap(
    (labs) => labs[lab.id]?.tests ?? [],
  );
  const isAlone = ![...graded, ...testsOf(lab).map(({ id }) => id)].some(matches);
  return replacedTestsMatching(lab, matches).filter(({ id }) => isAlone || graded.includes(id));
}

/** The replaced tests that get their points back because a pattern in the settings matches them. */
function mentionedByPatterns(lab: LabInfo, config: LabConfig, release: number): TestInfo[] {
  const narrow = RELEASES[LAST_RELEASE_WITH_NARROW_PATTERNS - 1]?.[lab.id]?.tests;
  const current =
    (release > RELEASE_WITH_WIDE_PATTERNS ? undefined : narrow) ?? testsOf(lab).map(({ id }) => id);
  return patternsOf(config)
    .filter((one) => release === RELEASE_WITH_WIDE_PATTERNS || !current.some((id) => fitsPattern(id, one)))
    .flatMap((one) => replacedTestsMatching(lab, (id) => fitsPattern(id, one)));
}

/**
 * Lists the tests that match a pattern but were added after the class was first graded. If a pattern matches only
 * such tests, the teacher must have meant them, as they were in the first version that had any.
 *
 * @param known the tests of the class's release and of each later version.
 */
function laterTests(
  all: readonly string[],
  patterns: readonly string[],
  known: readonly (readonly string[])[],
  release: number,
): string[] {
  const meant = patterns.flatMap((pattern) => {
    const matches = known.map((ids) => ids.filter((id) => fitsPattern(id, pattern)));
    const first = matches.findIndex((ids) => ids.length > 0);
    const last = first === 0 ? 0 : Math.max(first, LAST_RELEASE_WITH_GROWING_PATTERNS - release);
    return matches.slice(0, last + 1).flat();
  });
  return all.filter((id) => patterns.some((pattern) => fitsPattern(id, pattern)) && !meant.includes(id));
}
