import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { ELECTION_MS, LOG_BYTES } from '../../src/numbers.ts';
import { shardsOf } from '../../src/served.ts';
import { ClerkCache, readAll, readAndAppend } from '../../src/tasks.ts';
import { BACKLOG_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { startWithRepliesBlocked } from '../shared/lost-replies.ts';

/** Tests that sessions move with their shard. */
export const retries = defineTest<Cluster>({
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
      const clerks = new ClerkCache();
      await cluster.run(
        deaf,
        'a write that is heard',
        async (machine) => {
          await Promise.all(shards.map((shard) => clerks.of(machine).append(keyOf(shard), cluster.token())));
        },
        BACKLOG_MS,
      );
      const started = await startWithRepliesBlocked(cluster, cluster.servers, clerks, shards);
      if (!cluster.hasEnded(started)) {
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
          BACKLOG_MS,
        );
      }
      const all = cluster.groups.flatMap(({ servers }) => servers);
      cluster.crash(...all);
      cluster.restart(...all);
      await cluster.sleep(ELECTION_MS);
      cluster.network.heal();
      await cluster.ended([started], 'the client was connected again', BACKLOG_MS);
    }
    await cluster.run(other, 'a last look', readAll());
  },
});
