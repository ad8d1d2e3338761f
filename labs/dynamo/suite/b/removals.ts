import { compose, labrpc, repetition } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { FORGET_MS, SETTLE_MS } from '../shared/limits.ts';
import { CART, keyNames, reboot } from '../shared/steps.ts';

const twice = defineTest<Cluster>({
  id: 'dynamo/B/removed-twice',
  title: 'Removed, written and removed again',
  about:
    'All servers know that a key was removed. The key is then written again on two servers. One of them ' +
    'goes down, and the key is removed a second time. Acknowledgements of the first removal must not ' +
    'count toward the second removal.',
  points: 0.5,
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

/** Writes some keys, and removes them after `ms`. Only the messages until then are duplicated. */
async function removeAfter(cluster: Cluster, ms: number): Promise<void> {
  const keys = keyNames(5);
  await cluster.ready();
  for (const key of keys) await cluster.put(cluster.at(0), key);
  await cluster.world.sleep(ms);
  cluster.network.use(labrpc());
  for (const key of keys) await cluster.remove(cluster.at(0), key, await cluster.read(cluster.at(0), key));
  await cluster.world.sleep(FORGET_MS);
  await cluster.settle(keys);
}

const late = defineTest<Cluster>({
  id: 'dynamo/B/late-copies',
  title: 'A message from before the removal arrives late',
  about:
    'The messages that replicate some new keys are delivered again four seconds later. By then, every ' +
    'server knows that those keys were removed. Servers must keep their tombstones until no old message ' +
    'can still be in flight.',
  points: 0.5,
  servers: 2,
  network: () => compose(labrpc(), repetition(4000)),
  run: (cluster) => removeAfter(cluster, 1),
});

const lateSync = defineTest<Cluster>({
  id: 'dynamo/B/late-sync',
  title: 'A background message from before the removal arrives late',
  about:
    'Like dynamo/B/late-copies, but the keys exist for a second, so the messages of a background loop ' +
    'are duplicated too. The duplicates arrive almost five seconds later, and must not bring the keys back.',
  points: 0.5,
  servers: 2,
  network: () => compose(labrpc(), repetition(4900)),
  run: (cluster) => removeAfter(cluster, 1000),
});

const fastClocks = defineTest<Cluster>({
  id: 'dynamo/B/fast-clocks',
  title: 'A message arrives late, and the clocks run fast',
  about:
    'A client removes a key as soon as both servers have it. The messages that carried the key are ' +
    'delivered again almost five seconds later. Both clocks run 5% fast, so a timer of five seconds has ' +
    'fired by then. The key must not come back.',
  points: 0,
  servers: 2,
  network: () => compose(labrpc(), repetition(4990)),
  async run(cluster) {
    const { world } = cluster;
    const [writer, peer] = [cluster.at(0), cluster.at(1)];
    await cluster.ready();
    for (const server of cluster.servers) world.bendClock(server, { rate: 1.05 });
    await cluster.put(writer, CART);
    // The sooner the removal follows the last message, the sooner the servers' timers start.
    const bytesBefore = world.diskBytes(peer);
    const deadline = world.now + SETTLE_MS;
    while (world.diskBytes(peer) === bytesBefore && world.now < deadline) await world.sleep(5);
    cluster.network.use(labrpc());
    await cluster.remove(peer, CART, await cluster.read(writer, CART));
    await world.sleep(SETTLE_MS);
    await cluster.settle([CART]);
  },
});

const restartedWhileAway = defineTest<Cluster>({
  id: 'dynamo/B/restart-while-away',
  title: 'A server misses a removal, and the others restart',
  about:
    'A server is cut off while it holds a key. A client removes that key, and the other servers restart. ' +
    'They must keep the tombstone until the first server returns, however long that takes.',
  points: 0,
  servers: 3,
  async run(cluster) {
    const [first, second, away] = [cluster.at(0), cluster.at(1), cluster.at(2)];
    await cluster.ready();
    await cluster.put(first, CART);
    await cluster.settle([CART]);
    cluster.split([away]);
    await cluster.remove(first, CART, await cluster.read(first, CART));
    await cluster.sleep(1000);
    await reboot(cluster, [first, second]);
    await cluster.sleep(2 * FORGET_MS);
    await cluster.settle([CART]);
  },
});

const lateAfterOutage = defineTest<Cluster>({
  id: 'dynamo/B/late-after-outage',
  title: 'A server still sends a version long after its removal',
  about:
    "A client removes a key on n1. For a long time, n2 can't receive anything, and keeps sending its old " +
    'version. The last of those messages arrive again, almost five seconds after the link has healed. The ' +
    'tombstone is old by then, but it must still be there.',
  points: 0,
  servers: 2,
  async run(cluster) {
    const [remover, writer] = [cluster.at(0), cluster.at(1)];
    await cluster.ready();
    // A server may send no keys until its comparison at boot has finished.
    await cluster.sleep(1000);
    cluster.network.block(remover, writer);
    await cluster.put(writer, CART);
    await cluster.remove(remover, CART, await cluster.read(writer, CART));
    await cluster.sleep(FORGET_MS);
    cluster.network.use(compose(labrpc(), repetition(4900)));
    await cluster.sleep(1000);
    await cluster.repair();
    await cluster.sleep(SETTLE_MS);
    await cluster.settle([CART]);
  },
});

/** Tests that servers keep their tombstones for long enough. */
export const removals = { twice, late, lateSync, fastClocks, restartedWhileAway, lateAfterOutage };
