import { firstLine, fullName, fullNameIn, type LabResult, type Question } from '@lockstep/grader';
import { pageOf } from '@lockstep/grader/publish/folder/failure-pages';
import { engine, ReferenceCache, safeFolderName, testsOf } from '@lockstep/runs';
import { describeFailure, visibleText, type Failure } from '@lockstep/test-harness/trace';
import { join } from 'node:path';
import { pageLanguageOptions } from '../../grading/page-language-options.ts';
import { usableLabs } from '../../labs/choose.ts';
import { EXIT } from '../../terminal/exit.ts';
import { interruptible } from '../../terminal/interrupt.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { defaultJobs } from '../../terminal/options.ts';
import { shortPath } from '../../terminal/shell.ts';
import { msg, pluralize, textOfError, type Text } from '@lockstep/sentences';
import { keepEarlierReport } from './migrations/oral-report.ts';
import { OralFolder } from './oral-folder.ts';
import { findQuestions, type Work } from './questions.ts';
import { codeWithoutComments } from './removals.ts';
import { readRows, type Rows } from './rows.ts';

/** The options of `lockstep results oral`. */
export interface OralOptions {
  readonly from: string;
  readonly student?: readonly string[];
  readonly runs: number;
  readonly jobs?: number;
}

interface Task extends Rows {
  readonly io: Io;
  readonly references: ReferenceCache;
  readonly runs: number;
  readonly signal: AbortSignal;
}

/** Writes a sheet of questions for each student, and the teacher's copy with the answers. */
export function oral(io: Io, { from, student, runs, jobs = defaultJobs() }: OralOptions): Promise<number> {
  const rows = readRows(from, student);
  const { submissions } = rows.results;
  const aside = keepEarlierReport(join(rows.folder.path, 'oral'));
  const folder = new OralFolder(join(rows.folder.path, 'oral'), pageLanguageOptions(io).localizer);
  if (aside !== undefined)
    io.out(localize(io, msg`The answers to the earlier sheets are now in ${shortPath(aside)}.`));
  return interruptible(async (signal) => {
    const task = {
      ...rows,
      io,
      references: new ReferenceCache(engine, await usableLabs()),
      runs,
      signal,
    };
    const without = new Set(submissions.map(fullName));
    const removed: string[] = [];
    const waiting = submissions.values();
    const work = async (): Promise<void> => {
      for (const row of waiting) {
        const found: (Asked[] | undefined)[] = [];
        for (const lab of row.labs) found.push(await questionsOn(task, row.name, lab));
        if (signal.aborted) return;
        const asked = found.flatMap((some) => some ?? []);
        // An error is no reason to delete a sheet that the student may already have.
        if (asked.length === 0 && found.includes(undefined)) continue;
        const failures = new Map(asked.map(({ path, failure }) => [path, failure]));
        if (asked.length === 0 && folder.hasSheet(row.name)) removed.push(fullName(row));
        await folder.replace({ row, questions: asked.map(({ question }) => question) }, failures);
        if (asked.length > 0) without.delete(fullName(row));
      }
    };
    await Promise.all(Array.from({ length: jobs }, work));
    const written = submissions.length - without.size;
    io.out('');
    io.out(
      localize(
        io,
        msg`Wrote ${pluralize(written, 'sheet')} for the students to ${shortPath(folder.sheets)}.`,
      ),
    );
    if (without.size > 0)
      io.out(visibleText(localize(io, msg`No new sheet for: ${[...without].join(', ')}.`)));
    if (removed.length > 0)
      io.out(
        visibleText(localize(io, msg`Removed the earlier sheet and its answers for: ${removed.join(', ')}.`)),
      );
    if (written > 0) io.out(localize(io, msg`Your copy, with the answers: ${shortPath(folder.report)}`));
    if (signal.aborted)
      io.err(localize(io, 'Interrupted. Use --student to write only the remaining sheets.'));
    return signal.aborted ? EXIT.interrupted : EXIT.ok;
  });
}

interface Asked {
  readonly question: Question;
  readonly failure: Failure;
  readonly path: string;
}

/** Prints one line about the outcome. Returns `undefined` after an error, which mustn't stop the others' sheets. */
async function questionsOn(task: Task, name: string, result: LabResult): Promise<Asked[] | undefined> {
  const { io, runs: budget, signal } = task;
  const who = fullNameIn(task.results.submissions, name);
  const print = (text: Text): void => io.out(visibleText(`${who}, ${result.lab}: ${localize(io, text)}`));
  try {
    const work = await workOf(task, name, result);
    if ('problem' in work) {
      print(work.problem);
      return work.isError ? undefined : [];
    }
    const { findings, runs } = await findQuestions(work, budget, signal);
    if (signal.aborted) return undefined;
    print(describeFindings(findings.length, runs));
    return findings.map(({ removal: { file, line: from, lastLine: to }, failure, passed, tried }, i) => {
      const path = `failures/${safeFolderName(name)}/${result.lab}-${i + 1}.json`;
      const text = codeWithoutComments(work.files.get(file) ?? '');
      const answer = { answer: answerOf(io, failure), test: failure.test.id, page: pageOf(path) };
      const evidence = { about: localize(io, failure.test.about), passed, tried };
      return { question: { lab: result.lab, file, text, from, to, ...answer, evidence }, failure, path };
    });
  } catch (error) {
    if (!signal.aborted) print(msg`no questions, because of an error: ${firstLine(textOfError(error))}`);
    return undefined;
  }
}

function describeFindings(questions: number, runs: number): Text {
  const made = pluralize(runs, 'run');
  if (questions === 0)
    return msg`no questions, because ${made} found no line that matters only under a fault`;
  return questions === 1 ? msg`1 question from ${made}` : msg`${questions} questions from ${made}`;
}

interface NoQuestions {
  readonly problem: string;
  readonly isError?: true;
}

/** Returns a student's work, or the reason why there are no questions about it. */
async function workOf(
  { folder, references }: Task,
  name: string,
  result: LabResult,
): Promise<Work | NoQuestions> {
  if (result.dialect !== undefined) return { problem: 'no questions, because they need TypeScript' };
  const lab = references.lab(result.lab);
  const passed = new Set(result.tests.flatMap(({ id, status }) => (status === 'pass' ? id : [])));
  const tests = testsOf(lab).filter(({ id }) => passed.has(id));
  if (tests.length === 0) return { problem: 'no questions, because no public test passed' };
  const files = folder.code.read(name, lab.id, result.hash ?? '');
  if (files === undefined)
    return {
      problem: "no questions, because the results don't have the code. Grade the class again",
      isError: true,
    };
  const others = testsOf(lab).filter((test) => !result.tests.some(({ id }) => id === test.id));
  return { name, lab, files, tests, others, layers: await references.layersOf(lab) };
}

/** The first sentence of the failure's report. */
function answerOf(io: Io, failure: Failure): string {
  return describeFailure(failure, (text) => localize(io, text)).summary;
}
