/* Once a step has failed, its other runs only add a score and a list of tests. That isn't worth a long wait. */
import type { AskedRun, Row } from '@lockstep/test-harness/runner';
import { wrap } from '@lockstep/test-harness/trace';
import { said, type Io } from '../../terminal/io.ts';
import type { SuiteRun, TestRequest } from '../plan/prepare.ts';
import { LONG_RUN_EVENTS, SCRIPT_CAP } from './failure-search.ts';

/** Over a long run, the references have at most three events per ms of virtual time. A loop of calls has 30 or more. */
const FLOOD_EVENTS_PER_MS = 10;

/** True if a run is far longer or busier than those of correct code. It may have been stopped at its cap. */
export function isFlood({ counters: { events }, simulatedMs }: Row): boolean {
  return events > LONG_RUN_EVENTS || (events > SCRIPT_CAP && events > FLOOD_EVENTS_PER_MS * simulatedMs);
}

/** Stops a run as soon as its length alone makes it a flood. */
export function withFloodCap(run: AskedRun): AskedRun {
  return { ...run, maxEvents: Math.min(run.maxEvents ?? Infinity, LONG_RUN_EVENTS) };
}

/** True unless the user has asked for these very runs, or for the lines that they reach. */
export function mayStopAtFlood({ namesSeeds, reached }: TestRequest): boolean {
  return !namesSeeds && reached !== true;
}

/** Says that a flood has ended the step, and how to get the other runs. */
export function showFloodStop(io: Io, { seeds }: SuiteRun): void {
  const text = `Some runs are very long, so we skipped the rest. To run them all, add --seeds ${seeds.length}.`;
  io.out(wrap(said(io, text), io.columns).join('\n'));
}
