import { slowDisk } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { QUIET_MS } from '../../src/numbers.ts';
import { shardsOf } from '../../src/served.ts';
import { readAll } from '../../src/tasks.ts';
import { reliable } from '../shared/networks.ts';

interface Round {
  /** Which of each group's shards the transaction uses. In some designs, this determines the coordinator. */
  readonly places: readonly number[];
  /** The time from the start of the transaction to the partition, in ms. */
  readonly cutMs: number;
}

const ROUNDS = 10;
/** The approximate duration of a two-group transaction on these disks, in ms. */
const COURSE_MS = 60;

/** Tests the case in which a lagging server is asked for the outcome of a transaction. */
export const behind = defineTest<Cluster, readonly Round[]>({
  id: 'shardkv/E/behind',
  title: 'Only a lagging server of the other group is reachable',
  about:
    'In each of two groups, one server is partitioned from its peers. In the middle of a transaction, ' +
    'the two groups lose contact. Each group can reach only the lagging server in the other group. The ' +
    "lagging server has never seen the transaction, but that doesn't mean that the transaction was " +
    "aborted. After the partition heals, both groups must apply the transaction's actual outcome.",
  points: 1,
  servers: 3,
  network: reliable,
  disk: slowDisk,
  settings: { groups: 2, clients: 2 },
  plan: (draw) =>
    Array.from({ length: ROUNDS }, () => ({
      places: [draw.integer(0, 3), draw.integer(0, 3)],
      cutMs: draw.integer(0, COURSE_MS),
    })),
  async run(cluster, rounds) {
    await cluster.join(1, 2);
    const owned = [await shardsOf(cluster, 1), await shardsOf(cluster, 2)];
    for (const { places, cutMs } of rounds) {
      const keys = places.map((place, i) => keyOf(owned[i]?.[place] ?? 0));
      await cluster.run(cluster.client(1), 'a look', readAll(keys));
      const sides = await Promise.all([1, 2].map((group) => parted(cluster, group)));
      const begun = await cluster.begin(cluster.client(0), 'a transaction', async (machine) => {
        const writes = keys.map((key) => ({ key, value: cluster.token() }));
        await machine.makeClerk().transact(keys, writes);
      });
      await cluster.sleep(cutMs);
      cluster.cut(sides[0]?.majority ?? [], sides[1]?.majority ?? []);
      await cluster.sleep(QUIET_MS);
      cluster.network.heal();
      await cluster.ended([begun], 'the network had healed');
      await cluster.run(cluster.client(1), 'a look at what it wrote', readAll(keys));
    }
  },
});

/** Partitions one follower from the rest of its group, which remains a majority. */
async function parted(cluster: Cluster, group: number): Promise<{ readonly majority: readonly string[] }> {
  const { servers } = cluster.group(group);
  const leader = await cluster.waitForLeader(servers);
  const lagging = servers.find((server) => server !== leader) ?? leader;
  const majority = servers.filter((server) => server !== lagging);
  cluster.cut([lagging], majority);
  return { majority };
}
