import type { ShardClerk } from '@lockstep/api';
import { compose, labrpc, reordering } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster, Task } from '../../src/cluster.ts';
import { readAll } from '../../src/tasks.ts';
import { keysOf } from '../shared/across-groups.ts';
import { TRANSACTIONS_MS } from '../shared/limits.ts';

/** How long the clients keep working. */
const LOAD_MS = 1500;

type ReadKey = (clerk: ShardClerk, key: string) => Promise<unknown>;

/** One client writes two keys in each transaction, while another reads them one at a time. */
async function readBetweenWrites(cluster: Cluster, readKey: ReadKey): Promise<void> {
  await cluster.join(1, 2);
  const keys = await keysOf(cluster, [1, 2], 0);
  await cluster.run(cluster.client(0), 'a look', readAll(keys));
  const write: Task = async (machine) => {
    const clerk = machine.makeClerk();
    while (!machine.isStopping) {
      const writes = keys.map((key) => ({ key, value: cluster.token() }));
      await clerk.transact([], writes);
    }
  };
  const reading = await cluster.begin(cluster.client(1), 'looks at both', async (machine) => {
    const read = async (): Promise<void> => {
      const clerk = machine.makeClerk();
      while (!machine.isStopping) {
        for (const key of keys) await readKey(clerk, key);
        await machine.sleep(10);
      }
    };
    await Promise.all([read(), read(), read()]);
  });
  const writing = await cluster.begin(cluster.client(0), 'transactions', write);
  await cluster.sleep(LOAD_MS);
  await cluster.stop();
  await cluster.ended([reading, writing], 'no server ever failed', TRANSACTIONS_MS);
  await cluster.run(cluster.client(0), 'a last look', readAll(keys));
}

/** Tests that gets respect the locks of transactions. */
export const singleReads = defineTest<Cluster>({
  id: 'shardkv/E/single-reads',
  title: 'Gets run between the writes of a transaction',
  about:
    'One client writes two keys in each of its transactions. Messages are delayed, so one group learns ' +
    'the decision before the other. A second client keeps getting the keys one at a time. Once it has ' +
    'seen one write of a transaction, it must see the other.',
  points: 0,
  servers: 3,
  network: () => compose(labrpc(), reordering(0.2, 60)),
  settings: { groups: 2, clients: 2 },
  run: (cluster) => readBetweenWrites(cluster, (clerk, key) => clerk.get(key)),
});

/** Tests that a transaction with one key respects locks too, although it needs no two-phase commit. */
export const oneKeyReads = defineTest<Cluster>({
  id: 'shardkv/E/one-key-reads',
  title: 'Transactions that read one key run between the writes of another',
  about:
    'One client writes two keys in each of its transactions, and one group learns the decision before the ' +
    'other. A second client reads each key in a transaction of its own. Once it has seen one write of a ' +
    'transaction, it must see the other.',
  points: 0,
  servers: 1,
  network: () => compose(labrpc(), reordering(0.2, 60)),
  settings: { groups: 2, groupSize: 1, clients: 2 },
  run: (cluster) => readBetweenWrites(cluster, (clerk, key) => clerk.transact([key], [])),
});
