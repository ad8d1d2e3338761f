import { msg, type Text } from '@lockstep/sentences';
import { undoUnfinishedReplacements } from '@lockstep/files';
import { byName, testsOf, type Engine } from '@lockstep/runs';
import { rmSync } from 'node:fs';
import type { LabInfo } from '@lockstep/test-harness/runner';
import type { Submission } from '../formats/submission.ts';
import type { GradeOptions, GradeProgress } from '../score/grade-options.ts';
import type { Grading } from '../read/grading.ts';
import { GradingError } from '../formats/grading-error.ts';
import { firstLine } from '../formats/texts.ts';
import { describeGrading } from '../score/describe-grading.ts';
import { lastDueMs, uploadsIn, withUploads, type Upload } from '../publish/export/graded-uploads.ts';
import { gradeClass } from './grade-class.ts';
import { lockFolder, type FolderLock } from '../publish/folder/folder-lock.ts';
import { makeResultsPrivate } from '../publish/folder/private-folder.ts';
import { hasWork, isSameRow, lostRows, mergeRows } from '../formats/merge-rows.ts';
import { checkHiddenTests } from '../run/hidden-tests.ts';
import { withSpareCores } from '../run/spare-cores.ts';
import type { ResultsFolder } from '../publish/folder/results-folder.ts';
import { comparePoints } from '../publish/report/compare.ts';
import { isClass, Regrade } from './regrade.ts';
import type { GradedClass, Results, SubmissionResult } from '../formats/results.ts';
import type { ClassCode } from '../similarity/compare-class.ts';
import { ownCode, readWithJavaScript } from '../similarity/own-code.ts';
import type { Baseline, Similarity } from '../similarity/similarity.ts';
import { keyOf, type StoredCode } from '../similarity/stored-code.ts';
import { withStoredRuns } from '../run/stored/stored-runs.ts';
import { withoutRuns } from '../run/stored/without-runs.ts';

/** Options for {@link gradeIntoFolder}. */
export interface FolderOptions extends Pick<
  GradeOptions,
  'jobs' | 'watchJobs' | 'walls' | 'progress' | 'signal' | 'buildWorked' | 'keepsPrivateRuns'
> {
  /** Grade only these students, given by name, id or email. Default: all. */
  readonly students?: readonly string[];
  /** The paths that the submissions were found at. An export checks them for newer work. */
  readonly paths?: readonly string[];
  /**
   * How many of this machine's cores to use. Idle cores help with the submissions that are still being graded.
   * Default: 0.
   */
  readonly cores?: number;
  /** Turns on the search for similar code, with each lab's baseline. */
  readonly baselines?: ReadonlyMap<string, Baseline>;
  /** Execute nothing. A run that isn't stored counts as failed. */
  readonly isStoredOnly?: boolean;
  /** Discard the stored runs. */
  readonly isFresh?: boolean;
  /** Called with each new row as soon as it is ready. */
  readonly onResult?: (result: SubmissionResult) => void;
  /** Called with a message, before anything runs, if existing results will be moved to `earlier/`. */
  readonly onSetAside?: (message: Text) => void;
  /** Called with a message if this grading has to wait for another one in the same folder. */
  readonly onWait?: (message: Text) => void;
}

/** The state of the folder after grading. */
export interface FolderGrade {
  /** The contents of `results.json`. */
  readonly results: Results;
  /** The names of the rows that this grading wrote. Other rows are unchanged. */
  readonly updated: ReadonlySet<string>;
  /** True if the grading was interrupted and we kept the earlier results, which were more complete. */
  readonly hasKeptEarlier?: true;
  /** The results that this grading replaced, and the folder that now has them, if it changed anyone's points. */
  readonly former?: { readonly results: Results; readonly path: string } | undefined;
  readonly similarity?: Similarity | undefined;
  /** Stack traces of internal errors. The results hold only their first lines. */
  readonly faults: readonly string[];
}

/**
 * Grades submissions and updates the class's results in the folder. Rows of other students stay unchanged. Waits
 * while another grading uses the folder. Throws `GradingError` before anything runs.
 */
export async function gradeIntoFolder(
  engine: Engine,
  labs: readonly LabInfo[],
  submissions: readonly Submission[],
  grading: Grading,
  folder: ResultsFolder,
  options: FolderOptions,
): Promise<FolderGrade> {
  refuseTooMany(submissions.length, grading);
  const lock = await lockFolder(folder.path, options);
  try {
    makeResultsPrivate(folder.path);
    folder.refresh();
    if (lock !== undefined) {
      undoUnfinishedReplacements(folder.replacements);
      return await update({ engine, labs, submissions, grading, folder, lock }, options);
    }
    const results = folder.results ?? { ...describeGrading(grading), submissions: [] };
    return { results, updated: new Set(), hasKeptEarlier: true, faults: [] };
  } finally {
    lock?.release();
  }
}

interface FolderTask {
  readonly engine: Engine;
  readonly labs: readonly LabInfo[];
  readonly submissions: readonly Submission[];
  readonly grading: Grading;
  readonly folder: ResultsFolder;
  readonly lock: FolderLock;
}

