import type { Cluster } from '../../src/cluster.ts';

/** Returns the numbers from 0 to `n - 1`. */
export function below(n: number): number[] {
  return Array.from({ length: n }, (_, i) => i);
}

/** Returns `keys` key names. */
export function keyNames(keys: number): string[] {
  return below(keys).map((i) => `k${i}`);
}

/** The key of tests that need only one. */
export const CART = 'cart';

/** Each key is stored on three servers, and a client waits for two of them. */
export const THREE_COPIES = { copies: 3, quorum: 2 } as const;
/** The data of the tests that check where keys are stored. */
export const PLACED = { keys: keyNames(200), valueBytes: 400 };

/** Writes the keys at once, through all servers in turn. */
export async function fill(cluster: Cluster, keys: readonly string[]): Promise<void> {
  await Promise.all(keys.map((key, i) => cluster.put(cluster.at(i), key)));
}

/** Isolates every server. */
export function cutApart(cluster: Cluster): void {
  cluster.split(...cluster.servers.map((server) => [server]));
}
