import { observationsOf, slowRequest, type Explainer } from '@lockstep/test-harness/explain';
import type { RaftSeen } from '../src/seen.ts';

/** Times a command from `start` until its leader applies it. */
export const slowCommand: Explainer<RaftSeen> = slowRequest<RaftSeen>((run) => {
  const started = new Map(observationsOf(run, 'proposed').map((one) => [one.seen.command, one]));
  return observationsOf(run, 'applied').flatMap((end) => {
    const start = started.get(end.seen.command);
    if (start?.node !== end.node) return [];
    // The server applies the command again after a restart.
    started.delete(end.seen.command);
    return { fromMs: start.atMs, end };
  });
});
