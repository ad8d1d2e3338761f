import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { expectServed, othersThan, shardsOf } from '../../src/served.ts';
import { appendToAll, readAndAppend } from '../../src/tasks.ts';
import { LOSSY_MS } from '../shared/limits.ts';
import { unreliable } from '../shared/networks.ts';

/** Tests that one stalled incoming shard doesn't block the others in its configuration. */
export const partial = defineTest<Cluster>({
  id: 'shardkv/C/partial',
  title: 'Shards are served as soon as they arrive',
  about:
    'Two groups leave at once, and one of them is down. The new owner must serve reads and writes for ' +
    "the live group's shards, even though the remaining shards can't be transferred. This must still " +
    'hold after a restart.',
  points: 0.5,
  servers: 3,
  course: ['TestChallenge2Partial'],
  network: unreliable,
  settings: { clients: 2, maxLogBytes: 100 },
  async run(cluster) {
    cluster.allowAtLeast(LOSSY_MS);
    const [client, dead, newOwner] = [cluster.client(0), cluster.group(1).servers, cluster.group(2).servers];
    await cluster.join(1, 2, 3);
    await cluster.run(client, 'an append to each shard', appendToAll(cluster));
    const lost = await shardsOf(cluster, 1);
    cluster.crash(...dead);
    await cluster.leave(1, 3);
    const served = othersThan(lost);
    const why = 'only the shards coming from group 1 were held up, because that group was down';
    const keys = served.map((shard) => keyOf(shard));
    const open = await expectServed(cluster, served, { why });
    await cluster.run(client, 'looks and appends to what has arrived', readAndAppend(cluster, keys));
    cluster.crash(...newOwner);
    cluster.restart(...newOwner);
    await cluster.run(client, 'looks and appends to what has arrived', readAndAppend(cluster, keys));
    cluster.restart(...dead);
    await cluster.ended(open, 'group 1 was back');
    await cluster.run(client, 'looks and appends', readAndAppend(cluster));
  },
});
