import type { ShardClerk } from '@lockstep/api';
import type { Cluster, Task } from './cluster.ts';
import { DELETION_MS, QUIET_MS } from './numbers.ts';
import { Kept } from './tasks.ts';

/**
 * The number of warm-up requests before the first measurement, and the default number between the two measurements.
 */
const FIRST = 20;
const FURTHER = 100;
/** The allowance, over all disks, for versions and indexes getting longer. */
const LONGER_NUMBERS = 600;

/**
 * Makes one clerk repeat a request many times. The groups' disks must be no larger after many requests than after a
 * few, apart from counters.
 */
export async function forgetting(
  cluster: Cluster,
  request: (clerk: ShardClerk, number: number) => Promise<unknown>,
  further = FURTHER,
): Promise<void> {
  const kept = new Kept();
  const after = async (requests: number): Promise<number> => {
    const task: Task = async (machine) => {
      for (let i = 0; i < requests; i++) await request(kept.of(machine), i);
    };
    await cluster.run(cluster.client(0), `${requests} requests`, task, requests * QUIET_MS);
    await cluster.sleep(DELETION_MS);
    return cluster.groupBytes();
  };
  const few = await after(FIRST);
  const many = await after(further);
  cluster.world.bound('bytes kept of what is over', many - few, { atMost: LONGER_NUMBERS, of: 'disk' });
}
