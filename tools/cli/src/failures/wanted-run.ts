import { msg } from '@lockstep/sentences';
import { engine, failureContext, findLayer, RUN_ID, type LoadedImplementation } from '@lockstep/runs';
import { hasReference, type RequestedRun, type LabInfo } from '@lockstep/test-harness/runner';
import {
  failureFileName,
  visibleText,
  type Failure,
  type FailureContext,
} from '@lockstep/test-harness/trace';
import type { Overrides } from '@lockstep/viewer/what-if';
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { chooseCode } from '../code/choose-code.ts';
import { resolveRecordedPath, whatChanged, whatToLoad } from '../code/failure-source.ts';
import { loadImplementation, type ImplementationOptions } from '../code/load.ts';
import { outputFolder } from '../code/output-folder.ts';
import { loadOwnTests } from '../code/own-tests.ts';
import { rootOf, enclosingSolution } from '../code/own-work.ts';
import { loadRecorded } from '../code/recorded-code.ts';
import { chooseTests, findLab, labFor, testIds, usableLabs } from '../labs/choose.ts';
import { COURSE_NAME } from '../labs/course-tests.ts';
import { UsageError } from '../terminal/exit.ts';
import { localize, type Io } from '../terminal/io.ts';
import { isInside } from '../terminal/shell.ts';
import { askedRun, contextOf } from './run-again.ts';

/** The options that choose a run and its code. */
export interface RunChoice extends Pick<
  ImplementationOptions,
  'impl' | 'reference' | 'env' | 'with' | 'suite' | 'debug'
> {
  readonly seed?: string;
  /** The id of the run that a teacher's answer is about. */
  readonly graded?: string;
  /** Runs the code as it was when it failed. */
  readonly recorded?: true;
  /** Shows the new run of a failure, even if it differs from the stored one. */
  readonly rerun?: true;
  /** Allows a shared run or an archive to bring its own test. */
  readonly trust?: true;
  /** Changes to single events, in addition to those that the run already has. */
  readonly whatIf?: Overrides;
}

/** The test of a failure file no longer exists, so no code can repeat its run. */
export class MissingTest extends UsageError {
  constructor(id: string) {
    super(msg`The test ${id} no longer exists.`);
  }
}

/** A run that `replay` or `view` executes. */
export interface WantedRun {
  readonly loaded: LoadedImplementation;
  readonly asked: RequestedRun;
  readonly context: FailureContext;
  /** The path of the run's failure file, whether or not that file exists. */
  readonly file: string;
  /** The test id or the file with which a command asks for this run, given the same options. */
  readonly argument: string;
  /** Set if the run is shared or has "what if" changes. It mustn't take the place of the user's run with that seed. */
  readonly isApart?: true;
  /** The trace hash that a shared run had in the browser. */
  readonly sharedHash?: string | undefined;
}

/** Returns a path in `folder` that belongs to this run alone, so that saving it never overwrites another run. */
export function uniqueFailurePath(
  folder: string,
  { asked, context }: Pick<WantedRun, 'asked' | 'context'>,
  kind: 'shared' | 'what-if',
): string {
  const identity = JSON.stringify([asked, context.implementation.hash, context.layers, context.runIdentity]);
  const mark = createHash('sha256').update(identity).digest('hex').slice(0, 8);
  return join(folder, failureFileName(asked.test, asked.seed).replace(/json$/, `${mark}.${kind}.json`));
}

/** Reports whether an argument is a test's id rather than a file. Rejects the options that need the other kind. */
export function isTestId(argument: string, options: RunChoice): boolean {
  const isTest =
    !existsSync(resolve(argument)) &&
    (/^[\w-]+\/[\w-]+\/[\w-]+$/.test(argument) || COURSE_NAME.test(argument));
  if (isTest && options.recorded === true) throw new UsageError('--recorded works only with a failure file.');
  if (isTest && options.rerun === true) throw new UsageError('--rerun works only with a failure file.');
  for (const name of ['seed', 'suite'] as const)
    if (!isTest && options[name] !== undefined)
      throw new UsageError(msg`--${name} works only with a test id. A failure file already has its own.`);
  if (options.graded !== undefined && !(isTest && RUN_ID.test(options.graded)))
    throw new UsageError("--graded needs a test id, and the whole run id from your teacher's command.");
  return isTest;
}

