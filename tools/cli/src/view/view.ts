import { failureContext, toJson, writeWhole, type Loaded } from '@lockstep/grader';
import type { AskedRun, Row } from '@lockstep/test-harness/runner';
import {
  failureFileName,
  makeFailure,
  visibleText,
  type Failure,
  type FailureContext,
} from '@lockstep/test-harness/trace';
import { renderRunPage, serveRun, viewOfFailure, type RunView } from '@lockstep/viewer';
import { existsSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { askedRun, contextOf, runRecorded } from '../replay/run-again.ts';
import { chooseTests, findLab, labFor, testIds } from '../shared/choose.ts';
import { BrokenWork, EXIT, UsageError } from '../shared/exit.ts';
import { readFailure, whatChanged, whatToLoad } from '../shared/failure-source.ts';
import { replayCommand, viewCommands } from '../shared/failure-view.ts';
import { engine, shortPath } from '../shared/harness.ts';
import { interruptible } from '../shared/interrupt.ts';
import { said, type Io } from '../shared/io.ts';
import { loadImplementation } from '../shared/load.ts';
import { loadRecorded } from '../shared/recorded-code.ts';
import { outputFolder } from '../shared/other-language.ts';
import { inLanguage } from '../shared/page-language.ts';
import { openInBrowser } from './open.ts';
import { viewFor } from './view-for.ts';

/** The options of `lockstep view`. */
export interface ViewOptions {
  readonly impl?: string;
  readonly seed?: string;
  /** Writes the page to this path instead of opening it. */
  readonly out?: string;
  readonly serve?: true;
  /** Runs the code as it was when it failed. */
  readonly recorded?: true;
}

/** A run to show. */
interface Wanted {
  readonly loaded: Loaded;
  readonly asked: AskedRun;
  readonly context: FailureContext;
  /** The path of the run's failure file, whether or not that file exists. */
  readonly file: string;
}

/** Writes the page of a run, and opens it. */
export async function view(io: Io, what: string, options: ViewOptions): Promise<number> {
  if (options.serve === true && options.out !== undefined)
    throw new UsageError('--out writes the page to a file and --serve serves it. Use only one of them.');
  const isTest = !existsSync(resolve(what)) && /^[\w-]+\/[\w-]+\/[\w-]+$/.test(what);
  if (!isTest && options.seed !== undefined)
    throw new UsageError('--seed works only with a test id. A failure file already has a seed.');
  const wanted = isTest ? await fromTest(what, options) : await fromFile(io, what, options);
  if ('failure' in wanted) return write(io, what, inLanguage(io, wanted.failure), options);
  return interruptible(async (signal) => {
    const row = await runRecorded(wanted.loaded, wanted.asked, signal);
    if (row === undefined) return EXIT.interrupted;
    const shown = viewOfRow(io, wanted, row, options);
    return options.serve === true
      ? serve(io, wanted, shown, options, signal)
      : write(io, wanted.file, shown, options);
  });
}

/** A failure opens even without its code or its compiler, but then it isn't replayed. */
async function fromFile(
  io: Io,
  file: string,
  options: ViewOptions,
): Promise<Wanted | { readonly failure: RunView }> {
  const failure = readFailure(file);
  try {
    return await load(io, failure, file, options);
  } catch (error) {
    const isUnavailable = error instanceof UsageError && !(error instanceof BrokenWork);
    // TypeScript needs no compiler, so the error is about the code that the user asked for.
    const isAskedFor = failure.dialect === undefined && (options.impl ?? options.recorded) !== undefined;
    if (!isUnavailable || isAskedFor || options.serve === true) throw error;
    io.err(said(io, error.message));
    io.err(said(io, "The run isn't replayed, so the page shows only the events that the file has."));
    return { failure: viewOfFailure(failure, viewCommands(io, failure, file).slice(1)) };
  }
}

async function load(
  io: Io,
  failure: Failure,
  file: string,
  { impl, recorded }: ViewOptions,
): Promise<Wanted> {
  const labs = await engine.discoverLabs();
  const lab = labFor(findLab(labs, failure.lab), { pattern: failure.test.id });
  const own = impl === undefined ? {} : { impl };
  const loaded =
    recorded === true
      ? await loadRecorded(labs, lab, failure, file)
      : await loadImplementation(labs, lab, whatToLoad(failure, file, testIds(lab), own));
  const now = await failureContext(engine, loaded);
  for (const line of whatChanged(failure, now, loaded.bundle))
    io.err(io.errColors.yellow(visibleText(said(io, line))));
  return { loaded, asked: askedRun(failure), context: contextOf(failure, now), file };
}

async function fromTest(id: string, { impl, seed = '1' }: ViewOptions): Promise<Wanted> {
  const labs = await engine.discoverLabs();
  const own = impl === undefined ? {} : { impl };
  const lab = labFor(findLab(labs, id.split('/')[0] ?? ''), { pattern: id });
  const loaded = await loadImplementation(labs, lab, own);
  const [test = { id, title: id, about: '' }] = chooseTests(loaded.lab, { pattern: id });
  const context = { ...(await failureContext(engine, loaded)), overrides: {} };
  const { title, about } = test;
  const file = join(outputFolder(loaded), 'failures', failureFileName(id, seed));
  return { loaded, asked: { test: id, seed }, context: { ...context, test: { id, title, about } }, file };
}

function viewOfRow(io: Io, { context, file }: Wanted, row: Row, { impl }: ViewOptions): RunView {
  return inLanguage(io, viewFor(io, row, context, makeFailure(row, context), file, impl));
}

async function write(io: Io, file: string, shown: RunView, { out }: ViewOptions): Promise<number> {
  // If the run now passes, use another file name, so that we don't overwrite the page that shows the failure.
  const beside = shown.failure === undefined ? file.replace(/(\.json)?$/, '.passes') : file;
  const path = writePage(out, beside, await renderRunPage(shown));
  if (shown.failure === undefined) io.out(said(io, 'The run passes.'));
  io.out(said(io, `Wrote the page to ${shortPath(path)}`));
  if (out === undefined && !(await openInBrowser(path)))
    io.out(said(io, "Couldn't start a browser. Open the page yourself."));
  return EXIT.ok;
}

/** Writes the page and returns its path. The default is next to the failure file, or else a temporary folder. */
function writePage(out: string | undefined, file: string, page: string): string {
  const path = resolve(out ?? file.replace(/(\.json)?$/, '.html'));
  try {
    writeWhole(path, page);
    return path;
  } catch (error) {
    if (out !== undefined) throw new UsageError(`Can't write ${out}: ${(error as Error).message}`);
    const elsewhere = join(mkdtempSync(join(tmpdir(), 'lockstep-view-')), basename(path));
    writeWhole(elsewhere, page);
    return elsewhere;
  }
}

/** Serves the page until it is interrupted. */
async function serve(
  io: Io,
  wanted: Wanted,
  shown: RunView,
  options: ViewOptions,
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
      return viewOfRow(io, { ...wanted, context: changed }, row, options);
    },
    save: async (overrides) => {
      const [row, changed] = await again(overrides);
      const failure = makeFailure(row, changed);
      if (failure === undefined) throw new Error('This run passes, so there is no failure to save.');
      const target = file.replace(/(\.what-if)?(\.json)?$/, '.what-if.json');
      writeWhole(resolve(target), toJson(failure));
      return { file: target, command: replayCommand(io, target, options.impl) };
    },
  });
  io.out(said(io, `Serving the page on this machine until Ctrl-C: ${url}`));
  await openInBrowser(url);
  await new Promise<void>((end) => signal.addEventListener('abort', () => end(), { once: true }));
  server.closeAllConnections();
  server.close();
  return EXIT.ok;
}
