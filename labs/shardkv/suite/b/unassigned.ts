import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { QUIET_MS } from '../../src/numbers.ts';
import { expectServed } from '../../src/served.ts';
import { appendToAll, readAndAppend } from '../../src/tasks.ts';
import { reliable } from '../shared/networks.ts';

/** Tests that a shard keeps its data while it has no owner. */
export const unassigned = defineTest<Cluster>({
  id: 'shardkv/B/unassigned',
  title: 'The last group leaves',
  about:
    'The only group leaves, so no shard is assigned. First the same group joins again. Then it leaves once ' +
    'more, and another group joins. Each time, the new owner must serve the data that the shards had ' +
    'before. A group that has left must keep its shards until they have a new owner.',
  points: 1,
  servers: 3,
  network: reliable,
  settings: { groups: 2 },
  async run(cluster) {
    const client = cluster.client(0);
    await cluster.join(1);
    await cluster.run(client, 'an append to each shard', appendToAll(cluster));
    for (const next of [1, 2]) {
      await cluster.leave(1);
      // Groups have to poll for the change.
      await cluster.sleep(QUIET_MS);
      const open = await expectServed(cluster, [], { why: 'no group is there' });
      await cluster.join(next);
      await cluster.ended(open, 'groups have joined');
      await cluster.run(client, 'looks and appends', readAndAppend(cluster));
    }
  },
});
