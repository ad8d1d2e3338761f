import { showFailure } from '@lockstep/cli/failures/failure-view';
import { processIo } from '@lockstep/cli/terminal/io';
import { engine, jobBase, recordFailures, type LoadedImplementation } from '@lockstep/runs';
import type { Phrase, Value } from '@lockstep/sentences';
import { ChildKeeper, type Row } from '@lockstep/test-harness/runner';
import { describeFailure, type Failure } from '@lockstep/test-harness/trace';
import { citedPlaces, isInChangedFunction } from './places.ts';
import type { Subject } from './subjects.ts';
import type { TableRow } from './table.ts';

/** These sentences only wrap another. */
const WRAPPERS = ['explain/summary', 'explain/sentences', 'explain/with a line'];

/** The report on one mistake or bug. */
export interface Report {
  readonly row: TableRow;
  /** The terminal's output, followed by the changed lines and the ids of the verdict's sentences. */
  readonly text: string;
  /** The code and its failing run, if there is one. */
  readonly failed?: { readonly loaded: LoadedImplementation; readonly run: Row };
}

/** A child that records starts with other options, so one keeper would start two children for each row. */
export class Children {
  readonly plain = new ChildKeeper();
  readonly recording = new ChildKeeper();

  async close(): Promise<void> {
    await Promise.all([this.plain.close(), this.recording.close()]);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

/**
 * Finds a failing run, and records and prints it as `lockstep test` does.
 *
 * @param stored its run is tried first, which saves the search, and keeps a row about the same run.
 */
export async function reportOn(subject: Subject, children: Children, stored?: TableRow): Promise<Report> {
  const { id, runs } = subject;
  const { loaded, files, changed } = await subject.load();
  const known = runs.filter(({ test, seed }) => test.id === stored?.test && seed === stored.seed);
  const [failure, run] = await firstFailure(loaded, [...new Set([...known, ...runs])], children);
  if (failure === undefined || run === undefined) {
    const sentence = '(Not recorded: found no run that fails.)';
    return {
      row: { id, test: '-', seed: '-', inFunction: '-', places: '-', rule: '-', sentence },
      text: sentence,
    };
  }
  const printed = print(failure);
  const cited = citedPlaces(printed);
  const [first] = cited;
  const row: TableRow = {
    id,
    test: failure.test.id,
    seed: failure.seed,
    inFunction: first !== undefined && isInChangedFunction(first, changed, files) ? 'yes' : 'no',
    places: String(cited.length),
    // If each sentence is translated to its id, the report opens with the id of its first sentence.
    rule: describeFailure(failure, ruleOf).summary.replace(/\.$/, ''),
    sentence: describeFailure(failure).summary,
  };
  const { explanation } = failure.verdict;
  const ids = [failure.verdict, explanation, ...(explanation?.details ?? [])].flatMap((sentence) =>
    idsIn(sentence?.phrase ?? []),
  );
  const lines = changed.map(({ file, line }) => `${file}:${line}`);
  return {
    row,
    failed: { loaded, run },
    text: `${printed}\nchanged: ${lines.join(' ')}\nsentences: ${[...new Set(ids)].join('|')}`,
  };
}

async function firstFailure(
  loaded: LoadedImplementation,
  runs: Subject['runs'],
  { plain, recording }: Children,
): Promise<[Failure | undefined, Row] | []> {
  for (const { test, seed } of runs) {
    const job = { ...jobBase(loaded), runs: [{ test: test.id, seed }] };
    const { rows, internalError } = await engine.runJob(job, () => undefined, { keeper: plain });
    const [row] = rows;
    if (row === undefined) throw new Error(internalError ?? `${test.id} gave no result`);
    if (row.verdict.status === 'pass') continue;
    const { failures, defect } = await recordFailures(engine, loaded, [test], [row], { keeper: recording });
    if (defect !== undefined) throw new Error(defect);
    return [failures[0], row];
  }
  return [];
}

function print(failure: Failure): string {
  let text = '';
  const screen = { write: (more: string): string => (text += more) };
  // With a page, the terminal leaves out the minor evidence.
  showFailure(processIo({ env: {}, stdout: screen, stderr: screen }), failure, { page: 'failure.html' });
  return text;
}

function ruleOf(text: string | Phrase): string {
  return idsIn(text).find((id) => !WRAPPERS.includes(id)) ?? '-';
}

function idsIn(value: Value): string[] {
  if (typeof value !== 'object') return [];
  return 'id' in value ? [value.id, ...idsIn(Object.values(value.values))] : value.flatMap(idsIn);
}
