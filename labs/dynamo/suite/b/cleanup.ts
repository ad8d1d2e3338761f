import { defineTest } from '@lockstep/test-harness/suite';
import type { ClientRead } from '../../src/boot.ts';
import type { Cluster } from '../../src/cluster.ts';
import { boundEmptyDisks, boundRemovedKeys } from '../shared/costs.ts';
import { EMPTY_BYTES, FORGET_MS, SETTLE_MS } from '../shared/limits.ts';
import { awaitCleanup, CART, keyNames, reboot } from '../shared/steps.ts';

const forgotten = defineTest<Cluster>({
  id: 'dynamo/B/nothing-left',
  title: 'Removed keys leave no data on disk',
  about:
    'Clients write 200 keys and remove them. Once all servers know about the removals, the tombstones ' +
    'must disappear from their disks. This must also work if one server missed the removals.',
  points: 7,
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
    await boundRemovedKeys(cluster, { keys, valueBytes: 0 });
  },
});

const anew = defineTest<Cluster>({
  id: 'dynamo/B/written-anew',
  title: 'A removed key is written again',
  about:
    'A key is removed, the servers delete its tombstone, and a client writes the key again. Another ' +
    "client also writes the key, using a very old context. That client hasn't seen the new version, so " +
    'both versions must survive.',
  points: 0.25,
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

/** Writes the key three times and removes it, and waits for the cleanup. Returns what clients read after each write. */
async function writeAndForget(cluster: Cluster, server: string): Promise<(ClientRead | undefined)[]> {
  const reads: (ClientRead | undefined)[] = [];
  for (let i = 0; i < 3; i++) {
    await cluster.put(server, CART, reads.at(-1));
    reads.push(await cluster.read(server, CART));
  }
  await cluster.remove(server, CART, reads.at(-1));
  await awaitCleanup(cluster);
  return reads;
}

const oldContexts = defineTest<Cluster>({
  id: 'dynamo/B/old-contexts',
  title: 'The first write after a cleanup has an old context',
  about:
    'Three clients read a key at different times. It is removed, and its tombstone is deleted. Then they ' +
    "all write it, starting with the oldest context. None has seen the others' writes, so all three " +
    'versions must survive.',
  points: 0,
  servers: 2,
  async run(cluster) {
    const server = cluster.at(0);
    await cluster.ready();
    for (const read of await writeAndForget(cluster, server)) await cluster.put(server, CART, read);
    await cluster.settle([CART]);
  },
});

const clockRestarts = defineTest<Cluster>({
  id: 'dynamo/B/clock-restarts',
  title: 'A removed key is written again, after the clock has started over',
  about:
    "A key is removed, and its tombstone is deleted. The server restarts, and so does its clock. A client's " +
    'context from before the removal must not cover the next write.',
  points: 0,
  servers: 2,
  resetsClocks: true,
  async run(cluster) {
    const server = cluster.at(0);
    await cluster.ready();
    // The old writes happen later in their boot than the new one does.
    await cluster.sleep(1000);
    const reads = await writeAndForget(cluster, server);
    await reboot(cluster, [server]);
    await cluster.put(server, CART);
    await cluster.put(server, CART, reads.at(-1));
    await cluster.settle([CART]);
  },
});

const manyRestarts = defineTest<Cluster>({
  id: 'dynamo/B/many-restarts',
  title: "A context doesn't grow with restarts",
  about:
    "A server restarts 50 times, and a client replaces a key after each boot. The key's context must stay small.",
  points: 0,
  servers: 1,
  async run(cluster) {
    const server = cluster.at(0);
    await cluster.ready();
    for (let i = 0; i < 50; i++) {
      await reboot(cluster, [server]);
      await cluster.put(server, CART, await cluster.read(server, CART));
    }
    await cluster.readEverywhere([CART]);
  },
});

const reading = defineTest<Cluster>({
  id: 'dynamo/B/read-during-cleanup',
  title: 'Reads do not delay the cleanup',
  about:
    'Clients remove some keys, and keep reading them on every server. The tombstones must still be ' +
    'deleted in time.',
  points: 4,
  servers: 2,
  async run(cluster) {
    const { world, servers } = cluster;
    // With such long names, a single tombstone exceeds the limit.
    const keys = keyNames(3).map((key) => key.padEnd(EMPTY_BYTES, '-'));
    await cluster.ready();
    for (const key of keys) {
      await cluster.put(cluster.at(0), key);
      await cluster.remove(cluster.at(0), key, await cluster.read(cluster.at(0), key));
    }
    await world.uncut(async () => {
      for (let waitedMs = 0; waitedMs < SETTLE_MS + FORGET_MS; waitedMs += 1000) {
        for (const key of keys) await Promise.all(servers.map((server) => cluster.read(server, key)));
        await world.sleep(1000);
      }
    });
    boundEmptyDisks(cluster);
  },
});

/** Tests that servers delete their tombstones safely. */
export const cleanup = [forgotten, anew, oldContexts, clockRestarts, manyRestarts, reading];
