/* Turns a link or a file from the site into a run on this machine. */
import { msg } from '@lockstep/sentences';
import { readLimited, writeWhole } from '@lockstep/files';
import type { Files } from '@lockstep/handouts/files';
import { engine, failureContext, findLayer, toJson } from '@lockstep/runs';
import { NotASharedRun, parseLink, parseSharedRun, type SharedRun } from '@lockstep/site/shared-run';
import { decodeLossy } from '@lockstep/test-harness/decode';
import { digestSources, INGEST_LIMITS } from '@lockstep/test-harness/load';
import { buildSources, hasReference, type LabInfo, type Row } from '@lockstep/test-harness/runner';
import { isOwnTest, OWN_PART } from '@lockstep/test-harness/suite';
import { RUN_FILE_LIMITS } from '@lockstep/test-harness/trace';
import { join, resolve } from 'node:path';
import { loadImplementation, type ImplementationOptions } from '../code/load.ts';
import { isTrusted } from '../code/trust.ts';
import { bugFile } from '../labs/catalogue.ts';
import { chooseTests, findLab, labFor, usableLabs } from '../labs/choose.ts';
import { UsageError } from '../terminal/exit.ts';
import { localize, type Io } from '../terminal/io.ts';
import { uniqueFailurePath, type RunChoice, type WantedRun } from './wanted-run.ts';

const FOLDER = join('.lockstep', 'shared');

/** A name is too long or invalid, or is both a file's and a folder's. */
const IMPOSSIBLE_PATH: ReadonlySet<unknown> = new Set([
  'ENAMETOOLONG',
  'EINVAL',
  'EEXIST',
  'EISDIR',
  'ENOTDIR',
]);

function isLink(source: string): boolean {
  return source.includes('#/run/');
}

/** Reads a link or a file that the site made. Returns `undefined` for anything else, such as a failure file. */
export function readSharedRun(source: string): SharedRun | undefined {
  try {
    if (isLink(source)) return parseLink(source);
    return parseSharedRun(decodeLossy(readLimited(resolve(source), RUN_FILE_LIMITS.size)), source);
  } catch (error) {
    if (!(error instanceof NotASharedRun)) return undefined;
    throw new UsageError(error.text);
  }
}

/**
 * Loads the code and the test that came with a shared run. The user's options can replace the code, but not the test.
 *
 * @param source the link or the file, as the user typed it.
 */
export async function runOfShared(
  io: Io,
  run: SharedRun,
  source: string,
  choice: RunChoice,
): Promise<WantedRun> {
  const labs = await usableLabs();
  const lab = labFor(findLab(labs, run.lab), { pattern: run.test });
  const isOtherCode = choice.impl !== undefined || choice.reference === true;
  const code = isOtherCode ? {} : codeOf(lab, run);
  const layers = lab.layers.flatMap((id) => {
    const own = run.layers?.[id];
    if (own !== undefined) return `${id}=${unpack(own)}`;
    // A course's default may be the user's own layer, but the shared run had ours.
    return hasReference(findLayer(labs, id)) ? `${id}=reference` : [];
  });
  const loaded = await loadImplementation(labs, lab, {
    ...choice,
    ...code,
    with: [...layers, ...(choice.with ?? [])],
    suite: await suitesOf(lab, run, choice),
    io,
  });
  if (code.impl !== undefined) io.out(localize(io, msg`The code of this run is in ${code.impl}.`));
  const [{ id, title, about } = { id: run.test, title: '', about: '' }] = chooseTests(loaded.lab, {
    pattern: run.test,
  });
  const { seed, overrides = {}, plan, traceHash } = run;
  const asked = { test: id, seed, ...(Object.keys(overrides).length === 0 ? {} : { overrides }), plan };
  const context = { ...(await failureContext(engine, loaded)), test: { id, title, about }, overrides };
  const file = uniqueFailurePath(FOLDER, { asked, context }, 'shared');
  const isAsShared = !isOtherCode && choice.with === undefined;
  return {
    loaded,
    asked,
    context,
    file,
    argument: isLink(source) ? keep(run) : source,
    isApart: true,
    ...(isAsShared && { sharedHash: traceHash }),
  };
}

