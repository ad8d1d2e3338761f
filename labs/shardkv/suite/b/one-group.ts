import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { reliable } from '../shared/networks.ts';

/** Tests each kind of operation, without faults or handovers. */
export const oneGroup = defineTest<Cluster>({
  id: 'shardkv/B/one-group',
  title: 'One group stores the keys',
  about:
    'One group has all shards. A clerk uses get, put, append and putIf on several keys. Any string can be ' +
    'a key.',
  points: 0.25,
  servers: 1,
  network: reliable,
  settings: { groups: 1, groupSize: 1 },
  async run(cluster) {
    await cluster.join(1);
    const clerk = cluster.clerk();
    for (const key of [keyOf(0), 'constructor', '__proto__']) {
      await clerk.get(key);
      await clerk.put(key, cluster.token());
      const version = await clerk.append(key, cluster.token());
      await clerk.get(key);
      // Only the first one finds that version.
      for (let i = 0; i < 2; i++) await clerk.putIf(key, cluster.token(), version);
      await clerk.get(key);
    }
  },
});
