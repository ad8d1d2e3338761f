import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { QUIET_MS } from '../../src/numbers.ts';
import { shardsOf } from '../../src/served.ts';
import { appendToAll, readAll, readAndAppend } from '../../src/tasks.ts';
import { DEGRADED_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

/** Tests that a new owner acknowledges a shard only after committing it. */
export const cutOffHeir = defineTest<Cluster>({
  id: 'shardkv/D/cut-off-heir',
  title: "The new owner's leader is partitioned when the shards arrive",
  about:
    'The leader of the receiving group loses contact with its followers. It is also the only server in ' +
    "that group that the old owner can reach. This leader receives the shards but can't commit them, and " +
    'then it crashes. The old owner must still have the shards, and the rest of the new group must get ' +
    'them from there.',
  points: 2,
  servers: 3,
  network: reliable,
  settings: { groups: 2 },
  async run(cluster) {
    await cluster.join(1, 2);
    const moving = (await shardsOf(cluster, 1)).slice(0, 3);
    const keys = moving.map((shard) => keyOf(shard));
    for (const target of [2, 1]) {
      const [owners, newOwners] = [cluster.group(3 - target).servers, cluster.group(target).servers];
      await cluster.run(cluster.client(0), 'appends', appendToAll(cluster));
      cluster.cut(owners, cluster.controllers);
      for (const shard of moving) await cluster.move(shard, target);
      await cluster.sleep(QUIET_MS / 2);
      const leader = await cluster.waitForLeader(newOwners);
      const followers = newOwners.filter((server) => server !== leader);
      cluster.cut(followers, [leader, ...owners]);
      cluster.mend(owners, cluster.controllers);
      await cluster.sleep(QUIET_MS / 2);
      cluster.crash(leader);
      cluster.network.heal();
      const read = readAndAppend(cluster, keys);
      await cluster.run(cluster.client(0), 'looks and appends without that leader', read, DEGRADED_MS);
      cluster.restart(leader);
    }
    await cluster.run(cluster.client(0), 'a last look', readAll());
  },
});
