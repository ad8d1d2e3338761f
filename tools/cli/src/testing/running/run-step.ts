import { keyOf, runMany, type Engine, type RunsOutcome } from '@lockstep/runs';
import type { RequestedRun, ChildKeeper, Row } from '@lockstep/test-harness/runner';
import { exceedsCap, FailureSearch } from './failure-search.ts';
import { FLOOD_CAP } from './floods.ts';
import type { SuiteRun } from '../plan/prepare.ts';
import type { LabOutcome, RunListeners } from '../plan/run-together.ts';

/** The watchdog stops a run after this much CPU time, and starts it again with counted steps. */
const RESTARTED_MS = 4000;

type Step = Pick<SuiteRun, 'base' | 'requests' | 'tests'>;

/** How to run a step. */
export interface StepOptions extends RunListeners {
  readonly keepers: readonly ChildKeeper[];
  readonly signal: AbortSignal;
  /** See `RunManyOptions`. */
  readonly settles: (row: Row) => boolean;
  /** Whether a flood ends the step once a failure has been explained. */
  readonly stopsAtFlood: boolean;
}

/**
 * Hands out a step's runs one by one, and pauses for `onFirstFailure` as soon as the failure to start with is known.
 */
export async function runStep(engine: Engine, step: Step, options: StepOptions): Promise<LabOutcome> {
  const { keepers, signal, settles, stopsAtFlood, onFirstFailure, onStop, ...listeners } = options;
  const search = new FailureSearch(step.requests, step.tests);
  const running = new Set<string>();
  const slowTests = new Set<string>();
  const outcomes: RunsOutcome[] = [];
  const rows: Row[] = [];
  let explaining: Promise<void> | undefined;
  let hasFlooded = false;
  const skipping = new AbortController();
  const ended = AbortSignal.any([signal, skipping.signal]);
  const attempt = async (run: RequestedRun, keeper: ChildKeeper): Promise<Row | undefined> => {
    const job = { ...step.base, earlier: [...rows], tellLoops: slowTests.has(run.test) };
    const onRow = (row: Row): void => {
      if (exceedsCap(run, row)) onStop?.(run);
      else listeners.onRow(row);
    };
    const settings = { keepers: [keeper], signal: ended, ...listeners, onRow };
    const outcome = await runMany(engine, job, [run], settings);
    hasFlooded ||= outcome.rows.some((row) => exceedsCap(FLOOD_CAP, row));
    if (outcome.spentMs > RESTARTED_MS) slowTests.add(run.test);
    outcomes.push(outcome);
    rows.push(...outcome.rows.filter((row) => !exceedsCap(run, row)));
    return outcome.rows[0];
  };
  const explainIfChosen = (): Promise<void> | undefined => {
    const { row, needs } = search.choose();
    return row === undefined || needs.length > 0 || signal.aborted ? undefined : onFirstFailure?.(row);
  };
  const work = async (keeper: ChildKeeper): Promise<void> => {
    while (!ended.aborted && outcomes.every(({ internalError }) => internalError === undefined)) {
      const urgent = explaining === undefined ? search.choose().needs : [];
      const run = [...urgent, ...search.unfinished].find((one) => !running.has(keyOf(one)));
      if (run === undefined) return;
      const isSettled = rows.some((row) => row.test === run.test && settles(row));
      const asked = stopsAtFlood && explaining !== undefined ? { ...run, ...FLOOD_CAP } : run;
      running.add(keyOf(run));
      search.note(asked, isSettled ? undefined : await attempt(asked, keeper));
      running.delete(keyOf(run));
      explaining ??= explainIfChosen();
      if (stopsAtFlood && hasFlooded && explaining !== undefined && search.unfinished.length > 0)
        skipping.abort();
      await explaining;
    }
  };
  await Promise.all(keepers.map(work));
  const { internalError } = outcomes.find((one) => one.internalError !== undefined) ?? {};
  const defects = outcomes.flatMap((one) => one.defects);
  const isFlooded = skipping.signal.aborted;
  return { rows, defects, isFlooded, ...(internalError === undefined ? {} : { internalError }) };
}
