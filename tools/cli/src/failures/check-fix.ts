/* Any edit changes what a seed does, so one pass proves little. The old code shows how many seeds a failure needs. */
import {
  chanceOfLuck,
  EARLY_STOP_CHANCE,
  engine,
  isUnsafe,
  looksFixed,
  recordFailures,
  type Comparison,
  type LoadedImplementation,
  type VersionComparison,
} from '@lockstep/runs';
import type { Row } from '@lockstep/test-harness/runner';
import { headline, visibleText, wrap } from '@lockstep/test-harness/trace';
import { saveNote, type KnownFailure } from '../code/known-failures.ts';
import { withRecordedCode } from '../code/recorded-code.ts';
import { allTests } from '../labs/choose.ts';
import { localize, type Io } from '../terminal/io.ts';
import { withStatusMessage } from '../terminal/progress.ts';
import { msg, pluralize } from '@lockstep/sentences';
import { checkExactly, describeForks, describeHidden } from './check-exactly.ts';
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
const MIN_SEEDS = 30;
/** The share of the time for those seeds, if the failing run itself has confirmed the fix. */
const SHARE_AFTER_FIX = 0.025;

/** Options for {@link checkFix}. */
export interface CheckOptions {
  readonly ms: number;
  readonly jobs: number;
  readonly signal: AbortSignal;
  /** The command that checks for longer. */
  readonly longer: string;
}

type Evidence = NonNullable<KnownFailure['evidence']> & { readonly test: string };

interface Findings {
  /** Includes the earlier checks of the same code. */
  readonly tests: readonly Evidence[];
  /** A run of the new code with the same failure. */
  readonly same?: Row | undefined;
  readonly other?: Row | undefined;
}

/**
 * Checks failures that pass now, and prints whether they are fixed. Returns the new failures.
 *
 * @param known failures of one property, on one version of the code.
 */
export async function checkFix(
  io: Io,
  loaded: LoadedImplementation,
  known: readonly [KnownFailure, ...KnownFailure[]],
  options: CheckOptions,
): Promise<WrittenFailure[]> {
  const checking = withDeadline(options.ms, options.signal, (signal) =>
    gather(loaded, known, { ...options, signal }),
  );
  const [exact, { tests, same, other }] = await withStatusMessage(
    io,
    'checking your fix; Ctrl-C skips this',
    checking,
  );
  const isSettled = same !== undefined || exact.kind === 'fixed' || looksFixed(tests);
  // The answer `hidden` takes no time, so the next command gives it again.
  const versions = options.signal.aborted || exact.kind === 'hidden' ? [] : [versionOf(loaded)];
  for (const one of known) {
    // The counts say that the new code never failed.
    const evidence = same ? undefined : (tests.find(({ test }) => test === one.test) ?? one.evidence);
    const checked = [...new Set([...one.checked, ...versions])];
    saveNote({
      ...one,
      isSettled: isSettled || (one.isSettled && options.signal.aborted),
      checked,
      evidence,
    });
  }
  const rows = [same ?? [], other ?? []].flat();
  const { failures } = await recordFailures(engine, loaded, allTests(loaded.lab), rows, {
    isRecorded: false,
  });
  const written = await writeFailures(io, failures, loaded, { hasPages: false });
  if (same === undefined) showAnswer(io, exact, tests, options);
  else io.out(localize(io, 'That pass was luck: an edit changes which seeds fail.'));
  for (const [i, { failure, file }] of written.entries()) {
    const [{ id }, { seed }] = [failure.test, failure];
    const text =
      exact.kind === 'fails'
        ? localize(io, msg`${id} still fails, with seed ${seed} and other timing: `)
        : rows[i] === same
          ? localize(io, msg`${id} still fails, with seed ${seed}: `)
          : localize(io, msg`${id} fails in another way, with seed ${seed}: `);
    io.out(io.colors.red(`✗ ${visibleText(text)}${localize(io, headline(failure.verdict))}`));
    if (file !== undefined) io.out(`  ${replayCommand(io, file)}`);
  }
  return written;
}

/** Says that a fix wasn't checked, and gives the command that checks it. */
export function showUnchecked(io: Io, longer: string): void {
  io.out(io.colors.yellow(`? ${localize(io, msg`That pass may be luck. To check: ${longer}`)}`));
}

/** Identifies the code with its lower layers. */
export function versionOf({ bundle, layers }: LoadedImplementation): string {
  return [bundle.hash, ...Object.values(layers).map((layer) => layer.bundle.hash)].join();
}

async function gather(
  loaded: LoadedImplementation,
  known: readonly [KnownFailure, ...KnownFailure[]],
  options: CheckOptions,
): Promise<[VersionComparison, Findings]> {
  const exact = await checkExactly(loaded, known, options.signal);
  if (exact.kind === 'fails') return [exact, { tests: [], same: exact.row }];
  // A timer can be the real fix, as with a lease. Only new seeds show that, so a longer check goes on.
  if (exact.kind === 'hidden' && options.ms <= CHECK_MS) return [exact, { tests: [] }];
  // A scenario's faults are in its plan, so no seed would fail. After an edit, the old plan may miss the bug too.
  if (known.every(({ test }) => loaded.lab.scenarios.some(({ id }) => id === test)))
    return [exact, { tests: [] }];
  return [exact, await countSeeds(loaded, known, options, exact.kind === 'fixed')];
}

