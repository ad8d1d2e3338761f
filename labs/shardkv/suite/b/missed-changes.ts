import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { LOG_BYTES } from '../../src/numbers.ts';
import { appendToAll, readAll, readAndAppend } from '../../src/tasks.ts';
import { BACKLOG_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

/** Tests that a server catches up on the configurations that it missed. */
export const missedChanges = defineTest<Cluster>({
  id: 'shardkv/B/missed-changes',
  title: 'Servers miss changes',
  about:
    'One server in each group is down while shards move several times and logs are compacted. That ' +
    'server restarts just as another one crashes, so the group immediately needs it for a majority.',
  points: 1.25,
  servers: 3,
  course: ['TestMissChange'],
  network: reliable,
  settings: { maxLogBytes: LOG_BYTES },
  async run(cluster) {
    const client = cluster.client(0);
    const serversAt = (place: number): string[] =>
      cluster.groups.flatMap(({ servers }) => servers[place] ?? []);
    await cluster.join(1);
    await cluster.run(client, 'an append to each shard', appendToAll(cluster));
    await cluster.join(2);
    await cluster.run(client, 'looks and appends', readAndAppend(cluster));
    for (const place of [0, 1]) {
      cluster.crash(...serversAt(place));
      await (place === 0 ? cluster.join(3) : cluster.leave(2));
      await cluster.run(client, 'looks and appends', readAndAppend(cluster));
      await (place === 0 ? cluster.leave(1) : cluster.join(1));
      await cluster.run(client, 'looks and appends', readAndAppend(cluster));
      await (place === 0 ? cluster.join(1) : cluster.leave(3));
      await cluster.run(client, 'looks and appends', readAndAppend(cluster));
      await (place === 0 ? cluster.leave(1) : cluster.join(2, 3));
      cluster.crash(...serversAt(2));
      cluster.restart(...serversAt(place));
      await cluster.run(client, 'looks and appends', readAndAppend(cluster), BACKLOG_MS);
      cluster.restart(...serversAt(2));
    }
    await cluster.run(client, 'a last look', readAll());
  },
});
