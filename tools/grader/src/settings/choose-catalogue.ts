/* Decides whose tests, points and rules of scoring apply, for both `lockstep course` and the grader. */
import { msg } from '@lockstep/sentences';
import { GradingError } from '../formats/grading-error.ts';
import type { Results } from '../formats/results.ts';
import type { Catalogue } from '../formats/terms.ts';
import { builtInCatalogue, builtInVersions } from '../migrations/released-catalogues.ts';
import { lockstepVersion } from '@lockstep/runs';

/** The catalogues that an assignment could have, by their source. */
export interface Evidence {
  /** Its name, if the settings have assignments. */
  readonly assignment?: string | undefined;
  /** `testsFrom` in its settings. */
  readonly asked?: string | undefined;
  /** That of its own results, unless they are only a trial. */
  readonly graded?: Catalogue | undefined;
  /** The one that students were given for it. */
  readonly published?: Catalogue | undefined;
  /** The one that they were given for another assignment of its lab. */
  readonly sibling?: Catalogue | undefined;
  /** True if there is a record of what students have, even one that lacks the lab. */
  readonly hasRecord?: boolean;
  /** Those of all results of the term. */
  readonly term?: readonly { readonly lab: string; readonly catalogue: Catalogue }[];
}

/** What a catalogue is chosen for. */
export type Purpose = 'grading' | 'publishing';

/** A catalogue, and the evidence that decided on it. */
export interface Choice {
  readonly catalogue: Catalogue;
  readonly reason: 'asked' | 'graded' | 'published' | 'term' | 'newest';
}

/** The catalogue of the installed version. It lists no tests yet, so a plan takes the lab's. */
export function installedCatalogue(): Catalogue {
  return { version: lockstepVersion(), deductions: true, unfairSeeds: 'replaced' };
}

/** Returns the catalogue that these results have for a lab. */
export function gradedCatalogue(
  lab: string,
  results: Pick<Results, 'labs'> | undefined,
): Catalogue | undefined {
  return results?.labs.find(({ id }) => id === lab)?.terms.catalogue;
}

/** Chooses an assignment's catalogue, which together with the settings gives its terms. Throws {@link GradingError}. */
export function chooseCatalogue(lab: string, evidence: Evidence, purpose: Purpose): Choice {
  const { asked, graded, hasRecord = false, term = [] } = evidence;
  if (asked !== undefined) return { catalogue: askedCatalogue(lab, asked, evidence), reason: 'asked' };

  // A regrade keeps its points. A course goes back to the tests of its gradebook, but only the teacher can move
  // students to newer ones.
  const published = evidence.published ?? [evidence.sibling].find(servesOthers);
  if (graded && (purpose === 'grading' || !published || byAge(graded, published) < 0))
    return { catalogue: graded, reason: 'graded' };
  if (published) return { catalogue: published, reason: 'published' };

  // Students have the tests of the term's oldest results, whether or not their course was updated since.
  const [oldest] = term.map(({ catalogue }) => catalogue).sort(byAge);
  const ofTerm = purpose === 'grading' && !hasRecord && oldest && findVersion(lab, oldest.version, evidence);
  return ofTerm
    ? { catalogue: ofTerm, reason: 'term' }
    : { catalogue: installedCatalogue(), reason: 'newest' };
}

function askedCatalogue(lab: string, version: string, evidence: Evidence): Catalogue {
  if (version === lockstepVersion()) return installedCatalogue();
  const found = findVersion(lab, version, evidence);
  if (found !== undefined) return found;
  const recorded = recordedFor(lab, evidence).map((one) => one.version);
  const known = new Set([...recorded, ...builtInVersions(), lockstepVersion()]);
  const name = evidence.assignment ?? lab;
  throw new GradingError(
    msg`Neither the lock file nor the results have the tests of ${name} from "${version}". "testsFrom" takes
        one of these versions: ${[...known].join(', ')}.`,
  );
}

function findVersion(lab: string, version: string, evidence: Evidence): Catalogue | undefined {
  return recordedFor(lab, evidence).find((one) => one.version === version) ?? builtInCatalogue(lab, version);
}

function recordedFor(lab: string, { graded, published, sibling, term = [] }: Evidence): Catalogue[] {
  const others = [sibling, ...term.flatMap((one) => (one.lab === lab ? one.catalogue : []))];
  return [graded, published, ...others.filter(servesOthers)].filter((one) => one !== undefined);
}

/** Weighted points belong to one assignment. */
function servesOthers(catalogue: Catalogue | undefined): boolean {
  return catalogue !== undefined && catalogue.weighted === undefined;
}

function byAge(one: Catalogue, other: Catalogue): number {
  return one.version.localeCompare(other.version, 'en', { numeric: true });
}
