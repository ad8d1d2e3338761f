import type { DynamoUpdate } from '@lockstep/api';
import type { Limits } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { THREE_COPIES } from '../shared/steps.ts';
import type { Plan } from './storm.ts';

/* What the handout has taught by each of its questions, as limits on the storms. */

const about =
  'The seed picks the servers, links and faults, and what clients read and write on each server. It picks only ' +
  'what the handout has taught by this step. After the faults end, the replicas must converge. No confirmed ' +
  'write may be lost, and no removed or replaced version may come back.';

/** Step 3. The third round would measure idle traffic, which step 4 limits. */
export const context: Limits<Cluster, Plan> = {
  id: 'dynamo/A/context-worlds',
  title: 'Random writes during partitions',
  about,
  only: { rounds: { length: 2, end: ['stay', 'removed'], faults: { kind: ['split'] } } },
};

/** Step 6. A second round would write keys whose tombstones are gone, which needs step 7. */
export const tombstone: Limits<Cluster, Plan> = {
  id: 'dynamo/B/tombstone-worlds',
  title: 'Random removals, and then a cleanup',
  about,
  only: { world: { servers: [2, 3] }, rounds: { length: 1, end: ['forgotten'], faults: { length: 2 } } },
};

/** Step 8b. Every server owns every key, because steps 8c and 9 teach what the other servers do. */
export const owner: Limits<Cluster, Plan> = {
  id: 'dynamo/C/owner-worlds',
  title: 'Quorums of three owners under random faults',
  about,
  only: {
    world: { servers: [3], settings: [THREE_COPIES] },
    rounds: {
      length: 2,
      end: ['stay', 'removed'],
      faults: { kind: ['split', 'crash', 'crash at work', 'power failure'] },
    },
  },
};

const ADDITIONS = [-5, -1, 2, 3, 9].map((amount): DynamoUpdate => ({ kind: 'add', amount }));

/** Step 11. */
export const counter: Limits<Cluster, Plan> = {
  id: 'dynamo/D/counter-worlds',
  title: 'A counter under random faults',
  about,
  only: { world: { servers: [2, 3] }, rounds: { length: 2, end: ['stay'], clients: { update: ADDITIONS } } },
};
