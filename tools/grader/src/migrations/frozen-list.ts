/*
 * Up to 1.9.0, no file recorded its catalogue, and stored runs could be found only by the hash of Lockstep's programs.
 * The frozen list has both for 1.6.0 to 1.9.0, which gave each test the same points. It never grows.
 *
 * The upgrade steps of 2.0.0 put `testsFrom: 2.0.0` into settings, also for labs that no file has recorded yet.
 */
import type { Catalogue, Points } from '../formats/terms.ts';
import OF_2_0_0 from './catalogues-of-2.0.0.json';
import LIST from './frozen-list.json';

/** The versions in the list, oldest first. */
export const FROZEN_VERSIONS: readonly string[] = ['1.6.0', '1.7.0', '1.8.0', '1.9.0'];

/** The versions that `testsFrom` can name without a record. */
export const BUILT_IN_VERSIONS: readonly string[] = [...FROZEN_VERSIONS, '2.0.0'];

/** What a version stored a lab's runs under. */
export interface RunKeys {
  /** Its `runIdentity` without hidden suites. */
  readonly identity: string;
  /** The same for Go, without MIT's year and the compiler. */
  readonly goIdentity?: string;
  /** The hash of its reference. */
  readonly reference: string;
}

/** The tests of each part, as in `{ A: 'basic:3 rivals:0' }`. */
type Parts = Readonly<Record<string, string | undefined>>;

interface ListedTests {
  readonly tests: Parts;
  readonly goSuites: readonly Parts[];
  readonly searched: string;
}

/** Its `tests` are those of 1.9.0. */
interface FrozenLab extends ListedTests {
  /** The tests that each version added, as in `'A/rivals B/order'`. */
  readonly added: Readonly<Record<string, string>>;
  readonly runs: Readonly<Record<string, RunKeys>>;
}

const LABS: ReadonlyMap<string, FrozenLab> = new Map(Object.entries(LIST));
const LABS_OF_2_0_0: ReadonlyMap<string, ListedTests> = new Map(Object.entries(OF_2_0_0));

/** Returns a lab's catalogue in one of the frozen versions. A teacher's own lab gets only that version's rules. */
export function frozenCatalogue(lab: string, version: string): Catalogue | undefined {
  const index = FROZEN_VERSIONS.indexOf(version);
  if (index === -1) return undefined;
  const rules = { version, deductions: version !== '1.6.0', unfairSeeds: 'replaced' } as const;
  const frozen = LABS.get(lab);
  if (frozen === undefined) return rules;

  const newer = FROZEN_VERSIONS.slice(index + 1)
    .flatMap((later) => frozen.added[later]?.split(' ') ?? [])
    .map((name) => `${lab}/${name}`);
  const all = testsIn(lab, frozen);
  const tests = Object.entries(all.tests).filter(([id]) => !newer.includes(id));
  return { ...rules, ...all, tests: Object.fromEntries(tests) };
}

/** Like {@link frozenCatalogue}, for any of the {@link BUILT_IN_VERSIONS}. */
export function builtInCatalogue(lab: string, version: string): Catalogue | undefined {
  if (version !== '2.0.0') return frozenCatalogue(lab, version);
  const listed = LABS_OF_2_0_0.get(lab);
  return { version, deductions: true, unfairSeeds: 'replaced', ...(listed && testsIn(lab, listed)) };
}

function testsIn(
  lab: string,
  listed: ListedTests,
): { tests: Points; goSuites: Points[]; searched: string[] } {
  return {
    tests: pointsIn(lab, listed.tests),
    goSuites: listed.goSuites.map((parts) => pointsIn(lab, parts)),
    searched: listed.searched.split(' ').map((name) => `${lab}/search/${name}`),
  };
}

/** Returns what one of the frozen versions stored a lab's runs under. */
export function frozenRunKeys(lab: string, version: string): RunKeys | undefined {
  return LABS.get(lab)?.runs[version];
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
