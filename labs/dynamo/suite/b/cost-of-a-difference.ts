import { disk } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { boundDifference } from '../shared/costs.ts';
import { DIFFERENCE_SHARE } from '../shared/limits.ts';
import { CART, isolateAll, keyNames } from '../shared/steps.ts';

const FILLING = { keys: keyNames(400), valueBytes: 300 };

/** Tests that servers send only the keys that differ. */
export const costOfADifference = defineTest<Cluster>({
  id: 'dynamo/B/cost-of-a-difference',
  title: 'The cost of a repair depends on how much differs',
  about:
    'Three servers hold 400 keys. One server is partitioned from the others while five keys change on ' +
    'each side. The replicas must converge with far less traffic than it would take to send every key. ' +
    'Replicas that are already identical must exchange almost no data (§4.7: Merkle trees).',
  points: 0.5,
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

/** Tests that servers find their differences without remembering what they have sent. */
export const costOfARestart = defineTest<Cluster>({
  id: 'dynamo/B/cost-of-a-restart',
  title: "A restart doesn't resend every key",
  about:
    'Three servers hold 400 keys. Ten keys change during a partition, and then all servers restart. They ' +
    'must find the keys that differ, with far less traffic than it would take to send every key (§4.7: ' +
    'Merkle trees).',
  points: 7,
  servers: 3,
  settings: { valueBytes: FILLING.valueBytes },
  async run(cluster) {
    const { world, servers } = cluster;
    const { keys, valueBytes } = FILLING;
    await cluster.ready();
    cluster.split([cluster.at(0)]);
    await Promise.all(keys.map((key) => cluster.put(cluster.at(1), key)));
    // The servers get these concurrent versions in different orders.
    const contested = keys.slice(0, 60);
    await Promise.all(contested.map((key) => cluster.put(cluster.at(0), key)));
    await cluster.settle([]);
    cluster.split([cluster.at(0)]);
    const changed = world.draw.sample(keys, 10);
    for (const [i, key] of changed.entries()) {
      const server = cluster.at(i % 2);
      await cluster.put(server, key, await cluster.read(server, key));
    }
    cluster.crash(...servers);
    const before = world.counters().bytes;
    await cluster.settle([]);
    world.bound('bytes sent to sync ten keys', world.counters().bytes - before, {
      atMost: DIFFERENCE_SHARE * (keys.length + contested.length) * valueBytes,
      of: 'bytes',
    });
    isolateAll(cluster);
    await cluster.readEverywhere(changed);
  },
});

/** Tests that a comparison doesn't vouch for a write that is still in progress. */
export const comparedIsDurable = defineTest<Cluster>({
  id: 'dynamo/B/compared-is-durable',
  title: 'A version is durable before it counts as equal',
  about:
    "A server's disk stalls while it stores a peer's key. The peer restarts, and compares their keys. " +
    'Then the server crashes, and loses the key. It must get the key again.',
  points: 0,
  servers: 2,
  async run(cluster) {
    const { world } = cluster;
    const [writer, stalled] = [cluster.at(0), cluster.at(1)];
    await cluster.ready();
    world.useDisk(stalled, disk({ writeMs: [3000, 3000], survival: 0 }));
    await cluster.put(writer, CART);
    await world.sleep(1000);
    cluster.crash(writer);
    cluster.restart(writer);
    await world.sleep(1500);
    cluster.crash(stalled);
    await cluster.settle([]);
    isolateAll(cluster);
    await cluster.readEverywhere([CART]);
  },
});
