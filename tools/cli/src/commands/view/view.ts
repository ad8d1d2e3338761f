import { writeWhole } from '@lockstep/files';
import { toJson } from '@lockstep/runs';
import type { Row } from '@lockstep/test-harness/runner';
import { makeFailure, type FailureContext } from '@lockstep/test-harness/trace';
import { renderRunPage, serveRun, viewOfFailure, type RunView } from '@lockstep/viewer';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { readFailure } from '../../code/failure-source.ts';
import { findFailure } from '../../code/output-folder.ts';
import { showWhose } from '../../code/whose.ts';
import { replayCommand, viewCommand } from '../../failures/failure-view.ts';
import { compareWithRecord, openFailure, showOtherRun, type NewRun } from '../../failures/open-failure.ts';
import { runAgain, runRecorded } from '../../failures/run-again.ts';
import { showPass } from '../../failures/show-pass.ts';
import { viewFor } from '../../failures/view-for.ts';
import { isTestId, runOfTest, type RunChoice, type WantedRun } from '../../failures/wanted-run.ts';
import { inLanguage } from '../../language/page-language.ts';
import { openInBrowser } from '../../system/open.ts';
import { writeOutput } from '../../system/write-output.ts';
import { EXIT, UsageError } from '../../terminal/exit.ts';
import { interruptible } from '../../terminal/interrupt.ts';
import { said, type Io } from '../../terminal/io.ts';
import { whileSaying } from '../../terminal/progress.ts';
import { shortPath } from '../../terminal/shell.ts';

/** The options of `lockstep view`. */
export interface ViewOptions extends RunChoice {
  /** Writes the page to this path instead of opening it. */
  readonly out?: string;
  readonly serve?: true;
}

/** Writes the page of a run, and opens it. */
export async function view(io: Io, typed: string, options: ViewOptions): Promise<number> {
  const { out, serve: isServed = false, ...choice } = options;
  const what = findFailure(typed);
  if (isServed && out !== undefined)
    throw new UsageError('--out writes the page to a file and --serve serves it. Use only one of them.');
  const output = { out, isServed, impl: choice.impl };
  if (!isTestId(what, choice)) return viewFile(io, what, choice, output);
  const wanted = await runOfTest(io, what, choice);
  const row = await record(io, wanted, (signal) => runRecorded(wanted.loaded, wanted.asked, signal));
  return row === undefined ? EXIT.interrupted : viewRun(io, { wanted, row }, output);
}

/** Where a page goes, and the code that its commands name. */
interface Output {
  readonly out: string | undefined;
  readonly isServed: boolean;
  readonly impl: string | undefined;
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
    return viewRun(io, opened, output);
  }
  io.out(io.colors.yellow(said(io, "The page shows the stored record, because its run can't be repeated.")));
  const command = `${viewCommand(io, file, choice.impl)}${choice.recorded === true ? ' --recorded' : ''}`;
  if (opened.other !== undefined) showOtherRun(io, opened.other, command);
  const stored = viewOfFailure(failure, [
    { name: 'Replay it', command: replayCommand(io, file, choice.impl) },
  ]);
  const notes = ["This is the stored record, because its run can't be repeated.", ...stored.notes];
  return write(io, file, inLanguage(io, { ...stored, notes }), output.out);
}

function record(
  io: Io,
  { asked }: WantedRun,
  run: (signal: AbortSignal) => Promise<Row | undefined>,
): Promise<Row | undefined> {
  return interruptible((signal) => whileSaying(io, `recording ${asked.test}`, run(signal)));
}

async function viewRun(io: Io, { wanted, row }: NewRun, { out, isServed, impl }: Output): Promise<number> {
  const shown = viewOfRow(io, wanted, row, impl);
  if (isServed) return interruptible((signal) => serve(io, wanted, shown, impl, signal));
  if (shown.failure === undefined) showPass(io, wanted.loaded.lab, row, 'passes.');
  const status = await write(io, wanted.file, shown, out);
  showWhose(io, wanted);
  return status;
}

function viewOfRow(io: Io, { context, file }: WantedRun, row: Row, impl: string | undefined): RunView {
  return inLanguage(io, viewFor(io, row, context, makeFailure(row, context), file, impl));
}

async function write(io: Io, file: string, shown: RunView, out: string | undefined): Promise<number> {
  // If the run now passes, use another file name, so that we don't overwrite the page that shows the failure.
  const beside = shown.failure === undefined ? file.replace(/(\.json)?$/, '.passes') : file;
  const page = await renderRunPage(shown);
  if (out !== undefined) writeOutput(out, page);
  const path = out === undefined ? writeBeside(beside, page) : resolve(out);
  io.out(said(io, `Wrote the page to ${shortPath(path)}`));
  if (out === undefined && !(await openInBrowser(path)))
    io.out(said(io, "Couldn't start a browser. Open the page yourself."));
  return EXIT.ok;
}

/** Writes the page next to the failure file, or else to a temporary folder. Returns its path. */
function writeBeside(file: string, page: string): string {
  const path = resolve(file.replace(/(\.json)?$/, '.html'));
  try {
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
  impl: string | undefined,
  signal: AbortSignal,
): Promise<number> {
  const { loaded, asked, context, file } = wanted;
  const again = async (overrides: Readonly<Record<string, number>>): Promise<[Row, FailureContext]> => {
    const all = { ...asked.overrides, ...overrides };
    const row = await runRecorded(loaded, { ...asked, overrides: all }, signal);
    if (row === undefined) throw new Error('interrupted');
    return [row, { ...context, overrides: all }];
  };
  const { url, server } = await serveRun(shown, {
    run: async (overrides) => {
      const [row, changed] = await again(overrides);
      return viewOfRow(io, { ...wanted, context: changed }, row, impl);
    },
    save: async (overrides) => {
      const [row, changed] = await again(overrides);
      const failure = makeFailure(row, changed);
      if (failure === undefined) throw new Error('This run passes, so there is no failure to save.');
      const target = file.replace(/(\.what-if)?(\.json)?$/, '.what-if.json');
      writeWhole(resolve(target), toJson(failure));
      return { file: target, command: replayCommand(io, target, impl) };
    },
  });
  io.out(said(io, `Serving the page on this machine until Ctrl-C: ${url}`));
  await openInBrowser(url);
  await new Promise<void>((end) => signal.addEventListener('abort', () => end(), { once: true }));
  server.closeAllConnections();
  server.close();
  return EXIT.ok;
}
