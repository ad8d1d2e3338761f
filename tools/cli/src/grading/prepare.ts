import { msg } from '@lockstep/sentences';
import {
  previousClassResults,
  doubtsOnLostResults,
  findAssignment,
  findSubmissions,
  resultsToUpdate,
  makeGrading,
  NO_CONFIG,
  readGradingConfig,
  readResults,
  ResultsFolder,
  suiteFiles,
  withChosenCommits,
  withCountingAttempts,
  type Baseline,
  type ClassList,
  type Grading,
  type ReadConfig,
  type Results,
} from '@lockstep/grader';
import { engine } from '@lockstep/runs';
import { REPO_ROOT, type LabInfo } from '@lockstep/test-harness/runner';
import { existsSync, statSync } from 'node:fs';
import { dirname, join, resolve, sep } from 'node:path';
import { loadSuites } from '../code/load.ts';
import { refuseBroken } from '../labs/broken-labs.ts';
import { findLab } from '../labs/choose.ts';
import { isStudentEdition } from '../system/installation.ts';
import { portablePath } from '../system/portable-path.ts';
import { UsageError } from '../terminal/exit.ts';
import { GRADER_SEEDS } from '../terminal/options.ts';
import { shortPath } from '../terminal/shell.ts';
import { checkAssignments, chooseAssignment, settingsOfCourse, withCourseScoring } from './assignments.ts';
import { baselineOf } from './baseline.ts';
import { chooseSecret, type ClassSecret } from './class-secret.ts';
import { checkClass } from './check-class.ts';
import { refuseDoubts } from './doubts.ts';
import { findPublished, readLock } from './lock-file.ts';
import { submittedLayersFor, labsAsGraded } from './own-layers.ts';
import { cataloguesIn, chooseCatalogues, gradedResults } from './published.ts';

/** The options of `lockstep grade`. */
export interface GradeOptions {
  readonly config?: string;
  readonly assignment?: string;
  readonly lab?: readonly string[];
  readonly seeds?: number;
  readonly suite?: readonly string[];
  readonly jobs?: number;
  readonly queue?: string;
  readonly queuePasswordFile?: string;
  readonly out: string;
  readonly force?: true;
  readonly fresh?: true;
  readonly confirmChanges?: true;
  readonly storedOnly?: true;
  readonly below?: 'reference' | 'own';
  readonly json?: true;
  readonly ndjson?: true;
  readonly untilDecided?: boolean;
  readonly hardestFirst?: string;
  readonly expect?: string;
  readonly student?: readonly string[];
  readonly dryRun?: true;
  readonly sources?: string;
  readonly compare?: string;
}

/** A class that is ready to be graded. */
export interface PreparedClass {
  readonly read: ReadConfig;
  readonly list: ClassList;
  readonly grading: Grading;
  readonly baselines: ReadonlyMap<string, Baseline>;
}

/** Finds the submissions and reads the settings. Throws a usage error if there is a doubt about the whole class. */
export async function prepareGrading(
  paths: readonly string[],
  all: readonly LabInfo[],
  folder: ResultsFolder,
  options: GradeOptions,
): Promise<PreparedClass> {
  const given = settingsFor(folder, all, options);
  const published = options.config === undefined ? undefined : await findPublished(options.config, given);
  // A students' edition lacks the tests that aren't released.
  const ofTerm = isStudentEdition() ? [] : await checkAssignments(given, all, published);
  refuseDoubts(doubtsOnLostResults(given, folder.path));
  const labs = labsAsGraded(all, given, given.assignment?.name ?? options.assignment, options.below);
  const ids = options.lab ?? (given.config.labs && Object.keys(given.config.labs));
  const list = await findSubmissions(
    engine,
    paths,
    labs,
    ids?.map((id) => findLab(labs, id)),
  );
  const before = resultsToUpdate(folder, list.submissions, options.student);
  const graded = ids === undefined ? withLabsOf(before, list, labs) : list;
  const read = withCourseScoring(given, graded.labs);
  const earlier = before ?? previousClassResults(folder, list.submissions) ?? gradedResults(read.assignment);
  const choices = chooseCatalogues(graded.labs, { read, published, results: earlier }, 'grading');
  const suites = suitesOf(options.suite ?? [], graded.labs);
  const secret = secretFor(read, list, folder, earlier, options);
  const grading = await makeGrading({
    labs: graded.labs,
    read,
    seeds: options.seeds ?? given.config.seeds ?? before?.seeds ?? read.config.seeds ?? GRADER_SEEDS,
    untilDecided: options.untilDecided ?? (before && before.untilDecided === true),
    hardestFirst: options.hardestFirst === undefined ? undefined : earlierResults(options.hardestFirst),
    suites,
    below: submittedLayersFor(graded.labs, options.below),
    secret: secret.text,
    before: earlier,
    catalogues: cataloguesIn(choices),
    out: folder.path,
    submissions: list.submissions,
    isDryRun: options.dryRun === true,
    withSuites: loadSuites,
  });
  const isSeen = isSeenByStudent(list, graded.labs);
  const chosen = withChosenCommits(list.submissions, grading, earlier);
  const checked = await checkClass({
    paths,
    options,
    folder,
    read,
    published,
    labs,
    list: { ...list, submissions: chosen.submissions },
    choices,
    grading,
    isSeen,
  });
  const notes = [...checked, ...chosen.notes, ...grading.notes, ...ofTerm];
  const baselines = new Map<string, Baseline>();
  for (const lab of isSeen ? [] : graded.labs) baselines.set(lab.id, await baselineOf(lab, labs, read));
  if (options.dryRun !== true) secret.keep();
  const settings = placesOf(options, suites, folder.path, published !== undefined);
  const submissions = withCountingAttempts(chosen.submissions, grading);
  return { read, list: { ...graded, submissions }, grading: { ...grading, notes, settings }, baselines };
}

