import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { checkIndependence } from '../shared/independence.ts';
import { MOST_WAITING_TRANSACTIONS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { PATIENT_MS } from '../shared/settings.ts';

/** Tests that a clerk's transactions on different shards don't wait for each other. */
export const independentTransactions = defineTest<Cluster>({
  id: 'shardkv/E/independent-transactions',
  title: "A clerk's transactions don't wait for each other",
  about:
    'One group is unreachable, and a clerk has transactions and other operations waiting for it. The same ' +
    'clerk must still finish transactions on shards that none of those use.',
  points: 0.5,
  servers: 1,
  network: reliable,
  settings: { groupSize: 1 },
  timeLimitMs: PATIENT_MS,
  run: (cluster) => checkIndependence({ cluster, hasTransactions: true }, MOST_WAITING_TRANSACTIONS),
});
