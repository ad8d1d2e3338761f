import { keyOf, runMany, type Engine, type RunRequest, type RunsOutcome } from '@lockstep/runs';
import type { ChildKeeper, Row } from '@lockstep/test-harness/runner';
import { DEFAULT_SEEDS } from '../terminal/seed-option.ts';
import { isNotImplemented, shortestFailures } from './pick-failure.ts';
import type { SuiteRun } from './prepare.ts';
import type { LabOutcome, RunListeners } from './run-together.ts';

/** A script's runs are all alike. If one has this many events, the search for a shorter one isn't worth the wait. */
const LONG_EVENTS = 10_000;

/** The watchdog stops a run after this much CPU time, and starts it again with counted steps. */
const RESTARTED_MS = 4000;

type Step = Pick<SuiteRun, 'base' | 'requests' | 'tests'>;

/** How to run a step. */
export interface StepOptions extends RunListeners {
  readonly keepers: readonly ChildKeeper[];
  readonly signal: AbortSignal;
  /** See `RunManyOptions`. */
  readonly settles: (row: Row) => boolean;
}

/**
 * Hands out a step's runs one by one, and pauses for `onFirstFailure` as soon as the failure to start with is known.
 * The choice depends on the order of the runs, but not on which child finishes first.
 */
export async function runStep(engine: Engine, step: Step, options: StepOptions): Promise<LabOutcome> {
  const { keepers, signal, settles, onFirstFailure, ...listeners } = options;
  const waiting = new Set(step.requests);
  const unfinished = new Set(step.requests);
  const slowTests = new Set<string>();
  const outcomes: RunsOutcome[] = [];
  const rows: Row[] = [];
  let explaining: Promise<void> | undefined;
  const work = async (keeper: ChildKeeper): Promise<void> => {
    while (!signal.aborted && outcomes.every(({ internalError }) => internalError === undefined)) {
      const run = firstFailure(step, rows)?.needs.find((one) => waiting.has(one)) ?? [...waiting][0];
      if (run === undefined) return;
      waiting.delete(run);
      if (!rows.some((row) => row.test === run.test && settles(row))) {
        const job = { ...step.base, earlier: [...rows], tellLoops: slowTests.has(run.test) };
        const outcome = await runMany(engine, job, [run], { keepers: [keeper], signal, ...listeners });
        if (outcome.spentMs > RESTARTED_MS) slowTests.add(run.test);
        outcomes.push(outcome);
        rows.push(...outcome.rows);
      }
      unfinished.delete(run);
      const first = signal.aborted ? undefined : firstFailure(step, rows);
      if (first?.needs.some((one) => unfinished.has(one)) === false)
        explaining ??= onFirstFailure?.(first.row);
      await explaining;
    }
  };
  await Promise.all(keepers.map(work));
  const { internalError } = outcomes.find((one) => one.internalError !== undefined) ?? {};
  const defects = outcomes.flatMap((one) => one.defects);
  return { rows, defects, ...(internalError === undefined ? {} : { internalError }) };
}

/** Returns the failure to start with so far, and the runs on which that choice depends. */
function firstFailure(
  { requests, tests }: Step,
  rows: readonly Row[],
): { readonly row: Row; readonly needs: readonly RunRequest[] } | undefined {
  const failed = new Map(rows.flatMap((row) => (row.verdict.status === 'fail' ? [[keyOf(row), row]] : [])));
  for (const [position, request] of requests.entries()) {
    const row = failed.get(keyOf(request));
    if (row === undefined || isNotImplemented(row)) continue;
    const own = tests.filter(({ id }) => id === row.test);
    const rivals = requests.filter(({ test }) => test === row.test).slice(0, DEFAULT_SEEDS);
    const [shortest] = shortestFailures(own, [row, ...rivals.flatMap((one) => failed.get(keyOf(one)) ?? [])]);
    if (shortest === undefined) continue;
    const earlier = requests.slice(0, position);
    if (row.traceHash === '' || (row.counters.events > LONG_EVENTS && own[0]?.general !== true))
      return { row, needs: earlier };
    return { row: shortest, needs: [...earlier, ...rivals] };
  }
  return undefined;
}
