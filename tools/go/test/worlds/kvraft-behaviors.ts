/* What MIT's handout allows in a `kvraft`, and so in the Raft below it. */
import type { Behaviors } from '@lockstep/test-harness/suite';
import { calls, hasRestartedSince, ofHost, REPLICAS, retries } from './shared.ts';

const behaviors: Behaviors<unknown> = {
  ...REPLICAS,
  ...ofHost('Two servers are cut off from each other.', 'All servers are down at once.'),
  'A Put is retried at a server that has since restarted from a snapshot.': (run) =>
    retries(calls(run, /Put/).filter(({ received }) => received !== undefined)).filter(([, retry]) =>
      hasRestartedSince(run, retry, 0),
    ),
};

export default { behaviors };
