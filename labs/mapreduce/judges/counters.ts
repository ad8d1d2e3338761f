import type { Judge } from '@lockstep/test-harness/suite';
import type { JobPosted, MapReduceObservation } from '../src/seen.ts';
import { broken, type Property } from '../src/words.ts';

/**
 * Each task counts once, however often it ran (paper §4.9). Counters never exceed those of a sequential run, and
 * equal them when the job succeeds. A coordinator that has restarted may have lost earlier counts.
 *
 * @param isWhole if false, counters are checked only on success, and only in the coordinator's first boot.
 * @param isEveryJob if true, "first boot" means the first in each job rather than the first in the run.
 */
export function counters(isWhole: boolean, isEveryJob = false): Judge<MapReduceObservation> {
  let job: JobPosted | undefined;
  let firstBoot: number | undefined;
  return {
    property: 'counters' satisfies Property,
    observe(observation, { node = '', boot }) {
      if (observation.kind === 'job-posted') {
        job = observation;
        firstBoot = undefined;
      }
      if (observation.kind !== 'progressed' || job === undefined) return undefined;
      firstBoot ??= boot;
      const isFinal = observation.progress.state === 'succeeded' && boot === firstBoot;
      if (!isWhole && (!isFinal || (boot > 1 && !isEveryJob))) return undefined;
      const actual = observation.progress.counters;
      for (const name of new Set([...Object.keys(job.counters), ...Object.keys(actual)])) {
        const [expected, count] = [countIn(job.counters, name), countIn(actual, name)];
        if (isFinal ? count === expected : count <= expected) continue;
        const values = { count, name, expected };
        return broken('counters/other', values, { node, lead: { kind: 'counter', ...values } });
      }
      return undefined;
    },
  };
}

/** A counter may have any name, even `constructor`. */
function countIn(counters: Readonly<Record<string, number>>, name: string): number {
  return Object.hasOwn(counters, name) ? (counters[name] ?? 0) : 0;
}
