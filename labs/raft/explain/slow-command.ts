/* Explains a missed limit on latency, as when a leader sends a new entry only with its next heartbeat. */
import { observationsOf, slowRequest } from '@lockstep/test-harness/explain';
import type { Explainer } from '@lockstep/test-harness/explain';
import type { RaftObservation } from '../src/seen.ts';

/** Times a command from `start` until its leader applies it. */
export const slowCommand: Explainer<RaftObservation> = slowRequest<RaftObservation>((run) => {
  const proposals = observationsOf(run, 'proposed');
  const pending = new Map(proposals.map((proposal) => [proposal.seen.command, proposal]));
  return observationsOf(run, 'applied').flatMap((apply) => {
    const { command } = apply.seen;
    const proposal = pending.get(command);
    if (proposal?.node !== apply.node) return [];
    // Only the first time counts. The server applies the command again after a restart.
    pending.delete(command);
    return { fromMs: proposal.atMs, end: apply };
  });
});
