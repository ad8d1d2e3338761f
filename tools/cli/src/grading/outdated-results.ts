/* Finds out whether grading again would change a folder's results, without running anything. */
import { msg, type Text } from '@lockstep/sentences';
import {
  GradingError,
  checkTermDays,
  doubtsOnUnnamedLists,
  findAssignment,
  forAssignment,
  fullName,
  makeGrading,
  readGradingConfig,
  ResultsFolder,
  type ExportInput,
  type Grading,
  type ReadConfig,
  type Results,
} from '@lockstep/grader';
import {
  compareTerms,
  deductorInText,
  describeGrading,
  hasOnlyNewAcceptances,
  listDigests,
  lostExceptions,
  overriddenWithoutRow,
  readRecords,
} from '@lockstep/grader/terms';
import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { loadSuites } from '../code/load.ts';
import { findLab, usableLabs } from '../labs/choose.ts';
import { UsageError } from '../terminal/exit.ts';
import { shortPath } from '../terminal/shell.ts';
import { withoutTerm } from './assignments.ts';
import { doubtsOnPublished, linesOf } from './differences.ts';
import { refuseDoubts } from './doubts.ts';
import { findPublished } from './lock-file.ts';
import { findSettings } from './migrations/find-settings.ts';
import { upgradeDigests } from './migrations/namesake-digests.ts';
import { noteOnUnrecordedLists } from './migrations/unrecorded-lists.ts';
import { submittedLayersFor, labsAsGraded } from './own-layers.ts';
import { settingsNaming } from './settings-naming.ts';
import { hadRecord } from './published.ts';

type Header = Omit<Results, 'submissions'>;

/** A folder with its results. */
interface Graded {
  readonly folder: ResultsFolder;
  readonly results: Results;
}

/** What a check of one folder found. */
interface Findings {
  readonly doubts?: readonly Text[];
  readonly notes?: readonly Text[];
}

/**
 * Throws a usage error if grading again could change the results, or would stop. That includes the earlier assignments
 * whose late days they depend on. Returns notes on what can't be checked.
 */
export async function refuseOutdated(folder: ResultsFolder): Promise<Text[]> {
  const { results } = folder;
  if (existsSync(folder.unfinished.path))
    throw new GradingError(
      msg`A grading in ${shortPath(folder.path)} hasn't finished. Wait for it, or run its command again.`,
    );
  const earlier = (results?.termLateDays?.earlier ?? []).map((path) => resolve(folder.path, path));
  const all: Findings[] = [];
  for (const path of earlier) all.push(await checkFolder(new ResultsFolder(path), true));
  all.push(await checkFolder(folder, false));
  const doubts = all.flatMap((one) => one.doubts ?? []);
  if (doubts.length > 0 && folder.origin !== folder.path)
    doubts.push(
      msg`These results were moved from ${shortPath(folder.origin)}. If the settings there are another term's
          now, add --as-graded.`,
    );
  refuseDoubts(doubts);
  return [...all.flatMap(({ notes = [] }) => notes), ...(results ? checkTermDays(results, folder.path) : [])];
}

async function checkFolder(folder: ResultsFolder, isEarlier: boolean): Promise<Findings> {
  const { results } = folder;
  const file = settingsOf(folder);
  if (results === undefined || file === undefined) return {};
  const where = shortPath(folder.path);
  // Results must still open when their term's folder is gone.
  if (!existsSync(file))
    return { notes: [msg`There is no ${file}, so ${where} is exported as it was graded.`] };
  const graded = { folder, results };
  try {
    const read = narrowed(readGradingConfig(file), graded);
    // Without assignments, teachers edit the shared due date from week to week.
    const hasOwnDates = read.assignment ?? results.labs.every(({ id }) => read.config.labs?.[id]?.late);
    if (isEarlier && hasOwnDates === false) return {};
    const now = await planAgain(graded, read);
    // Without assignments, teachers also replace the one roster's times from week to week.
    const hasOwnRoster = !isEarlier || read.assignment !== undefined;
    const changes = doubtsOnChanges(hasOwnRoster ? graded : withRosterOf(now, graded), now);
    const notes = noteOnUnrecordedLists(where, results, now);
    if (changes.length > 0 || isEarlier) return { doubts: changes, notes };
    const ofCourse = await doubtsOnCourse(graded, read, file);
    const ofLists = doubtsOnUnnamedLists(read, 'export');
    return { doubts: [...ofCourse, ...ofLists, ...doubtOnTrial(folder, read), ...now.doubts], notes };
  } catch (error) {
    if (!(error instanceof GradingError || error instanceof UsageError)) throw error;
    return { doubts: [msg`Can't check whether ${where} is up to date: ${error.text}`] };
  }
}