/** Loads the code for a failure file, and warns about what has changed since. */
export async function runOfFile(
  io: Io,
  failure: Failure,
  file: string,
  options: RunChoice,
): Promise<WantedRun> {
  const labs = await usableLabs();
  const lab = labFor(findLab(labs, failure.lab), { pattern: failure.test.id });
  // Another language or a suite adds tests when it's loaded.
  const isBuiltIn = failure.dialect === undefined && failure.suites.length === 0;
  if (isBuiltIn && !testIds(lab).includes(failure.test.id)) throw new MissingTest(failure.test.id);
  const loadCurrent = async (): Promise<LoadedImplementation> => {
    const [chosen] = await chooseCode(labs, lab.id, codeFor(io, lab, failure, file, options), {
      code: 'ours',
    });
    // A layer that the file doesn't name was ours, even in a course whose default is the student's own.
    const ours = Object.keys(failure.layers).flatMap((id) =>
      hasReference(findLayer(labs, id)) ? `${id}=reference` : [],
    );
    return loadImplementation(labs, lab, {
      ...chosen.options,
      with: [...ours, ...(chosen.options.with ?? [])],
      io,
    });
  };
  const loaded =
    options.recorded === true ? await loadRecorded(labs, lab, failure, file) : await loadCurrent();
  if (!testIds(loaded.lab).includes(failure.test.id)) throw new MissingTest(failure.test.id);
  const now = await failureContext(engine, loaded);
  for (const line of whatChanged(failure, now, loaded.bundle))
    io.err(io.errColors.yellow(visibleText(localize(io, line))));
  return { loaded, asked: askedRun(failure), context: contextOf(failure, now), file, argument: file };
}

/**
 * Inside a solution, a student's failure runs on that solution. A file that was written here keeps the code that it
 * names, because the test may have had `--impl`.
 */
function codeFor(
  io: Io,
  lab: LabInfo,
  failure: Failure,
  file: string,
  options: RunChoice,
): ImplementationOptions {
  const load = (source: Failure['source'], impl = options.impl): ImplementationOptions =>
    whatToLoad({ ...failure, source }, file, testIds(lab), { ...options, ...(impl && { impl }) });
  if (options.reference === true) return { ...load({ kind: 'reference' }), reference: true };
  const { source } = failure;
  const around = options.impl === undefined && source.kind === 'folder' ? enclosingSolution(lab) : undefined;
  if (around === undefined) return load(source);
  const named = resolveRecordedPath(source.path ?? '.', file);
  const isSame = named !== undefined && rootOf(named) === rootOf(around);
  if (isSame || (named !== undefined && isInside(around, resolve(file)))) return load(source);
  io.err(
    localize(
      io,
      msg`The failure came from ${visibleText(source.path ?? '.')}. This runs the code in ${around}.`,
    ),
  );
  return load(source, around);
}

/** Loads the code for a test of a lab, or for a test in the work folder. */
export async function runOfTest(io: Io, pattern: string, options: RunChoice): Promise<WantedRun> {
  const labs = await usableLabs();
  const name = COURSE_NAME.test(pattern) ? undefined : pattern.split('/')[0];
  const [{ lab: whole, options: chosen }] = await chooseCode(labs, name, options);
  const lab = labFor(whole, { pattern });
  const { seed = '1', impl } = chosen;
  const own =
    impl === undefined || options.suite !== undefined
      ? undefined
      : await loadOwnTests(lab, impl, { pattern, trust: options.trust }, (text) =>
          io.err(localize(io, text)),
        );
  // In the process of one of the lab's tests, these files could change its verdict.
  const [wanted] = own ? chooseTests({ ...lab, parts: [...lab.parts, own.part] }, { pattern }) : [];
  const isOwn = own?.part.tests.some((one) => one.id === wanted?.id) === true;
  const loaded = await loadImplementation(labs, lab, {
    ...chosen,
    ...(isOwn && { suite: own.files }),
    testsIn: (adapted) => chooseTests(adapted, { pattern }).map(({ id }) => id),
    io,
  });
  const [{ id, title, about } = { id: pattern, title: pattern, about: '' }] = chooseTests(loaded.lab, {
    pattern,
  });
  const context = { ...(await failureContext(engine, loaded)), overrides: {}, test: { id, title, about } };
  const file = join(outputFolder(loaded), 'failures', failureFileName(id, seed));
  return { loaded, asked: { test: id, seed }, context, file, argument: id };
}
