/* The short form in which we keep the tests and points of our own releases. */
import type { Catalogue, Points } from '../formats/terms.ts';

/** The tests of each part, as in `{ A: 'basic:3 rivals:0' }`. */
type Parts = Readonly<Record<string, string | undefined>>;

/** The lists of a lab's catalogue, without the lab's name in the ids. */
export interface ListedTests {
  readonly tests: Parts;
  readonly goSuites: readonly Parts[];
  readonly searched: string;
}

/** Shortens the lists of a catalogue. */
export function listTests({ tests = {}, goSuites = [], searched = [] }: Catalogue): ListedTests {
  return {
    tests: partsOf(tests),
    goSuites: goSuites.map(partsOf),
    searched: searched.map((id) => id.split('/')[2]).join(' '),
  };
}

/** The reverse of {@link listTests}. */
export function testsIn(
  lab: string,
  listed: ListedTests,
): { tests: Points; goSuites: Points[]; searched: string[] } {
  return {
    tests: pointsIn(lab, listed.tests),
    goSuites: listed.goSuites.map((parts) => pointsIn(lab, parts)),
    searched: (listed.searched.match(/\S+/g) ?? []).map((name) => `${lab}/search/${name}`),
  };
}

function partsOf(points: Points): Parts {
  const parts = new Map<string, string[]>();
  for (const [id, worth] of Object.entries(points)) {
    const [, part = '', name] = id.split('/');
    parts.getOrInsert(part, []).push(`${name}:${worth}`);
  }
  return Object.fromEntries(parts.entries().map(([part, tests]) => [part, tests.join(' ')]));
}

function pointsIn(lab: string, parts: Parts): Points {
  const points: Record<string, number> = {};
  for (const [part, tests = ''] of Object.entries(parts)) {
    for (const test of tests.split(' ')) {
      const [name, worth] = test.split(':');
      points[`${lab}/${part}/${name}`] = Number(worth);
    }
  }
  return points;
}
