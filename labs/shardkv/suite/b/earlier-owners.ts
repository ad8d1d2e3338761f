import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { QUIET_MS } from '../../src/numbers.ts';
import { appendToAll, readAll } from '../../src/tasks.ts';
import { BACKLOG_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

const KEYS = [keyOf(0)];

/** Tests that an unassigned shard comes from its last owner, although earlier owners may still have copies. */
export const earlierOwners = defineTest<Cluster>({
  id: 'shardkv/B/earlier-owners',
  title: 'An unassigned shard has had several owners',
  about:
    'A shard moves from one group to another, and each writes to it. Then no group is left, and the last ' +
    'owner goes down. The next owner must wait for that group, and not use an older copy. First a new ' +
    'group joins, and in a second round the first owner does.',
  points: 0,
  servers: 1,
  network: reliable,
  settings: { groups: 3, groupSize: 1 },
  async run(cluster) {
    const client = cluster.client(0);
    const append = (): Promise<void> =>
      cluster.run(client, 'appends', appendToAll(cluster, KEYS), BACKLOG_MS);
    await cluster.join(1);
    await append();
    await cluster.join(2);
    await cluster.leave(1);
    for (const [last, next] of [
      [2, 3],
      [3, 1],
    ] as const) {
      await append();
      await cluster.leave(last);
      cluster.crash(...cluster.group(last).servers);
      await cluster.join(next);
      const reading = await cluster.begin(client, 'a look', readAll(KEYS));
      await cluster.sleep(QUIET_MS);
      cluster.restart(...cluster.group(last).servers);
      await cluster.ended([reading], 'the old owner was back', BACKLOG_MS);
    }
  },
});
