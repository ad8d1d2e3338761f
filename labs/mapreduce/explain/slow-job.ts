import { observationsOf, slowRequest, type Explainer } from '@lockstep/test-harness/explain';
import type { Seen } from '../src/seen.ts';

/** Times the last job, from its posting until the coordinator reports success. */
export const slowJob: Explainer<Seen> = slowRequest<Seen>((run) => {
  const fromMs = observationsOf(run, 'job-posted').at(-1)?.atMs ?? 0;
  const end = observationsOf(run, 'progressed').find(
    ({ atMs, seen }) => atMs > fromMs && seen.progress.state === 'succeeded',
  );
  return end === undefined ? [] : [{ fromMs, end }];
});
