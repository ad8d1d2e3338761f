import type { Sentence } from '@lockstep/test-harness/suite';
import type { Cluster } from './cluster.ts';
import type { MachineBoundary } from './machine.ts';
import { say } from './words.ts';

/** Returns what the live server has left to do, if anything. That server must be up. */
export function unfinishedWork(cluster: Cluster): Sentence | undefined {
  const { live, storage, world } = cluster;
  const driver = world.driver(live);
  const work = driver === undefined ? undefined : workOf(cluster, driver.machine);
  const { epoch } = storage;
  return work === undefined || driver?.primaryIn === epoch ? work : say('awaited/role', { live, epoch });
}

/** Says what a client without an answer is waiting for. */
export function awaitedByClients(cluster: Cluster): Sentence {
  const { live, storage } = cluster;
  if (!storage.isHeld) return say('awaited/successor', { epoch: storage.epoch + 1 });
  return unfinishedWork(cluster) ?? say('no request', { live });
}

function workOf({ live, network }: Cluster, machine: MachineBoundary): Sentence | undefined {
  if (network.address !== live) return say('awaited/address', { live });
  if (machine.outputs > network.sent)
    return say('awaited/packets', { live, count: machine.outputs - network.sent });
  if (machine.hasHalted) return undefined;
  if (machine.pendingRequests > 0) return say('awaited/disk', { live });
  if (!machine.isIdle) return say('guest stopped', { live });
  const count = network.queuedFor(live);
  return count > 0 ? say('packets untaken', { live, count }) : undefined;
}
