/*
 * Up to 1.9.0, no file recorded its catalogue, and stored runs could be found only by the hash of Lockstep's programs.
 * The frozen list has both for 1.6.0 to 1.9.0, which gave each test the same points. It never grows.
 */
import type { Catalogue } from '../formats/terms.ts';
import LIST from './frozen-list.json';
import { testsIn, type ListedTests } from './listed-tests.ts';

/** The versions in the list, oldest first. */
export const FROZEN_VERSIONS: readonly string[] = ['1.6.0', '1.7.0', '1.8.0', '1.9.0'];

/** What a version stored a lab's runs under. */
export interface RunKeys {
  /** Its `runIdentity` without hidden suites. */
  readonly identity: string;
  /** The same for Go, without MIT's year and the compiler. */
  readonly goIdentity?: string;
  /** The hash of its reference. */
  readonly reference: string;
}

/** Its `tests` are those of 1.9.0. */
interface FrozenLab extends ListedTests {
  /** The tests that each version added, as in `'A/rivals B/order'`. */
  readonly added: Readonly<Record<string, string>>;
  readonly runs: Readonly<Record<string, RunKeys>>;
}

const LABS: ReadonlyMap<string, FrozenLab> = new Map(Object.entries(LIST));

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

/** Returns what one of the frozen versions stored a lab's runs under. */
export function frozenRunKeys(lab: string, version: string): RunKeys | undefined {
  return LABS.get(lab)?.runs[version];
}
