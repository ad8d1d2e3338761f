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

/** The teacher's choice comes first. Otherwise a graded class keeps its release, and so does a published assignment. */
export function chooseRelease(
  lab: string,
  config: GradingConfig,
  before: Pick<Results, 'labs'> | undefined,
  published: number | undefined,
): number {
  return askedRelease(lab, config) ?? gradedRelease(lab, before) ?? published ?? CURRENT_RELEASE;
}

/** Names the newer tests that a plan leaves out. `key` is the place of its settings. */
export function noteOnLater({ lab, laterTests }: LabPlan, key: string): string[] {
  if (laterTests.length === 0) return [];
  return [
    `${lab.title} has newer tests that don't count for this class: ${laterTests.join(', ')}. To count them, write ` +
      `"testsFrom: ${versionOf(CURRENT_RELEASE)}" in grading.yaml under ${key}.`,
  ];
}
