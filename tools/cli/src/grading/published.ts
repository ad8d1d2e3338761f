/* Matches a teacher's settings with what their students were given. */
import {
  askedRelease,
  BadGrading,
  findAssignment,
  forAssignment,
  gradedRelease,
  isGradedForReal,
  resultsIn,
  type Grading,
  type LabPlan,
  type ReadConfig,
  type Results,
} from '@lockstep/grader';
import { partOfTest, testsOf } from '@lockstep/runs';
import { CURRENT_RELEASE, versionOf } from '@lockstep/runs/released';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { planWithoutClass } from './assignments.ts';
import type { Publication } from './lock-file.ts';

/** The releases whose courses have terms, but didn't record the release of those terms. Newest first. */
const UNRECORDED = [11, 10, 9, 8, 7];

/** Returns the results in an assignment's own folder, unless they are only a trial. */
export function gradedResults(assignment: ReadConfig['assignment']): Results | undefined {
  const results = assignment && resultsIn(assignment.results);
  return results && isGradedForReal(results) ? results : undefined;
}

/** An assignment that was split from a lab's settings continues that lab's publication. */
function publicationOf(all: readonly Publication[], lab: string, name?: string): Publication | undefined {
  return all.find(
    (one) => one.lab === lab && (one.assignment ?? name)?.toLowerCase() === name?.toLowerCase(),
  );
}

/**
 * Returns the release that students have for each lab of one grading. Throws `BadGrading`.
 *
 * @param published is absent without a record of the course. A students' edition, or earlier results, then stand in.
 */
export async function publishedReleases(
  read: ReadConfig,
  labs: readonly LabInfo[],
  published: readonly Publication[] | undefined,
): Promise<Record<string, number | undefined>> {
  const releases: Record<string, number | undefined> = {};
  for (const lab of labs.filter(({ id }) => read.config.labs === undefined || id in read.config.labs))
    releases[lab.id] =
      published === undefined
        ? (lab.course?.release ?? oldestGraded(read))
        : await releaseOfLab(published, read, lab);
  return releases;
}

/** Students have the tests of the term's oldest results, whether or not their course was updated since. */
function oldestGraded({ assignments = [] }: ReadConfig): number {
  return Math.min(
    CURRENT_RELEASE,
    ...assignments.flatMap(({ lab, results }) => gradedRelease(lab, resultsIn(results)) ?? []),
  );
}

/** A renamed or added assignment follows its lab, because releases can divide a lab's tests in different ways. */
async function releaseOfLab(
  published: readonly Publication[],
  read: ReadConfig,
  lab: LabInfo,
): Promise<number | undefined> {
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
    const changed = grading.plans.flatMap((plan) => changedTests(plan, points));
    if (changed.length === 0) return candidate;
    // If the teacher has changed the settings since, it's enough that students have the tests.
    if (changed.every((id) => id in points || !parts.includes(partOfTest(id)))) covered ??= candidate;
  }
  return covered ?? release;
}

/** Lists the public tests that only one side grades, or whose points differ. */
function changedTests({ lab, hidden, search }: LabPlan, points: Publication['points']): string[] {
  const planned = new Map(testsOf(lab).map((test) => [test.id, test.points]));
  return [...new Set([...planned.keys(), ...Object.keys(points)])]
    .filter((id) => !hidden.has(id) && id !== search?.test.id)
    .filter((id) => planned.get(id)?.toFixed(6) !== points[id]?.toFixed(6));
}

/** Warns if students' own runs may give other points than this grading. */
export function notesOnPublished(
  { plans, credit, assignment }: Grading,
  { config }: ReadConfig,
  published: readonly Publication[] | undefined,
  before: Results | undefined,
): string[] {
  return plans.flatMap((plan) => {
    const { id } = plan.lab;
    const [name, version] = [assignment ?? id, versionOf(plan.edition)];
    const own = publicationOf(published ?? [], id, assignment);
    if (own === undefined) {
      const isDecided = (askedRelease(id, config) ?? gradedRelease(id, before)) !== undefined;
      if (isDecided) return [];
      return (
        `There is no record of the tests that students have for ${name}, so it's graded on those of ${version}. ` +
        `Run "lockstep course" with --update and --config. Without a course, add "testsFrom: ${version}" to ${name}.`
      );
    }
    const rules = (['credit', 'safetyCeiling', 'raceCeiling', 'layers'] as const).filter(
      (key) => own[key] !== { ...plan, credit }[key],
    );
    const changed = [...rules, ...changedTests(plan, own.points)];
    if (own.release < plan.edition && askedRelease(id, config) === undefined)
      return (
        `${name} was graded on the tests of ${version}, but students have those of ${versionOf(own.release)}. ` +
        `To grade it on theirs, add "testsFrom: ${versionOf(own.release)}" to ${name}.`
      );
    if (changed.length === 0 && own.release >= plan.edition) return [];
    const listed = changed.length > 3 ? [...changed.slice(0, 3), '…'] : changed;
    return (
      `Students' own runs of ${name} may give other points, because their course differs ` +
      `(${listed.join(', ') || 'testsFrom'}). Run "lockstep course" with --update and --config.`
    );
  });
}
