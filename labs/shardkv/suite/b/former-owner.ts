import { defineTest, textOf } from '@lockstep/test-harness/suite';
import type { Cluster, Task } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { QUIET_MS } from '../../src/numbers.ts';
import { ClerkCache } from '../../src/tasks.ts';
import { broken } from '../../src/words.ts';
import { reliable } from '../shared/networks.ts';

/** Tests that a group doesn't serve the unassigned shards that it keeps. A new clerk would never ask it. */
export const formerOwner = defineTest<Cluster>({
  id: 'shardkv/B/former-owner',
  title: 'A clerk asks a group that has left',
  about:
    'A clerk writes a key, and then the only group leaves. The clerk still has the old configuration, and ' +
    'writes again. The group has the data, but must reject the write until it owns the shard again.',
  points: 0,
  servers: 3,
  network: reliable,
  settings: { groups: 1 },
  async run(cluster) {
    const client = cluster.client(0);
    const clerk = new ClerkCache();
    const append: Task = async (machine) => {
      await clerk.of(machine).append(keyOf(0), cluster.token());
    };
    await cluster.join(1);
    await cluster.run(client, 'appends', append);
    await cluster.leave(1);
    // Groups have to poll for the change.
    await cluster.sleep(2 * QUIET_MS);
    const begun = await cluster.begin(client, 'appends', append);
    await cluster.sleep(QUIET_MS);
    if (cluster.hasEnded(begun)) {
      const why = textOf('no group is there');
      cluster.world.fail(broken('only the owner serves/others', { shards: [0], why }));
    }
    await cluster.join(1);
    await cluster.ended([begun], 'groups have joined');
  },
});
