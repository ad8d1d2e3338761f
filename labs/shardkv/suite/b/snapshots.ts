import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ALL_SHARDS, keyOf } from '../../src/keys.ts';
import { LOG_BYTES, QUIET_MS } from '../../src/numbers.ts';
import { appendToAll, readAndAppend } from '../../src/tasks.ts';
import { reliable } from '../shared/networks.ts';

/** Tests that snapshots include the state of handovers. */
export const snapshots = defineTest<Cluster>({
  id: 'shardkv/B/snapshots',
  title: 'Shards move while logs are compacted',
  about:
    'Shards move between three groups that use snapshots to keep their logs short. Then all servers ' +
    'restart from their disks.',
  points: 2,
  servers: 3,
  course: ['TestSnapshot'],
  network: reliable,
  settings: { maxLogBytes: LOG_BYTES },
  situations: { 'every group took snapshots': 'always' },
  async run(cluster) {
    const client = cluster.client(0);
    const keys = ALL_SHARDS.flatMap((shard) => [keyOf(shard), keyOf(shard, 1)]);
    await cluster.join(1);
    await cluster.run(client, 'an append to each key', appendToAll(cluster, keys, 40));
    await cluster.join(2, 3);
    await cluster.leave(1);
    await cluster.run(client, 'looks and appends', readAndAppend(cluster, keys));
    await cluster.leave(2);
    await cluster.join(1);
    await cluster.run(client, 'looks and appends', readAndAppend(cluster, keys));
    await cluster.sleep(QUIET_MS);
    cluster.boundLogs();
    const taken = cluster.groups.map(({ servers }) =>
      servers.some((server) => cluster.snapshots(server) > 0),
    );
    if (taken.every(Boolean)) cluster.reached('every group took snapshots');
    const all = cluster.groups.flatMap(({ servers }) => servers);
    cluster.crash(...all);
    cluster.restart(...all);
    await cluster.run(client, 'a last look', readAndAppend(cluster, keys));
  },
});
