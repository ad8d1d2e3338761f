import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { checkIndependence } from '../shared/independence.ts';
import { MOST_IN_FLIGHT } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { PATIENT_MS } from '../shared/settings.ts';

/** Tests that a clerk's operations on different shards don't wait for each other. */
export const independentOperations = defineTest<Cluster>({
  id: 'shardkv/B/independent-operations',
  title: "A clerk's operations don't wait for each other",
  about:
    'One group is unreachable, and a clerk has operations waiting for it: first four, and later ' +
    `${MOST_IN_FLIGHT}. The same clerk must still finish operations on the other groups. A clerk that sends ` +
    'one request at a time needs a separate queue for each shard.',
  points: 1,
  servers: 1,
  network: reliable,
  settings: { groupSize: 1 },
  timeLimitMs: PATIENT_MS,
  run: (cluster) => checkIndependence({ cluster, hasTransactions: false }, MOST_IN_FLIGHT),
});
