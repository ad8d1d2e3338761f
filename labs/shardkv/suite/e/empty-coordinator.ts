import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { shardsOf } from '../../src/served.ts';
import { ClerkCache, readAll } from '../../src/tasks.ts';
import { TRANSACTIONS_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

/** By this time the transaction has committed, but the client hasn't received the reply. */
const DONE_MS = 200;

/** Tests that a shard without keys still carries its transaction records. */
export const emptyCoordinator = defineTest<Cluster>({
  id: 'shardkv/E/empty-coordinator',
  title: 'An empty shard coordinates a transaction and then moves',
  about:
    'A transaction reads a missing key and writes a key in another group, and the reply is lost. Then ' +
    "the empty shard moves, and another client overwrites the written key. The shard's transaction " +
    "records must move with it, even though it has no keys. The client's retry must not be applied again.",
  points: 0.5,
  servers: 3,
  network: reliable,
  settings: { groups: 3, clients: 2 },
  async run(cluster) {
    const [deaf, other] = [cluster.client(0), cluster.client(1)];
    await cluster.join(1, 2, 3);
    const [mine, others] = [await shardsOf(cluster, 1), await shardsOf(cluster, 2)];
    const clerk = new ClerkCache();
    // Try the read-only shard in both the first and the last position, because most implementations pick one of those
    // as the coordinator.
    for (const place of [0, -1]) {
      const read = mine.at(place) ?? 0;
      const keys = [keyOf(read), keyOf(others.at(-1 - place) ?? 0)] as const;
      await cluster.run(deaf, 'a look', async (machine) => {
        await Promise.all(keys.map((key) => clerk.of(machine).get(key)));
      });
      const begun = await cluster.begin(deaf, 'a transaction', async (machine) => {
        await clerk.of(machine).transact([keys[0]], [{ key: keys[1], value: cluster.token() }]);
      });
      for (const server of cluster.servers) cluster.network.block(server, deaf);
      await cluster.sleep(DONE_MS);
      await cluster.move(read, 3);
      await cluster.run(other, 'a look and a put', async (machine) => {
        await machine.makeClerk().get(keys[0]);
        await machine.makeClerk().put(keys[1], cluster.token());
      });
      cluster.network.heal();
      await cluster.ended([begun], 'the client was connected again', TRANSACTIONS_MS);
      await cluster.run(other, 'a look at both keys', readAll(keys));
    }
  },
});
