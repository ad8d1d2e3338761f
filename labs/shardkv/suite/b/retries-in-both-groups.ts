import { defineTest } from '@lockstep/test-harness/suite';
import type { StartedTask, Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { shardsOf } from '../../src/served.ts';
import { ClerkCache, readAll, readAndAppend } from '../../src/tasks.ts';
import { BACKLOG_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { startWithRepliesBlocked } from '../shared/lost-replies.ts';

/** Tests that an arriving shard's sessions don't overwrite those of other shards. */
export const retriesInBothGroups = defineTest<Cluster>({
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
      const clerks = new ClerkCache();
      const open: StartedTask[] = [];
      // Send the client's requests to the two groups in turn, so each group sees every other sequence number.
      const [a = 0, b = 0] = from;
      const [c = 0] = to;
      for (const shards of [[a], [c], [b], [c]]) {
        open.push(await startWithRepliesBlocked(cluster, cluster.servers, clerks, shards));
      }
      for (const shard of [a, b]) await cluster.move(shard, target);
      await cluster.run(
        other,
        'looks',
        readAndAppend(
          cluster,
          [a, b, c].map((shard) => keyOf(shard)),
        ),
        BACKLOG_MS,
      );
      cluster.network.heal();
      await cluster.ended(open, 'the client was connected again', BACKLOG_MS);
      for (const shard of [a, b]) await cluster.move(shard, 3 - target);
    }
    await cluster.run(other, 'a last look', readAll(), BACKLOG_MS);
  },
});
