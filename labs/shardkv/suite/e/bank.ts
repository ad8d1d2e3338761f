import { defineTest } from '@lockstep/test-harness/suite';
import type { StartedTask, Cluster } from '../../src/cluster.ts';
import { drawSeeds } from '../../src/tasks.ts';
import { audit, bankLoad, openAccounts } from '../../src/transaction-load.ts';
import { LOSSY_MS, TRANSACTIONS_MS } from '../shared/limits.ts';
import { unreliable } from '../shared/networks.ts';
import { LOAD_MS } from '../shared/mixed-load.ts';

/** Tests that transfers between groups are atomic. */
export const bank = defineTest<Cluster, number[]>({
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
    cluster.allowAtLeast(LOSSY_MS);
    await cluster.join(1, 2, 3);
    await cluster.run(cluster.client(0), 'money comes in', openAccounts);
    const started: StartedTask[] = [];
    for (const [place, client] of cluster.clients.entries()) {
      started.push(await cluster.begin(client, 'transfers', bankLoad(seeds[place] ?? place, 20)));
    }
    await cluster.sleep(1.5 * LOAD_MS);
    await cluster.stop();
    await cluster.ended(started, 'no server ever failed', TRANSACTIONS_MS);
    await cluster.run(cluster.client(0), 'an audit', audit);
  },
});
