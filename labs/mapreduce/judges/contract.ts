import type { JobProgress } from '@lockstep/api';
import { misused } from '@lockstep/test-harness/suite';
import type { Judge, Sentence } from '@lockstep/test-harness/suite';
import type { JobPosted, MapReduceObservation } from '../src/seen.ts';
import { broken, say, type Property } from '../src/words.ts';

/**
 * Checks the coordinator's `progress()` against the contract: counts are consistent, a finished job stays finished,
 * and every finished task was started.
 *
 * @param isWhole if false, only the basic rules apply, so that code with a rudimentary `progress()` can pass.
 */
export function contract(isWhole: boolean): Judge<MapReduceObservation> {
  let job: JobPosted | undefined;
  let last: JobProgress | undefined;
  let boot = 0;
  /** The number of the coordinator's first boot in this job. That boot must start with no finished tasks. */
  let firstBoot: number | undefined;

  return {
    property: 'contract' satisfies Property,
    observe(observation, moment) {
      const { node = '' } = moment;
      if (observation.kind === 'misused') return misused(observation.what, node);
      if (observation.kind === 'job-posted') {
        job = observation;
        last = firstBoot = undefined;
      }
      if (observation.kind !== 'progressed') return undefined;
      if (moment.boot !== boot) last = undefined;
      boot = moment.boot;
      firstBoot ??= boot;
      const further = isWhole ? wrongFurther(observation.progress, last, boot === firstBoot) : undefined;
      const wrong = wrongWith(observation.progress, last, job) ?? further;
      last = observation.progress;
      return wrong === undefined ? undefined : broken('contract/progress', { what: wrong }, { node });
    },
  };
}

function wrongWith(
  progress: JobProgress,
  last: JobProgress | undefined,
  job: JobPosted | undefined,
): Sentence | undefined {
  const { state, map, reduce, inputBytes } = progress;
  for (const [name, phase] of Object.entries({ map, reduce })) {
    if (phase.done > phase.total)
      return say('too many done', { done: phase.done, total: phase.total, phase: name });
    if (phase.backups > phase.attempts) return say('too many backups', { phase: name });
  }
  if (inputBytes.done > inputBytes.total) return say('too much input', {});
  if (last !== undefined && last.state !== 'running' && state !== last.state)
    return say('changed its end', { before: last.state, state });
  if (state !== 'succeeded' || job === undefined) return undefined;
  if (reduce.total !== job.reduceTasks || reduce.done !== reduce.total) {
    const { done, total } = reduce;
    return say('reduce tasks missing', { done, total, expected: job.reduceTasks });
  }
  if (map.total === job.mapTasks) return undefined;
  const values = { total: map.total, expected: job.mapTasks };
  return say(map.total === 0 ? 'no map tasks' : 'map tasks missing', values);
}

function wrongFurther(
  { state, map, reduce, inputBytes, failure = '' }: JobProgress,
  last: JobProgress | undefined,
  isFirstBoot: boolean,
): Sentence | undefined {
  const { done, total } = map;
  if (done < total ? inputBytes.done === inputBytes.total : inputBytes.done < inputBytes.total)
    return say('other input', { done, total, bytes: inputBytes.done, all: inputBytes.total });
  if (state === 'failed' && failure === '') return say('no reason', {});
  for (const [name, phase] of Object.entries({ map, reduce })) {
    if (phase.running > phase.total)
      return say('too many running', { running: phase.running, total: phase.total, phase: name });
    if (isFirstBoot && phase.done > phase.attempts)
      return say('done unbegun', { done: phase.done, phase: name });
  }
  if (last === undefined) return undefined;
  const hasFallen = (now: JobProgress['map'], earlier: JobProgress['map']): boolean =>
    now.attempts < earlier.attempts || now.backups < earlier.backups;
  if (hasFallen(map, last.map) || hasFallen(reduce, last.reduce)) return say('forgotten attempts', {});
  const before = last.reduce.done;
  return reduce.done < before ? say('undone', { done: reduce.done, before }) : undefined;
}
