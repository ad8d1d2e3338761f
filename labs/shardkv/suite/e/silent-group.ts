import { disk, promptDisk } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { shardsOf } from '../../src/served.ts';
import { ClerkCache, readAll } from '../../src/tasks.ts';
import { TRANSACTIONS_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

const ROUNDS = 4;

/** The length of the partition in ms. It is long enough for retries, and shorter than a client's timeout. */
const SILENT_MS = [250, 450] as const;

/** Tests that repeated votes from one group aren't counted in place of another group's missing vote. */
export const silentGroup = defineTest<Cluster, number[]>({
  id: 'shardkv/E/silent-group',
  title: 'One group votes repeatedly while the other never votes',
  about:
    "Transactions write one key in each of two groups that can't reach each other for a while. The " +
    'coordinator must count its own vote only once, no matter how often it asks for votes. Its decision ' +
    'must apply to both keys. Then transactions span three groups, and one is partitioned after it has ' +
    'voted. If another group acknowledges twice, the duplicate must not count for the partitioned group.',
  points: 0.25,
  servers: 3,
  network: reliable,
  settings: { groups: 3, clients: 2 },
  plan: (draw) => Array.from({ length: ROUNDS }, () => draw.integer(...SILENT_MS)),
  async run(cluster, pauses) {
    const [writer, reader] = [cluster.client(0), cluster.client(1)];
    await cluster.join(1, 2);
    const [mine, others] = [await shardsOf(cluster, 1), await shardsOf(cluster, 2)];
    for (const [round, pause] of pauses.entries()) {
      const pair = [keyOf(mine[round] ?? 0, round), keyOf(others[round] ?? 0, round)];
      const keys = round % 2 === 0 ? pair : pair.toReversed();
      await cluster.run(reader, 'a look', readAll(keys));
      cluster.cut(cluster.group(1).servers, cluster.group(2).servers);
      const begun = await cluster.begin(writer, 'a transaction', async (machine) => {
        const writes = keys.map((key) => ({ key, value: cluster.token() }));
        await machine.makeClerk().transact([], writes);
      });
      await cluster.sleep(pause);
      cluster.network.heal();
      await cluster.ended([begun], 'the network had healed', TRANSACTIONS_MS);
      await cluster.run(reader, 'a look at both keys', readAll(keys));
    }
    await cluster.join(3);
    for (const away of [1, 2, 3]) await tellTwoOfThree(cluster, away);
  },
});

/** The duration of a disk write, in ms. */
const WRITE_MS = 60;
/** By this time the groups have voted and the decision is being written. Each step takes one write. */
const VOTED_MS = 2.6 * WRITE_MS;
/** Long enough for the reachable groups to receive the decision several times. */
const TOLD_MS = 3500;

/** Partitions a group between its vote and the decision. */
async function tellTwoOfThree(cluster: Cluster, away: number): Promise<void> {
  const { world } = cluster;
  const [writer, reader] = [cluster.client(0), cluster.client(1)];
  const groups = [1, 2, 3].map((group) => cluster.group(group).servers);
  const owned = await Promise.all([1, 2, 3].map((group) => shardsOf(cluster, group)));
  const keys = owned.map((shards) => keyOf(shards[0] ?? 0, ROUNDS + away));
  const clerk = new ClerkCache();
  await cluster.run(writer, 'a look', async (machine) => {
    await Promise.all(keys.map((key) => clerk.of(machine).get(key)));
  });
  for (const server of groups.flat()) world.useDisk(server, disk({ writeMs: [WRITE_MS, WRITE_MS] }));
  const begun = await cluster.begin(writer, 'a transaction of three groups', async (machine) => {
    const writes = keys.map((key) => ({ key, value: cluster.token() }));
    await clerk.of(machine).transact([], writes);
  });
  await cluster.sleep(VOTED_MS);
  cluster.cut(groups[away - 1] ?? [], groups.filter((_, place) => place !== away - 1).flat());
  for (const server of groups.flat()) world.useDisk(server, promptDisk());
  await cluster.sleep(TOLD_MS);
  cluster.network.heal();
  await cluster.ended([begun], 'the network had healed', TRANSACTIONS_MS);
  await cluster.run(reader, 'a look at all three keys', readAll(keys));
}
