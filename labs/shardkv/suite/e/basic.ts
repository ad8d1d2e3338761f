import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ALL_SHARDS, keyOf } from '../../src/keys.ts';
import { readAll } from '../../src/tasks.ts';
import { reliable } from '../shared/networks.ts';

/** Tests transactions of every shape, without conflicts or faults. */
export const basic = defineTest<Cluster>({
  id: 'shardkv/E/basic',
  title: 'One client runs transactions',
  about:
    "Transactions read and write keys in one shard, one group, or all groups. A transaction's conditions " +
    'may hold for all, some or none of its keys. Some transactions have no reads, no writes, or neither.',
  points: 1,
  servers: 3,
  network: reliable,
  async run(cluster) {
    await cluster.join(1, 2, 3);
    const keys = ALL_SHARDS.map((shard) => keyOf(shard));
    await cluster.run(cluster.client(0), 'transactions', async (machine) => {
      const clerk = machine.makeClerk();
      const write = (key: string, version?: number) => {
        const value = cluster.token();
        return version === undefined ? { key, value } : { key, value, version };
      };
      for (const some of [keys.slice(0, 1), [keyOf(0), keyOf(0, 1)], keys.slice(0, 3), keys]) {
        const [first = '', ...rest] = some;
        const { entries } = await clerk.transact(some, []);
        const version = entries[0]?.version ?? 0;
        await clerk.transact(some, [write(first, version), ...rest.map((key) => write(key))]);
        await clerk.transact(some, [...rest.map((key) => write(key)), write(first, version)]);
        await clerk.transact(
          [],
          some.map((key) => write(key)),
        );
        await clerk.transact(some.toReversed(), [write(first, version + 2)]);
        await clerk.append(first, cluster.token());
        await clerk.transact(
          [first],
          rest.map((key) => write(key, 1)),
        );
      }
      await clerk.transact([], []);
      await clerk.transact(['', '__proto__'], [{ key: '__proto__', value: '' }, write('')]);
      await clerk.get('__proto__');
    });
    await cluster.run(cluster.client(0), 'a last look', readAll());
  },
});
