import { writeWhole } from '@lockstep/files';
import type { Files } from '@lockstep/handouts/files';
import { engine, failureContext, toJson } from '@lockstep/runs';
import { NotASharedRun, parseLink, parseSharedRun, type SharedRun } from '@lockstep/site/shared-run';
import { decodeLossy } from '@lockstep/test-harness/decode';
import { digestSources } from '@lockstep/test-harness/load';
import { failureFileName, makeFailure, visibleText } from '@lockstep/test-harness/trace';
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { chooseCode } from '../../code/choose-code.ts';
import { loadImplementation } from '../../code/load.ts';
import { keepCode } from '../../code/recorded-code.ts';
import { runRecorded } from '../../failures/run-again.ts';
import { showPass } from '../../failures/show-pass.ts';
import { bugFile } from '../../labs/catalogue.ts';
import { chooseTests, findLab, labFor, usableLabs } from '../../labs/choose.ts';
import { EXIT, UsageError } from '../../terminal/exit.ts';
import { interruptible } from '../../terminal/interrupt.ts';
import { said, type Io } from '../../terminal/io.ts';

const FOLDER = join('.lockstep', 'shared');

/** Reads a link or a file that the site made. Returns `undefined` for anything else, such as a failure file. */
export function readSharedRun(source: string): SharedRun | undefined {
  const isLink = source.includes('#/run/');
  try {
    if (isLink) return parseLink(source);
    return parseSharedRun(decodeLossy(readFileSync(resolve(source))));
  } catch (error) {
    if (!(error instanceof NotASharedRun)) return undefined;
    throw new UsageError(`${isLink ? 'The link' : source} ${visibleText(error.message)}.`);
  }
}

/**
 * Executes a shared run on this machine, in the usual sandbox.
 *
 * @param impl replaces the code that came with the run.
 * @returns the path of a failure file for it, or an exit status if the run doesn't fail.
 */
export async function failureOfShared(
  io: Io,
  run: SharedRun,
  impl: string | undefined,
): Promise<string | number> {
  const labs = await usableLabs();
  const lab = labFor(findLab(labs, run.lab), { pattern: run.test });
  const own = impl ?? (run.files === undefined ? undefined : unpack(run.files));
  const named = {
    ...(own === undefined ? {} : { impl: own }),
    ...(own !== undefined || run.bug === undefined ? {} : { patch: bugFile(lab, run.bug) }),
    with: Object.entries(run.layers ?? {}).map(([id, files]) => `${id}=${unpack(files)}`),
    suite: run.test.startsWith(`${lab.id}/Z/`) ? [join(lab.folder, 'src', 'demos.ts')] : [],
  };
  const [{ options }] = await chooseCode(labs, lab.id, named, { code: 'ours' });
  const loaded = await loadImplementation(labs, lab, options);
  const [{ id, title, about } = { id: run.test, title: '', about: '' }] = chooseTests(loaded.lab, {
    pattern: run.test,
  });
  const { seed, overrides = {}, plan } = run;
  const asked = { test: id, seed, ...(Object.keys(overrides).length === 0 ? {} : { overrides }), plan };
  const row = await interruptible((signal) => runRecorded(loaded, asked, signal));
  if (row === undefined) return EXIT.interrupted;
  if (own !== undefined && impl === undefined) io.out(said(io, `The code of this run is in ${own}.`));
  if (row.traceHash === run.traceHash)
    io.out(said(io, `Trace hash: ${row.traceHash}, the same as in the browser.`));
  else if (impl === undefined)
    io.err(
      io.errColors.yellow(
        said(
          io,
          'This run differs from the one in the browser. The site may have another version of the tests, ' +
            'or the browser words an error differently.',
        ),
      ),
    );
  const failure = makeFailure(row, {
    ...(await failureContext(engine, loaded)),
    test: { id, title, about },
    overrides,
  });
  if (failure === undefined) return showPass(io, loaded.lab, row, 'passes.');
  const file = join(FOLDER, failureFileName(id, seed));
  writeWhole(resolve(file), toJson(failure));
  keepCode(FOLDER, loaded);
  return file;
}

/** Writes the sources to a folder named after their content, so that they can't overwrite anyone's work. */
function unpack(files: Files): string {
  const folder = join(FOLDER, digestSources(Object.entries(files)).slice(0, 12));
  for (const [path, text] of Object.entries(files)) writeWhole(resolve(folder, path), text);
  return folder;
}
