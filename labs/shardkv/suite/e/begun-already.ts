import { compose, duplication, labrpc, slowDisk } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster, Task } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { restartGroup } from '../../src/restart.ts';
import { shardsOf } from '../../src/served.ts';
import { LOSSY_MS, TRANSACTIONS_MS } from '../shared/limits.ts';

const ROUNDS = 4;
/** Duplicates arrive within this time, while a restarted leader is still resuming the transactions in its log. */
const COPY_MS = 700;

/** Tests duplicate requests for transactions that are still unfinished in a new leader's log. */
export const begunAlready = defineTest<Cluster, number[]>({
  id: 'shardkv/E/begun-already',
  title: 'A restarted leader gets duplicates of unfinished transactions',
  about:
    'Many transactions each read a key in one group and write a key in another. The first group loses ' +
    'power in the middle of them, and duplicate requests arrive after it restarts. It must finish the ' +
    'transactions in its log instead of starting them again. Each must take effect exactly once.',
  points: 0.5,
  servers: 3,
  network: () => compose(labrpc({ unreliable: true }), duplication(1, COPY_MS)),
  disk: slowDisk,
  settings: { groups: 2, clients: 2 },
  plan: (draw) => Array.from({ length: ROUNDS }, () => draw.integer(30, 130)),
  async run(cluster, pauses) {
    cluster.allowAtLeast(LOSSY_MS);
    const [client, witness] = [cluster.client(0), cluster.client(1)];
    await cluster.join(1, 2);
    const [home, away] = [await shardsOf(cluster, 1), await shardsOf(cluster, 2)];
    for (const [round, pause] of pauses.entries()) {
      const pairs = home.map((shard, place) => ({
        read: keyOf(shard, round),
        written: keyOf(away[place % away.length] ?? 0, round),
      }));
      await cluster.waitForLeader(cluster.group(1).servers);
      const begun = await cluster.begin(client, 'transactions', transactions(cluster, pairs));
      await cluster.sleep(pause);
      const restore = await restartGroup(cluster, 1);
      await cluster.ended([begun], 'all groups were up', TRANSACTIONS_MS);
      await cluster.sleep(COPY_MS);
      restore();
      await cluster.run(witness, 'a look at what was written', async (machine) => {
        const clerk = machine.makeClerk();
        await Promise.all(pairs.map(({ written }) => clerk.get(written)));
      });
    }
  },
});

interface Pair {
  readonly read: string;
  readonly written: string;
}

/** Runs one transaction per pair, each with its own clerk. */
function transactions(cluster: Cluster, pairs: readonly Pair[]): Task {
  return async (machine) => {
    await Promise.all(
      pairs.map(({ read, written }) =>
        machine.makeClerk().transact([read], [{ key: written, value: cluster.token() }]),
      ),
    );
  };
}
