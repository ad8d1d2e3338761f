import { msg } from '@lockstep/sentences';
import { checkOutput, writeWhole } from '@lockstep/files';
import { runId } from '@lockstep/runs';
import type { Row } from '@lockstep/test-harness/runner';
import { makeFailure, type Failure } from '@lockstep/test-harness/trace';
import { isRunPage, renderRunPage, serveRun, viewOfFailure, type RunView } from '@lockstep/viewer';
import type { Overrides } from '@lockstep/viewer/what-if';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { readFailure } from '../../code/failure-source.ts';
import { findFailure } from '../../code/output-folder.ts';
import { hasSavedCode } from '../../code/recorded-code.ts';
import { noteIfLoadedReference } from '../../code/reference-notice.ts';
import { commandFor } from '../../failures/failure-view.ts';
import {
  compareWithRecord,
  isUnrepeatable,
  openFailure,
  showOtherRun,
  type NewRun,
} from '../../failures/open-failure.ts';
import { runAgain, runRecorded } from '../../failures/run-again.ts';
import { compareWithShared } from '../../failures/shared-run.ts';
import { showPass } from '../../failures/show-pass.ts';
import { runOfArguments, withChanges } from '../../failures/typed-run.ts';
import { viewFor } from '../../failures/view-for.ts';
import type { RunChoice, WantedRun } from '../../failures/wanted-run.ts';
import { writeUntrackedFailure } from '../../failures/write-failures.ts';
import { inLanguage } from '../../language/page-language.ts';
import { openInBrowser } from '../../system/open.ts';
import { writeOutput } from '../../system/write-output.ts';
import { EXIT, UsageError } from '../../terminal/exit.ts';
import { interruptible } from '../../terminal/interrupt.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { withStatusMessage } from '../../terminal/progress.ts';
import { shortPath } from '../../terminal/shell.ts';

/** The options of `lockstep view`. */
export interface ViewOptions extends RunChoice {
  /** Writes the page to this path instead of opening it. */
  readonly out?: string;
  readonly force?: true;
  readonly serve?: true;
}

/** Writes the page of a run, and opens it. */
export async function view(io: Io, typed: string, options: ViewOptions): Promise<number> {
  const { out, force, serve: isServed = false, ...choice } = options;
  const what = findFailure(typed);
  if (isServed && out !== undefined)
    throw new UsageError('--out writes the page to a file and --serve serves it. Use only one of them.');
  if (out !== undefined) checkOutput(out, { inputs: [what, choice.impl], isOurs: isRunPage, force });
  const output = { out, isServed };
  const wanted = await runOfArguments(io, what, choice);
  if (wanted === undefined) return viewFile(io, what, choice, output);
  const row = await record(io, wanted, (signal) => runRecorded(wanted.loaded, wanted.asked, signal));
  if (row === undefined) return EXIT.interrupted;
  compareWithShared(io, wanted, row);
  return viewRun(io, { wanted, row }, choice, output);
}

/** Where a page goes. */
interface Output {
  readonly out: string | undefined;
  readonly isServed: boolean;
}

async function viewFile(io: Io, file: string, choice: RunChoice, output: Output): Promise<number> {
  const failure = readFailure(file);
  const opened = await openFailure(io, failure, file, {
    // "What if" changes a run, so a record won't do.
    choice: output.isServed ? { ...choice, rerun: true } : choice,
    execute: (wanted) => record(io, wanted, (signal) => runAgain(failure, wanted.loaded, { signal })),
  });
  if (opened.shows === 'nothing') return EXIT.interrupted;
  if (opened.shows === 'run') {
    await compareWithRecord(io, failure, opened);
    return viewRun(io, opened, await choiceOfRun(failure, opened, choice), output);
  }
  io.out(
    io.colors.yellow(localize(io, "The page shows the stored record, because its run can't be repeated.")),
  );
  if (opened.other !== undefined) showOtherRun(io, opened.other, commandFor(io, 'view', file, choice));
  const stored = viewOfFailure(failure, [
    { name: 'Replay it', command: commandFor(io, 'replay', file, choice) },
  ]);
  const notes = ["This is the stored record, because its run can't be repeated.", ...stored.notes];
  return write(io, file, inLanguage(io, { ...stored, notes }), output.out);
}

