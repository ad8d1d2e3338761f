import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster, Task } from '../../src/cluster.ts';
import { QUIET_MS } from '../../src/numbers.ts';
import { ClerkCache, readAll } from '../../src/tasks.ts';
import { keysOf } from '../shared/across-groups.ts';
import { TRANSACTIONS_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

/** Tests that a transaction's retry gets the original result. */
export const lostReply = defineTest<Cluster>({
  id: 'shardkv/E/lost-reply',
  title: 'The reply to a transaction is lost',
  about:
    'A clerk runs a transaction across two groups, but their replies to it are lost for a while. The ' +
    'transaction must write once, and return the entries from before its writes.',
  points: 0,
  servers: 1,
  network: reliable,
  settings: { groups: 2, groupSize: 1 },
  async run(cluster) {
    const [client, clerks] = [cluster.client(0), new ClerkCache()];
    await cluster.join(1, 2);
    const keys = await keysOf(cluster, [1, 2], 0);
    const write: Task = async (machine) => {
      const writes = keys.map((key) => ({ key, value: cluster.token() }));
      await clerks.of(machine).transact(keys, writes);
    };
    await cluster.run(client, 'transactions', write);
    for (const server of cluster.groups.flatMap(({ servers }) => servers))
      cluster.network.block(server, client);
    const begun = await cluster.begin(client, 'transactions', write);
    await cluster.sleep(QUIET_MS);
    cluster.network.heal();
    await cluster.ended([begun], 'replies could get through again', TRANSACTIONS_MS);
    await cluster.run(client, 'a last look', readAll(keys));
  },
});
