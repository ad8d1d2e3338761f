import { compose, labrpc, repetition } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster, Task } from '../../src/cluster.ts';
import { readAll } from '../../src/tasks.ts';
import { keysOf } from '../shared/across-groups.ts';
import { TRANSACTIONS_MS } from '../shared/limits.ts';

const ROUNDS = 3;
/** The delay of each duplicate. */
const COPY_MS = 1000;

/** Tests that a shard still recognizes a finished transaction after the same clerk's later ones. */
export const latePrepares = defineTest<Cluster>({
  id: 'shardkv/E/late-prepares',
  title: 'Duplicates arrive after later transactions',
  about:
    'One clerk runs three transactions across two groups. A second later, every message arrives again. ' +
    'The duplicates must not write or lock any key.',
  points: 0,
  servers: 3,
  network: () => compose(labrpc(), repetition(COPY_MS)),
  settings: { groups: 2 },
  async run(cluster) {
    await cluster.join(1, 2);
    const keys = await keysOf(cluster, [1, 2], 0);
    const write: Task = async (machine) => {
      const clerk = machine.makeClerk();
      for (let round = 0; round < ROUNDS; round++) {
        const writes = keys.map((key) => ({ key, value: cluster.token() }));
        await clerk.transact([], writes);
      }
    };
    await cluster.run(cluster.client(0), 'transactions', write, TRANSACTIONS_MS);
    await cluster.sleep(2 * COPY_MS);
    await cluster.run(cluster.client(0), 'a last look', readAll(keys), TRANSACTIONS_MS);
  },
});
