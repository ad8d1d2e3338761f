import type { Cluster } from '../../src/cluster.ts';
import { broken } from '../../src/words.ts';
import { FAILOVER_MS, GONE_MS } from './limits.ts';

/** The lifetime of a key in ms. It is longer than a failover, during which the guest's time may advance. */
export const TTL_MS = FAILOVER_MS + 1_000;

/** Waits for a key to expire. The key was written with a lifetime of {@link TTL_MS}, before a failover. */
export async function untilExpired({ world, kv }: Cluster, key: string): Promise<void> {
  const deadline = world.now + GONE_MS;
  while (await kv.holds(1, key)) {
    if (world.now > deadline)
      world.fail(broken('timers/key', { ttl: TTL_MS, waited: GONE_MS }, { kind: 'liveness' }));
    await world.sleep(100);
  }
}
