import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { QUIET_MS } from '../../src/numbers.ts';
import { shardsOf } from '../../src/served.ts';
import { appendToAll, readAll, readAndAppend } from '../../src/tasks.ts';
import { BACKLOG_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

/** Tests a shard that passes through a group while that group is down. */
export const missedByAGroup = defineTest<Cluster>({
  id: 'shardkv/B/missed-by-a-group',
  replacedBy: 'shardkv/B/scale-worlds',
  title: 'A whole group misses changes',
  about:
    'A shard is assigned to a group that is down, and reassigned before that group comes back. The shard ' +
    'must reach its final owner with all its data, even though one group along the way missed the change.',
  points: 2,
  servers: 3,
  network: reliable,
  settings: {},
  async run(cluster) {
    const [client, away] = [cluster.client(0), cluster.group(2)];
    await cluster.join(1, 2, 3);
    await cluster.run(client, 'an append to each shard', appendToAll(cluster));
    for (let round = 0; round < 2; round++) {
      const [mine, thirds] = [await shardsOf(cluster, 1), await shardsOf(cluster, 3)];
      const [one = 0, two = 0] = mine;
      const [three = 0] = thirds;
      cluster.crash(...away.servers);
      await cluster.move(one, 2);
      await cluster.move(two, 2);
      await cluster.move(one, 3);
      await cluster.move(three, 2);
      await cluster.move(two, 1);
      await cluster.move(three, 1);
      await cluster.sleep(QUIET_MS / 2);
      cluster.restart(...away.servers);
      await cluster.run(client, 'looks and appends', readAndAppend(cluster), BACKLOG_MS);
      await cluster.move(one, 1);
      await cluster.move(three, 3);
    }
    await cluster.run(client, 'a last look', readAll(), BACKLOG_MS);
  },
});
