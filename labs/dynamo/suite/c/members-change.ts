import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { boundJoin, boundLeave } from '../shared/costs.ts';
import { PLACEMENT_DATA, THREE_COPIES } from '../shared/steps.ts';

/** Tests `setMembers` without faults. */
export const membersChange = defineTest<Cluster>({
  id: 'dynamo/C/members-change',
  title: 'Servers join and leave',
  about:
    'A sixth server joins five others, and must take over only its share of the keys (§4.2: consistent ' +
    'hashing). Then another server leaves, hands off its keys, and is shut down for good.',
  points: 2,
  servers: 6,
  settings: {
    ...THREE_COPIES,
    valueBytes: PLACEMENT_DATA.valueBytes,
    members: ['n1', 'n2', 'n3', 'n4', 'n5'],
  },
  async run(cluster) {
    await cluster.ready();
    await Promise.all(PLACEMENT_DATA.keys.map((key, i) => cluster.put(cluster.at(i % 5), key)));
    await cluster.settle([]);
    await boundJoin(cluster, PLACEMENT_DATA);
    await boundLeave(cluster, PLACEMENT_DATA);
  },
});