async function update(
  { engine, labs, submissions, grading, folder, lock }: FolderTask,
  options: FolderOptions,
): Promise<FolderGrade> {
  const regrade = new Regrade(submissions, grading, folder, options.students);
  const warning = regrade.warning();
  if (warning !== undefined) options.onSetAside?.(warning);
  if (options.isFresh === true) rmSync(folder.runs, { recursive: true, force: true });
  const { jobs, cores = 0, watchJobs, walls, progress, signal, baselines, isStoredOnly = false } = options;
  const soFar = new SoFar(grading, folder, options);
  const helped = withSpareCores(engine, () => cores - soFar.left);
  const stored = withStoredRuns(isStoredOnly ? withoutRuns(engine) : helped, folder.runs, {
    isReadOnly: isStoredOnly,
    suitesOf: (lab, test) => grading.plans.find((one) => one.lab.id === lab)?.suitesOf(test),
    onMade: () => progress?.made?.(),
  });
  await checkHiddenTests(stored, labs, grading, signal);
  const uploads = await uploadsOf(engine, grading, options);
  const replacement = await regrade.replacement(engine);
  const handedIn = replacement?.graded ?? regrade.submissions;
  const graded = await gradeClass(stored, labs, handedIn, grading, {
    jobs,
    watchJobs,
    walls,
    progress: soFar.progress,
    signal,
    buildWorked: options.buildWorked,
    keepsPrivateRuns: options.keepsPrivateRuns,
    earlierFailure: folder.earlierFailure,
    onFailure: (path, failure) => folder.unfinished.keep(path, failure),
    onCode:
      baselines &&
      (async (name, lab, hash, sources) =>
        folder.code.keep(name, lab.id, hash, await ownCode(lab, labs, sources))),
    select: (everybody) => regrade.select(everybody),
    retained: regrade.retained,
    earlier: regrade.earlier,
    hasUnknownOthers: regrade.hasUnknownOthers,
  });
  const { graded: short, faults } = withoutStacks(graded);
  const updated = new Set(short.results.submissions.map(({ name }) => name));
  // Absent students never reach the progress callback, so report their rows here.
  for (const row of short.results.submissions) if (!soFar.has(row)) options.onResult?.(row);
  const rows = mergeRows(regrade.retained, short.results.submissions);
  const lost = lostRows(folder.results?.submissions ?? [], rows.filter(hasWork));
  if (signal?.aborted === true && folder.results !== undefined && lost.length > 0)
    return { results: folder.results, updated: new Set(), hasKeptEarlier: true, faults };
  const hasOldRows = rows.some(({ name }) => !updated.has(name));
  const merged = regrade.withLeavers({
    ...withTermsOf(hasOldRows ? folder.results : undefined, short.results),
    submissions: rows,
  });
  if (baselines?.size && signal?.aborted !== true)
    await keepUnbuilt(folder.code, labs, short.results, handedIn);
  const { results, similarity } = baselines?.size
    ? await compare({ results: merged, roster: grading.roster, code: folder.code, baselines, handedIn })
    : { results: merged, similarity: undefined };
  lock.assertHeld();
  const times = withUploads(short.times, uploads, folder, regrade.retained.length > 0);
  const changed = rowsWithOtherPoints(folder.results, results);
  const former =
    changed.length > 0 && folder.results ? { results: folder.results, path: folder.nextAside() } : undefined;
  if (warning !== undefined || (lost.length > 0 && isClass(folder.results)))
    folder.setAside(regrade.isOfOthers);
  else if (former !== undefined) folder.copyAside(changed);
  if (signal?.aborted !== true) replacement?.keep();
  await folder.write({ results, times, similarity }, regrade.retained.length === 0 ? undefined : updated);
  folder.code.keepOnly(rows.map(({ name }) => name));
  return { results, updated, former, faults, similarity };
}

function uploadsOf(engine: Engine, grading: Grading, { paths = [] }: FolderOptions): Promise<Upload[]> {
  const labs = grading.plans.map(({ lab }) => lab);
  return uploadsIn(engine, paths, labs, lastDueMs(describeGrading(grading)));
}

/** Names the earlier rows in which someone's points have changed. A new student's points are no change. */
function rowsWithOtherPoints(earlier: Results | undefined, results: Results): string[] {
  if (earlier === undefined) return [];
  // The result of a single submission is only replaced by that of the next one.
  const changes = comparePoints(earlier, results).filter(
    ({ before, after }) => before !== undefined && (after !== undefined || isClass(earlier)),
  );
  const names = new Set(changes.map(({ name }) => name));
  const renamed = results.submissions.filter(({ name }) => names.has(name));
  const hasChanged = (row: SubmissionResult): boolean =>
    names.has(row.name) ||
    row.students?.some(({ id }) => names.has(id)) === true ||
    renamed.some((one) => isSameRow(one, row));
  return earlier.submissions.filter((row) => hasChanged(row) && !isUnfinished(row)).map(({ name }) => name);
}

