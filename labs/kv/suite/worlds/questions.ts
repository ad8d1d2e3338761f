import type { Limits } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import type * as oneServer from './one-server.ts';
import * as replicated from './replicated.ts';

/* What the handout has taught by each of its questions, as limits on the tests with random faults. */

const about =
  'The seed picks the clients, their workload and the faults. It picks only what the handout has taught by this ' +
  'step. The history must be linearizable, no write may apply twice, and every operation must complete after ' +
  'the faults end.';

/** Step 3b. */
export const session: Limits<Cluster, oneServer.Plan> = {
  id: 'kv/A/session-worlds',
  title: 'Random retries, duplicates and restarts',
  about,
  only: { world: { locks: ['none'], clients: [2, 3], width: [2, 4] } },
};

/** Step 5. Late messages and slow links could depose the leader, which step 6 handles. */
export const retry: Limits<Cluster, replicated.Plan> = {
  id: 'kv/B/retry-worlds',
  title: 'Random losses and duplicates, with one leader',
  about,
  situations: {},
  only: {
    world: {
      servers: [3],
      clients: [2, 3],
      restMs: [20, 50],
      reorders: [false],
      strays: [0],
      bytesPerMs: [0],
    },
    turns: { length: 0 },
    rounds: { length: 0 },
  },
  run: replicated.playLoads,
};
