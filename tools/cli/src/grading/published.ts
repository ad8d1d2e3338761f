/* Gathers the evidence from which `chooseRelease` picks an assignment's release. */
import {
  askedRelease,
  BadGrading,
  findAssignment,
  forAssignment,
  gradedRelease,
  isGradedForReal,
  resultsIn,
  type ReadConfig,
  type Results,
} from '@lockstep/grader';
import { chooseRelease, compareTerms, type Choice, type Purpose } from '@lockstep/grader/terms';
import { partOfTest } from '@lockstep/runs';
import { CURRENT_RELEASE, versionOf } from '@lockstep/runs/released';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { planWithoutClass } from './assignments.ts';
import { publicationOf, type Publication } from './lock-file.ts';

/** The releases whose courses have terms, but didn't record the release of those terms. Newest first. */
export const UNRECORDED = [11, 10, 9, 8, 7];

/** The files that may tell an assignment's release. */
export interface Sources {
  readonly read: ReadConfig;
  /** The record of what students have, if there is one. */
  readonly published: readonly Publication[] | undefined;
  /** The assignment's own results. */
  readonly results: Results | undefined;
}

/** Returns the results in an assignment's own folder, unless they are only a trial. */
export function gradedResults(assignment: ReadConfig['assignment']): Results | undefined {
  const results = assignment && resultsIn(assignment.results);
  return results && isGradedForReal(results) ? results : undefined;
}

/** Chooses the release of each lab. Throws `BadGrading`. */
export async function chooseReleases(
  labs: readonly LabInfo[],
  sources: Sources,
  purpose: Purpose,
): Promise<Map<string, Choice>> {
  const { read, published, results } = sources;
  const { config, assignments = [] } = read;
  const needsTerm = published === undefined;
  const term = assignments.flatMap((one) =>
    needsTerm ? (gradedRelease(one.lab, resultsIn(one.results)) ?? []) : [],
  );
  const choices = new Map<string, Choice>();
  for (const lab of labs) {
    const isListed = config.labs === undefined || lab.id in config.labs;
    const evidence = {
      asked: askedRelease(lab.id, config),
      graded: gradedRelease(lab.id, results),
      published: isListed ? await publishedRelease(lab, sources) : undefined,
      hasRecord: published !== undefined,
      term,
    };
    choices.set(lab.id, chooseRelease(evidence, purpose));
  }
  return choices;
}

/** Returns the chosen releases by lab, as the grader takes them. */
export function releasesIn(choices: ReadonlyMap<string, Choice>): Record<string, number> {
  return Object.fromEntries([...choices].map(([lab, { release }]) => [lab, release]));
}

/** A renamed or added assignment follows its lab, because releases can divide a lab's tests in different ways. */
async function publishedRelease(lab: LabInfo, { read, published }: Sources): Promise<number | undefined> {
  // A students' edition is its own record.
  if (published === undefined) return lab.course?.release;
  const settingsOf = ({ assignment = '' }: Publication): ReadConfig['assignment'] =>
    findAssignment(read.assignments ?? [], assignment);
  const ofLab = published.filter((one) => one.lab === lab.id);
  const own =
    publicationOf(ofLab, lab.id, read.assignment?.name) ??
    ofLab.findLast((one) => !settingsOf(one)) ??
    ofLab.at(-1);
  const settings = own && settingsOf(own);
  return own && releaseOf(own, settings ? forAssignment(read, settings) : read, lab);
}

/** Terms without a record may be older than their edition. So look for the release that gives those terms. */
async function releaseOf({ release, points }: Publication, read: ReadConfig, lab: LabInfo): Promise<number> {
  if (release > CURRENT_RELEASE)
    throw new BadGrading(
      `Students have the tests of Lockstep ${versionOf(release)}. Upgrade to that version.`,
    );
  if (!UNRECORDED.includes(release)) return release;
  const parts = Object.keys(points).map(partOfTest);
  let covered: number | undefined;
  for (const candidate of UNRECORDED.filter((one) => one <= release)) {
    const grading = await planWithoutClass(read, [lab], { [lab.id]: candidate }).catch((error: unknown) => {
      if (error instanceof BadGrading) return undefined;
      throw error;
    });
    if (grading === undefined) continue;
    const changed = compareTerms({ points }, grading.terms?.[lab.id] ?? {}).map(({ test = '' }) => test);
    if (changed.length === 0) return candidate;
    // If the teacher has changed the settings since, it's enough that students have the tests.
    if (changed.every((id) => id in points || !parts.includes(partOfTest(id)))) covered ??= candidate;
  }
  return covered ?? release;
}
