import {
  ReferenceShelf,
  renderAnswers,
  renderSheet,
  safeFolderName,
  testsOf,
  writeWhole,
  type LabResult,
  type Question,
  type Sheet,
  type SubmissionResult,
} from '@lockstep/grader';
import { pageOf, REPORT, writeFailure } from '@lockstep/grader/output/failure-pages';
import { describeFailure, visibleText, type Failure } from '@lockstep/test-harness/trace';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { EXIT } from '../shared/exit.ts';
import { engine, shortPath } from '../shared/harness.ts';
import { interruptible } from '../shared/interrupt.ts';
import { said, type Io } from '../shared/io.ts';
import { defaultJobs } from '../shared/options.ts';
import { speechOf } from '../shared/page-language.ts';
import { count } from '../shared/table.ts';
import { findQuestions, type Work } from './questions.ts';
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
  readonly shelf: ReferenceShelf;
  readonly out: string;
  readonly runs: number;
  readonly signal: AbortSignal;
}

/** Writes a sheet of questions for each student, and the teacher's copy with the answers. */
export function oral(io: Io, { from, student, runs, jobs = defaultJobs() }: OralOptions): Promise<number> {
  const rows = readRows(from, student);
  const { submissions } = rows.results;
  const { speech } = speechOf(io);
  const out = join(rows.folder.path, 'oral');
  // One student's sheet mustn't replace the answers for the class.
  const names = submissions.map(({ name }) => safeFolderName(name));
  const report = rows.isExcerpt ? `${names[0]}-${REPORT}` : REPORT;
  return interruptible(async (signal) => {
    const task = {
      ...rows,
      io,
      shelf: new ReferenceShelf(engine, await engine.discoverLabs()),
      out,
      runs,
      signal,
    };
    const sheets = new Map<SubmissionResult, Sheet>();
    const waiting = submissions.values();
    const work = async (): Promise<void> => {
      for (const row of waiting) {
        const file = join(out, 'sheets', `${safeFolderName(row.name)}.html`);
        const questions: Question[] = [];
        for (const lab of row.labs) questions.push(...(await questionsOn(task, row.name, lab, report)));
        if (signal.aborted) return;
        rmSync(file, { force: true });
        if (questions.length === 0) continue;
        sheets.set(row, { row, questions });
        writeWhole(file, renderSheet({ row, questions }, speech));
      }
    };
    await Promise.all(Array.from({ length: jobs }, work));
    writeWhole(
      join(out, report),
      renderAnswers(
        submissions.flatMap((row) => sheets.get(row) ?? []),
        speech,
      ),
    );
    io.out('');
    io.out(
      said(io, `Wrote ${count(sheets.size, 'sheet')} for the students to ${shortPath(join(out, 'sheets'))}.`),
    );
    io.out(said(io, `Your copy, with the answers: ${shortPath(join(out, report))}`));
    return signal.aborted ? EXIT.interrupted : EXIT.ok;
  });
}

/** Prints one line about the outcome. One student's code can't stop the others' sheets. */
async function questionsOn(task: Task, name: string, result: LabResult, report: string): Promise<Question[]> {
  const { io, out, runs: budget, signal } = task;
  const say = (text: string): void => io.out(visibleText(`${name}, ${result.lab}: ${said(io, text)}`));
  try {
    const work = await workOf(task, name, result);
    if (typeof work === 'string') {
      say(work);
      return [];
    }
    const { findings, runs } = await findQuestions(work, budget, signal);
    if (signal.aborted) return [];
    say(`${count(findings.length, 'question')} from ${count(runs, 'run')}`);
    const questions: Question[] = [];
    for (const [i, { removal, failure }] of findings.entries()) {
      const { file, line: from, lastLine: to } = removal;
      const path = `failures/${safeFolderName(name)}/${result.lab}-${i + 1}.json`;
      await writeFailure(out, path, failure, speechOf(io).speech, report);
      const answer = { answer: answerOf(io, failure), test: failure.test.id, page: pageOf(path) };
      questions.push({ lab: result.lab, file, text: work.files.get(file) ?? '', from, to, ...answer });
    }
    return questions;
  } catch (error) {
    if (!signal.aborted) say(`no questions, because of an error: ${(error as Error).message.split('\n')[0]}`);
    return [];
  }
}

/** Returns a student's work, or the reason why there are no questions about it. */
async function workOf({ folder, shelf }: Task, name: string, result: LabResult): Promise<Work | string> {
  if (result.dialect !== undefined) return 'no questions, because they need TypeScript';
  const lab = shelf.lab(result.lab);
  const passed = new Set(result.tests.flatMap(({ id, status }) => (status === 'pass' ? id : [])));
  const tests = [...testsOf(lab), ...(lab.replaced ?? [])].filter(({ id }) => passed.has(id));
  if (tests.length === 0) return 'no questions, because no public test passed';
  const files = folder.code.read(name, lab.id, result.hash ?? '');
  if (files === undefined)
    return "no questions, because the results don't have the code. Grade the class again";
  return { name, lab, files, tests, layers: await shelf.layersOf(lab) };
}

/** The first sentence of the failure's report. */
function answerOf(io: Io, failure: Failure): string {
  return describeFailure(failure, (text) => said(io, text)).summary;
}
