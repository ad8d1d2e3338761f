import { defineTest } from '@lockstep/test-harness/suite';
import type { Test } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { QUIET_MS } from '../../src/numbers.ts';
import { Kept, readAll } from '../../src/tasks.ts';
import { reliable } from '../shared/networks.ts';

interface PromisePlan {
  /** The coordinator's group crashes once its leader has made this many sends and writes. */
  readonly effects: readonly number[];
}

/** Creates a test in which a shard has voted for a transaction whose coordinator is down. */
function promiseTest({
  maxLogBytes,
  ...rest
}: Pick<Test<Cluster>, 'id' | 'title' | 'about' | 'points' | 'replacedBy'> & {
  readonly maxLogBytes?: number;
}): Test<Cluster> {
  return defineTest<Cluster, PromisePlan>({
    ...rest,
    servers: 3,
    network: reliable,
    settings: { clients: 2, ...(maxLogBytes === undefined ? {} : { maxLogBytes }) },
    plan: (draw) => ({ effects: Array.from({ length: 8 }, () => draw.integer(3, 26)) }),
    async run(cluster, { effects }) {
      const [client, witness] = [cluster.client(0), cluster.client(1)];
      await cluster.join(1, 2, 3);
      await cluster.run(client, 'a first look', readAll());
      const kept = new Kept();
      for (const [round, after] of effects.entries()) {
        const { shards } = await cluster.configuration();
        const places = [1, 2, 3].map((group) => shards.indexOf(((round + group) % 3) + 1));
        const [first = 0, second = 0, third = 0] = places.toSorted((one, other) => one - other);
        const keys = [first, second, third].map((shard) => keyOf(shard));
        const { servers } = cluster.group(shards[first] ?? 1);
        await cluster.run(client, 'a look', async (machine) => {
          await Promise.all(keys.map((key) => kept.of(machine).get(key)));
        });
        const leader = await cluster.waitForLeader(servers);
        const writing = await cluster.begin(client, 'a transaction', async (machine) => {
          await kept.of(machine).transact(
            [],
            keys.map((key) => ({ key, value: cluster.token() })),
          );
        });
        await cluster.crashAtWork(leader, after, 50);
        cluster.crash(...servers);
        await cluster.move(second, shards[third] ?? 1);
        const looking = await cluster.begin(witness, 'looks meanwhile', readAll(keys.slice(1)));
        await cluster.sleep(QUIET_MS / 3);
        cluster.restart(...servers);
        await cluster.ended([writing, looking], 'all groups were back');
        await cluster.run(witness, 'a look at all keys at once', async (machine) => {
          await machine.makeClerk().transact(keys, []);
        });
      }
    },
  });
}

/** Tests that a shard's vote survives a restart, whether or not the vote is still in the log. */
export const promises = [
  promiseTest({
    id: 'shardkv/E/promises',
    replacedBy: 'shardkv/E/scale-worlds',
    title: 'A shard moves after the vote, while the coordinator is down',
    about:
      'The group that coordinates a transaction loses power partway through. Another shard in the ' +
      'transaction moves before that group is back. If the transaction committed, its writes must appear ' +
      'in every shard, including shards that have moved. No client may see only some of the writes.',
    points: 1,
  }),
  promiseTest({
    id: 'shardkv/E/promises-in-snapshots',
    replacedBy: 'shardkv/E/scale-worlds',
    title: 'A shard moves after the vote, with compacted logs',
    about:
      'Like shardkv/E/promises, but servers take a snapshot after every entry. So when a server restarts ' +
      "or receives a shard, it can't recover votes and decisions from the log.",
    points: 1,
    maxLogBytes: 1,
  }),
];
