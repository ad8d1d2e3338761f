import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { boundRemains } from '../shared/costs.ts';
import { FORGET_MS, SETTLE_MS } from '../shared/limits.ts';
import { keyNames } from '../shared/steps.ts';

const forgotten = defineTest<Cluster>({
  id: 'dynamo/B/nothing-left',
  title: 'Removed keys leave no data on disk',
  about:
    'Clients write 200 keys and remove them. Once all servers know about the removals, the tombstones ' +
    'must disappear from their disks. This must also work if one server missed the removals.',
  points: 4,
  servers: 3,
  async run(cluster) {
    const keys = keyNames(200);
    await cluster.ready();
    await Promise.all(keys.map((key) => cluster.put(cluster.at(0), key)));
    await cluster.settle([]);
    cluster.network.disconnect(cluster.at(2));
    await Promise.all(
      keys.map(async (key) => cluster.remove(cluster.at(1), key, await cluster.read(cluster.at(1), key))),
    );
    await cluster.world.sleep(SETTLE_MS);
    await boundRemains(cluster, { keys, valueBytes: 0 });
  },
});

const anew = defineTest<Cluster>({
  id: 'dynamo/B/written-anew',
  title: 'A removed key is written again',
  about:
    'A key is removed, the servers delete its tombstone, and a client writes the key again. Another ' +
    "client also writes the key, using a very old context. That client hasn't seen the new version, so " +
    'both versions must survive.',
  points: 3,
  servers: 2,
  async run(cluster) {
    const [first, second] = [cluster.at(0), cluster.at(1)];
    await cluster.ready();
    for (let i = 0; i < 3; i++) await cluster.put(first, 'k', await cluster.read(first, 'k'));
    const old = await cluster.read(first, 'k');
    await cluster.remove(first, 'k', old);
    await cluster.settle(['k']);
    await cluster.world.sleep(FORGET_MS);
    cluster.crash(first);
    cluster.restart(first);
    await cluster.ready();
    await cluster.put(first, 'k');
    await cluster.put(second, 'k', old);
    await cluster.settle(['k']);
  },
});

/** Tests that servers delete their tombstones safely. */
export const cleanup = [forgotten, anew];
