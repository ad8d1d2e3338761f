import { defineTest } from '@lockstep/test-harness/suite';
import { ACCOUNTS } from '../../src/accounts.ts';
import type { StartedTask, Cluster } from '../../src/cluster.ts';
import { ALL_SHARDS } from '../../src/keys.ts';
import { audit, openAccounts } from '../../src/transaction-load.ts';
import { BACKLOG_MS, LOSSY_MS, TRANSACTIONS_MS } from '../shared/limits.ts';
import { unreliable } from '../shared/networks.ts';

const CROWD = 6;

/** Tests that transactions finish although they all want the same keys. */
export const noDeadlock = defineTest<Cluster>({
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
    cluster.allowAtLeast(LOSSY_MS);
    await cluster.join(1, 2, 3);
    // Interleave the shards, so that the groups alternate in shard order.
    for (const shard of ALL_SHARDS) await cluster.move(shard, 1 + (shard % 3));
    await cluster.run(cluster.client(0), 'money comes in', openAccounts, BACKLOG_MS);
    for (let round = 0; round < 4; round++) {
      const started: StartedTask[] = [];
      for (const [place, client] of cluster.clients.entries()) {
        const order = place % 2 === 0 ? ACCOUNTS : ACCOUNTS.toReversed();
        // Even-numbered rounds use overlapping ranges of accounts that start at different shards. Odd rounds use all
        // accounts.
        const wanted = round % 2 === 0 ? order.slice(place, place + order.length - CROWD + 1) : order;
        const writes = wanted.map((key) => ({ key, value: '100' }));
        started.push(
          await cluster.begin(client, 'transactions over everything', async (machine) => {
            const clerk = machine.makeClerk();
            await clerk.transact(wanted.toReversed(), writes);
            await clerk.get(order[round] ?? '');
          }),
        );
      }
      await cluster.ended(started, 'no server ever failed', TRANSACTIONS_MS);
    }
    await cluster.run(cluster.client(0), 'an audit', audit);
  },
});
