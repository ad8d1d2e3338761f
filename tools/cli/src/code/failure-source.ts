import { msg, textOfError, type Text } from '@lockstep/sentences';
import { SizeLimitError, readLimited } from '@lockstep/files';
import type { Bundle } from '@lockstep/test-harness/runner';
import {
  NotAFailureFile,
  parseFailure,
  RUN_FILE_LIMITS,
  type Failure,
  type FailureContext,
} from '@lockstep/test-harness/trace';
import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { projectFolders } from '../system/project-folders.ts';
import { UsageError } from '../terminal/exit.ts';
import type { ImplementationOptions } from './load.ts';

/** Reads a failure file. Throws a {@link UsageError} if the file is missing or isn't a failure file. */
export function readFailure(file: string): Failure {
  let text: string;
  try {
    text = readLimited(resolve(file), RUN_FILE_LIMITS.size).toString();
  } catch (error) {
    if (error instanceof SizeLimitError) throw new UsageError(textOfError(error));
    throw new UsageError(msg`Can't read ${file}. Check that the file exists.`);
  }
  try {
    return parseFailure(text, file);
  } catch (error) {
    const besidePage = file.replace(/\.html$/, '.json');
    if (besidePage !== file && existsSync(besidePage))
      throw new UsageError(
        msg`${file} is the page for a failure. Use the failure file instead: ${besidePage}.`,
      );
    if (besidePage !== file)
      throw new UsageError(
        msg`${file} is a page, so open it in a browser. To repeat a run of simulate(), run its test with
            LOCKSTEP_SEED.`,
      );
    if (error instanceof NotAFailureFile) throw new UsageError(error.text);
    throw error;
  }
}

/** True if the file has only the verdict, and the run has to be repeated to explain it. */
export function awaitsRecording({ trace, traceHash }: Failure): boolean {
  return trace === null && traceHash !== '';
}

/**
 * Returns the options for loading the code that failed, or the code in `impl` if that is given.
 *
 * @param tests the ids of the lab's own tests.
 */
export function whatToLoad(
  failure: Failure,
  file: string,
  tests: readonly string[],
  { impl, debug = false, env = failure.source.env, with: given = [] }: ImplementationOptions,
): ImplementationOptions {
  const { source, layers } = failure;
  const own = impl ?? (source.kind === 'folder' ? findPath(source.path ?? '.', file) : undefined);
  const below = Object.entries(layers).flatMap(([id, { path, lab }]) => {
    if (given.some((choice) => choice.startsWith(`${id}=`))) return [];
    const choice = path === undefined ? lab : resolveRecordedPath(path, file);
    if (path !== undefined && choice === undefined)
      throw new UsageError(
        msg`The failure ran on the layer in ${path}, which wasn't found. Use --with ${id}=FOLDER to say where
            it is.`,
      );
    return choice === undefined ? [] : [`${id}=${choice}`];
  });
  return {
    ...(own === undefined ? {} : { impl: own }),
    ...(own !== undefined || source.patch === undefined ? {} : { patch: findPath(source.patch, file) }),
    ...(env && { env }),
    ...(failure.dialect === undefined
      ? {}
      : { goYear: failure.dialect.edition, testsIn: () => [failure.test.id] }),
    with: [...below, ...given],
    suite: findSuites(failure, file, tests),
    debug,
  };
}

/**
 * Finds the suite files that a failure needs. A built-in test needs none.
 *
 * @param tests the ids of the lab's own tests.
 */
export function findSuites(
  { suites, test }: Pick<Failure, 'suites' | 'test'>,
  file: string,
  tests: readonly string[],
): string[] {
  if (tests.includes(test.id)) return [];
  return suites.map((path) => {
    // A replay in another folder writes a new file, but keeps the paths of the suites.
    const found = resolveRecordedPath(path, file) ?? lookAbove(path, file);
    if (found !== undefined) return found;
    throw new UsageError(msg`The test ${test.id} belongs to the suite ${path}, which wasn't found.`);
  });
}

/** Matches the start of a failure file's path, which is the folder where `lockstep test` ran. */
const OWN_FOLDER = /^(.*)[\\/]\.lockstep[\\/]/;

/** Matches a file from `lockstep test`. `shrink` and `view` write beside it, but may have run in another folder. */
const FROM_TEST = /[\\/]\.lockstep[\\/]failures[\\/][^\\/]+(?<!\.shrunk|\.what-if)\.json$/;

/** Finds the code that a failure file refers to. */
function findPath(path: string, file: string): string {
  const found = resolveRecordedPath(path, file);
  if (found !== undefined) return found;
  throw new UsageError(
    msg`The failure came from ${path}, which wasn't found. Use --impl FOLDER to say where the code is.`,
  );
}

