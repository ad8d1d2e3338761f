import type { Engine } from '@lockstep/runs';
import type { RequestedRun, Row } from '@lockstep/test-harness/runner';
import { searchOf } from '../../settings/search-plan.ts';

const NO_COUNTERS = { calls: 0, messages: 0, bytes: 0, events: 0, timers: 0, diskWrites: 0, diskBytes: 0 };

/** The measurements of a run that wasn't executed. */
export const UNMEASURED = {
  counters: NO_COUNTERS,
  faults: {},
  bounds: [],
  plan: null,
  simulatedMs: 0,
  wallMs: 0,
};

/** Wraps an engine so that it skips every run, for an autograder whose time is up. */
export function withoutRuns(engine: Engine): Engine {
  return {
    ...engine,
    runJob: ({ lab, runs, search, record }, onRow) => {
      const rows = record === true ? [] : runs.map(skipped);
      for (const row of rows) onRow(row);
      const found = { number: 0, overrides: {}, row: skipped({ test: searchOf(lab.id), seed: '' }) };
      return Promise.resolve({ rows, ...(search && { search: { runs: 1, found } }) });
    },
  };
}

function skipped({ test, seed }: RequestedRun): Row {
  const message = 'The grader ran out of time before this run. Ask the course staff to grade the rest.';
  const verdict = { status: 'fail', kind: 'budget', property: 'not run', message, atMs: 0 } as const;
  return { test, seed, verdict, reached: [], traceHash: '', notRun: true, ...UNMEASURED };
}
