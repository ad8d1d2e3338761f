/* Up to 1.9.0, terms had no catalogue. They numbered the release whose tests and rules of scoring applied. */
import { roundPoints, sum } from '@lockstep/runs';
import type { Catalogue, KnownTerms } from '../formats/terms.ts';
import { frozenCatalogue } from './frozen-list.ts';

/** Five releases had the version 1.0.0. After them, each had the next minor number. */
const LAST_OF_1_0_0 = 5;
const FIRST_WITH_SEED_CHECK = 9;
/** All versions that record their catalogue share this number. */
const SINCE_2_0_0 = 15;

/** Terms as a lock file, a course or results recorded them up to 1.9.0. */
export type NumberedTerms = Omit<KnownTerms, 'catalogue'> & {
  readonly release: number;
  readonly catalogue?: Catalogue | undefined;
};

/** Returns the version that a release's number stands for. */
function versionOfRelease(release: number): string {
  return `1.${Math.max(0, release - LAST_OF_1_0_0)}.0`;
}

/** Returns the number of the last release that had this version. */
export function releaseNumberOf(version: string): number {
  const minor = /^1\.(\d)\.0$/.exec(version)?.[1];
  return minor === undefined ? SINCE_2_0_0 : LAST_OF_1_0_0 + Number(minor);
}

/** Gives terms the catalogue of their release. */
export function upgradeTerms(lab: string, { release, catalogue, ...terms }: NumberedTerms): KnownTerms {
  return { catalogue: catalogue ?? catalogueOf(lab, release, terms), ...terms };
}

function catalogueOf(lab: string, release: number, terms: Omit<KnownTerms, 'catalogue'>): Catalogue {
  const version = versionOfRelease(release);
  const frozen = frozenCatalogue(lab, version);
  const ids = Object.keys(terms.points);
  const { tests, goSuites = [] } = frozenCatalogue(lab, '1.9.0') ?? {};
  const isOfGo = (id: string): boolean => goSuites.some((suite) => id in suite) && tests?.[id] === undefined;

  // Settings could bring back a replaced test, which then took points from others. The frozen list has no such test.
  const hasReplaced = tests !== undefined && ids.some((id) => !(id in tests) && !isOfGo(id));
  if (frozen !== undefined && !hasReplaced) return frozen;

  const unfairSeeds = release >= FIRST_WITH_SEED_CHECK ? 'replaced' : 'kept';
  const rules = { version, deductions: frozen?.deductions ?? false, unfairSeeds } as const;
  // If the settings chose none of TypeScript's tests, the terms listed Go's in their place.
  if (ids.length > 0 && ids.every(isOfGo)) return rules;

  const publicPoints = sum(Object.values(terms.points));
  const hiddenPoints = terms.hiddenPoints ?? roundPoints((terms.total ?? publicPoints) - publicPoints);
  return { ...rules, tests: terms.points, weighted: { hiddenPoints } };
}
