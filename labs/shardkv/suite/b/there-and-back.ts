import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { QUIET_MS } from '../../src/numbers.ts';
import { shardsOf } from '../../src/served.ts';
import { beginLoads, drawSeeds, readAll } from '../../src/tasks.ts';
import { BACKLOG_MS, LOSSY_MS } from '../shared/limits.ts';
import { duplicating } from '../shared/networks.ts';

const ROUNDS = 6;

/** Tests that a duplicate of an old transfer does no harm. */
export const thereAndBack = defineTest<Cluster, number[]>({
  id: 'shardkv/B/there-and-back',
  title: 'Shards move back and forth while messages are duplicated',
  about:
    'A few shards keep moving between groups while clients append to them. A third of all messages are ' +
    'delivered again up to two seconds later. A duplicate transfer may arrive when the shard has already ' +
    'moved on or come back, and must do no harm.',
  points: 1,
  servers: 3,
  network: duplicating,
  settings: { clients: 3 },
  plan: (draw) => [...drawSeeds(draw, 3), ...Array.from({ length: ROUNDS }, () => draw.integer(30, 600))],
  async run(cluster, [one = 0, two = 0, three = 0, ...pauses]) {
    cluster.allowAtLeast(LOSSY_MS);
    await cluster.join(1, 2, 3);
    const moving = (await shardsOf(cluster, 1)).slice(0, 2);
    const keys = moving.flatMap((shard) => [keyOf(shard), keyOf(shard, 2)]);
    const started = await beginLoads(cluster, [one, two, three], { keys, restMs: 25 });
    for (const [round, pause] of pauses.entries()) {
      for (const shard of moving) await cluster.move(shard, [2, 1, 2, 3][round % 4] ?? 1);
      await cluster.sleep(pause);
    }
    await cluster.sleep(QUIET_MS);
    await cluster.stop();
    await cluster.ended(started, 'every group was always up', BACKLOG_MS);
    await cluster.run(cluster.client(0), 'a last look', readAll(), BACKLOG_MS);
  },
});