/** One test on both versions, and how often the old one has failed it. */
interface Pair {
  readonly now: Probe;
  readonly old: Probe | undefined;
  failed: number;
}

async function pairsOf(
  loaded: LoadedImplementation,
  known: readonly KnownFailure[],
  oldWeight: number,
): Promise<Pair[]> {
  const versions = await Promise.all(known.map((one) => withRecordedCode(loaded, one)));
  const recorded = versions.find((version) => version !== undefined);
  return [...new Set(known.map(({ test }) => test))]
    .flatMap((test) => allTests(loaded.lab).find(({ id }) => id === test) ?? [])
    .map((test) => {
      const earlier = known.find(
        (one) => one.test === test.id && one.evidence?.version === versionOf(loaded),
      )?.evidence;
      return {
        now: { ...probeOf(loaded, test, NEW_WEIGHT), counted: earlier?.newRuns ?? 0 },
        old: recorded && { ...probeOf(recorded, test, oldWeight), counted: earlier?.oldRuns ?? 0 },
        failed: (recorded && earlier?.oldFailures) ?? 0,
      };
    });
}

async function countSeeds(
  loaded: LoadedImplementation,
  known: readonly [KnownFailure, ...KnownFailure[]],
  { ms, jobs, signal }: CheckOptions,
  isConfirmed: boolean,
): Promise<Findings> {
  const [{ verdict: was }] = known;
  const version = versionOf(loaded);
  const pairs = await pairsOf(loaded, known, isConfirmed ? 0 : 1);
  let nextSeed = Math.max(...known.map(({ evidence }) => evidence?.nextSeed ?? FIRST_SEED));
  const tests = (): Evidence[] =>
    pairs.map(({ now, old, failed }) => ({
      test: now.test.id,
      version,
      nextSeed,
      oldRuns: old?.counted ?? 0,
      oldFailures: failed,
      newRuns: now.counted,
    }));
  let same: Row | undefined;
  let other: Row | undefined;
  const take = (row: Row, probe: Probe): void => {
    const { verdict } = row;
    nextSeed = Math.max(nextSeed, Number(row.seed) + 1);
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
        firstSeed: nextSeed,
        jobs,
        signal: limited,
        onRow: (row, probe) => {
          take(row, probe);
          const isClear = isConfirmed || chanceOfLuck(tests()) <= EARLY_STOP_CHANCE;
          if (isClear) for (const { old } of pairs) if (old !== undefined) old.weight = 0;
          const hasEnough = ({ counted, spentMs }: Probe): boolean =>
            counted >= MIN_SEEDS || (isConfirmed && spentMs + row.wallMs > ms * SHARE_AFTER_FIX);
          if (same !== undefined || (isClear && pairs.every(({ now }) => hasEnough(now)))) stop();
        },
      },
    ),
  );
  return { tests: tests(), same, other };
}

function showAnswer(
  io: Io,
  exact: VersionComparison,
  tests: readonly Comparison[],
  { signal, longer }: CheckOptions,
): void {
  const sum = (name: keyof Comparison): number => tests.reduce((total, one) => total + one[name], 0);
  const counts =
    sum('oldRuns') === 0
      ? localize(
          io,
          msg`Your code passed ${pluralize(sum('newRuns'), 'new seed')}, with no runs of the old code to
              compare.`,
        )
      : localize(
          io,
          msg`The old code failed ${sum('oldFailures')} of ${sum('oldRuns')} seeds, and yours none of
              ${sum('newRuns')}.`,
        );
  const show = (color: 'green' | 'yellow', mark: string, ...sentences: string[]): void => {
    for (const [i, line] of wrap(sentences.join(' '), io.columns - 2).entries())
      io.out(io.colors[color](`${i === 0 ? mark : ' '} ${line}`));
  };
  if (exact.kind === 'fixed') {
    const seeds =
      sum('newRuns') === 0
        ? []
        : [localize(io, msg`It also passed ${pluralize(sum('newRuns'), 'new seed')}.`)];
    return show('green', '✓', describeForks(io, exact.atMs), ...seeds);
  }
  if (exact.kind === 'hidden') show('yellow', '!', describeHidden(io));
  if (looksFixed(tests)) return show('green', '✓', localize(io, 'That looks fixed.'), counts);
  if (exact.kind === 'unknown' && tests.length === 0)
    return show(
      'yellow',
      '?',
      localize(io, 'That pass may be luck. Only "lockstep explore" injects these faults, so run it again.'),
    );
  const doubt = signal.aborted
    ? localize(io, 'The check was skipped, so that pass may be luck.')
    : localize(io, 'Time ran out, so that pass may be luck.');
  if (tests.length > 0) show('yellow', '?', doubt, ...(sum('newRuns') === 0 ? [] : [counts]));
  io.out(`  ${localize(io, msg`To look longer: ${longer}`)}`);
}