/** What a folder's settings say about gradebooks. Call {@link refuseOutdated} first, which reports invalid settings. */
export function listSettingsOf(
  folder: ResultsFolder,
): Pick<ExportInput, 'columns' | 'encoding' | 'hasDeductor'> {
  const [{ results }, file] = [folder, settingsOf(folder)];
  if (results === undefined || file === undefined || !existsSync(file)) return {};
  const { roster, encoding, late, labs } = narrowed(readGradingConfig(file), { folder, results }).config;
  const policies = results.labs.flatMap(({ id }) => labs?.[id]?.late ?? late ?? []);
  const hasDeductor = policies.every(({ deductedBy = late?.deductedBy }) => deductedBy !== undefined);
  return { columns: roster?.columns ?? {}, hasDeductor, ...(encoding !== undefined && { encoding }) };
}

function settingsOf({ path, origin, times }: ResultsFolder): string | undefined {
  if (times?.settings === undefined) return findSettings(path);
  const file = resolve(origin, times.settings.file);
  return shortPath(existsSync(file) ? file : (settingsNaming(path, dirname(file)) ?? file));
}

/** A renamed assignment keeps its folder, and a trial in another folder keeps its name. */
function narrowed(read: ReadConfig, { folder, results }: Graded): ReadConfig {
  const { assignments } = read;
  if (assignments === undefined) return read;
  const name = results.assignment ?? results.labs.map(({ id }) => id).join(', ');
  const own = assignments.find((one) => one.results === folder.origin) ?? findAssignment(assignments, name);
  if (own === undefined)
    throw new GradingError(
      msg`The settings have no assignment "${name}". If you renamed it, name its folder under its "results".
          Otherwise, add --as-graded.`,
    );
  return forAssignment(read, own);
}

/** Plans the grading that the same command would do today. */
async function planAgain({ folder, results }: Graded, read: ReadConfig): Promise<Grading> {
  const { below, suites = {} } = folder.times?.settings ?? {};
  const all = labsAsGraded(await usableLabs(), read, read.assignment?.name, below);
  const labs = results.labs.map(({ id }) => findLab(all, id));
  const absolute = (paths: readonly string[]): string[] => paths.map((path) => resolve(folder.origin, path));
  return makeGrading({
    labs,
    read: withoutTerm(read),
    seeds: results.seeds,
    suites: Object.fromEntries(Object.entries(suites).map(([lab, paths]) => [lab, absolute(paths)])),
    below: submittedLayersFor(labs, below),
    before: results,
    out: folder.path,
    withSuites: loadSuites,
  });
}

/** Treats the results as if they had been graded with today's times, extensions and groups. */
function withRosterOf(now: Grading, { folder, results }: Graded): Graded {
  const submissions = results.submissions.map((row) =>
    row.lists ? { ...row, lists: { ...row.lists, roster: listDigests(row, now).roster } } : row,
  );
  return { folder, results: { ...results, submissions } };
}

function doubtsOnChanges({ folder, results }: Graded, now: Grading): Text[] {
  const where = shortPath(folder.path);
  const planned = describeGrading(now);
  const differences = results.labs.flatMap(({ id }) =>
    compareTerms(gradedBy(results, id), gradedBy(planned, id)),
  );
  const lost = lostExceptions(results.submissions, now, Date.parse(folder.times?.startedAt ?? ''));
  const lines = [
    ...linesOf(differences),
    ...linesOnLists(results, now),
    ...lost.map((line) => msg`  ${line}`),
  ];
  if (lines.length === 0) return [];
  return [
    msg`The settings or lists have changed since ${where} was graded (then → now):`,
    ...lines,
    'If a colleague graded these results, first copy their settings and lists, or you lose their changes.',
    msg`Grade the class into ${where} again. If these changes are for other work, undo them instead.`,
  ];
}

