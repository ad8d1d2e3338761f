/*
 * Settings may name a release under `testsFrom` for a lab that no file has recorded yet. They must still work after an
 * upgrade, so `npm run record-release` keeps the tests and points of each release.
 */
import { lockstepVersion } from '@lockstep/runs';
import type { Catalogue } from '../formats/terms.ts';
import { FROZEN_VERSIONS, frozenCatalogue } from './frozen-list.ts';
import { testsIn, type ListedTests } from './listed-tests.ts';
import RECORD from './released-catalogues.json';

/** The installed version's tests come from the labs themselves, which a teacher may have edited. */
function earlierReleases(): Map<string, Readonly<Record<string, ListedTests>>> {
  return new Map(Object.entries(RECORD).filter(([version]) => version !== lockstepVersion()));
}

/** The earlier versions that `testsFrom` can name without a record, oldest first. */
export function builtInVersions(): string[] {
  return [...FROZEN_VERSIONS, ...earlierReleases().keys()];
}

/** Returns a lab's catalogue in one of the {@link builtInVersions}. A teacher's own lab gets only the rules. */
export function builtInCatalogue(lab: string, version: string): Catalogue | undefined {
  const labs = earlierReleases().get(version);
  if (labs === undefined) return frozenCatalogue(lab, version);
  const listed = new Map(Object.entries(labs)).get(lab);
  return { version, deductions: true, unfairSeeds: 'replaced', ...(listed && testsIn(lab, listed)) };
}
