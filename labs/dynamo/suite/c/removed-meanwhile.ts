import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { FORGET_MS, SETTLE_MS } from '../shared/limits.ts';
import { keyNames, THREE_COPIES } from '../shared/steps.ts';

/** Tests that tombstones wait for stand-ins too. */
export const removedMeanwhile = defineTest<Cluster>({
  id: 'dynamo/C/removed-meanwhile',
  title: 'A stand-in server returns after its keys were removed',
  about:
    "Two servers accept writes as stand-ins for the keys' owners. One stand-in hands the keys off, and " +
    'clients then remove them. The other stand-in stays partitioned for a long time. When it returns ' +
    'with its old copies, the keys must stay removed.',
  points: 2,
  servers: 6,
  settings: THREE_COPIES,
  async run(cluster) {
    const keys = keyNames(25);
    const [away = '', ...others] = cluster.servers;
    await cluster.ready();
    cluster.split(cluster.servers.slice(0, 2), cluster.servers.slice(2));
    for (const key of keys) await cluster.put(away, key);
    cluster.split([away], others);
    await cluster.world.sleep(SETTLE_MS);
    for (const key of keys) await cluster.remove(cluster.at(2), key, await cluster.read(cluster.at(2), key));
    await cluster.world.sleep(2 * FORGET_MS);
    await cluster.settle(keys);
  },
});
