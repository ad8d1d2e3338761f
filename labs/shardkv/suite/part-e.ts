import type { NetworkModel } from '@lockstep/test-harness/faults';
import { definePart, defineTest } from '@lockstep/test-harness/suite';
import type { Test } from '@lockstep/test-harness/suite';
import { ACCOUNTS } from '../src/accounts.ts';
import type { Begun, Cluster } from '../src/cluster.ts';
import { ALL_SHARDS, keyOf } from '../src/keys.ts';
import { QUIET_MS, TRANSACTIONS_MS } from '../src/numbers.ts';
import { othersThan, shardsOf } from '../src/served.ts';
import { drawSeeds, readAll, readAndAppend } from '../src/tasks.ts';
import { audit, bankLoad, beginTransactions, openAccounts } from '../src/transaction-load.ts';
import { begunAlready } from './part-e-begun.ts';
import { behind } from './part-e-behind.ts';
import { readers } from './part-e-readers.ts';
import { votes } from './part-e-votes.ts';
import { transactionFailures } from './part-e-failures.ts';
import { forgottenTransactions } from './part-e-memory.ts';
import { duplicating, reliable, unreliable } from './networks.ts';
import { emptyCoordinator, silentGroup } from './part-e-silent.ts';
import { transactionWorlds } from './worlds.ts';
import { scaleWorlds } from './scale-worlds.ts';

const basic = defineTest<Cluster>({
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

const LOAD_MS = 350;

interface LoadTest {
  readonly id: string;
  readonly title: string;
  readonly about: string;
  readonly points: number;
  readonly network: () => NetworkModel;
  readonly keys: number;
}

/** Creates a test in which clients run mixed operations on a few keys in different groups. */
function loadTest({ keys, ...rest }: LoadTest): Test<Cluster> {
  return defineTest<Cluster, number[]>({
    ...rest,
    servers: 3,
    settings: { clients: 4 },
    plan: (draw) => drawSeeds(draw, 4),
    async run(cluster, seeds) {
      await cluster.join(1, 2, 3);
      const some = ALL_SHARDS.slice(0, keys).map((shard) => keyOf(shard));
      const begun = await beginTransactions(cluster, seeds, { keys: some, restMs: 15 });
      await cluster.sleep(LOAD_MS);
      await cluster.stop();
      await cluster.ended(begun, 'no server ever failed', TRANSACTIONS_MS);
      await cluster.run(cluster.client(0), 'a last look', readAll(some));
    },
  });
}

const bank = defineTest<Cluster, number[]>({
  id: 'shardkv/E/bank',
  title: 'Bank transfers lose no money',
  about:
    'Five clients transfer money between twelve accounts in three groups. Each transfer reads two ' +
    "accounts and writes them back if their versions haven't changed. A transaction that reads all " +
    'accounts must always find the same total.',
  points: 1,
  servers: 3,
  network: unreliable,
  settings: { clients: 5 },
  plan: (draw) => drawSeeds(draw, 5),
  async run(cluster, seeds) {
    await cluster.join(1, 2, 3);
    await cluster.run(cluster.client(0), 'money comes in', openAccounts);
    const begun: Begun[] = [];
    for (const [place, client] of cluster.clients.entries()) {
      begun.push(await cluster.begin(client, 'transfers', bankLoad(seeds[place] ?? place, 20)));
    }
    await cluster.sleep(1.5 * LOAD_MS);
    await cluster.stop();
    await cluster.ended(begun, 'no server ever failed', TRANSACTIONS_MS);
    await cluster.run(cluster.client(0), 'an audit', audit);
  },
});

const CROWD = 6;

const crowd = defineTest<Cluster>({
  id: 'shardkv/E/no-deadlock',
  title: 'No deadlock and no livelock',
  about:
    'Six clients start transactions over many shards at the same moment, and list the keys in different ' +
    'orders. Single-key reads are mixed in, and messages are lost. Every transaction must complete, in ' +
    'every round.',
  points: 1,
  servers: 3,
  network: unreliable,
  settings: { clients: CROWD },
  async run(cluster) {
    await cluster.join(1, 2, 3);
    // Interleave the shards, so that the groups alternate in shard order.
    for (const shard of ALL_SHARDS) await cluster.move(shard, 1 + (shard % 3));
    await cluster.run(cluster.client(0), 'money comes in', openAccounts);
    for (let round = 0; round < 4; round++) {
      const begun: Begun[] = [];
      for (const [place, client] of cluster.clients.entries()) {
        const order = place % 2 === 0 ? ACCOUNTS : ACCOUNTS.toReversed();
        // Even-numbered rounds use overlapping ranges of accounts that start at different shards. Odd rounds use all
        // accounts.
        const wanted = round % 2 === 0 ? order.slice(place, place + order.length - CROWD + 1) : order;
        const writes = wanted.map((key) => ({ key, value: '100' }));
        begun.push(
          await cluster.begin(client, 'transactions over everything', async (machine) => {
            const clerk = machine.makeClerk();
            await clerk.transact(wanted.toReversed(), writes);
            await clerk.get(order[round] ?? '');
          }),
        );
      }
      await cluster.ended(begun, 'no server ever failed', TRANSACTIONS_MS);
    }
    await cluster.run(cluster.client(0), 'an audit', audit);
  },
});

const deadParticipant = defineTest<Cluster>({
  id: 'shardkv/E/dead-group',
  title: 'Transactions with a group that is down',
  about:
    'Some transactions involve a group that is down. Meanwhile the other groups must keep serving their ' +
    'unaffected shards, for both single operations and transactions. Once the group is back, the waiting ' +
    'transactions must complete.',
  points: 1,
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

const loads = [
  loadTest({
    id: 'shardkv/E/concurrent',
    title: 'Four clients and four keys',
    about:
      'Four clients read and write the same four keys, with single operations and with transactions. The ' +
      'history must be strictly serializable: each transaction appears to happen at one instant between ' +
      'its call and its return.',
    points: 1,
    network: reliable,
    keys: 4,
  }),
  loadTest({
    id: 'shardkv/E/unreliable',
    title: 'Four clients and three keys, with message loss',
    about:
      'Four clients read and write the same three keys, with single operations and with transactions, ' +
      'while messages are lost. A retried request must take effect once, and the history must be strictly ' +
      'serializable.',
    points: 1,
    network: unreliable,
    keys: 3,
  }),
  loadTest({
    id: 'shardkv/E/duplicates',
    title: 'Four clients and five keys, with duplicated and late messages',
    about:
      'Four clients read and write the same five keys, with single operations and with transactions. ' +
      'Duplicate messages arrive up to two seconds later, when the transaction has already finished or ' +
      'restarted. The history must be strictly serializable.',
    points: 1,
    network: duplicating,
    keys: 5,
  }),
];

/** Part E: transactions. */
export const partE = definePart<Cluster>({
  id: 'E',
  title: 'Transactions across groups',
  tests: [
    basic,
    ...loads,
    bank,
    crowd,
    deadParticipant,
    readers,
    begunAlready,
    behind,
    ...votes,
    silentGroup,
    emptyCoordinator,
    ...transactionFailures,
    forgottenTransactions,
    transactionWorlds,
    ...scaleWorlds.E,
  ],
});
