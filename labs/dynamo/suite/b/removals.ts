import { compose, labrpc, repetition } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { FORGET_MS } from '../shared/limits.ts';
import { keyNames } from '../shared/steps.ts';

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

/** Tests that servers keep their tombstones for long enough. */
export const removals = { twice, late, lateSync };
