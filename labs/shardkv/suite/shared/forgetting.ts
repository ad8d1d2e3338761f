import type { ShardClerk } from '@lockstep/api';
import type { Cluster, Task } from '../../src/cluster.ts';
import { QUIET_MS } from '../../src/numbers.ts';
import { ClerkCache } from '../../src/tasks.ts';
import { DELETION_MS, GROWTH_BYTES } from './limits.ts';

/** How many warm-up requests precede the first measurement, and how many come between the two measurements. */
const FIRST = 20;
const FURTHER = 100;

/**
 * Makes one clerk repeat a request many times. Apart from counters, the groups must store no more after many requests
 * than after a few.
 */
export async function forgetting(
  cluster: Cluster,
  request: (clerk: ShardClerk, number: number) => Promise<unknown>,
): Promise<void> {
  const clerks = new ClerkCache();
  const after = async (requests: number): Promise<number> => {
    const task: Task = async (machine) => {
      for (let i = 0; i < requests; i++) await request(clerks.of(machine), i);
    };
    await cluster.run(cluster.client(0), `${requests} requests`, task, requests * QUIET_MS);
    await cluster.sleep(DELETION_MS);
    return cluster.groupBytes();
  };
  const few = await after(FIRST);
  const many = await after(FURTHER);
  cluster.world.bound('bytes left by finished requests', many - few, { atMost: GROWTH_BYTES, of: 'disk' });
}