/** Says whether a run is the one that was shared. */
export function compareWithShared(io: Io, { sharedHash }: WantedRun, { traceHash }: Row): void {
  if (sharedHash === undefined) return;
  if (traceHash === sharedHash)
    return io.out(localize(io, msg`Trace hash: ${traceHash}, the same as in the browser.`));
  io.err(
    io.errColors.yellow(
      localize(
        io,
        msg`This run differs from the one in the browser. The site may have another version of the tests,
          or the browser words an error differently.`,
      ),
    ),
  );
}

function codeOf(lab: LabInfo, { files, bug }: SharedRun): ImplementationOptions {
  if (files !== undefined) return { impl: unpack(files) };
  return bug === undefined ? { reference: true } : { patch: bugFile(lab, bug) };
}

/** Returns the files that define the run's test, unless it's one of the lab's. */
async function suitesOf(lab: LabInfo, { test, files = {} }: SharedRun, choice: RunChoice): Promise<string[]> {
  if (test.startsWith(`${lab.id}/Z/`)) return [join(lab.folder, 'src', 'demos.ts')];
  if (!test.startsWith(`${lab.id}/${OWN_PART}/`)) return [];
  const tests = Object.keys(files).filter(isOwnTest).sort();
  await checkImports(lab, files, tests);
  const folder = unpack(files);
  demandTrust(folder, choice);
  return tests.map((path) => resolve(folder, path));
}

function demandTrust(folder: string, { trust }: RunChoice): void {
  if (isTrusted(folder, trust)) return;
  throw new UsageError(
    msg`This run has a test that its sender wrote, and tests aren't sandboxed. If you wrote it, or have read
        the code in ${folder}, add --trust.`,
  );
}

/**
 * A test on this machine may import any package, but these tests come from somebody else. So they get the site's
 * limits, which are those of a submission plus the lab's kit.
 */
async function checkImports(lab: LabInfo, files: Files, tests: readonly string[]): Promise<void> {
  // A shared file's name can't begin with a dot, so these can't replace one.
  const [entry, kit] = ['.tests.ts', '.kit.ts'];
  const imports = tests.map((path) => `import ${JSON.stringify(`./${path}`)};`).join('\n');
  const sources = {
    name: 'shared',
    root: resolve(FOLDER),
    files: new Map(Object.entries({ ...files, [entry]: imports, [kit]: 'module.exports = {};' })),
    unread: new Map(),
    libraries: { entries: new Map([[`@lockstep/lab-${lab.id}/test`, kit]]), roots: new Map() },
  };
  const built = await buildSources(sources, { entry });
  if (!built.ok) throw new UsageError(built.message);
}

/** Writes the sources to a folder named after their content, so that they can't overwrite anyone's work. */
function unpack(files: Files): string {
  const entries = Object.entries(files);
  if (entries.length > INGEST_LIMITS.files)
    throw new UsageError(
      msg`This run has more than ${INGEST_LIMITS.files} files, the limit for a submission.`,
    );
  const folder = join(FOLDER, digestSources(entries).slice(0, 12));
  for (const [path, text] of entries) {
    try {
      writeWhole(resolve(folder, path), text);
    } catch (error) {
      if (!IMPOSSIBLE_PATH.has((error as NodeJS.ErrnoException).code)) throw error;
      throw new UsageError(msg`This run has a file that can't exist on this machine: ${path.slice(0, 200)}`);
    }
  }
  return folder;
}

/** Saves a link's run as a file, because a link is too long for the commands that we suggest. */
function keep(run: SharedRun): string {
  const text = toJson(run);
  const file = join(FOLDER, `${digestSources([['run', text]]).slice(0, 12)}.run.json`);
  writeWhole(resolve(file), text);
  return file;
}
