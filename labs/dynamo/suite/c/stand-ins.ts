import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { keyNames, THREE_COPIES } from '../shared/steps.ts';

/** Tests sloppy quorums. `dynamo/C/quorum-worlds` carries the points for this rule. */
export const standIns = defineTest<Cluster>({
  id: 'dynamo/C/stand-ins',
  title: 'Two servers stand in for all others',
  about:
    'Four of six servers are down. The other two must accept a write to every key, and hand it off once ' +
    'the others are back (§4.6).',
  points: 0,
  servers: 6,
  settings: THREE_COPIES,
  async run(cluster) {
    const keys = keyNames(20);
    await cluster.ready();
    // A server that tries its peers one by one, from either end of the list, reaches the other survivor too late.
    cluster.crash(...[1, 2, 4, 5].map((place) => cluster.at(place)));
    for (const key of keys) await cluster.put(cluster.at(0), key);
    await cluster.settle(keys);
  },
});