/** Returns the options with which a later command gets this run from the failure's file. */
async function choiceOfRun(failure: Failure, { wanted, row }: NewRun, choice: RunChoice): Promise<RunChoice> {
  const { context, file } = wanted;
  // The kept code gives the same run even after the user's next edit.
  const isStoredRun = runId({ ...context, traceHash: row.traceHash }) === runId(failure);
  if (isStoredRun && (await hasSavedCode(failure, file))) return { recorded: true };
  return isUnrepeatable(failure, { wanted, row }) ? { ...choice, rerun: true } : choice;
}

function record(
  io: Io,
  { asked }: WantedRun,
  run: (signal: AbortSignal) => Promise<Row | undefined>,
): Promise<Row | undefined> {
  return interruptible((signal) => withStatusMessage(io, msg`recording ${asked.test}`, run(signal)));
}

async function viewRun(
  io: Io,
  { wanted, row }: NewRun,
  choice: RunChoice,
  { out, isServed }: Output,
): Promise<number> {
  const shown = inLanguage(io, viewFor(io, row, wanted, choice));
  if (isServed) return interruptible((signal) => serve(io, wanted, shown, choice, signal));
  if (shown.failure === undefined) showPass(io, wanted.loaded.lab, row, 'passes.');
  const status = await write(io, wanted.file, shown, out);
  noteIfLoadedReference(io, wanted);
  return status;
}

async function write(io: Io, file: string, shown: RunView, out: string | undefined): Promise<number> {
  // If the run now passes, use another file name, so that we don't overwrite the page that shows the failure.
  const beside = shown.failure === undefined ? file.replace(/(\.json)?$/, '.passes') : file;
  const page = await renderRunPage(shown);
  if (out !== undefined) writeOutput(out, page);
  const path = out === undefined ? writeBeside(beside, page) : resolve(out);
  io.out(localize(io, msg`Wrote the page to ${shortPath(path)}`));
  if (out === undefined && !(await openInBrowser(path)))
    io.out(localize(io, "Couldn't start a browser. Open the page yourself."));
  return EXIT.ok;
}

/** Writes the page next to the failure file, or else to a temporary folder. Returns its path. */
function writeBeside(file: string, page: string): string {
  const path = resolve(file.replace(/(\.json)?$/, '.html'));
  try {
    checkOutput(path, { isOurs: isRunPage });
    writeWhole(path, page);
    return path;
  } catch {
    const elsewhere = join(mkdtempSync(join(tmpdir(), 'lockstep-view-')), basename(path));
    writeWhole(elsewhere, page);
    return elsewhere;
  }
}

/** Serves the page until it is interrupted. */
async function serve(
  io: Io,
  wanted: WantedRun,
  shown: RunView,
  choice: RunChoice,
  signal: AbortSignal,
): Promise<number> {
  const again = async (changes: Overrides): Promise<NewRun> => {
    const changed = withChanges(wanted, changes);
    const row = await runRecorded(changed.loaded, changed.asked, signal);
    if (row === undefined) throw new Error('interrupted');
    return { wanted: changed, row };
  };
  const { url, server } = await serveRun(shown, {
    run: async (changes) => {
      const { wanted: changed, row } = await again(changes);
      return inLanguage(
        io,
        viewFor(io, row, changed, { ...choice, whatIf: { ...choice.whatIf, ...changes } }),
      );
    },
    save: async (changes) => {
      const { wanted: changed, row } = await again(changes);
      const failure = makeFailure(row, changed.context);
      if (failure === undefined) throw new Error('This run passes, so there is no failure to save.');
      writeUntrackedFailure(changed.file, failure, changed.loaded);
      return { file: changed.file, command: commandFor(io, 'replay', changed.file, { recorded: true }) };
    },
  });
  io.out(localize(io, msg`Serving the page on this machine until Ctrl-C: ${url}`));
  await openInBrowser(url);
  await new Promise<void>((end) => signal.addEventListener('abort', () => end(), { once: true }));
  server.closeAllConnections();
  server.close();
  return EXIT.ok;
}
