import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster, Task } from '../../src/cluster.ts';
import { ClerkCache, readAll } from '../../src/tasks.ts';
import { all, keysOf } from '../shared/across-groups.ts';
import { TRANSACTIONS_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { PATIENT_MS } from '../shared/settings.ts';

const ROUNDS = 8;
/** Long enough for each group to do all that it can without the other. */
const CUT_MS = 50;
const RESTARTED =
  'all servers were back. The groups must finish a transaction even if its client has crashed';

/** Tests that groups finish a transaction that no running machine remembers. */
export const abandoned = defineTest<Cluster, number[]>({
  id: 'shardkv/E/abandoned',
  title: 'The client and all servers crash during a transaction',
  about:
    "Two groups lose contact in the middle of a transaction. Then the client and all of the groups' " +
    'servers crash and restart, so nobody retries. The groups must finish or abort the transaction by ' +
    'themselves, and release its keys.',
  points: 0.75,
  servers: 3,
  network: reliable,
  settings: { groups: 2 },
  timeLimitMs: PATIENT_MS,
  plan: (draw) => Array.from({ length: ROUNDS }, () => draw.integer(1, 100) / 10),
  async run(cluster, delays) {
    const client = cluster.client(0);
    const machines = [client, ...all(cluster, [1, 2])];
    await cluster.join(1, 2);
    const keys = await keysOf(cluster, [1, 2], 0);
    for (const delay of delays) {
      const clerk = new ClerkCache();
      const write: Task = async (machine) => {
        const writes = keys.map((key) => ({ key, value: cluster.token() }));
        await clerk.of(machine).transact([], writes);
      };
      // Let everyone find the leaders first, so that the cut hits a transaction and not a search.
      await cluster.run(client, 'transactions', write, TRANSACTIONS_MS);
      await cluster.begin(client, 'transactions', async (machine) => {
        while (!machine.isStopping) await write(machine);
      });
      await cluster.sleep(delay);
      cluster.cut(all(cluster, [1]), all(cluster, [2]));
      await cluster.sleep(CUT_MS);
      cluster.crash(...machines);
      cluster.network.heal();
      cluster.restart(...machines);
      await cluster.waitForLeader(all(cluster, [1]));
      const reading = await cluster.begin(client, 'a look', readAll(keys));
      await cluster.ended([reading], RESTARTED, TRANSACTIONS_MS);
    }
  },
});
