import { msg } from '@lockstep/sentences';
import { engine, jobBase, keyOf, runMany } from '@lockstep/runs';
import type { Row } from '@lockstep/test-harness/runner';
import { visibleText } from '@lockstep/test-harness/text';
import { hasSameChoices, knownFailures, type KnownFailure } from '../../code/known-failures.ts';
import { extendCodeRetention } from '../../code/recorded-code.ts';
import { checkExactly } from '../../failures/check-exactly.ts';
import { CHECK_MS, checkFix, showUnchecked, versionOf } from '../../failures/check-fix.ts';
import type { WrittenFailure } from '../../failures/write-failures.ts';
import { testIds } from '../../labs/choose.ts';
import { EXIT } from '../../terminal/exit.ts';
import { faultOf } from '../../terminal/internal-error.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { withStatusMessage } from '../../terminal/progress.ts';
import { showCauses } from '../explaining/causes.ts';
import { explainFirst, saveFailures } from '../explaining/failures.ts';
import { choiceOf, codeOfTest, seedSearchCommand, type SuiteRun } from '../plan/prepare.ts';
import { writeReports, type SuiteOutcome } from '../results/results.ts';

/** If a failure is too rare for a quick check, we stop making the student wait after this many edits. */
const MAX_CHECKS = 3;

/** The outcome of {@link repeatKnown}. */
export interface RepeatOutcome {
  /** One run of each test that still fails. */
  readonly failing: readonly Row[];
  /** The failures whose runs pass now, in tests that show no other sign of them. */
  readonly passing: readonly KnownFailure[];
}

/**
 * Follows the usual seeds with the solution's known failures. They can fail the command, but cost no points.
 *
 * @param checkMs how long to look for a failure that seems fixed.
 */
export async function withKnownFailures(
  io: Io,
  outcome: SuiteOutcome,
  signal: AbortSignal,
  checkMs = CHECK_MS,
): Promise<SuiteOutcome> {
  const { suite, rows, status, isFlooded } = outcome;
  const { options } = suite;
  if (signal.aborted || isFlooded === true || (options.bail && status === EXIT.failed)) return outcome;
  const { failing, passing } = await repeatKnown(io, suite, rows, signal);
  const failures = await saveFailures(io, suite, failing, { isRecorded: false, signal });
  if (failures.length > 0)
    io.out(`\n${io.colors.bold(localize(io, 'A failure from an earlier run is still there.'))}`);
  const isExplained = outcome.failures.length === 0;
  showCauses(io, failures, isExplained);
  if (isExplained) await explainFirst(io, { suite, failing, failures }, signal);
  const ms = options.minutes === 0 ? 0 : checkMs;
  const all = [...failures, ...(await checkFixes(io, suite, passing, ms, signal))];
  if (all.length === 0) return outcome;
  const seeds = all.map(({ failure }) => `${failure.test.id} (${visibleText(failure.seed)})`).join(', ');
  io.out(`\n${io.colors.red(localize(io, msg`These tests fail with other seeds: ${seeds}`))}`);
  io.out(localize(io, 'The points above count only the usual seeds, so your grade may be lower.'));
  const known = all.map(({ failure: { test, seed, verdict }, file }) => ({
    test: test.id,
    seed,
    verdict,
    ...(file && { failure: file }),
  }));
  const report = { ...outcome.report, knownFailures: known };
  writeReports(report, options);
  return { ...outcome, report, status: EXIT.failed };
}

/**
 * Repeats the known failures of the chosen tests, unless the user has named seeds.
 *
 * @param usual the runs that the student has just seen.
 */
