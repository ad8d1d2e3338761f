import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { boundDisks } from '../shared/costs.ts';
import { FORGET_MS, KEY_BYTES } from '../shared/limits.ts';
import { CART, cutApart, fill, keyNames, PLACED, THREE_COPIES } from '../shared/steps.ts';

/** Part A: the size of metadata. */
export const manyClients = defineTest<Cluster>({
  id: 'dynamo/A/many-clients',
  replacedBy: 'dynamo/A/scale-worlds',
  title: 'Metadata stays small with a hundred clients',
  about:
    "A hundred clients replace each other's versions on three servers. The metadata on disk and the " +
    'context may grow with the number of servers, but not with the number of clients or writes.',
  points: 3,
  servers: 3,
  async run(cluster) {
    await cluster.ready();
    for (let client = 0; client < 100; client++) {
      const server = cluster.at(client);
      await cluster.put(server, CART, await cluster.read(server, CART));
    }
    await cluster.settle([CART]);
    await cluster.put(cluster.at(0), CART, await cluster.read(cluster.at(0), CART));
    await cluster.settle([CART]);
    for (const server of cluster.servers) {
      cluster.world.bound('bytes on disk for one key', cluster.world.diskBytes(server), {
        atMost: KEY_BYTES,
        of: 'disk',
      });
    }
  },
});

/** Part B: tombstones during a long outage. */
export const removedWhileAway = defineTest<Cluster>({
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

/** Part C: sloppy quorums. */
export const whicheverServers = defineTest<Cluster>({
  id: 'dynamo/C/whichever-servers',
  replacedBy: 'dynamo/C/quorum-worlds',
  title: 'Any two servers are enough',
  about:
    'Six servers are partitioned into pairs. Each pair must accept writes to every key, even keys that ' +
    "it doesn't own (§4.6: sloppy quorum). After the partition heals, each pair must hand those keys off " +
    'to their owners.',
  points: 4,
  servers: 6,
  settings: THREE_COPIES,
  async run(cluster) {
    const keys = keyNames(6);
    await cluster.ready();
    await fill(cluster, keys);
    await cluster.settle(keys);
    const pairs = [0, 2, 4].map((first) => cluster.servers.slice(first, first + 2));
    cluster.split(...pairs);
    for (const key of keys) {
      for (const [server = ''] of pairs) {
        await cluster.put(server, key, await cluster.read(server, key));
        await cluster.put(server, key, await cluster.read(server, key));
      }
    }
    await cluster.settle(keys);
    for (const key of keys) await cluster.put(cluster.at(1), key, await cluster.read(cluster.at(1), key));
    await cluster.settle(keys);
  },
});

/** Part C: hinted handoff. */
export const handoff = defineTest<Cluster>({
  id: 'dynamo/C/handoff',
  replacedBy: 'dynamo/C/scale-worlds',
  title: 'Stand-in servers hand keys back to their owners',
  about:
    'Three of six servers are down while clients write 200 keys. The others store the keys and hand them ' +
    'off later. Each key must end up on its three owners and on no other server.',
  points: 3,
  servers: 6,
  settings: { ...THREE_COPIES, valueBytes: PLACED.valueBytes },
  async run(cluster) {
    await cluster.ready();
    const [present, absent] = [cluster.servers.slice(0, 3), cluster.servers.slice(3)];
    cluster.crash(...absent);
    await Promise.all(PLACED.keys.map((key, i) => cluster.put(present[i % 3] ?? '', key)));
    await cluster.settle(PLACED.keys.slice(0, 20));
    boundDisks(cluster, PLACED);
  },
});

/** Part D: the register. */
export const register = defineTest<Cluster>({
  id: 'dynamo/D/register',
  replacedBy: 'dynamo/D/scale-worlds',
  title: 'A register converges to one value',
  about:
    'Partitioned servers assign different values to one register. After the partition heals, all of them ' +
    'must return the same one. A later assignment on any server must replace that value.',
  points: 4,
  servers: 3,
  async run(cluster) {
    await cluster.ready();
    for (const first of cluster.servers.keys()) {
      cutApart(cluster);
      for (const i of cluster.servers.keys()) {
        await cluster.update(cluster.at(first + i), 'name', { kind: 'assign', value: `${first}.${i}` });
      }
      await cluster.settleData(['name']);
      await cluster.update(cluster.at(first), 'name', { kind: 'assign', value: `${first}` });
      await cluster.settleData(['name']);
    }
  },
});
