import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { readAll } from '../../src/tasks.ts';
import { TRANSACTIONS_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { all, keysOf } from '../shared/across-groups.ts';

const ROUNDS = 8;
/** Long enough for another client to write both keys, and short enough that the transaction doesn't time out. */
const LATE_MS = [40, 140] as const;

/** Tests that a shard keeps its locks from its vote until the decision. */
export const lateVotes = defineTest<Cluster, number[]>({
  id: 'shardkv/E/late-votes',
  title: 'One group votes later than the other',
  about:
    'Transactions read one key in each of two groups. The groups are often partitioned, so one votes ' +
    'long before the other. Meanwhile a client writes the first key and then the second. No transaction ' +
    'may see the second write without the first.',
  points: 0.25,
  servers: 3,
  network: reliable,
  settings: { groups: 2, clients: 2 },
  plan: (draw) => Array.from({ length: ROUNDS }, () => draw.integer(...LATE_MS)),
  async run(cluster, pauses) {
    const [reader, writer] = [cluster.client(0), cluster.client(1)];
    await cluster.join(1, 2);
    for (const [round, pause] of pauses.entries()) {
      const keys = await keysOf(cluster, [1, 2], round % 4);
      const inTurn = round % 2 === 0 ? keys : keys.toReversed();
      await cluster.run(writer, 'a look', readAll(keys));
      const begun = await Promise.all([
        cluster.begin(reader, 'looks at both', async (machine) => {
          const clerk = machine.makeClerk();
          while (!machine.isStopping) {
            await clerk.transact(keys, []);
            await machine.sleep(20);
          }
        }),
        cluster.begin(writer, 'a write after the other', async (machine) => {
          const clerk = machine.makeClerk();
          while (!machine.isStopping) {
            for (const key of inTurn) await clerk.put(key, cluster.token());
            await machine.sleep(5);
          }
        }),
      ]);
      for (let i = 0; i < 4; i++) {
        cluster.cut(all(cluster, [1]), all(cluster, [2]));
        await cluster.sleep(pause);
        cluster.network.heal();
        await cluster.sleep(30);
      }
      await cluster.stop();
      await cluster.ended(begun, 'the network had healed', TRANSACTIONS_MS);
    }
  },
});