/** Returns what an export needs to read these settings again. */
function placesOf(
  options: GradeOptions,
  suites: Record<string, string[]>,
  out: string,
  hasCourse: boolean,
): Grading['settings'] {
  const { config, below } = options;
  if (config === undefined) return undefined;
  const revision = readLock(config)?.revision;
  const files = Object.entries(suites).map(
    ([lab, paths]) => [lab, paths.map((path) => portablePath(out, path))] as const,
  );
  return {
    file: portablePath(out, config),
    gradedIn: out,
    suites: Object.fromEntries(files),
    ...(below && { below }),
    ...(hasCourse && { hasCourse }),
    ...(revision !== undefined && { revision }),
  };
}

function secretFor(
  read: ReadConfig,
  { submissions }: ClassList,
  folder: ResultsFolder,
  own: Results | undefined,
  { config, compare, expect, student, fresh }: GradeOptions,
): ClassSecret {
  const areAlone = submissions.every(({ isNamedAlone }) => isNamedAlone === true);
  // A straggler has no row yet, but joins the class in the folder.
  const joined = areAlone && (folder.results?.submissions.length ?? 0) > 1 ? folder.results : undefined;
  const earlier = own ?? joined ?? (compare === undefined ? undefined : earlierResults(compare));
  const comparedIn = compare?.endsWith('.json') === true ? dirname(compare) : compare;
  const areOurs = submissions.every(({ handin }) => handin.path.startsWith(join(REPO_ROOT, 'examples', sep)));
  const isClass = submissions.length > 1 || student !== undefined || (!areAlone && 'roster' in read.config);
  const kind = areOurs || expect !== undefined ? 'examples' : isClass ? 'class' : 'trial';
  return chooseSecret({ read, config, folder, earlier, comparedIn, kind, isFresh: fresh === true });
}

function readSettings({ config }: GradeOptions): ReadConfig {
  return config === undefined ? NO_CONFIG : readGradingConfig(config);
}

/** Sets `out` to the assignment's own folder, if the settings have assignments. */
export function withOwnFolder(options: GradeOptions): GradeOptions {
  if (options.config === undefined) return options;
  const { assignment } = chooseAssignment(readSettings(options), options.assignment);
  return assignment === undefined ? options : { ...options, out: shortPath(assignment.results) };
}

/** A folder's corrections and answers belong to one assignment, so no other may be graded into it. */
function settingsFor(folder: ResultsFolder, labs: readonly LabInfo[], options: GradeOptions): ReadConfig {
  if (options.config === undefined && options.assignment !== undefined)
    return settingsOfCourse(labs, options.assignment);
  const whole = readSettings(options);
  const { assignments = [] } = whole;
  const owner =
    assignments.find(({ results }) => results === resolve(folder.path)) ??
    findAssignment(assignments, folder.results?.assignment ?? '');
  const read = chooseAssignment(whole, options.assignment ?? owner?.name);
  if (owner !== undefined && owner !== read.assignment)
    throw new UsageError(
      msg`${shortPath(folder.path)} is for the results of ${owner.name}. Leave out --out.`,
    );
  if (read.assignment && options.lab?.some((id) => id !== read.assignment?.lab) === true)
    throw new UsageError('These settings have assignments, so use --assignment instead of --lab.');
  return read;
}

/** A student reads the output of a workflow on their push, and of their course's edition. It mustn't name a match. */
function isSeenByStudent({ submissions }: ClassList, labs: readonly LabInfo[]): boolean {
  const isEdition = labs.some(({ reference }) => !existsSync(reference));
  return submissions.length === 1 && (isEdition || process.env['GITHUB_ACTIONS'] === 'true');
}

/** A regrade uses all of the class's labs, even if the submission has work for only some of them. */
function withLabsOf(before: Results | undefined, list: ClassList, labs: readonly LabInfo[]): ClassList {
  const ids = before?.labs.map(({ id }) => id) ?? [];
  for (const id of ids) refuseBroken(id);
  const isPart = list.labs.every(({ id }) => ids.includes(id));
  return isPart ? { ...list, labs: labs.filter(({ id }) => ids.includes(id)) } : list;
}

/** Parses `--suite LAB=PATH`. With a single lab, `--suite PATH` is enough. */
function suitesOf(choices: readonly string[], labs: readonly LabInfo[]): Record<string, string[]> {
  const suites: Record<string, string[]> = {};
  for (const choice of choices) {
    const named = labs.find(({ id }) => choice.startsWith(`${id}=`));
    const lab = named ?? (labs.length === 1 ? labs[0] : undefined);
    if (lab === undefined) {
      const ids = labs.map(({ id }) => id).join(', ');
      throw new UsageError(msg`Which lab is --suite ${choice} for (${ids})? Write it as LAB=PATH.`);
    }
    const path = named === undefined ? choice : choice.slice(named.id.length + 1);
    (suites[lab.id] ??= []).push(...suiteFiles([path], process.cwd()));
  }
  return suites;
}

/** Reads a results.json, or the one in a folder. */
export function earlierResults(file: string): Results {
  const isFolder = statSync(file, { throwIfNoEntry: false })?.isDirectory() === true;
  const results = readResults(isFolder ? join(file, 'results.json') : file);
  if (results !== undefined) return results;
  throw new UsageError(msg`Can't read results from ${file}. Pass the results.json of an earlier grading.`);
}
