import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { QUIET_MS } from '../../src/numbers.ts';
import { shardsOf } from '../../src/served.ts';
import { appendToAll, readAll, readAndAppend } from '../../src/tasks.ts';
import { say } from '../../src/words.ts';
import { BACKLOG_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

/** Tests that stalled outgoing shards don't hold up later configurations. */
export const laterMoves = defineTest<Cluster>({
  id: 'shardkv/C/later-moves',
  title: "A stalled handover doesn't hold up later moves",
  about:
    "Group 3 is down when it joins, so groups 1 and 2 can't hand its shards over. Later configurations move " +
    'another shard from group 1 to group 2, and back. That shard must be served while group 3 is still ' +
    'down. Before it applies the next configuration, a group may wait for incoming shards, but not for ' +
    'outgoing ones.',
  points: 0.25,
  servers: 3,
  network: reliable,
  async run(cluster) {
    const [client, dead] = [cluster.client(0), cluster.group(3).servers];
    await cluster.join(1, 2);
    await cluster.run(client, 'an append to each shard', appendToAll(cluster));
    cluster.crash(...dead);
    await cluster.join(3);
    const [passing = 0, ...others] = await shardsOf(cluster, 1);
    for (const shard of others) await cluster.move(shard, 3);
    // Let those handovers start and stall first.
    await cluster.sleep(QUIET_MS);
    for (const group of [2, 1]) {
      await cluster.move(passing, group);
      // Let every controller server apply the move, so that the clerk doesn't ask the old owner.
      await cluster.sleep(QUIET_MS / 2);
      const begun = await cluster.begin(
        client,
        'looks and appends',
        readAndAppend(cluster, [keyOf(passing)]),
      );
      await cluster.ended([begun], say('behind a stalled handover', {}), BACKLOG_MS);
    }
    cluster.restart(...dead);
    await cluster.run(client, 'a last look', readAll(), BACKLOG_MS);
  },
});
