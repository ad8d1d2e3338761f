import { disk } from '@lockstep/test-harness/faults';
import type { Cluster } from '../../src/cluster.ts';
import { broken } from '../../src/words.ts';
import { EMPTY_BYTES, FORGET_MS, SETTLE_MS, USUAL_SERVERS } from './limits.ts';

/** Returns the numbers from 0 to `n - 1`. */
export function below(n: number): number[] {
  return Array.from({ length: n }, (_, i) => i);
}

/** Returns `keys` key names. */
export function keyNames(keys: number): string[] {
  return below(keys).map((i) => `k${i}`);
}

/** Scales a limit on metadata to the size of the cluster. */
export function forCluster({ world }: Cluster, bytes: number): number {
  return Math.round(bytes * Math.max(1, world.servers.length / USUAL_SERVERS));
}

/** The key of tests that need only one. */
export const CART = 'cart';
/** Any trace of this key exceeds the limit for an empty store. */
export const LONG_KEY = CART.padEnd(EMPTY_BYTES + 1, '-');

/** Each key has a single owner. */
export const ONE_COPY = { copies: 1, quorum: 1 } as const;
/** Each key is stored on three servers, and a client waits for two of them. */
export const THREE_COPIES = { copies: 3, quorum: 2 } as const;
/** The data of the tests that check where keys are stored. */
export const PLACEMENT_DATA = { keys: keyNames(200), valueBytes: 400 };

/** Writes the keys at once, through all servers in turn. */
export async function fill(cluster: Cluster, keys: readonly string[]): Promise<void> {
  await Promise.all(keys.map((key, i) => cluster.put(cluster.at(i), key)));
}

/** Isolates every server. */
export function isolateAll(cluster: Cluster): void {
  cluster.split(...cluster.servers.map((server) => [server]));
}

/** Restarts servers without ending any other fault. */
export async function reboot(cluster: Cluster, servers: readonly string[]): Promise<void> {
  cluster.crash(...servers);
  cluster.restart(...servers);
  await cluster.ready();
}

/** Ends all faults, and waits until the tombstones must be gone. */
export async function awaitCleanup(cluster: Cluster): Promise<void> {
  await cluster.settle([]);
  await cluster.world.uncut(() => cluster.sleep(FORGET_MS));
}

/** Starts a request during a partition. It has to finish only after the network has healed. */
export async function healDuring(
  cluster: Cluster,
  node: string,
  request: () => Promise<unknown>,
  outageMs = 2000,
): Promise<void> {
  const { world } = cluster;
  let isAnswered = false;
  cluster.waitLimits = { withinMs: outageMs + 2 * SETTLE_MS, everyMs: 50 };
  void world.spawn(async () => {
    await request();
    isAnswered = true;
  });
  await world.sleep(outageMs);
  await cluster.repair();
  await world.until(() => isAnswered, {
    withinMs: SETTLE_MS + cluster.waitLimits.everyMs,
    violation: () => broken('availability/still waiting', { node, limit: SETTLE_MS }, { kind: 'liveness' }),
  });
}

/** Crashes the second server while its disk stalls on the first one's keys. It must get them again. */
export async function crashReceiver(cluster: Cluster, keys: readonly string[]): Promise<void> {
  const [writer, stalled] = [cluster.at(0), cluster.at(1)];
  await cluster.ready();
  cluster.world.useDisk(stalled, disk({ writeMs: [3000, 3000], survival: 0 }));
  await Promise.all(keys.map((key) => cluster.put(writer, key)));
  await cluster.sleep(2500);
  cluster.crash(stalled);
  await cluster.settle([]);
  isolateAll(cluster);
  await cluster.readEverywhere(keys);
}
