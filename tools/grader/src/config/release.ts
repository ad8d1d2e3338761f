/* Decides which release's tests, points and rules of scoring apply, for both `lockstep course` and the grader. */
import { CURRENT_RELEASE, releaseNamed, versionOf } from '@lockstep/runs/released';
import type { Results } from '../formats/results.ts';
import { BadGrading } from '../formats/bad-grading.ts';
import type { LabPlan } from './plan.ts';
import type { GradingConfig } from '../formats/schema.ts';

/** Returns the release that these results have for a lab. */
export function gradedRelease(lab: string, results: Pick<Results, 'labs'> | undefined): number | undefined {
  const graded = results?.labs.find(({ id }) => id === lab);
  return graded && (graded.edition ?? 1);
}

/** Returns the release that the teacher has asked for. Throws {@link BadGrading}. */
export function askedRelease(lab: string, config: GradingConfig): number | undefined {
  const version = config.labs?.[lab]?.testsFrom;
  if (version === undefined) return undefined;
  const release = releaseNamed(version);
  if (release !== undefined) return release;
  throw new BadGrading(
    `"testsFrom" takes a version from 1.0.0 to ${versionOf(CURRENT_RELEASE)}, not "${version}".`,
  );
}

/** The releases that an assignment could have, by their source. */
export interface Evidence {
  /** `testsFrom` in its settings. */
  readonly asked?: number | undefined;
  /** Its own results, unless they are only a trial. */
  readonly graded?: number | undefined;
  /** The record of what students have: its own entry, or else that of another assignment of its lab. */
  readonly published?: number | undefined;
  /** True if there is such a record, even one that lacks the lab. */
  readonly hasRecord?: boolean;
  /** The results of all assignments of the term. */
  readonly term?: readonly number[];
}

/** What a release is chosen for. */
export type Purpose = 'grading' | 'publishing';

/** A release, and the evidence that decided on it. */
export interface Choice {
  readonly release: number;
  readonly reason: 'asked' | 'graded' | 'published' | 'term' | 'newest';
}

/** Chooses an assignment's release. Together with the settings, the release determines the assignment's terms. */
export function chooseRelease(evidence: Evidence, purpose: Purpose): Choice {
  const { asked, graded, published, hasRecord = false, term = [] } = evidence;
  if (asked !== undefined) return { release: asked, reason: 'asked' };

  // A regrade keeps its points. A course goes back to the release of its gradebook, but only the teacher can move
  // students to newer tests.
  if (graded !== undefined && (purpose === 'grading' || graded < (published ?? Infinity)))
    return { release: graded, reason: 'graded' };
  if (published !== undefined) return { release: published, reason: 'published' };

  // Students have the tests of the term's oldest results, whether or not their course was updated since.
  if (purpose === 'grading' && !hasRecord && term.length > 0)
    return { release: Math.min(CURRENT_RELEASE, ...term), reason: 'term' };
  return { release: CURRENT_RELEASE, reason: 'newest' };
}

/** Names the newer tests that a plan leaves out. `key` is the place of its settings. */
export function noteOnLater({ lab, laterTests }: LabPlan, key: string): string[] {
  if (laterTests.length === 0) return [];
  return [
    `${lab.title} has newer tests that don't count for this class: ${laterTests.join(', ')}. To count them, write ` +
      `"testsFrom: ${versionOf(CURRENT_RELEASE)}" in grading.yaml under ${key}.`,
  ];
}
