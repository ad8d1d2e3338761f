import { defineTest } from '@lockstep/test-harness/suite';
import type { Begun, Cluster, Task } from '../src/cluster.ts';
import { keyOf } from '../src/keys.ts';
import { ELECTION_MS, LOG_BYTES, QUIET_MS } from '../src/numbers.ts';
import { shardsOf } from '../src/served.ts';
import { Kept, readAll, readAndAppend } from '../src/tasks.ts';
import { reliable } from './networks.ts';

/** Starts appends and conditional puts on two keys of each shard. */
function unheard(cluster: Cluster, kept: Kept, shards: readonly number[]): Task {
  return async (machine) => {
    const clerk = kept.of(machine);
    await Promise.all(
      shards.flatMap((shard) => [
        clerk.append(keyOf(shard), cluster.token()),
        clerk.putIf(keyOf(shard, 3), cluster.token(), 0),
        clerk.append(keyOf(shard), cluster.token()),
      ]),
    );
  };
}

/** Starts a client's operations while the replies from these servers are blocked. */
async function askUnheard(
  cluster: Cluster,
  servers: readonly string[],
  kept: Kept,
  shards: readonly number[],
): Promise<Begun> {
  const deaf = cluster.client(0);
  for (const server of servers) cluster.network.block(server, deaf);
  const begun = await cluster.begin(deaf, 'operations that are not heard', unheard(cluster, kept, shards));
  await cluster.sleep(QUIET_MS / 2);
  return begun;
}

const retried = defineTest<Cluster>({
  id: 'shardkv/B/retries',
  title: 'Retries at the next owner',
  about:
    "A client's writes are applied, but the replies are lost. Before its retries get through, the shards " +
    'move once or twice and all servers restart. The new owner must know which writes the old owner ' +
    'applied.',
  points: 2,
  servers: 3,
  network: reliable,
  settings: { clients: 2, maxLogBytes: LOG_BYTES },
  situations: { 'writes were waiting for their answers when the shards moved': 'always' },
  async run(cluster) {
    const [deaf, other] = [cluster.client(0), cluster.client(1)];
    await cluster.join(1, 2, 3);
    const shards = await shardsOf(cluster, 1);
    for (const way of [[2], [3, 1]]) {
      const kept = new Kept();
      await cluster.run(deaf, 'a write that is heard', async (machine) => {
        await Promise.all(shards.map((shard) => kept.of(machine).append(keyOf(shard), cluster.token())));
      });
      const begun = await askUnheard(cluster, cluster.servers, kept, shards);
      if (!cluster.hasEnded(begun)) {
        cluster.reached('writes were waiting for their answers when the shards moved');
      }
      for (const group of way) {
        for (const shard of shards) await cluster.move(shard, group);
        await cluster.run(
          other,
          'looks at the new owner',
          readAndAppend(
            cluster,
            shards.map((shard) => keyOf(shard)),
          ),
        );
      }
      const all = cluster.groups.flatMap(({ servers }) => servers);
      cluster.crash(...all);
      cluster.restart(...all);
      await cluster.sleep(ELECTION_MS);
      cluster.network.heal();
      await cluster.ended([begun], 'the client was connected again');
    }
    await cluster.run(other, 'a last look', readAll());
  },
});

const bothGroups = defineTest<Cluster>({
  id: 'shardkv/B/retries-in-both-groups',
  title: 'A client retries after writing to both groups',
  about:
    'Two groups have applied writes from the same client, and their last replies are lost. Then shards ' +
    "move from one group to the other. The new owner's record of the client may be newer or older than " +
    "the old owner's. The new owner must keep the information from both records.",
  points: 1,
  servers: 3,
  network: reliable,
  settings: { groups: 2, clients: 2 },
  async run(cluster) {
    const other = cluster.client(1);
    await cluster.join(1, 2);
    const [first, second] = [await shardsOf(cluster, 1), await shardsOf(cluster, 2)];
    for (const [from, to, target] of [
      [first, second, 2],
      [second, first, 1],
    ] as const) {
      const kept = new Kept();
      const open: Begun[] = [];
      // Send the client's requests to the two groups in turn, so each group sees every other sequence number.
      const [a = 0, b = 0] = from;
      const [c = 0] = to;
      for (const shards of [[a], [c], [b], [c]]) {
        open.push(await askUnheard(cluster, cluster.servers, kept, shards));
      }
      for (const shard of [a, b]) await cluster.move(shard, target);
      await cluster.run(
        other,
        'looks',
        readAndAppend(
          cluster,
          [a, b, c].map((shard) => keyOf(shard)),
        ),
      );
      cluster.network.heal();
      await cluster.ended(open, 'the client was connected again');
      for (const shard of [a, b]) await cluster.move(shard, 3 - target);
    }
    await cluster.run(other, 'a last look', readAll());
  },
});

/** Tests of operations that are retried at another group. */
export const retries = [retried, bothGroups];
