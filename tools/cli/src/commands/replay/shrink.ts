import { msg, type Text } from '@lockstep/sentences';
import { hasMark, isSameFile, writeWhole } from '@lockstep/files';
import { engine, failureContext, toJson, type LoadedImplementation } from '@lockstep/runs';
import { shrinkFailure } from '@lockstep/runs/failures/shrink-failure';
import {
  readingSizeOf,
  type ReadingSize,
  type RunSize,
  type ShrinkProgress,
  type ShrinkResult,
} from '@lockstep/test-harness/shrink';
import { makeFailure, visibleText, type Failure } from '@lockstep/test-harness/trace';
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { isShrinkable, showFailure } from '../../failures/failure-view.ts';
import { contextOf, runAgain } from '../../failures/run-again.ts';
import { EXIT, UsageError } from '../../terminal/exit.ts';
import { asInternalError } from '../../terminal/internal-error.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { defaultJobs } from '../../terminal/options.ts';

/** Progress is printed after this many runs or milliseconds, whichever comes first. */
const PROGRESS_EVERY = { runs: 200, ms: 10_000 };

/** A shrunk run is printed in full if it has at most this many rows. */
const ROWS = 60;

/** The time limit for shrinking, in ms. */
const TIME_LIMIT_MS = 60_000;

/**
 * Shrinks a failure, writes the result next to the original, and prints it. An interrupt keeps the best run so far.
 */
export async function shrinkAndShow(
  io: Io,
  failure: Failure,
  loaded: LoadedImplementation,
  file: string,
  signal: AbortSignal,
): Promise<number> {
  if (!isShrinkable(failure)) {
    throw new UsageError(
      "Can't shrink a run that hangs or kills its process: each attempt would take seconds.",
    );
  }
  io.err(localize(io, 'shrinking for up to a minute; Ctrl-C stops early and keeps the smallest run so far.'));
  const limit = AbortSignal.timeout(TIME_LIMIT_MS);
  const shrunk = await shrinkFailure(
    loaded,
    { ...failure, test: failure.test.id },
    { jobs: defaultJobs(), signal: AbortSignal.any([signal, limit]), onProgress: progressPrinter(io) },
  );
  const isInterrupted = signal.aborted;
  if (isInterrupted && (shrunk === undefined || !isSmaller(shrunk))) {
    io.err(
      `lockstep: ${localize(io, 'interrupted; nothing smaller has been found yet, so nothing was written.')}`,
    );
    return EXIT.interrupted;
  }
  if (shrunk === undefined && limit.aborted) {
    io.out(localize(io, UNREADABLE));
    return EXIT.failed;
  }
  if (shrunk === undefined) {
    const what = visibleText(failure.verdict.property);
    io.out(localize(io, msg`The run no longer violates "${what}", so there is nothing to shrink.`));
    return EXIT.ok;
  }
  const target = shrunkFileFor(file);
  await writeAndShow(io, failure, loaded, shrunk, target, isInterrupted || limit.aborted);
  if (!isInterrupted) return EXIT.failed;
  const note = msg`interrupted; the smallest run so far is in ${target}. Shrink that file to continue.`;
  io.err(`lockstep: ${localize(io, note)}`);
  return EXIT.interrupted;
}

/** Returns a path beside the failure's file that is free, or has an earlier shrunk failure. */
function shrunkFileFor(file: string): string {
  const isOurs = (path: string): boolean => hasMark(path, /^\{\s*"version":\s*"lockstep-failure\//);
  const stem = file.replace(/(\.shrunk)?(\.json)?$/, '');
  let target = `${stem}.shrunk.json`;
  for (let number = 2; existsSync(target) && (!isOurs(target) || isSameFile(target, file)); number++)
    target = `${stem}.${number}.shrunk.json`;
  return target;
}

/**
 * Writes and prints the shrunk failure. This takes two more runs, which the first Ctrl-C doesn't interrupt. A second
 * Ctrl-C ends the process.
 */
async function writeAndShow(
  io: Io,
  failure: Failure,
  loaded: LoadedImplementation,
  shrunk: ShrinkResult,
  target: string,
  isUnfinished: boolean,
): Promise<void> {
  const { seed, plan, overrides } = shrunk.run;
  const smaller = { ...failure, seed, plan: plan ?? null, overrides: { ...overrides } };
  const whole = await runAgain(failure, loaded);
  const row = await runAgain(smaller, loaded);
  const context = contextOf(smaller, await failureContext(engine, loaded));
  const again = row === undefined ? undefined : makeFailure(row, context);
  if (whole === undefined || row === undefined || again === undefined)
    throw asInternalError('the shrunk run passed when it was repeated');
  writeWhole(resolve(target), toJson(again));
  const now = readingSizeOf(row);
  const isReadable = row.trace !== undefined && now.rows <= ROWS;
  showFailure(io, again, {
    file: target,
    next: isUnfinished ? 'shrink' : 'replay',
    ...(isReadable ? { rows: ROWS, recorded: row } : {}),
  });
  io.out(`  ${localize(io, describeShrunk(readingSizeOf(whole), now, shrunk.runs))}`);
  if (!isReadable) io.out(`  ${localize(io, UNREADABLE)}`);
}

const UNREADABLE =
  'The smallest run is still too long to print in full. These are the events that led to the failure.';

/** The result is never larger than the original, but may be the same size. */
function isSmaller({ before, after }: ShrinkResult): boolean {
  return (
    after.events < before.events || after.faults < before.faults || after.simulatedMs < before.simulatedMs
  );
}

/** Returns a function that prints progress from time to time. */
function progressPrinter(io: Pick<Io, 'err' | 'translate'>): (progress: ShrinkProgress) => void {
  let printed = { runs: 0, atMs: performance.now() };
  return (progress) => {
    const now = { runs: progress.runs, atMs: performance.now() };
    if (now.runs - printed.runs < PROGRESS_EVERY.runs && now.atMs - printed.atMs < PROGRESS_EVERY.ms) return;
    printed = now;
    io.err(localize(io, msg`shrinking: ${describeProgress(progress)} (Ctrl-C keeps the smallest so far)`));
  };
}

/** Describes the sizes before and after shrinking. */
export function describeShrunk(before: ReadingSize, after: ReadingSize, runs: number): Text {
  if (isDeepStrictEqual(asShown(before), asShown(after)))
    return msg`Found nothing smaller in ${runs} runs. The run has ${describeReading(after)}.`;
  return msg`Shrunk: ${describeReading(before)} before; ${describeReading(after)} now (${runs} runs).`;
}

function asShown(size: ReadingSize): object {
  return { ...size, simulatedMs: formatSeconds(size.simulatedMs) };
}

function formatSeconds(ms: number): string {
  return (ms / 1000).toFixed(2);
}

function describeReading(size: ReadingSize): Text {
  return msg`${size.rows} rows of ${describeSize(size)}, ${size.nodes} nodes`;
}

function describeProgress({ runs, step, before, now }: ShrinkProgress): Text {
  return msg`${runs} runs, ${describeSize(before)} → ${describeSize(now)}; ${step}`;
}

function describeSize({ events, faults, simulatedMs }: RunSize): Text {
  return msg`${events} events, ${faults} faults, ${formatSeconds(simulatedMs)} s`;
}
