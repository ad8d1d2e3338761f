import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { QUIET_MS } from '../../src/numbers.ts';
import { expectServed, shardsOf } from '../../src/served.ts';
import { appendToAll, readAll, readAndAppend } from '../../src/tasks.ts';
import { reliable } from '../shared/networks.ts';

/** Tests that one stalled outgoing shard doesn't block the others in its configuration. */
export const deadHeir = defineTest<Cluster>({
  id: 'shardkv/C/dead-heir',
  title: 'A new owner is down',
  about:
    'Two groups join at once, and one of them is down. The shards assigned to that group may be ' +
    'unavailable, but the other new group must serve its shards. Meanwhile the old owner compacts its ' +
    'log and restarts. It must keep the shards that it still has to hand over.',
  points: 0.5,
  servers: 3,
  course: ['TestJoinLeave5B'],
  network: reliable,
  settings: { clients: 2, maxLogBytes: 100 },
  async run(cluster) {
    const [client, old, dead] = [cluster.client(0), cluster.group(1).servers, cluster.group(2).servers];
    await cluster.join(1);
    await cluster.run(client, 'an append to each shard', appendToAll(cluster));
    cluster.crash(...dead);
    await cluster.join(2, 3);
    await cluster.sleep(QUIET_MS / 2);
    const served = await shardsOf(cluster, 1, 3);
    const why = 'only the shards going to group 2 were held up, because that group was down';
    const open = await expectServed(cluster, served, { why });
    const keys = served.map((shard) => keyOf(shard));
    await cluster.run(client, 'looks and appends to what has arrived', readAndAppend(cluster, keys));
    cluster.crash(...old);
    cluster.restart(...old);
    await cluster.run(client, 'looks and appends to what has arrived', readAndAppend(cluster, keys));
    cluster.restart(...dead);
    await cluster.ended(open, 'group 2 had booted');
    await cluster.run(client, 'a last look', readAll());
  },
});
