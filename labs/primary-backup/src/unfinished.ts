import type { Sentence } from '@lockstep/test-harness/suite';
import type { Cluster } from './cluster.ts';
import type { MachineBoundary } from './machine.ts';
import { say } from './words.ts';

/** The sentence for each kind of work. */
const AWAITED = {
  address: 'awaited/address',
  packets: 'awaited/packets',
  disk: 'awaited/disk',
  guest: 'guest stopped',
  untaken: 'packets untaken',
} as const;

/** A kind of work, and how much of it is left. */
interface Work {
  readonly kind: keyof typeof AWAITED;
  readonly count: number;
}

/** Returns what the live server has left to do, if anything. That server must be up. */
export function unfinishedWork(cluster: Cluster): Sentence | undefined {
  const { live, storage, world } = cluster;
  const driver = world.driver(live);
  const work = driver === undefined ? undefined : workOf(cluster, driver.machine);
  if (work === undefined) return undefined;
  const { epoch } = storage;
  if (driver?.primaryIn !== epoch) return say('awaited/role', { live, epoch });
  return say(AWAITED[work.kind], { live, count: work.count });
}

/** Says what a client without an answer is waiting for. */
export function awaitedByClients(cluster: Cluster): Sentence {
  const { live, storage } = cluster;
  if (!storage.isHeld) return say('awaited/successor', { epoch: storage.epoch + 1 });
  return unfinishedWork(cluster) ?? say('no request', { live });
}

/** Returns the first thing that the live server still has to do for its guest. */
export function workOf({ live, network }: Cluster, machine: MachineBoundary): Work | undefined {
  if (network.address !== live) return { kind: 'address', count: 1 };
  if (machine.outputs > network.sent) return { kind: 'packets', count: machine.outputs - network.sent };
  if (machine.hasHalted) return undefined;
  if (machine.pendingRequests > 0) return { kind: 'disk', count: machine.pendingRequests };
  if (!machine.isIdle) return { kind: 'guest', count: 1 };
  const count = network.queuedFor(live);
  return count > 0 ? { kind: 'untaken', count } : undefined;
}
