/* Looks for doubts about a whole class, before anything runs. */
import { msg, type Text } from '@lockstep/sentences';
import {
  describeUnnamedConfigs,
  doubtOnExtraDays,
  doubtOnOtherList,
  doubtOnSameUploads,
  doubtsOnLostCorrections,
  doubtsOnLostDays,
  doubtsOnUnnamedLists,
  labsWithoutWork,
  matchClass,
  type ClassList,
  type Grading,
  type ReadConfig,
  ResultsFolder,
} from '@lockstep/grader';
import type { Choice } from '@lockstep/grader/terms';
import { engine, ReferenceCache, testsOf } from '@lockstep/runs';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { dirname, resolve } from 'node:path';
import { notesOnChecks } from '../code/hidden-checks.ts';
import { brokenLabs } from '../labs/broken-labs.ts';
import { suggest } from '../terminal/nearest.ts';
import { doubtsOnFolders } from './assignments.ts';
import { doubtsOnPublished, notesOnNoRecord, type TermsSources } from './differences.ts';
import { refuseDoubts } from './doubts.ts';
import { readLock } from './lock-file.ts';
import type { GradeOptions } from './prepare.ts';
import { hadRecord } from './published.ts';
import { doubtsOnRegrade } from './regrade-changes.ts';

/** A grading that is planned, and what it was planned from. */
export interface PlannedGrading extends Pick<TermsSources, 'read' | 'published'> {
  readonly paths: readonly string[];
  readonly options: GradeOptions;
  readonly folder: ResultsFolder;
  /** All labs, whether or not they are graded. */
  readonly labs: readonly LabInfo[];
  readonly list: ClassList;
  readonly choices: ReadonlyMap<string, Choice>;
  readonly grading: Grading;
  /** True if a student reads the output. */
  readonly isSeen: boolean;
}

/** Throws a usage error that names every doubt. Otherwise, returns the notes to print. */
export async function checkClass(planned: PlannedGrading): Promise<Text[]> {
  const { paths, options, folder, read, labs, list, choices, grading, isSeen } = planned;
  const isClass = list.submissions.some(({ isNamedAlone }) => isNamedAlone !== true);
  const matched = matchClass(list.submissions, grading.roster);
  const chosen = [...choices].flatMap(([lab, { reason }]) => {
    const terms = grading.terms[lab];
    return terms === undefined ? [] : { lab, reason, terms };
  });
  const sources = termsSourcesOf(planned);
  const unnamed = sources === undefined ? describeUnnamedConfigs(placesOfSettings(isClass ? paths : [])) : [];
  // Grading one submission without settings is how people try out their own code.
  const isTrial = !isClass && options.student === undefined;
  refuseDoubts([
    ...(sources === undefined
      ? []
      : [...doubtsOnPublished(chosen, sources), ...doubtsOnUnnamedLists(read, 'grading')]),
    ...(isTrial ? [] : unnamed),
    ...doubtsOnFolders(read, isClass ? paths : []),
    ...grading.doubts,
    ...doubtOnOtherList(matched.identities.values()),
    ...(isClass
      ? await doubtOnSameUploads(
          engine,
          { read, grading, matched, out: folder.path },
          (path) => new ResultsFolder(path),
        )
      : []),
    ...doubtsOnLostDays(grading, matched, folder.path),
    ...(isClass ? doubtOnExtraDays(grading, matched) : []),
    ...(isClass && options.student === undefined ? doubtsOnLostCorrections(grading, matched, folder) : []),
    ...doubtsOnLabs(read.config, labs),
    ...(options.lab === undefined && read.config.labs !== undefined ? await doubtOnAbsentLabs(list) : []),
    ...(isSeen ? [] : await doubtsOnHiddenChecks(labs, grading)),
  ]);
  // The other doubts come first, because settling them may bring back an override or an extension.
  if (options.confirmChanges !== true) {
    const areTermsConfirmed = isCourseNewer(planned);
    refuseDoubts(
      await doubtsOnRegrade({ folder, submissions: list.submissions, grading, areTermsConfirmed }),
    );
  }
  return [
    ...(sources === undefined ? unnamed : notesOnNoRecord(chosen, sources)),
    ...(isClass && matched.doubt !== undefined ? [matched.doubt] : []),
  ];
}

/** True if the course was created or updated after the folder was graded. That confirms its terms. */
function isCourseNewer({ options: { config }, published, folder }: PlannedGrading): boolean {
  if (config === undefined || published === undefined) return false;
  const { hasCourse, revision = 0 } = folder.times?.settings ?? {};
  const lock = readLock(config);
  // Without a lock file, the terms come from the course itself.
  return hasCourse !== true || lock === undefined || (lock.revision ?? 0) > revision;
}

function termsSourcesOf({
  options: { config: file, suite, below },
  read,
  published,
  folder,
}: PlannedGrading): TermsSources | undefined {
  if (file === undefined) return undefined;
  const hasOptions = suite !== undefined || below === 'own';
  return { read, published, file, hasOptions, hadRecord: hadRecord(read, folder) };
}

/** Lists the folders in which a teacher may keep the settings that they forgot to pass. */
function placesOfSettings(classes: readonly string[]): string[] {
  return ['.', ...classes.flatMap((path) => [path, dirname(resolve(path))])];
}

/** Without --lab, a term's settings grade the labs of its other assignments too. */
async function doubtOnAbsentLabs(list: ClassList): Promise<Text[]> {
  if (list.labs.length < 2 || list.submissions.length < 2) return [];
  const absent = await labsWithoutWork(engine, list);
  if (absent.length === 0 || absent.length === list.labs.length) return [];
  const options = list.labs.flatMap((lab) => (absent.includes(lab) ? [] : `--lab ${lab.id}`));
  return [
    msg`These labs count towards the total, but nobody handed them in:
        ${absent.map(({ id }) => id).join(', ')}. Name each lab that counts, as in: ${options.join(' ')}`,
  ];
}

/** With --lab, the settings for a misspelled lab would otherwise be ignored silently. */
function doubtsOnLabs(config: ReadConfig['config'], labs: readonly LabInfo[]): Text[] {
  const known = labs.map(({ id }) => id);
  const others = Object.keys(config.labs ?? {}).filter((id) => !known.includes(id) && !brokenLabs.has(id));
  return others.map((id) => msg`grading.yaml names an unknown lab, "${id}". ${suggest(id, known)}`);
}

/** A hidden test that passes without checking gives its points to everyone. */
async function doubtsOnHiddenChecks(labs: readonly LabInfo[], { plans }: Grading): Promise<Text[]> {
  const references = new ReferenceCache(engine, labs);
  const doubts: Text[] = [];
  for (const { lab, hidden, suites, awarded = [] } of plans) {
    const tests = testsOf(lab).flatMap(({ id }) => (hidden.has(id) && !awarded.includes(id) ? id : []));
    if (tests.length > 0 && (await references.bundleIfThere(lab.id)) !== undefined)
      doubts.push(...(await notesOnChecks({ ...(await references.load(lab)), suites }, tests)));
  }
  return doubts.length === 0
    ? []
    : [...doubts, 'Fix each of these tests, or list it under "drop" or "award".'];
}