/** True if an interrupt or an internal error left the row without points. */
function isUnfinished({ status, labs }: SubmissionResult): boolean {
  return (
    status === 'not-graded' && labs.some((lab) => lab.status === 'not-graded' && lab.needsReview !== true)
  );
}

/** The rows that stay were graded by the earlier terms. With today's, an export would call them up to date. */
function withTermsOf(earlier: Results | undefined, results: Results): Results {
  const labs = results.labs.map((lab) => {
    const { edition, terms } = earlier?.labs.find(({ id }) => id === lab.id) ?? lab;
    return { ...lab, edition, terms };
  });
  return { ...results, labs };
}

/**
 * Stores the code of the labs that weren't built. An empty entry tells a later regrade that there was none, so an
 * interrupted grading, which reads no more code, must not call this.
 */
async function keepUnbuilt(
  code: StoredCode,
  labs: readonly LabInfo[],
  results: Results,
  handedIn: readonly Submission[],
): Promise<void> {
  for (const row of results.submissions) {
    const unbuilt = row.labs.filter(({ hash }) => hash === undefined);
    const submission = unbuilt.length > 0 ? handedIn.find(({ name }) => name === row.name) : undefined;
    const sources = submission && (await readWithJavaScript(submission));
    for (const result of unbuilt) {
      const lab = labs.find(({ id }) => id === result.lab);
      code.keep(
        row.name,
        result.lab,
        keyOf(result),
        lab && sources ? await ownCode(lab, labs, sources) : new Map(),
      );
    }
  }
}

/** The comparison needs TypeScript's parser, which is slow to load. */
async function compare(code: ClassCode): Promise<{ results: Results; similarity: Similarity }> {
  const { compareClass } = await import('../similarity/compare-class.ts');
  const { coverage, ...similarity } = compareClass(code);
  return { results: { ...code.results, similarity: coverage }, similarity };
}

/**
 * The maximum number of test results in `results.json`. Each takes about 700 bytes, and Node limits strings to 512
 * MiB.
 */
export const MAX_TEST_RESULTS = 750_000;

/** Refuses a class whose results would be too large, so that the teacher finds out before a night of grading. */
function refuseTooMany(submissions: number, { plans }: Grading): void {
  const tests = plans.reduce((sum, { lab }) => sum + testsOf(lab).length, 0);
  if (submissions * tests <= MAX_TEST_RESULTS) return;
  const how = plans.length > 1 ? 'one lab at a time (--lab)' : 'the class in parts';
  throw new GradingError(
    msg`The results of ${submissions} submissions with ${tests} tests each are too large for one file: grade
        ${how}, each into its own folder (--out).`,
  );
}

/** Keeps a partial report up to date during the grading. */
class SoFar {
  readonly progress: GradeProgress;
  readonly #rows: SubmissionResult[] = [];
  readonly #names = new Set<string>();
  #all = 0;

  constructor(
    grading: Grading,
    folder: ResultsFolder,
    { progress: given, onResult }: Pick<FolderOptions, 'progress' | 'onResult'>,
  ) {
    const results = (): Results => ({
      ...describeGrading(grading),
      submissions: [...this.#rows].sort(byName),
    });
    this.progress = {
      begins: (submissions) => {
        this.#all = submissions;
        given?.begins?.(submissions);
      },
      planned: (runs, submission) => given?.planned(runs, submission),
      ran: (submission) => given?.ran(submission),
      busy: (submission, activity) => given?.busy?.(submission, activity),
      finished: (result, spentMs) => {
        const { result: short } = withoutStack(result);
        this.#rows.push(short);
        this.#names.add(short.name);
        if (this.#rows.length < this.#all) folder.unfinished.show(results, this.#all);
        given?.finished(short, spentMs);
        onResult?.(short);
      },
    };
  }

  /** How many submissions are still to be graded. */
  get left(): number {
    return this.#all - this.#rows.length;
  }

  has({ name }: SubmissionResult): boolean {
    return this.#names.has(name);
  }
}

/** Cuts internal errors to their first line, and returns the stack traces separately. */
function withoutStacks(graded: GradedClass): {
  readonly graded: GradedClass;
  readonly faults: readonly string[];
} {
  const all = graded.results.submissions.map(withoutStack);
  const submissions = all.map(({ result }) => result);
  return {
    graded: { ...graded, results: { ...graded.results, submissions } },
    faults: all.flatMap(({ faults }) => faults),
  };
}

function withoutStack(submission: SubmissionResult): {
  readonly result: SubmissionResult;
  readonly faults: readonly string[];
} {
  const faults: string[] = [];
  const labs = submission.labs.map((lab) => {
    if (lab.reason === undefined || !String(lab.reason).includes('\n')) return lab;
    faults.push(`${submission.name}, ${lab.lab}: ${String(lab.reason)}`);
    return { ...lab, reason: firstLine(lab.reason) };
  });
  return { result: { ...submission, labs }, faults };
}
