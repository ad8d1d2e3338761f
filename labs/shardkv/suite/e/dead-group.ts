import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { QUIET_MS } from '../../src/numbers.ts';
import { othersThan, shardsOf } from '../../src/served.ts';
import { readAndAppend } from '../../src/tasks.ts';
import { reliable } from '../shared/networks.ts';

/** Tests that a stalled transaction blocks only the shards that it uses. */
export const deadGroup = defineTest<Cluster>({
  id: 'shardkv/E/dead-group',
  title: 'Transactions with a group that is down',
  about:
    'Some transactions involve a group that is down. Meanwhile the other groups must keep serving their ' +
    'unaffected shards, for both single operations and transactions. Once the group is back, the waiting ' +
    'transactions must complete.',
  points: 0.5,
  servers: 3,
  network: reliable,
  settings: { clients: 2 },
  async run(cluster) {
    const [client, other] = [cluster.client(0), cluster.client(1)];
    await cluster.join(1, 2, 3);
    const dead = await shardsOf(cluster, 2);
    const alive = othersThan(dead);
    await cluster.run(other, 'appends', readAndAppend(cluster));
    for (let round = 0; round < 2; round++) {
      cluster.crash(...cluster.group(2).servers);
      const stuck = await cluster.begin(client, 'transactions with the dead', async (machine) => {
        await Promise.all(
          [0, 1].map((place) => {
            const keys = [alive[place] ?? 0, dead[place] ?? 0].map((shard) => keyOf(shard, place));
            const writes = keys.map((key) => ({ key, value: cluster.token() }));
            return machine.makeClerk().transact(keys, place === 0 ? writes : writes.toReversed());
          }),
        );
      });
      await cluster.sleep(QUIET_MS / 2);
      const free = alive.slice(2).map((shard) => keyOf(shard));
      await cluster.run(other, 'looks and appends beside', readAndAppend(cluster, free));
      await cluster.run(other, 'a transaction beside', async (machine) => {
        const writes = free.map((key) => ({ key, value: cluster.token() }));
        await machine.makeClerk().transact(free, writes);
      });
      cluster.restart(...cluster.group(2).servers);
      await cluster.ended([stuck], 'the group was back');
      await cluster.run(other, 'looks and appends', readAndAppend(cluster));
    }
  },
});
