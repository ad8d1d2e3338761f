/* Once a step has failed, its other runs only add a score and a list of tests. That isn't worth a long wait. */
import { msg } from '@lockstep/sentences';
import { wrap } from '@lockstep/test-harness/trace';
import { localize, type Io } from '../../terminal/io.ts';
import type { SuiteRun, TestRequest } from '../plan/prepare.ts';
import { LONG_RUN_EVENTS } from './failure-search.ts';

/** Stops a run that is far busier or longer than those of correct code. */
export const FLOOD_CAP = { maxEvents: LONG_RUN_EVENTS, stopsFlood: true } as const;

/** True unless the user has asked for these very runs, or for the lines that they reach. */
export function mayStopAtFlood({ namesSeeds, reached }: TestRequest): boolean {
  return !namesSeeds && reached !== true;
}

/** Says that a flood has ended the step, and how to get the other runs. */
export function showFloodStop(io: Io, { seeds }: SuiteRun): void {
  const text = msg`Some runs are very long, so we skipped the rest. To run them all, add --seeds ${seeds.length}.`;
  io.out(wrap(localize(io, text), io.columns).join('\n'));
}
