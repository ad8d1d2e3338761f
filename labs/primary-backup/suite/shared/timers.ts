import type { Cluster } from '../../src/cluster.ts';
import { broken } from '../../src/words.ts';
import { FAILOVER_MS, GONE_MS } from './limits.ts';

/** The lifetime of a key in ms. It is longer than a failover, during which the guest's time may advance. */
export const TTL_MS = FAILOVER_MS + 1_000;

/** Waits for a key to expire. It was written with a lifetime of {@link TTL_MS}, before a failover at `sinceMs`. */
export async function untilExpired({ world, kv }: Cluster, key: string, sinceMs = world.now): Promise<void> {
  const deadline = sinceMs + GONE_MS;
  while (await kv.holds(1, key)) {
    if (world.now > deadline)
      world.fail(broken('timers/key', { ttl: TTL_MS, waited: GONE_MS }, { kind: 'liveness' }));
    await world.sleep(100);
  }
}
