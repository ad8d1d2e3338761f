import type { Judge } from '@lockstep/test-harness/suite';
import type { MapReduceObservation } from '../src/seen.ts';
import { commit } from './commit.ts';
import { completion } from './completion.ts';
import { contract } from './contract.ts';
import { counters } from './counters.ts';
import { output } from './output.ts';
import { validity } from './validity.ts';

/**
 * Creates the judges for one run. If an observation violates several properties, the first in this list is reported.
 *
 * @param isWhole if true, `progress()` must follow the whole contract at every moment.
 * @param isEveryJob if true, the final counters of every job are checked, not only those of a run's first job.
 */
export function judges(isWhole = false, isEveryJob = false): readonly Judge<MapReduceObservation>[] {
  return [
    contract(isWhole),
    validity(),
    commit(),
    output(),
    completion(isWhole),
    counters(isWhole, isEveryJob),
  ];
}
