/* Up to 1.9.0, courses and lock files named their tests by the number of a release, and had no catalogue. */
import {
  releaseNumberOf,
  upgradeTerms,
  type Catalogue,
  type KnownTerms,
  type NumberedTerms,
} from '@lockstep/grader/terms';
import { partOfTest, roundPoints, sum } from '@lockstep/runs';

/** The number of 1.6.0, the oldest release whose tests are on the grader's frozen list. */
const FIRST_LISTED = 11;

/** Gives terms their catalogue. */
export function withCatalogue(lab: string, terms: NumberedTerms): KnownTerms {
  const upgraded = upgradeTerms(lab, terms);
  // An update with 1.6.0 kept older terms without noting their release. Their own points then have to serve.
  const isOlder = terms.release === FIRST_LISTED && terms.goPoints === undefined && !explains(upgraded);
  return isOlder ? upgradeTerms(lab, { ...terms, release: FIRST_LISTED - 1 }) : upgraded;
}

/** True if the catalogue's parts, each scaled to its total, give these points. */
function explains({ catalogue: { tests = {} }, points }: KnownTerms): boolean {
  const ofPart = (all: Readonly<Record<string, number>>, part: string): string[] =>
    Object.keys(all).filter((id) => partOfTest(id) === part);
  return [...new Set(Object.keys(points).map(partOfTest))].every((part) => {
    const [ours, theirs] = [ofPart(tests, part), ofPart(points, part)];
    const scale = sum(theirs.map((id) => points[id] ?? 0)) / sum(ours.map((id) => tests[id] ?? 0));
    const isScaled = (id: string): boolean =>
      id in points && roundPoints((tests[id] ?? 0) * scale) === roundPoints(points[id] ?? 0);
    return ours.length === theirs.length && ours.every(isScaled);
  });
}

/** Returns the number of the release that wrote an edition. */
export function releaseOfEdition(files: ReadonlyMap<string, string>): number {
  const { version = '1.0.0' } = JSON.parse(files.get('package.json') ?? '{}') as { version?: string };
  return releaseNumberOf(version);
}

/** Returns the stock tests of a lab in an edition. Before 1.6.0, only its rules are known. */
export function catalogueOfEdition(lab: string, files: ReadonlyMap<string, string>): Catalogue {
  const { catalogue } = upgradeTerms(lab, { release: releaseOfEdition(files), points: {} });
  const { version, deductions, unfairSeeds, weighted } = catalogue;
  return weighted === undefined ? catalogue : { version, deductions, unfairSeeds };
}
