import { defineTest } from '@lockstep/test-harness/suite';
import type { StartedTask, Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { shardsOf } from '../../src/served.ts';
import { ClerkCache, readAll } from '../../src/tasks.ts';
import { all } from '../shared/across-groups.ts';
import { BACKLOG_MS } from '../shared/limits.ts';
import { startWithRepliesBlocked } from '../shared/lost-replies.ts';
import { reliable } from '../shared/networks.ts';

/** Tests that a handover keeps both groups' results for one clerk. */
export const interleavedRetries = defineTest<Cluster>({
  id: 'shardkv/B/interleaved-retries',
  title: 'Both groups hold results that one clerk still needs',
  about:
    "Two groups execute one clerk's writes, but the replies are lost. Then a shard moves from one group " +
    'to the other, and the clerk retries every write there. The new owner needs both its own results and the ' +
    "old owner's. Either session may hold a result that the other lacks.",
  points: 0,
  servers: 1,
  network: reliable,
  settings: { groups: 2, groupSize: 1, clients: 2 },
  async run(cluster) {
    const [deaf, other] = [cluster.client(0), cluster.client(1)];
    await cluster.join(1, 2);
    const [first, second] = [await shardsOf(cluster, 1), await shardsOf(cluster, 2)];
    for (const round of [0, 1]) {
      const [moving, staying] = [first[round] ?? 0, second[round] ?? 0];
      const keys = [keyOf(moving), keyOf(staying)];
      const clerks = new ClerkCache();
      // The clerk must know the configuration, or it would send its writes only after the move.
      await cluster.run(deaf, 'a first look', async (machine) => {
        for (const key of keys) await clerks.of(machine).get(key);
      });
      // Each group gets the clerk's latest writes in one of the rounds.
      const shards = round === 0 ? [moving, staying] : [staying, moving];
      const waiting: StartedTask[] = [];
      for (const shard of shards)
        waiting.push(await startWithRepliesBlocked(cluster, all(cluster, [1, 2]), clerks, [shard]));
      await cluster.move(moving, 2);
      await cluster.run(other, 'looks', readAll(keys), BACKLOG_MS);
      cluster.network.heal();
      await cluster.ended(waiting, 'the client was connected again', BACKLOG_MS);
      await cluster.run(other, 'a last look', readAll(keys));
    }
  },
});