export async function repeatKnown(
  io: Io,
  suite: SuiteRun,
  usual: readonly Row[],
  signal: AbortSignal,
): Promise<RepeatOutcome> {
  const { loaded, options, tests } = suite;
  // The scenarios of `explore` belong to no part.
  const chosen =
    Object.keys(choiceOf(options)).length === 0
      ? testIds(loaded.lab).filter((id) => loaded.lab.course?.ungraded?.includes(id) !== true)
      : tests.map(({ id }) => id);
  const all = options.namesSeeds ? [] : knownFailures(loaded);
  for (const one of all) if (!one.isSettled) extendCodeRetention(one);
  const shows = (rows: readonly Row[], test: string, property: string): boolean =>
    rows.some(
      (row) => row.test === test && row.verdict.status === 'fail' && row.verdict.property === property,
    );
  const isBroken = (test: string): boolean =>
    usual.some((row) => row.test === test) &&
    usual.every((row) => row.test !== test || row.verdict.status === 'fail');
  const known = all.filter(
    ({ test, verdict }) => chosen.includes(test) && !isBroken(test) && !shows(usual, test, verdict.property),
  );
  const rows = await withStatusMessage(io, 'repeating known failures', runKnown(suite, known, usual, signal));
  const failed = rows.filter(
    ({ test, verdict }) => verdict.status === 'fail' && !shows(usual, test, verdict.property),
  );
  const passes = (one: KnownFailure): boolean =>
    rows.some((row) => keyOf(row) === keyOf(one) && row.verdict.status === 'pass') &&
    !shows(failed, one.test, one.verdict.property);
  return {
    failing: [...new Map(failed.map((row) => [row.test, row])).values()],
    passing: known.filter(passes),
  };
}

async function runKnown(
  suite: SuiteRun,
  known: readonly KnownFailure[],
  usual: readonly Row[],
  signal: AbortSignal,
): Promise<Row[]> {
  const usualRow = (one: KnownFailure): Row | undefined =>
    usual.find((row) => keyOf(row) === keyOf(one) && hasSameChoices(row, one));
  const rows = known.flatMap((one) => usualRow(one) ?? []);
  for (const code of [suite.loaded, suite.own.loaded]) {
    const runs = known
      .filter((one) => usualRow(one) === undefined && codeOfTest(suite, one.test) === code)
      .map(({ test, seed, overrides, plan }) => ({ test, seed, overrides, plan }));
    if (runs.length === 0) continue;
    const parallel = suite.options.jobs;
    const outcome = await runMany(engine, jobBase(code), runs, { parallel, signal });
    if (outcome.internalError !== undefined && !signal.aborted)
      throw faultOf(outcome.internalError, outcome.defects);
    rows.push(...outcome.rows.map((row) => ({ ...row, ...runs.find((run) => keyOf(run) === keyOf(row)) })));
  }
  return rows;
}

/**
 * Checks the fixes of failures that pass now, for as long as the time lasts. Returns the new failures.
 *
 * @param checksAll also checks the failures that were too rare for an earlier check.
 */
export async function checkFixes(
  io: Io,
  suite: SuiteRun,
  passing: readonly KnownFailure[],
  ms: number,
  signal: AbortSignal,
  checksAll = false,
): Promise<WrittenFailure[]> {
  // One bug fails many tests, so their evidence adds up.
  const causes = new Map<string, [KnownFailure, ...KnownFailure[]]>();
  for (const one of passing.filter(({ isSettled }) => !isSettled)) {
    const { implementation, layers, verdict, test } = one;
    const key = JSON.stringify([implementation, layers, verdict, codeOfTest(suite, test).suites]);
    causes.set(key, [one, ...(causes.get(key) ?? [])]);
  }
  const [endMs, { jobs }] = [performance.now() + ms, suite.options];
  const found: WrittenFailure[] = [];
  for (const known of causes.values()) {
    const [{ test, seed, checked }] = known;
    const isChecked = checked.includes(versionOf(suite.loaded));
    if (!checksAll && !isChecked && checked.length >= MAX_CHECKS)
      if (ms === 0 || (await checkExactly(codeOfTest(suite, test), known, signal)).kind === 'unknown')
        continue;
    io.out(
      `\n${visibleText(localize(io, msg`${test} failed with seed ${seed} before, and that seed passes now.`))}`,
    );
    const longer = seedSearchCommand(io, suite, [...new Set(known.map((one) => one.test))].join());
    const leftMs = endMs - performance.now();
    // With little time, every failure would seem rare.
    if (leftMs > ms / 2 && !signal.aborted && (checksAll || !isChecked))
      found.push(
        ...(await checkFix(io, codeOfTest(suite, test), known, { ms: leftMs, jobs, signal, longer })),
      );
    else showUnchecked(io, longer);
  }
  const latest = found.at(-1);
  if (latest !== undefined) suite.options.onFailure?.(latest, codeOfTest(suite, latest.failure.test.id));
  return found;
}