/** Returns a lab's terms, and the private settings that also affect its points, such as hidden tests. */
function gradedBy(header: Header, id: string): Parameters<typeof compareTerms>[0] {
  const lab = header.labs.find((one) => one.id === id);
  if (lab === undefined) return {};
  const hidden = lab.tests.filter((test) => test.hidden === true);
  const { testSeeds, goPoints = {} } = lab.terms;
  const { commit = 'HEAD' } = header;
  return {
    ...lab.terms,
    hiddenTests: Object.fromEntries(hidden.map((test) => [test.id, test.awarded ? 'awarded' : test.points])),
    // The list of tests has the seeds of hidden tests too, but not those of Go's own.
    testSeeds: seedsIn(lab.tests),
    goSeeds: testSeeds && Object.fromEntries(Object.entries(testSeeds).filter(([test]) => test in goPoints)),
    unfairSeeds: lab.replacesUnfairSeeds ? 'replaced' : 'kept',
    deductedBy: deductorInText(lab.latePolicy),
    commit: typeof commit === 'object' ? `{ tag: ${commit.tag} }` : commit,
  };
}

function seedsIn(tests: Header['labs'][number]['tests']): Record<string, number> {
  return Object.fromEntries(tests.flatMap(({ id, seeds }) => (seeds === undefined ? [] : [[id, seeds]])));
}

function linesOnLists(results: Results, now: Grading): Text[] {
  const submissions = upgradeDigests(results, now);
  const changedIn = (list: 'overrides' | 'roster'): Results['submissions'] =>
    submissions.filter((row) => row.lists && row.lists[list] !== listDigests(row, now)[list]);
  const { accepted = [], other = [] } = Object.groupBy(changedIn('overrides'), (row) =>
    hasOnlyNewAcceptances(row, now) ? 'accepted' : 'other',
  );
  const [overrides, roster] = [other.map(fullName), changedIn('roster').map(fullName)];
  // An autograder has all overrides, but only one student.
  const unknown = submissions.length > 1 ? overriddenWithoutRow(submissions, now) : [];
  return [
    ...(overrides.length > 0 ? [msg`  the overrides of ${overrides.join(', ')}`] : []),
    ...(accepted.length > 0 ? [msg`  what "accept" says about ${accepted.map(fullName).join(', ')}`] : []),
    ...(unknown.length > 0 ? [msg`  overrides of students without a result: ${unknown.join(', ')}`] : []),
    ...(roster.length > 0 ? [msg`  the submission times, extensions or groups of ${roster.join(', ')}`] : []),
  ];
}

/** Corrections are kept in the assignment's own folder, so a grading into another one used the original work. */
function doubtOnTrial(folder: ResultsFolder, { assignment }: ReadConfig): Text[] {
  if (assignment === undefined) return [];
  const correctedIn = ({ replacements }: ResultsFolder): string[] =>
    readRecords(replacements).map(({ name }) => name);
  const applied = correctedIn(folder);
  const lacking = correctedIn(new ResultsFolder(assignment.results)).filter(
    (name) => !applied.includes(name),
  );
  if (lacking.length === 0) return [];
  return [
    msg`${shortPath(folder.path)} lacks the corrections of ${lacking.join(', ')}. Export from
        ${shortPath(assignment.results)}, which has them.`,
  ];
}

/** The course may have changed since the grading. */
async function doubtsOnCourse({ folder, results }: Graded, read: ReadConfig, file: string): Promise<Text[]> {
  const labs = results.labs.map(({ id, terms }) => ({ lab: id, terms, reason: 'graded' as const }));
  const { suites = {}, below } = folder.times?.settings ?? {};
  return doubtsOnPublished(labs, {
    published: await findPublished(file, read),
    read,
    file,
    hasOptions: Object.keys(suites).length > 0 || below === 'own',
    hadRecord: hadRecord(read, folder),
  });
}
