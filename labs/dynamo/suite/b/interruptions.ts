import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { boundEmptyDisks } from '../shared/costs.ts';
import { SETTLE_MS } from '../shared/limits.ts';
import { awaitCleanup, CART, isolateAll, keyNames, LONG_KEY, reboot } from '../shared/steps.ts';

const comparedLater = defineTest<Cluster>({
  id: 'dynamo/B/compared-later',
  title: 'A comparison at boot has to wait for the network',
  about:
    'An isolated server changes two keys in the same way, and restarts. The network heals later, and the ' +
    'other server must get both changes. The first round replaces the keys, and the second removes them.',
  points: 0.25,
  servers: 2,
  async run(cluster) {
    const [writer, keys] = [cluster.at(0), keyNames(2)];
    await cluster.ready();
    for (const key of keys) await cluster.put(writer, key);
    await cluster.settle([]);
    isolateAll(cluster);
    for (const change of ['put', 'remove'] as const) {
      for (const key of keys) await cluster[change](writer, key, await cluster.read(writer, key));
      await reboot(cluster, [writer]);
      await cluster.sleep(2000);
      await cluster.settle([]);
      isolateAll(cluster);
      await cluster.readEverywhere(keys);
    }
  },
});

const sameVersions = defineTest<Cluster>({
  id: 'dynamo/B/same-versions',
  title: 'Two servers have the same versions, but different vectors',
  about:
    "A server removes a version that it has never had, and restarts. Its peer doesn't have that version " +
    'either, but gets it later from a third server. The comparison must have passed the removal on.',
  points: 0,
  servers: 3,
  async run(cluster) {
    const [remover, peer, writer] = [cluster.at(0), cluster.at(1), cluster.at(2)];
    await cluster.ready();
    cluster.split([writer]);
    for (const server of [remover, writer]) await cluster.put(server, CART);
    await cluster.sleep(1000);
    isolateAll(cluster);
    await cluster.remove(remover, CART, await cluster.read(writer, CART));
    await reboot(cluster, [remover]);
    for (const server of [remover, writer]) {
      cluster.split([server, peer]);
      await cluster.sleep(SETTLE_MS);
    }
    cluster.retire(writer);
    await cluster.settle([CART]);
  },
});

const restarted = defineTest<Cluster>({
  id: 'dynamo/B/restart-during-cleanup',
  title: "A restart doesn't stop the cleanup",
  about:
    'A client removes a key while a link works in only one direction. Then both servers restart. They ' +
    'must still delete the tombstone.',
  points: 0,
  servers: 2,
  async run(cluster) {
    const [first, second] = [cluster.at(0), cluster.at(1)];
    await cluster.ready();
    await cluster.put(first, LONG_KEY);
    await cluster.settle([]);
    cluster.network.block(second, first);
    await cluster.remove(first, LONG_KEY, await cluster.read(first, LONG_KEY));
    await cluster.sleep(1000);
    cluster.crash(first, second);
    await awaitCleanup(cluster);
    boundEmptyDisks(cluster);
  },
});

const twoKeys = defineTest<Cluster>({
  id: 'dynamo/B/two-keys-anew',
  title: 'Two removed keys had different counters',
  about:
    'Clients remove a key that had many writes, and then a key that had one. After the cleanup, they ' +
    'write both keys again. An old context must not cover a new version.',
  points: 0.25,
  servers: 2,
  async run(cluster) {
    const [server, keys] = [cluster.at(0), ['busy', 'quiet']];
    await cluster.ready();
    await cluster.put(server, 'quiet');
    for (let i = 0; i < 4; i++) await cluster.put(server, 'busy', await cluster.read(server, 'busy'));
    const reads = await Promise.all(keys.map((key) => cluster.read(server, key)));
    for (const [i, key] of keys.entries()) {
      await cluster.remove(server, key, reads[i]);
      await cluster.sleep(2000);
    }
    await awaitCleanup(cluster);
    for (const [i, key] of keys.entries()) {
      await cluster.put(server, key);
      await cluster.put(server, key, reads[i]);
    }
    await cluster.settle(keys);
  },
});

/** Tests of comparisons and cleanups that meet an outage, a restart or another key. */
export const interruptions = [comparedLater, sameVersions, restarted, twoKeys];
