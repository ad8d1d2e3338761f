import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { LOG_BYTES } from '../../src/numbers.ts';
import { shardsOf } from '../../src/served.ts';
import { beginLoads, drawSeeds, readAll } from '../../src/tasks.ts';
import { BACKLOG_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

/** Tests a shard that is reassigned before its handover has begun. */
export const quickReturn = defineTest<Cluster, number[]>({
  id: 'shardkv/B/quick-return',
  title: "A shard's move is reversed before the handover",
  about:
    'Shards are moved to another group and back so quickly that the groups learn of both changes at ' +
    'once. Clients keep appending, while individual servers crash and restart.',
  points: 1,
  servers: 3,
  network: reliable,
  settings: { groups: 2, clients: 2, maxLogBytes: LOG_BYTES },
  plan: (draw) => [...drawSeeds(draw, 2), ...Array.from({ length: 8 }, () => draw.integer(0, 90))],
  async run(cluster, [one = 0, two = 0, ...pauses]) {
    await cluster.join(1, 2);
    const moving = await shardsOf(cluster, 1);
    const started = await beginLoads(cluster, [one, two], { keys: moving.map((shard) => keyOf(shard)) });
    for (const [round, pause] of pauses.entries()) {
      const shard = moving[round % moving.length] ?? 0;
      await cluster.move(shard, 2);
      if (round % 3 === 0) await cluster.move(shard, 1);
      if (round % 3 === 1) await cluster.move(shard, 2);
      const server = cluster.group(1 + (round % 2)).servers[round % 3] ?? '';
      cluster.crash(server);
      await cluster.sleep(pause);
      cluster.restart(server);
      if (round % 3 > 0) await cluster.move(shard, 1);
    }
    await cluster.stop();
    await cluster.ended(started, 'a majority of every group was always up', BACKLOG_MS);
    await cluster.run(cluster.client(0), 'a last look', readAll(), BACKLOG_MS);
  },
});
