import { FIRST_RELEASES, RELEASED_SEARCHES, SEARCHES_6D09C285 } from './first-releases.ts';
import RELEASE_663D50AF from './release-1.0.0.json';
import RELEASE_56DDA278 from './release-1.1.0.json';
import RELEASE_5D3E282A from './release-1.2.0.json';
import RELEASE_6AB7C56D from './release-1.3.0.json';
import RELEASE_AD442E77 from './release-1.4.0.json';
import RELEASE_36863EB7 from './release-1.5.0.json';
import RELEASE_F9BF7F42 from './release-1.6.0.json';
import RELEASE_DC8A5375 from './release-1.7.0.json';
import RELEASE_758FE48D from './release-1.8.0.json';
import TESTS_6D09C285 from './tests-6d09c285.json';

/*
 * A class that was graded with an earlier release keeps that release's tests, points and stored runs. Add each release
 * here before you change the simulator, a suite or a reference. `--fresh` repeats all runs with the current version.
 */

/** One lab in a released version. */
export interface ReleasedLab {
  /** The keys of its stored runs. If absent, the runs are repeated. */
  readonly runs?: {
    /** The release's `runIdentity` without private suites. */
    readonly identity: string;
    /** The hash of the reference's sources. */
    readonly reference: string;
  };
  /** The tests that the release graded by default. */
  readonly tests: readonly string[];
}

/** The labs of a released version. */
export type Release = Readonly<Record<string, ReleasedLab>>;

export { RELEASED_SEARCHES };

/** Each test's points, followed by the names of its situations. */
type Scoring = Readonly<Record<string, readonly (number | string)[]>>;

/** What `npm run release` records about one lab. */
interface LabRecord extends ReleasedLab {
  readonly searched: readonly string[];
  readonly scoring: Scoring;
}

/** The fifth release and all later ones. The first five all have the version 1.0.0. */
const RECORDS: readonly Readonly<Record<string, LabRecord>>[] = [
  RELEASE_663D50AF,
  RELEASE_56DDA278,
  RELEASE_5D3E282A,
  RELEASE_6AB7C56D,
  RELEASE_AD442E77,
  RELEASE_36863EB7,
  RELEASE_F9BF7F42,
  RELEASE_DC8A5375,
  RELEASE_758FE48D,
];

/** All released versions, oldest first. */
export const RELEASES: readonly Release[] = [...FIRST_RELEASES, ...RECORDS];

/** The number that this version will have when it is released. */
export const CURRENT_RELEASE = RELEASES.length + 1;

/** Returns a release's version. After 1.0.0, each release has had the next minor number. */
export function versionOf(release: number): string {
  return `1.${Math.max(0, release - FIRST_RELEASES.length - 1)}.0`;
}

/** Returns the last release that has this version. */
export function releaseNamed(version: string): number | undefined {
  return Array.from({ length: CURRENT_RELEASE }, (_, i) => i + 1).findLast(
    (one) => versionOf(one) === version,
  );
}

function recordsOf(release: number): LabRecord[] | undefined {
  const record = RECORDS[release - FIRST_RELEASES.length - 1];
  return record && Object.values(record);
}

/**
 * The tests that a search uses for a class that was first graded with this release. Adding tests would change every
 * search, so the same code could get different points.
 */
export function searchesOf(release: number): readonly string[] {
  if (release <= 3) return RELEASED_SEARCHES;
  return recordsOf(release)?.flatMap(({ searched }) => searched) ?? SEARCHES_6D09C285;
}

/** How a release scored one test. */
export interface ReleasedTest {
  readonly points: number;
  /** The names of the situations that its runs had to reach. */
  readonly situations: readonly string[];
  /** Its place in the order of all tests. */
  readonly position: number;
}

/** Every test of the first four releases, including replaced ones. None of them changed a test's points. */
export const RELEASED_TESTS: ReadonlyMap<string, ReleasedTest> = testsIn([TESTS_6D09C285]);

/** How a release scored its tests, including replaced ones. */
export function scoringOf(release: number): ReadonlyMap<string, ReleasedTest> {
  const records = recordsOf(release);
  return records === undefined ? RELEASED_TESTS : testsIn(records.map(({ scoring }) => scoring));
}

/** The tests that were current when {@link scoringOf} was recorded. */
export function scoredTestsOf(release: number, lab: string): readonly string[] {
  return RELEASES[Math.max(release, FIRST_RELEASES.length) - 1]?.[lab]?.tests ?? [];
}

function testsIn(tables: readonly Scoring[]): Map<string, ReleasedTest> {
  return new Map(
    tables
      .flatMap((table) => Object.entries(table))
      .map(([id, [points, ...situations]], position) => [
        id,
        { points: Number(points), situations: situations.map(String), position },
      ]),
  );
}
