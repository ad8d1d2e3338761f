import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ALL_SHARDS, keyOf } from '../../src/keys.ts';
import { QUIET_MS } from '../../src/numbers.ts';
import { appendToAll, beginLoads, drawSeeds, readAll } from '../../src/tasks.ts';
import { Watch } from '../../src/watch.ts';
import { BACKLOG_MS, PROMPT_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

/** Tests the latency of shards that stay while others move. */
export const noPause = defineTest<Cluster, number[]>({
  id: 'shardkv/C/no-pause',
  title: 'Service continues while shards move',
  about:
    'The link between two groups is repeatedly cut and restored, which stalls their handovers. ' +
    `Operations on shards that don't move must never take more than ${PROMPT_MS} ms.`,
  points: 0.25,
  servers: 3,
  course: ['TestProgressJoin5A'],
  network: reliable,
  settings: { clients: 2 },
  plan: (draw) => drawSeeds(draw, 2),
  async run(cluster, seeds) {
    const [first, second] = [cluster.group(1).servers, cluster.group(2).servers];
    await cluster.join(1, 2, 3);
    await cluster.run(cluster.client(0), 'an append to each shard', appendToAll(cluster));
    const { shards } = await cluster.configuration();
    const [one = 0, ...ofOne] = ALL_SHARDS.filter((shard) => shards[shard] === 1);
    const [two = 0, ...ofTwo] = ALL_SHARDS.filter((shard) => shards[shard] === 2);
    const staying = [...ofOne, ...ofTwo].map((shard) => keyOf(shard));
    const moving = await beginLoads(cluster, seeds, { keys: [one, two].map((shard) => keyOf(shard)) });
    const watch = new Watch();
    const watching = await cluster.begin(cluster.administrator(), 'a watch', watch.task(cluster, staying));
    for (let round = 0; round < 3; round++) {
      const [toOne, toTwo] = round % 2 === 0 ? [two, one] : [one, two];
      cluster.cut(first, second);
      await cluster.move(toOne, 1);
      await cluster.move(toTwo, 2);
      await cluster.sleep(QUIET_MS / 2);
      cluster.mend(first, second);
      await cluster.sleep(QUIET_MS / 3);
    }
    watch.isOver = true;
    await cluster.ended([watching], "these shards hadn't moved");
    await cluster.stop();
    await cluster.ended(moving, 'the network had healed', BACKLOG_MS);
    cluster.world.bound('ms per operation on an unmoved shard', Math.ceil(watch.longestMs), {
      atMost: PROMPT_MS,
    });
    await cluster.run(cluster.client(0), 'a last look', readAll(), BACKLOG_MS);
  },
});
