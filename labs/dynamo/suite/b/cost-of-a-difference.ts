import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { boundDifference } from '../shared/costs.ts';
import { keyNames } from '../shared/steps.ts';

const FILLING = { keys: keyNames(400), valueBytes: 300 };

/** Tests that servers send only the keys that differ. */
export const costOfADifference = defineTest<Cluster>({
  id: 'dynamo/B/cost-of-a-difference',
  title: 'The cost of a repair depends on how much differs',
  about:
    'Three servers hold 400 keys. One server is partitioned from the others while five keys change on ' +
    'each side. The replicas must converge with far less traffic than it would take to send every key. ' +
    'Replicas that are already identical must exchange almost no data (§4.7: Merkle trees).',
  points: 5,
  servers: 3,
  settings: { valueBytes: FILLING.valueBytes },
  async run(cluster) {
    const { keys } = FILLING;
    await cluster.ready();
    await Promise.all(keys.map((key) => cluster.put(cluster.at(1), key)));
    await cluster.settle(keys.slice(0, 20));
    await boundDifference(cluster, FILLING);
  },
});
