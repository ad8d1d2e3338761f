/* Any edit changes what a seed does, so one pass proves little. The old code shows how many seeds a failure needs. */
import {
  chanceOfLuck,
  CLEAR,
  engine,
  isUnsafe,
  looksFixed,
  recordFailures,
  type Comparison,
  type Loaded,
} from '@lockstep/runs';
import type { Row } from '@lockstep/test-harness/runner';
import { headline, visibleText, wrap } from '@lockstep/test-harness/trace';
import { saveNote, type KnownFailure } from '../code/known-failures.ts';
import { withRecordedCode } from '../code/recorded-code.ts';
import { allTests } from '../labs/choose.ts';
import { said, type Io } from '../terminal/io.ts';
import { whileSaying } from '../terminal/progress.ts';
import { count } from '../terminal/table.ts';
import { replayCommand } from './failure-view.ts';
import { probeOf, tryNewSeeds, withDeadline, type Probe } from './new-seeds.ts';
import { writeFailures, type WrittenFailure } from './write-failures.ts';

/** How long a command checks fixes, unless `--minutes` says otherwise. */
export const CHECK_MS = 20_000;

/** The student has edited the code until the first seeds pass, so those would favor it. */
const FIRST_SEED = 101;
/** Only the new code can show that the bug is still there, so it gets twice the time. */
const NEW_WEIGHT = 2;
/** A fix of a frequent failure may leave a rarer one. */
const LEAST_SEEDS = 30;

/** Options for {@link checkFix}. */
export interface CheckOptions {
  readonly ms: number;
  readonly jobs: number;
  readonly signal: AbortSignal;
  /** The command that checks for longer. */
  readonly longer: string;
}

interface Findings {
  readonly tests: readonly Comparison[];
  /** A run of the new code with the same failure. */
  readonly same: Row | undefined;
  readonly other: Row | undefined;
}

/**
 * Tries new seeds on failures that pass now, and prints whether they are fixed. Returns the new failures.
 *
 * @param known failures of one property, on one version of the code.
 */
export async function checkFix(
  io: Io,
  loaded: Loaded,
  known: readonly [KnownFailure, ...KnownFailure[]],
  options: CheckOptions,
): Promise<WrittenFailure[]> {
  const checking = compare(loaded, known, options);
  const { tests, same, other } = await whileSaying(io, 'trying more seeds; Ctrl-C skips this', checking);
  const isFixed = same === undefined && looksFixed(tests);
  const isSettled = isFixed || same !== undefined;
  if (isSettled || !options.signal.aborted)
    for (const one of known) saveNote({ ...one, isSettled, checked: [...one.checked, versionOf(loaded)] });
  const rows = [same ?? [], other ?? []].flat();
  const { failures } = await recordFailures(engine, loaded, allTests(loaded.lab), rows, {
    isRecorded: false,
  });
  const written = await writeFailures(io, failures, loaded, { hasPages: false });
  if (same === undefined) showCounts(io, tests, isFixed, options);
  else io.out(said(io, 'That pass was luck: an edit changes which seeds fail.'));
  for (const [i, { failure, file }] of written.entries()) {
    const [{ id }, { seed }] = [failure.test, failure];
    const text =
      rows[i] === same
        ? said(io, `${id} still fails, with seed ${seed}: `)
        : said(io, `${id} fails in another way, with seed ${seed}: `);
    io.out(io.colors.red(`✗ ${visibleText(text)}${said(io, headline(failure.verdict))}`));
    if (file !== undefined) io.out(`  ${replayCommand(io, file)}`);
  }
  return written;
}

/** Says that a fix wasn't checked, and gives the command that checks it. */
export function showUnchecked(io: Io, longer: string): void {
  io.out(io.colors.yellow(`? ${said(io, `That pass may be luck. To check: ${longer}`)}`));
}

/** Identifies the code with its lower layers. */
export function versionOf({ bundle, layers }: Loaded): string {
  return [bundle.hash, ...Object.values(layers).map((layer) => layer.bundle.hash)].join();
}

async function compare(
  loaded: Loaded,
  known: readonly [KnownFailure, ...KnownFailure[]],
  { ms, jobs, signal }: CheckOptions,
): Promise<Findings> {
  const [{ verdict: was }] = known;
  const recorded = known.reduce<Loaded | undefined>(
    (old, one) => old ?? withRecordedCode(loaded, one),
    undefined,
  );
  const pairs = [...new Set(known.map(({ test }) => test))]
    .flatMap((test) => allTests(loaded.lab).find(({ id }) => id === test) ?? [])
    .map((test) => ({
      now: probeOf(loaded, test, NEW_WEIGHT),
      old: recorded && probeOf(recorded, test, 1),
      failed: 0,
    }));
  const tests = (): Comparison[] =>
    pairs.map(({ now, old, failed }) => ({
      oldRuns: old?.counted ?? 0,
      oldFailures: failed,
      newRuns: now.counted,
    }));
  let same: Row | undefined;
  let other: Row | undefined;
  const take = (row: Row, probe: Probe): void => {
    const { verdict } = row;
    if (verdict.status === 'pass') return;
    const pair = pairs.find(({ old }) => old === probe);
    // We knew that this seed fails on the old code, so it says nothing about the rate.
    const isKnown = known.some(({ test, seed }) => test === row.test && seed === row.seed);
    if (pair !== undefined) pair.failed += Number(verdict.property === was.property && !isKnown);
    // One bug can violate several safety properties.
    else if (verdict.property === was.property || (isUnsafe(verdict) && was.kind === 'safety')) same ??= row;
    else {
      other ??= row;
      // The run may have ended before the old failure could happen.
      probe.counted--;
    }
  };
  await withDeadline(ms, signal, (limited, stop) =>
    tryNewSeeds(
      pairs.flatMap(({ now, old }) => (old === undefined ? now : [now, old])),
      {
        firstSeed: FIRST_SEED,
        jobs,
        signal: limited,
        onRow: (row, probe) => {
          take(row, probe);
          const isClear = chanceOfLuck(tests()) <= CLEAR;
          if (isClear) for (const { old } of pairs) if (old !== undefined) old.weight = 0;
          if (same !== undefined || (isClear && pairs.every(({ now }) => now.counted >= LEAST_SEEDS))) stop();
        },
      },
    ),
  );
  return { tests: tests(), same, other };
}

function showCounts(
  io: Io,
  tests: readonly Comparison[],
  isFixed: boolean,
  { signal, longer }: CheckOptions,
): void {
  const sum = (name: keyof Comparison): number => tests.reduce((total, one) => total + one[name], 0);
  const counts =
    sum('oldRuns') === 0
      ? said(
          io,
          `Your code passed ${count(sum('newRuns'), 'new seed')}, with no runs of the old code to compare.`,
        )
      : said(
          io,
          `The old code failed ${sum('oldFailures')} of ${sum('oldRuns')} seeds, and yours none of ${sum('newRuns')}.`,
        );
  if (isFixed) return io.out(io.colors.green(`✓ ${said(io, 'That looks fixed.')} ${counts}`));
  const doubt = signal.aborted
    ? said(io, 'The check was skipped, so that pass may be luck.')
    : said(io, "This failure is too rare to tell whether it's fixed.");
  for (const [i, line] of wrap(`${doubt} ${counts}`, io.columns - 2).entries())
    io.out(io.colors.yellow(`${i === 0 ? '?' : ' '} ${line}`));
  io.out(`  ${said(io, `To look longer: ${longer}`)}`);
}
