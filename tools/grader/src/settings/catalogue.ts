/* Records a lab's tests as a catalogue, and gives today's lab the tests and points of a recorded one. */
import { msg, type Text } from '@lockstep/sentences';
import { partOfTest, testsOf } from '@lockstep/runs';
import type { LabInfo, Language, PartInfo, TestInfo } from '@lockstep/test-harness/runner';
import { matchesPattern } from '../formats/patterns.ts';
import type { Catalogue, Points } from '../formats/terms.ts';

/** Takes the place of a recorded test that no longer exists. It has that test's points, but can't run. */
interface MissingTest extends TestInfo {
  readonly isMissing: true;
}

/** True if a test was recorded, but no longer exists. */
export function isMissing(test: TestInfo): boolean {
  return 'isMissing' in test;
}

/** Tells the teacher which tests stop the grading. */
export function describeMissing({ title }: LabInfo, ids: readonly string[]): Text {
  return msg`${title}: these tests were published or graded, but no longer exist: ${ids.join(', ')}. List them
        under "drop" or "award", or move to this version's tests with "testsFrom".`;
}

/** Fills in the lists that a catalogue lacks with today's. */
export function completeCatalogue(catalogue: Catalogue, lab: LabInfo, language: Language): Catalogue {
  const extra = language.extraPartOf?.(lab)?.part;
  const suites = [...(language.suitesOf?.(lab) ?? []), ...(extra ? [[extra]] : [])].map(pointsIn);
  // Most of MIT's years share their suite with another one.
  const distinct = new Map(suites.map((suite) => [JSON.stringify(suite), suite]));
  return {
    ...catalogue,
    tests: catalogue.tests ?? pointsIn(lab.parts),
    goSuites: catalogue.goSuites ?? [...distinct.values()],
    searched: catalogue.searched ?? (lab.searched ?? []).map(({ id }) => id),
  };
}

function pointsIn(parts: readonly PartInfo[]): Points {
  return Object.fromEntries(parts.flatMap(({ tests }) => tests).map(({ id, points }) => [id, points]));
}

/** Gives a lab the recorded points and search. Tests that the catalogue lacks stay, after the others of their part. */
export function labAsRecorded(lab: LabInfo, { tests, searched }: Catalogue): LabInfo {
  return {
    ...lab,
    ...(tests && { parts: withRecorded(lab.parts, tests) }),
    ...(searched && lab.searched && { searched: lab.searched.filter(({ id }) => searched.includes(id)) }),
  };
}

/** Lists the recorded scenarios of the search that no longer exist. A course's lab has only those of its parts. */
export function missingScenarios({ course, searched = [] }: LabInfo, catalogue: Catalogue): TestInfo[] {
  const recorded = course === undefined ? (catalogue.searched ?? []) : [];
  return recorded.filter((id) => !searched.some((test) => test.id === id)).map(missingTest);
}

/** Returns one of Go's suites as it was recorded, plus the newer tests that the patterns under `tests` ask for. */
export function suiteAsRecorded(
  parts: readonly PartInfo[],
  catalogue: Catalogue,
  patterns: readonly string[],
): readonly PartInfo[] {
  const ids = Object.keys(pointsIn(parts));
  const shared = (suite: Points): number => ids.filter((id) => id in suite).length;
  const [recorded] = (catalogue.goSuites ?? []).toSorted((a, b) => shared(b) - shared(a));
  if (recorded === undefined || shared(recorded) === 0) return parts;
  const counts = ({ id }: TestInfo): boolean => id in recorded || isAskedFor(id, catalogue, patterns);
  return withRecorded(parts, recorded).map((part) => ({ ...part, tests: part.tests.filter(counts) }));
}

/** Lists the lab's tests that are newer than the catalogue, and that the patterns under `tests` don't ask for. */
export function newerTests(lab: LabInfo, catalogue: Catalogue, patterns: readonly string[]): string[] {
  const { tests } = catalogue;
  if (tests === undefined) return [];
  return testsOf(lab)
    .map(({ id }) => id)
    .filter((id) => !(id in tests) && !isAskedFor(id, catalogue, patterns));
}

/** If a pattern matches no recorded test, the teacher must mean the newer ones. */
function isAskedFor(
  id: string,
  { tests = {}, goSuites = [] }: Catalogue,
  patterns: readonly string[],
): boolean {
  const recorded = [tests, ...goSuites].flatMap((suite) => Object.keys(suite));
  return patterns.some(
    (pattern) =>
      pattern === id ||
      (matchesPattern(id, pattern) && !recorded.some((one) => matchesPattern(one, pattern))),
  );
}

/** The recorded order counts too, because it decides which test pays for an exceeded cost bound. */
function withRecorded(parts: readonly PartInfo[], points: Points): PartInfo[] {
  const today = new Map(parts.flatMap(({ tests }) => tests).map((test) => [test.id, test]));
  const recorded = Object.entries(points).map(([id, worth]) => ({
    ...(today.get(id) ?? missingTest(id)),
    points: worth,
  }));
  const letters = new Set([
    ...parts.map(({ id }) => id),
    ...recorded.filter(isMissing).map(({ id }) => partOfTest(id)),
  ]);
  return [...letters].map((letter) => {
    const part = parts.find(({ id }) => id === letter) ?? { id: letter, title: letter, tests: [] };
    const isOwn = (test: TestInfo): boolean =>
      isMissing(test) ? partOfTest(test.id) === letter : part.tests.some(({ id }) => id === test.id);
    return { ...part, tests: [...recorded.filter(isOwn), ...part.tests.filter(({ id }) => !(id in points))] };
  });
}

function missingTest(id: string): MissingTest {
  const about = 'This test no longer exists.';
  return { id, title: id, about, points: 0, servers: 0, course: [], situations: {}, isMissing: true };
}
