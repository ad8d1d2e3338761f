import {
  checkResultsFolder,
  checkSourcesFolder,
  compareWithExpected,
  copySources,
  expectedSchema,
  gradeIntoFolder,
  notesOnOutdatedTerm,
  previewClass,
  ResultsFolder,
  rowInEnglish,
  toStoredResults,
  withControlRuns,
  type ClassList,
  type Difference,
  type Expected,
  type FolderGrade,
  type Grading,
  type Preview,
  type Results,
} from '@lockstep/grader';
import { engine, readJson, RESULTS_LIMIT } from '@lockstep/runs';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { visibleText } from '@lockstep/test-harness/text';
import { join, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { setFlagsFromString } from 'node:v8';
import { withOwnLayers } from '../../grading/own-layers.ts';
import {
  earlierResults,
  prepareGrading,
  withOwnFolder,
  type GradeOptions,
  type PreparedClass,
} from '../../grading/prepare.ts';
import { pageLanguageOptions } from '../../grading/page-language-options.ts';
import { withUsageErrors } from '../../grading/usage-errors.ts';
import { describeSandbox, withGradingBackend } from '../../grading/with-queue.ts';
import { buildWorked } from '../../grading/worked-code.ts';
import { usableLabs } from '../../labs/choose.ts';
import { FULL_DISK, isFullDisk } from '../../system/full-disk.ts';
import { isStudentEdition } from '../../system/installation.ts';
import { EXIT, UsageError } from '../../terminal/exit.ts';
import { writeErrorDetails } from '../../terminal/internal-error.ts';
import { interruptible } from '../../terminal/interrupt.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { defaultJobs } from '../../terminal/options.ts';
import { Progress } from '../../terminal/progress.ts';
import { shortPath } from '../../terminal/shell.ts';
import { renderTable } from '../../terminal/table.ts';
import { msg, pluralize, textOfError, type Text } from '@lockstep/sentences';
import { showChanges } from './changes-table.ts';
import { ClassProgress } from './class-progress.ts';
import { showClass } from './class-table.ts';
import { showPreview } from './preview-table.ts';

/** Grades a class. */
export async function grade(
  io: Io,
  paths: readonly string[],
  given: GradeOptions,
  hasDefaultOut = false,
): Promise<number> {
  const options = hasDefaultOut ? await withUsageErrors(async () => withOwnFolder(given)) : given;
  if (options.dryRun === true && (options.expect ?? options.compare) !== undefined)
    throw new UsageError("A dry run gives no points, so it can't check --expect or --compare.");
  const labs = await usableLabs();
  const expected = options.expect === undefined ? undefined : readExpected(options.expect);
  // Read this first, because this grading may overwrite the same file.
  const compared = options.compare === undefined ? undefined : earlierResults(options.compare);
  const rules = {
    inputs: [...paths, options.config, options.expect, ...(options.suite ?? [])],
    force: options.force,
  };
  checkResultsFolder(options.out, rules);
  const folder = new ResultsFolder(options.out, pageLanguageOptions(io).localizer);
  const prepared = await withUsageErrors(() => prepareGrading(paths, labs, folder, options));
  const { list, grading } = prepared;
  if (options.sources !== undefined) {
    const graded = grading.plans.map(({ lab }) => lab);
    checkSourcesFolder(options.sources, graded, rules);
    const written = await copySources(engine, list.submissions, graded, resolve(options.sources), prepared);
    io.err(localize(io, msg`The sources of ${pluralize(written, 'submission')} are in ${options.sources}.`));
  }
  if (options.dryRun === true) {
    if (options.queue !== undefined) {
      throw new UsageError(
        msg`--dry-run can only estimate for this machine. Leave out --queue, and use --jobs to set the
          number of parallel jobs.`,
      );
    }
    const jobs = options.jobs ?? defaultJobs();
    const preview = await withUsageErrors(() => previewOf(io, labs, list, grading, folder, options, jobs));
    showPreview(io, preview, jobs);
    for (const note of [...grading.notes, ...(preview.notes ?? [])]) io.err(visibleText(localize(io, note)));
    return EXIT.ok;
  }
  const [graded, isInterrupted] = await interruptible(async (signal) => {
    const result = await withUsageErrors(() =>
      run(io, labs, { ...prepared, paths }, folder, options, signal),
    );
    return [result, signal.aborted] as const;
  });
  if (graded.faults.length > 0) writeErrorDetails(graded.faults.join('\n\n'));
  const isForPrograms = options.json === true || options.ndjson === true;
  if (options.json === true) io.out(JSON.stringify(toStoredResults(graded.results), null, 2));
  else if (!isForPrograms) showClass(io, graded, options.out, grading.notes);
  const kept = graded.results.submissions.length - graded.updated.size;
  showComparisons(isForPrograms ? toErrors(io) : io, graded, isInterrupted ? undefined : compared);
  if ((compared ?? expected) !== undefined && kept > 0 && !isInterrupted)
    io.err(localize(io, msg`Results that were compared without being graded again: ${kept}.`));
  const warnings = grading.termDays ? notesOnOutdatedTerm(prepared.read, grading.termDays) : [];
  for (const note of warnings) io.err(io.errColors.yellow(visibleText(localize(io, note))));
  return settle(io, graded, expected, isInterrupted);
}

/** Lists what this grading changed in its folder, and how it differs from the results of `--compare`. */
function showComparisons(io: Io, { results, former }: FolderGrade, compared: Results | undefined): void {
  if (former !== undefined) {
    showChanges(io, former.results, results);
    io.out(visibleText(localize(io, msg`The former results are in ${shortPath(former.path)}.`)));
  }
  if (compared === undefined || isDeepStrictEqual(compared, former?.results)) return;
  if (former !== undefined) io.out(`\n${localize(io, 'Compared with the results of --compare:')}`);
  showChanges(io, compared, results);
}

function previewOf(
  io: Io,
  labs: readonly LabInfo[],
  { submissions }: ClassList,
  grading: Grading,
  folder: ResultsFolder,
  { student }: GradeOptions,
  jobs: number,
): Promise<Preview> {
  const students = student === undefined ? {} : { students: student };
  const progress = new Progress(io, localize(io, 'checking'), 'submissions');
  return previewClass(withOwnLayers(engine, grading), labs, submissions, grading, folder, {
    jobs,
    ...students,
    progress: {
      begins: (all) => progress.planned(all),
      planned: () => undefined,
      ran: () => undefined,
      finished: () => progress.tick(),
    },
  }).finally(() => progress.end());
}

async function run(
  io: Io,
  labs: readonly LabInfo[],
  { list: { submissions }, grading, baselines, paths }: PreparedClass & { readonly paths: readonly string[] },
  folder: ResultsFolder,
  options: GradeOptions,
  signal: AbortSignal,
): Promise<FolderGrade> {
  // Node lets the heap grow to several times the live data. The child processes need that memory.
  setFlagsFromString('--heap-growing-percent=30');
  const progress = new ClassProgress(io);
  const print = (message: Text): void => io.err(`lockstep: ${visibleText(localize(io, message))}`);
  progress.line(
    localize(
      io,
      msg`grading ${pluralize(submissions.length, 'submission')} with ${pluralize(grading.seeds, 'seed')} per
          test`,
    ),
  );
  // With a queue, each worker prints its own sandbox.
  if (options.queue === undefined) for (const line of describeSandbox()) progress.line(localize(io, line));
  for (const note of grading.notes) io.err(visibleText(localize(io, note)));
  if (submissions.length > 1)
    io.err(localize(io, msg`results so far: ${join(options.out, 'unfinished/report.html')}`));
  try {
    return await withGradingBackend(options, labs, print, (engine, pace) =>
      gradeIntoFolder(withOwnLayers(withControlRuns(engine), grading), labs, submissions, grading, folder, {
        ...pace,
        signal: pace.signal === undefined ? signal : AbortSignal.any([signal, pace.signal]),
        baselines,
        paths,
        // A students' edition has at most the first steps of a solution.
        buildWorked: isStudentEdition() || options.storedOnly === true ? undefined : buildWorked,
        ...(options.student === undefined ? {} : { students: options.student }),
        // A workflow may upload the whole folder, where students can read it.
        keepsPrivateRuns: process.env['GITHUB_ACTIONS'] !== 'true',
        isStoredOnly: options.storedOnly === true,
        isFresh: options.fresh === true,
        onSetAside: print,
        onWait: print,
        progress,
        ...(options.ndjson === true
          ? { onResult: (result) => io.out(JSON.stringify(rowInEnglish(result))) }
          : {}),
      }),
    );
  } finally {
    progress.end();
  }
}

/** Sends messages to stderr, for when stdout carries JSON. */
function toErrors(io: Io): Io {
  return { ...io, out: (text) => io.err(text) };
}

function readExpected(file: string): Expected {
  let json: unknown;
  try {
    json = readJson(resolve(file), RESULTS_LIMIT);
  } catch (error) {
    throw new UsageError(msg`Can't read expected scores from ${file}: ${textOfError(error)}`);
  }
  const parsed = expectedSchema.safeParse(json);
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  throw new UsageError(
    msg`${file} isn't a valid file of expected scores: at "${issue?.path.join('.') ?? ''}",
        ${issue?.message ?? ''}`,
  );
}

function settle(
  io: Io,
  { results, hasKeptEarlier }: FolderGrade,
  expected: Expected | undefined,
  isInterrupted: boolean,
): number {
  if (isInterrupted) {
    const what =
      hasKeptEarlier === true
        ? 'interrupted; the earlier results are unchanged. Run the same command to continue.'
        : 'interrupted; the results so far have been saved.';
    io.err(`lockstep: ${localize(io, what)}`);
    return EXIT.interrupted;
  }
  const differences = expected === undefined ? [] : compareWithExpected(results, expected);
  if (expected !== undefined) showDifferences(io, differences);
  // Other held grades don't make the command fail: their work was graded, is unreadable, or isn't due.
  const ungraded = results.submissions.filter(({ labs, holds = [] }) =>
    holds.some(
      ({ reason, lab: id }) =>
        reason !== 'not-due' && labs.some(({ lab, status }) => lab === id && status === 'not-graded'),
    ),
  );
  if (ungraded.length > 0) {
    const what = "some students weren't graded, through no fault of their own; see the held grades.";
    io.err(`lockstep: ${localize(io, what)}`);
    if (!ungraded.some(({ labs }) => labs.some(({ reason = '' }) => isFullDisk(String(reason)))))
      return EXIT.fault;
    io.err(localize(io, FULL_DISK));
    return EXIT.usage;
  }
  return differences.length > 0 ? EXIT.failed : EXIT.ok;
}

function showDifferences(io: Io, differences: readonly Difference[]): void {
  if (differences.length === 0) {
    io.err(localize(io, 'All scores match the expected ones.'));
    return;
  }
  io.err(localize(io, 'These scores differ from the expected ones:'));
  const columns = ['submission', 'lab', 'expected', 'actual'].map((title) => ({
    title: localize(io, title),
  }));
  const rows = differences.map(({ submission, lab, expected, actual }) =>
    [submission, lab, expected, actual].map(visibleText),
  );
  io.err(renderTable(io, columns, rows));
}
