import { msg, type Text } from '@lockstep/sentences';
import {
  GradingError,
  findAssignment,
  forAssignment,
  makeGrading,
  NO_CONFIG,
  type Assignment,
  type Grading,
  type ReadConfig,
} from '@lockstep/grader';
import type { Catalogue } from '@lockstep/grader/terms';
import { compactName } from '@lockstep/runs';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { existsSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { loadSuites } from '../code/load.ts';
import { labOfAssignment } from '../labs/assignments.ts';
import { brokenLabs } from '../labs/broken-labs.ts';
import { suggest } from '../terminal/nearest.ts';
import { GRADER_SEEDS } from '../terminal/options.ts';
import type { Publication } from './course-terms.ts';
import { cataloguesIn, chooseCatalogues, gradedResults } from './published.ts';

/** Narrows the settings to the named assignment. Throws `GradingError` if they need a name, or lack this one. */
export function chooseAssignment(read: ReadConfig, name: string | undefined): ReadConfig {
  const { assignments = [] } = read;
  const names = assignments.map((one) => one.name);
  if (name === undefined && names.length === 0) return read;
  if (name === undefined)
    throw new GradingError(msg`Add --assignment with one of these: ${names.join(', ')}.`);
  const assignment = findAssignment(assignments, name);
  if (assignment !== undefined) return forAssignment(read, assignment);
  throw new GradingError(msg`The settings of --config have no assignment "${name}". ${suggest(name, names)}`);
}

/** A later week's code also passes an earlier week's tests, so only its folder's name reveals the mistake. */
export function doubtsOnFolders(
  { assignment, assignments = [] }: ReadConfig,
  paths: readonly string[],
): Text[] {
  if (assignment === undefined) return [];
  return paths.flatMap((path) => {
    const inner = join(path, assignment.name);
    const holdsOthers = assignments.some((one) => one !== assignment && existsSync(join(path, one.name)));
    if (holdsOthers && existsSync(inner))
      return msg`${path} has a folder for each assignment. Grade ${inner}.`;
    const named = assignments.filter(
      ({ name }) => compactName(name) === compactName(basename(resolve(path), '.zip')),
    );
    const [other] = named;
    if (other === undefined || named.includes(assignment)) return [];
    return msg`${path} seems to hold the work for ${other.name}, so use "--assignment ${other.name}". If
        it's the work for ${assignment.name}, rename the folder.`;
  });
}

/** Students have no `grading.yaml`, but their edition knows the released assignments. Throws `GradingError`. */
export function settingsOfCourse(labs: readonly LabInfo[], name: string): ReadConfig {
  const lab = labOfAssignment(labs, name);
  if (lab === undefined)
    throw new GradingError(msg`There is no assignment "${name}". Check its name, or add --config.`);
  // A part that only Go has counts only if the settings name its tests.
  const { points = {} } = lab.course ?? {};
  const own = lab.parts.length === 0 ? { tests: Object.keys(points), points } : {};
  return { ...NO_CONFIG, config: { ...NO_CONFIG.config, labs: { [lab.id]: own } } };
}

/** Without a file of settings, a students' edition scores runs as its teacher does. */
export function withCourseScoring(read: ReadConfig, labs: readonly LabInfo[]): ReadConfig {
  const scoring = labs.find(({ course }) => course !== undefined)?.course?.scoring;
  if (scoring === undefined || read.locate !== undefined) return read;
  const { credit, seeds, goEdition, lostRuns } = scoring;
  const config = {
    ...read.config,
    credit,
    ...(seeds !== undefined && { seeds }),
    ...(goEdition !== undefined && { goEdition }),
    ...(lostRuns !== undefined && { limits: { lostRuns } }),
  };
  return { ...read, config };
}

/** Leaves out the secret and the other assignments' results. Neither changes an assignment's terms. */
export function withoutTerm(read: ReadConfig): ReadConfig {
  const { secret: _, ...config } = read.config;
  return { ...read, config, ignoresResults: true };
}

/** Plans a grading without the class lists, the secret and earlier results, which may not exist yet. */
export function planWithoutClass(
  read: ReadConfig,
  labs: readonly LabInfo[],
  catalogues: Readonly<Record<string, Catalogue>> = {},
): Promise<Grading> {
  const { roster: _roster, overrides: _overrides, ...config } = read.config;
  return makeGrading({
    labs: labs.filter(({ id }) => config.labs === undefined || id in config.labs),
    read: withoutTerm({ ...read, config }),
    seeds: config.seeds ?? GRADER_SEEDS,
    catalogues,
    withSuites: loadSuites,
  });
}

/**
 * Checks the labs, parts and tests of all assignments, so that a mistake doesn't wait for its week.
 * Throws `GradingError`. If the settings are narrowed to one assignment, returns the others' mistakes as warnings.
 */
export async function checkAssignments(
  read: ReadConfig,
  labs: readonly LabInfo[],
  published?: readonly Publication[],
): Promise<Text[]> {
  const notes: Text[] = [];
  for (const assignment of read.assignments ?? [])
    await checkAssignment(read, assignment, labs, published).catch((error: unknown) => {
      if (!(error instanceof GradingError) || (read.assignment ?? assignment) === assignment) throw error;
      notes.push(msg`Fix this before you grade ${assignment.name}: ${error.text}`);
    });
  return notes;
}

async function checkAssignment(
  read: ReadConfig,
  assignment: Assignment,
  labs: readonly LabInfo[],
  published: readonly Publication[] | undefined,
): Promise<void> {
  const ids = labs.map(({ id }) => id);
  const { assignments = [], locate, folder } = read;
  const { name, lab, config } = assignment;
  const mistake = (text: Text, culprits: readonly string[] = []): Error =>
    new GradingError(locate?.(['assignments', name], text, culprits) ?? text);
  if (brokenLabs.has(lab)) return;
  if (!ids.includes(lab)) throw mistake(msg`There is no lab "${lab}". ${suggest(lab, ids)}`, [lab]);
  const isWholeLab = name.toLowerCase() === lab && assignments.filter((one) => one.lab === lab).length === 1;
  if (ids.includes(name.toLowerCase()) && !isWholeLab)
    throw mistake(msg`Only a lab's single assignment can have the lab's name. Rename ${name}.`);
  // The hidden tests of a later week may not be written yet.
  if (!(config.labs?.[lab]?.suites ?? []).every((path) => existsSync(resolve(folder, path)))) return;
  const own = forAssignment(read, assignment);
  const sources = { read: own, published, results: gradedResults(assignment) };
  const ownLab = labs.filter(({ id }) => id === lab);
  await planWithoutClass(own, ownLab, cataloguesIn(chooseCatalogues(ownLab, sources, 'grading')));
}
