import type { Cluster } from '../../src/cluster.ts';
import { broken } from '../../src/words.ts';
import { untilServed } from './answered.ts';
import { GIVEN_MS, PROMPT_MS } from './limits.ts';

/** The duration of a disk request in ms. It is longer than most failure timeouts. */
export const SLOW_MS = [300, 500] as const;

/** The number of packets that arrive while the guest's disk is busy. */
const GREETINGS = 8;

/** Waits until the guest has a disk request pending, and checks that it still receives packets. */
export async function greetBusyGuest(cluster: Cluster): Promise<void> {
  const { world, disk, live } = cluster;
  await untilServed(cluster, 'disk requests/none', () => isBusy(cluster), {
    withinMs: PROMPT_MS,
    everyMs: 1,
  });
  const before = cluster.recordedBy(live).packets;
  for (let i = 0; i < GREETINGS; i++) disk.greet();
  await world.until(() => cluster.recordedBy(live).packets === before + GREETINGS, {
    withinMs: GIVEN_MS,
    everyMs: 1,
    violation: () => broken('availability/given nothing', { waited: GIVEN_MS }, { kind: 'liveness' }),
  });
}

/** True if the guest has a disk request pending. */
export function isBusy({ world, live }: Cluster): boolean {
  return (world.driver(live)?.machine.pendingRequests ?? 0) > 0;
}
