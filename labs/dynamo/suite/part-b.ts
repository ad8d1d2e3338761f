import { FORGET_MS, SETTLE_MS } from '@lockstep/api';
import { labrpc, compose, repetition } from '@lockstep/test-harness/faults';
import { definePart, defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { boundDifference, boundRemains } from '../src/costs.ts';
import { scaleWorlds, singleServer } from './scale/index.ts';
import { keyNames, stormTest } from './storms.ts';

const FILLING = { keys: keyNames(400), valueBytes: 300 };

const difference = defineTest<Cluster>({
  id: 'dynamo/B/cost-of-a-difference',
  title: 'The cost of a repair depends on how much differs',
  about:
    'Three servers hold 400 keys. One server is partitioned from the others while five keys change on ' +
    'each side. The replicas must converge with far less traffic than it would take to send every key. ' +
    'Replicas that are already identical must exchange almost no data (§4.7: Merkle trees).',
  points: 6,
  servers: 3,
  settings: { valueBytes: FILLING.valueBytes },
  async run(cluster) {
    const { keys } = FILLING;
    await cluster.ready();
    await Promise.all(keys.map((key) => cluster.put(cluster.at(1), key)));
    await cluster.settle(keys.slice(0, 20));
    await boundDifference(cluster, FILLING);
  },
});

const away = defineTest<Cluster>({
  id: 'dynamo/B/removed-while-away',
  replacedBy: 'dynamo/B/scale-worlds',
  title: 'Keys are removed while a server is down',
  about:
    'A server is down for a very long time while clients remove keys that it holds. When it returns, the ' +
    'others must still know that the keys were removed, even after a power failure.',
  points: 4,
  servers: 3,
  async run(cluster) {
    const keys = keyNames(5);
    const [absent, present] = [cluster.at(0), cluster.at(1)];
    await cluster.ready();
    for (const key of keys) await cluster.put(present, key);
    await cluster.settle(keys);
    cluster.crash(absent);
    for (const key of keys) await cluster.remove(present, key, await cluster.read(present, key));
    cluster.crash(...cluster.servers);
    for (const server of cluster.servers.slice(1)) cluster.restart(server);
    await cluster.world.sleep(2 * FORGET_MS);
    await cluster.settle(keys);
    await cluster.world.sleep(FORGET_MS);
    await cluster.settle(keys);
  },
});

const twice = defineTest<Cluster>({
  id: 'dynamo/B/removed-twice',
  title: 'Removed, written and removed again',
  about:
    'All servers know that a key was removed. The key is then written again on two servers. One of them ' +
    'goes down, and the key is removed a second time. Acknowledgements of the first removal must not ' +
    'count toward the second removal.',
  points: 3,
  servers: 3,
  async run(cluster) {
    const [first, second, third] = [cluster.at(0), cluster.at(1), cluster.at(2)];
    await cluster.ready();
    await cluster.put(first, 'k');
    await cluster.remove(first, 'k', await cluster.read(first, 'k'));
    await cluster.settle(['k']);
    cluster.split([first, third], [second]);
    await cluster.put(first, 'k');
    await cluster.world.sleep(1000);
    cluster.crash(third);
    await cluster.remove(first, 'k', await cluster.read(first, 'k'));
    cluster.network.heal();
    await cluster.world.sleep(2 * FORGET_MS);
    await cluster.settle(['k']);
  },
});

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

const late = defineTest<Cluster>({
  id: 'dynamo/B/late-copies',
  title: 'A message from before the removal arrives late',
  about:
    'The messages that replicate some new keys are delivered again four seconds later. By then, every ' +
    'server knows that those keys were removed. Servers must keep their tombstones until no old message ' +
    'can still be in flight.',
  points: 2,
  servers: 2,
  network: () => compose(labrpc(), repetition(4000)),
  async run(cluster) {
    const keys = keyNames(5);
    await cluster.ready();
    for (const key of keys) await cluster.put(cluster.at(0), key);
    await cluster.world.sleep(1);
    cluster.network.use(labrpc());
    for (const key of keys) await cluster.remove(cluster.at(0), key, await cluster.read(cluster.at(0), key));
    await cluster.world.sleep(FORGET_MS);
    await cluster.settle(keys);
  },
});

const storms = stormTest({
  id: 'dynamo/B/storm',
  title: 'Removals under random faults',
  points: 3,
  clients: 4,
  steps: 10,
  keys: 3,
  faults: ['split', 'crash', 'crash at work', 'power failure', 'long cut', 'long absence'],
  does: ['read', 'replace', 'write blindly', 'remove', 'remove'],
});

/** Part B. */
export const partB = definePart<Cluster>({
  id: 'B',
  title: 'Replicas converge',
  tests: [difference, away, twice, forgotten, anew, late, storms, scaleWorlds.B, singleServer],
});
