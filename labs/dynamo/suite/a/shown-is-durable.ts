import { disk, slowDisk } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { SETTLE_MS } from '../shared/limits.ts';
import { CART } from '../shared/steps.ts';

/** Tests crashes in the middle of a write. */
export const shownIsDurable = defineTest<Cluster>({
  id: 'dynamo/A/shown-is-durable',
  title: 'A version is durable before anyone sees it',
  about:
    'A server crashes while writing a version that a client or another server may already have seen. If ' +
    'the server reuses that version number after the restart, a client could overwrite a value that it ' +
    'never saw.',
  points: 2.5,
  servers: 2,
  disk: slowDisk,
  async run(cluster) {
    const [first, second] = [cluster.at(0), cluster.at(1)];
    await cluster.ready();
    for (let round = 0; round < 12; round++) {
      const key = `k${round}`;
      await cluster.put(first, key);
      const writing = cluster.put(first, key);
      await cluster.world.sleep(1);
      const looking = cluster.read(first, key);
      await cluster.world.sleep(round % 4);
      cluster.crash(first);
      cluster.restart(first);
      await Promise.all([writing, cluster.ready()]);
      const read = (await looking) ?? (await cluster.read(second, key));
      await cluster.put(first, key);
      await cluster.put(second, key, read);
    }
    await cluster.settle(Array.from({ length: 12 }, (_, round) => `k${round}`));
  },
});

/** Long enough for a background loop to send the key. */
const STALL_MS = 2000;

/** Tests a crash during a write that outlasts a round of replication. */
export const sentIsDurable = defineTest<Cluster>({
  id: 'dynamo/A/sent-is-durable',
  title: 'A version is durable before a peer gets it',
  about:
    "A server's disk stalls during a write, and the server crashes. It restarts in isolation, and accepts " +
    'another write. If it had sent the first write to its peer, two values may now have the same dot.',
  points: 1,
  servers: 2,
  async run(cluster) {
    const { world } = cluster;
    const writer = cluster.at(0);
    await cluster.ready();
    await cluster.put(writer, CART);
    cluster.waitLimits = { withinMs: SETTLE_MS, everyMs: 10 };
    world.useDisk(writer, disk({ writeMs: [STALL_MS, STALL_MS], survival: 0 }));
    const writing = cluster.put(writer, CART);
    await world.sleep(STALL_MS - 100);
    cluster.crash(writer);
    await writing;
    cluster.split([writer]);
    world.useDisk(writer, disk());
    cluster.restart(writer);
    await cluster.ready();
    await cluster.put(writer, CART);
    await cluster.settle([CART]);
  },
});
