import { isVoid } from '@lockstep/runs';
import type { Row, TestInfo } from '@lockstep/test-harness/runner';

/** What we keep of a passing run of the unchanged code. */
export interface BaselineRun {
  readonly test: string;
  readonly seed: string;
  readonly traceHash: string;
  readonly events: number;
  /** The run missed a situation that its test requires. */
  readonly isVoid: boolean;
  /** See `Row.places`. */
  readonly places: readonly number[];
}

/** Summarizes a run that was made with `tellPlaces`. */
export function baselineRun(row: Row, tests: readonly TestInfo[]): BaselineRun {
  const { test, seed, traceHash, counters, places = [] } = row;
  return { test, seed, traceHash, events: counters.events, isVoid: isVoidIn(row, tests), places };
}

/** Reports whether a run passed without reaching a situation that its test requires. */
export function isVoidIn(row: Row, tests: readonly TestInfo[]): boolean {
  const test = tests.find(({ id }) => id === row.test);
  return test !== undefined && isVoid(test, row);
}

/** Reports whether a run executes any of these places. If they're unknown, it may. */
export function executes(run: BaselineRun, places: readonly number[] | undefined): boolean {
  return places?.some((place) => run.places.includes(place)) ?? true;
}