/** Resolves a path against the folder where the test ran, then the current folder, then the file's ancestors. */
export function resolveRecordedPath(path: string, file: string): string | undefined {
  const home = OWN_FOLDER.exec(resolve(file))?.[1];
  const written = home === undefined ? undefined : resolve(home, path);
  if (written !== undefined && written !== resolve(path) && existsSync(written)) return written;
  if (existsSync(resolve(path))) return path;
  // We know where the test ran, so a folder of that name higher up has unrelated code.
  return FROM_TEST.test(resolve(file)) ? undefined : lookAbove(path, file);
}

function lookAbove(path: string, file: string): string | undefined {
  return projectFolders(dirname(file))
    .map((folder) => resolve(folder, path))
    .find((candidate) => existsSync(candidate));
}

function hasSameEnv(failure: Failure, now: Context): boolean {
  return JSON.stringify(failure.source.env) === JSON.stringify(now.source.env);
}

/**
 * In another language, the hash also depends on `--env`, and on which files a version of Lockstep compiles. If those
 * may differ, only the sources in the failure file can show a change.
 */
function hasOtherCode(failure: Failure, now: Context, bundle: Bundle | undefined): boolean {
  if (now.implementation.hash === failure.implementation.hash) return false;
  if (failure.dialect === undefined || (failure.runIdentity === now.runIdentity && hasSameEnv(failure, now)))
    return true;
  const { sources = [], sourcesContent = [] } = JSON.parse(bundle?.map ?? '{}') as Partial<
    Record<'sources' | 'sourcesContent', string[]>
  >;
  return (failure.lines?.files ?? []).some(
    ({ path, text }) => (sourcesContent[sources.indexOf(path)] ?? text) !== text,
  );
}

/**
 * True if the code under test and the user's own layers are the ones that failed. Our references count as the same in
 * every version, because the user can't choose another one.
 */
export function isCodeThatFailed(failure: Failure, now: Context, bundle?: Bundle): boolean {
  const { source, layers } = failure;
  const isOurs = source.kind === 'reference' && now.source.kind === 'reference';
  const isSame = isOurs
    ? (source.patch === undefined) === (now.source.patch === undefined)
    : !hasOtherCode(failure, now, bundle);
  const hasSameLayers = Object.entries(layers).every(([id, was]) => {
    const { path, lab, hash } = now.layers[id] ?? {};
    return was.path === undefined ? path === undefined && lab === was.lab : hash === was.hash;
  });
  return isSame && hasSameLayers && hasSameEnv(failure, now);
}

/** Lists what has changed since the failure was recorded. If nothing has, the replay must be identical. */
export function whatChanged(failure: Failure, now: Context, bundle?: Bundle): Text[] {
  // Our references may have changed too, but that isn't the user's doing.
  if (failure.lockstepVersion !== now.lockstepVersion && isCodeThatFailed(failure, now, bundle))
    return [otherVersion(failure, now)];
  const changed: Text[] = [];
  if (!hasSameEnv(failure, now))
    changed.push('The failure was recorded with other values for --env, so runs may differ.');
  if (hasOtherCode(failure, now, bundle)) {
    changed.push(
      'The code has changed since the failure was recorded, so this is a new run with the same seed.',
    );
  }
  for (const [id, layer] of Object.entries(failure.layers)) {
    const { path, hash } = now.layers[id] ?? {};
    if (layer.path === undefined && path !== undefined)
      changed.push(
        msg`The failure happened on our ${layer.lab ?? id}, and this runs on ${path}. The failure's page
            shows the original run.`,
      );
    else if (hash !== layer.hash)
      changed.push(msg`The ${id} layer has changed since the failure was recorded.`);
  }
  if (failure.lockstepVersion !== now.lockstepVersion) {
    changed.push(otherVersion(failure, now));
  } else if (failure.nodeMajor !== now.nodeMajor) {
    changed.push(
      msg`The failure was recorded on Node ${failure.nodeMajor} and this is Node ${now.nodeMajor}, so runs
          may differ.`,
    );
  } else if (failure.dialect && now.dialect && failure.dialect.compiler !== now.dialect.compiler) {
    changed.push(
      msg`The failure was recorded with ${failure.dialect.compiler} and this is ${now.dialect.compiler}, so
          runs may differ.`,
    );
  } else if (failure.runIdentity !== now.runIdentity) {
    changed.push('The harness or the suite has changed since the failure was recorded, so runs may differ.');
  }
  if (failure.contract !== now.contract) {
    changed.push(
      msg`The failure was recorded with the contract ${failure.contract}, but the lab now uses ${now.contract}.`,
    );
  }
  return changed;
}

function otherVersion({ lockstepVersion: then }: Failure, { lockstepVersion: now }: Context): Text {
  if (then === null) return 'An earlier version of Lockstep recorded the failure, so runs may differ.';
  return msg`The failure was recorded with Lockstep ${then} and this is ${String(now)}, so runs may differ.`;
}

/** The part of a failure file that identifies the code and the suite. */
export type Context = Omit<FailureContext, 'test'>;
