import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { AT_ONCE } from '../../src/numbers.ts';
import { appendToAll, readAll } from '../../src/tasks.ts';
import { DELETION_MS, OVERHEAD_BYTES } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { LARGE, LARGE_KEYS } from '../shared/settings.ts';

/** The disk space that nine servers may use on top of the data, for Raft's state, sessions and configurations. */
const BESIDE_DATA = 9 * OVERHEAD_BYTES;

/** Tests that only a shard's owner keeps it on disk. */
export const deletion = defineTest<Cluster>({
  id: 'shardkv/C/deletion',
  title: 'The old owner deletes shards after a handover',
  about:
    'Shards with a total of 7,200 bytes move from group to group. Soon after each move, only the new ' +
    "owner's servers may have a shard on disk.",
  points: 5.75,
  servers: 3,
  course: ['TestChallenge1Delete', 'TestDeleteBasic5A'],
  network: reliable,
  settings: { maxLogBytes: AT_ONCE },
  async run(cluster) {
    const client = cluster.client(0);
    const data = 3 * LARGE_KEYS.length * LARGE;
    await cluster.join(1);
    await cluster.run(client, 'large values', appendToAll(cluster, LARGE_KEYS, LARGE));
    for (let round = 0; round < 2; round++) {
      for (const change of [
        () => cluster.join(2),
        () => cluster.join(3),
        () => cluster.leave(1, 2),
        () => cluster.join(1),
        () => cluster.leave(3),
      ]) {
        await change();
        await cluster.run(client, 'a look', readAll(LARGE_KEYS));
        await cluster.sleep(DELETION_MS / 2);
      }
    }
    await cluster.sleep(DELETION_MS / 2);
    cluster.world.bound('bytes on the disks of all groups', cluster.groupBytes(), {
      atLeast: data,
      atMost: data + BESIDE_DATA,
      of: 'disk',
    });
    await cluster.run(client, 'a last look', readAll(LARGE_KEYS));
  },
});
