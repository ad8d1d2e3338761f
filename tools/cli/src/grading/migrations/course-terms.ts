/* Upgrades a lab's course.json from the editions of 1.2.0 to 1.9.0. */
import type { KnownTerms, NumberedTerms } from '@lockstep/grader/terms';
import { sum } from '@lockstep/runs';
import type { CourseScoring, CourseTerms } from '@lockstep/test-harness/runner';
import { releaseOfEdition, withCatalogue } from './numbered-terms.ts';

interface OldTerms extends Omit<CourseTerms, 'deductions' | 'scoring' | 'assignments'> {
  /** Since 1.7.0. */
  readonly release?: number;
  /** Since 1.3.0. */
  readonly scoring?: CourseScoring;
  /** Since 1.8.0. */
  readonly record?: NumberedTerms;
  readonly assignments?: readonly OldTerms[];
}

type Upgraded = CourseTerms & { readonly record?: KnownTerms };

/**
 * Parses a lab's terms into today's format.
 *
 * @param files the edition that has them.
 */
export function upgradeCourseTerms(lab: string, text: string, files: ReadonlyMap<string, string>): Upgraded {
  const stored = JSON.parse(text) as OldTerms | Upgraded;
  return 'deductions' in stored ? stored : upgrade(lab, stored, releaseOfEdition(files));
}

function upgrade(lab: string, old: OldTerms, editionRelease: number): Upgraded {
  const { release = editionRelease, scoring = scoringIn(old.rules), record, assignments, ...rest } = old;
  if (assignments !== undefined) {
    const upgraded = assignments.map((one) => upgrade(lab, one, editionRelease));
    return { ...rest, scoring, deductions: upgraded.every((one) => one.deductions), assignments: upgraded };
  }
  const terms = withCatalogue(lab, record ?? recordOf(old, scoring, release));
  return { ...rest, scoring, deductions: terms.catalogue.deductions, record: terms };
}

/** Collects the terms that a course without a record reveals. */
function recordOf(old: OldTerms, scoring: CourseScoring, release: number): NumberedTerms {
  const { points, hiddenPoints, due = null } = old;
  const { credit, safetyCeiling = 100, raceCeiling = 100, layers, goEdition } = scoring;
  const total = sum(Object.values(points)) + hiddenPoints;
  return { release, total, points, hiddenPoints, credit, safetyCeiling, raceCeiling, layers, goEdition, due };
}

/** The terms of 1.2.0 have only the handout's sentences. */
function scoringIn(sentences: readonly string[]): CourseScoring {
  const rules = sentences.join('\n');
  const ceiling = (cause: string): number | undefined =>
    RegExp(`${cause} earns at most ([\\d.]+) %`).exec(rules)?.map(Number)[1];
  return {
    layers: rules.includes('on your own') ? 'own' : 'reference',
    credit: 'all-seeds',
    safetyCeiling: ceiling('safety property'),
    raceCeiling: ceiling('data race'),
  };
}
