import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ALL_SHARDS, keyOf } from '../../src/keys.ts';
import { AT_ONCE, ELECTION_MS } from '../../src/numbers.ts';
import { appendToAll, readAll } from '../../src/tasks.ts';
import { DELETION_MS, EMPTY_BYTES, LOSSY_MS } from '../shared/limits.ts';
import { unreliable } from '../shared/networks.ts';
import { LARGE, LARGE_KEYS } from '../shared/settings.ts';

/** Tests that a group without shards has a nearly empty disk. */
export const nothingLeft = defineTest<Cluster>({
  id: 'shardkv/C/nothing-left',
  replacedBy: 'shardkv/C/scale-worlds',
  title: 'A group without shards keeps nothing',
  about:
    'A group that owns all shards leaves. Meanwhile one of its servers is down, and the next owner ' +
    'restarts. Afterwards, the old owner must use little disk space, no matter how much data or how many ' +
    'clients it had.',
  points: 2,
  servers: 3,
  network: unreliable,
  settings: { groups: 2, clients: 2, maxLogBytes: AT_ONCE },
  async run(cluster) {
    cluster.allowAtLeast(LOSSY_MS);
    const client = cluster.client(0);
    await cluster.join(1);
    for (const id of [1, 2]) {
      const [old, next] = [cluster.group(id).servers, cluster.group(3 - id).servers];
      await cluster.run(client, 'large values', appendToAll(cluster, LARGE_KEYS, LARGE));
      await cluster.run(cluster.client(1), 'many clients', async (machine) => {
        for (let i = 0; i < 2; i++) {
          await Promise.all(
            ALL_SHARDS.map((shard) => machine.makeClerk().append(keyOf(shard, 2), cluster.token())),
          );
        }
      });
      const absent = old.slice(0, 1);
      cluster.crash(...absent);
      await cluster.join(3 - id);
      await cluster.leave(id);
      await cluster.sleep(ELECTION_MS / 10);
      cluster.crash(...next);
      cluster.restart(...next);
      await cluster.run(client, 'a look', readAll(LARGE_KEYS));
      cluster.restart(...absent);
      await cluster.sleep(DELETION_MS);
      const largest = Math.max(...old.map((server) => cluster.world.diskBytes(server)));
      cluster.world.bound('bytes on the disk of a server that has no shard', largest, {
        atMost: EMPTY_BYTES,
        of: 'disk',
      });
    }
  },
});
