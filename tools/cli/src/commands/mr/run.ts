import { outputPath } from '@lockstep/api';
import { describeProcessExit, JobRefusedError, runJob } from '@lockstep/mr';
import type { JobOutcome } from '@lockstep/mr';
import { statSync } from 'node:fs';
import { FULL_DISK, isFullDisk } from '../../system/full-disk.ts';
import { requireUnix } from '../../system/real-processes.ts';
import { EXIT, UsageError } from '../../terminal/exit.ts';
import { interruptible } from '../../terminal/interrupt.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { defaultJobs } from '../../terminal/options.ts';
import { msg, type Text } from '@lockstep/sentences';
import { formatBytes } from './bytes.ts';
import { MrProgress } from './progress.ts';

/** The format version of `lockstep mr run --json`. */
export const MR_RUN_VERSION = 'lockstep-mr-run/1';

/** The options of `lockstep mr run`. */
export interface MrRunOptions {
  readonly out: string;
  readonly workers?: number;
  readonly reduce: number;
  readonly split?: number;
  readonly encoding?: string;
  readonly replaceInvalid?: true;
  readonly set?: readonly string[];
  readonly sequential?: true;
  readonly json?: true;
  readonly impl?: string;
}

const STATUS = {
  succeeded: EXIT.ok,
  'finished-before': EXIT.ok,
  failed: EXIT.failed,
  interrupted: EXIT.interrupted,
} as const;

/** Runs a job, and prints its progress and outcome. */
export async function mrRun(
  io: Io,
  app: string,
  inputs: readonly string[],
  options: MrRunOptions,
): Promise<number> {
  requireUnix();
  const began = performance.now();
  const progress = new MrProgress(io);
  const set = parseSettings(options.set ?? []);
  const code =
    options.impl === undefined ? {} : { code: await (await import('./own-code.ts')).codeIn(options.impl) };
  try {
    const outcome = await interruptible((signal) =>
      runJob({
        app,
        inputs,
        out: options.out,
        reduceTasks: options.reduce,
        workers: options.sequential === true ? 'sequential' : (options.workers ?? defaultJobs()),
        ...code,
        ...(options.split === undefined ? {} : { splitBytes: options.split }),
        ...(options.encoding === undefined ? {} : { encoding: options.encoding }),
        ...(options.replaceInvalid === true ? { replacesInvalid: true } : {}),
        options: set,
        signal,
        events: {
          started: (folderState, committed) => {
            if (folderState === 'unfinished')
              progress.line(
                localize(
                  io,
                  msg`resuming in ${options.out}: ${committed} of ${options.reduce} outputs are done`,
                ),
              );
          },
          verifying: () =>
            progress.line(
              localize(io, 'another version wrote these outputs; running the job again to check them'),
            ),
          progress: (news) => progress.show(news),
          died: (id, exit) =>
            progress.line(localize(io, msg`restarting ${id}: ${describeProcessExit(exit)}`)),
        },
      }),
    );
    progress.end();
    report(io, outcome, options, performance.now() - began);
    if (outcome.end === 'succeeded' && isEmpty(options))
      progress.line(localize(io, 'all outputs are empty: map emitted no pairs, or reduce wrote no lines'));
    return STATUS[outcome.end];
  } catch (error) {
    if (error instanceof JobRefusedError) throw new UsageError(error.text);
    throw error;
  } finally {
    progress.end();
  }
}

function isEmpty({ out, reduce }: MrRunOptions): boolean {
  const paths = Array.from({ length: reduce }, (_, task) => outputPath(out, task));
  return paths.every((path) => statSync(path, { throwIfNoEntry: false })?.size === 0);
}

function parseSettings(texts: readonly string[]): Record<string, string> {
  return Object.fromEntries(
    texts.map((text) => {
      const [name = '', value] = text.split(/=(.*)/s, 2);
      if (name === '' || value === undefined)
        throw new UsageError(msg`--set ${text} must have the form --set name=value.`);
      return [name, value];
    }),
  );
}

function report(io: Io, outcome: JobOutcome, options: MrRunOptions, ms: number): void {
  if (options.json === true) {
    const failure = outcome.failure?.toString();
    io.out(
      JSON.stringify({ version: MR_RUN_VERSION, milliseconds: Math.round(ms), ...outcome, failure }, null, 2),
    );
    return;
  }
  const { green, red, yellow, dim } = io.colors;
  const { out, reduce } = options;
  const print = (paint: (text: string) => string, end: string, more: Text): void =>
    io.out(`${paint(localize(io, end))}  ${localize(io, more)}`);

  switch (outcome.end) {
    case 'finished-before':
      print(green, 'finished before', msg`all outputs are already in ${out}; nothing to do`);
      break;
    case 'succeeded': {
      const bytes = outcome.progress?.inputBytes.total ?? 0;
      const [size, seconds, speed] = [
        formatBytes(bytes),
        (ms / 1000).toFixed(2),
        formatBytes((bytes / ms) * 1000),
      ];
      const summary =
        reduce === 1
          ? msg`1 output in ${out}; ${size} in ${seconds} s, ${speed}/s`
          : msg`${reduce} outputs in ${out}; ${size} in ${seconds} s, ${speed}/s`;
      print(green, 'done', summary);
      break;
    }
    case 'failed':
      print(red, 'failed', outcome.failure ?? 'reason unknown');
      if (isFullDisk(outcome.failure?.toString())) io.out(localize(io, FULL_DISK));
      break;
    case 'interrupted':
      print(
        yellow,
        'interrupted',
        msg`${outcome.committed} of ${reduce} outputs in ${out} are complete; run the same command to resume`,
      );
  }
  const { counters = {}, skipped = 0, map, reduce: reducing } = outcome.progress ?? {};
  for (const [name, value] of Object.entries(counters)) io.out(dim(`  ${name}: ${value}`));
  if (skipped > 0) io.out(dim(`  ${localize(io, msg`skipped: ${skipped}`)}`));
  const again = (map?.attempts ?? 0) - (map?.total ?? 0) + (reducing?.attempts ?? 0) - (reducing?.total ?? 0);
  const backups = (map?.backups ?? 0) + (reducing?.backups ?? 0);
  if (outcome.end === 'succeeded' && again > 0)
    io.out(
      dim(
        `  ${localize(io, msg`tasks executed more than once: ${again}, including backup tasks: ${backups}`)}`,
      ),
    );
}
