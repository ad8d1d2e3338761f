import type { NodeId } from '@lockstep/api';
import type { Cluster } from '../../src/cluster.ts';
import { NoAnswer } from '../../src/kv-clients.ts';
import { broken } from '../../src/words.ts';
import { FAILOVER_MS, REDUNDANT_MS } from './limits.ts';

/** Long enough to detect a missing backup and make a new one, in ms. */
export const REPAIR_MS = FAILOVER_MS + REDUNDANT_MS;

/** Crashes the live server and waits for its backup to take over. */
export async function failOver(cluster: Cluster): Promise<NodeId> {
  const before = cluster.live;
  cluster.world.crash(before);
  return cluster.nextLive(before);
}

/** Waits until the first primary gives up on its lost backup and continues alone. */
export async function goOnAlone(cluster: Cluster): Promise<void> {
  await cluster.world.until(() => cluster.storage.epoch > 1, {
    withinMs: FAILOVER_MS,
    everyMs: 1,
    violation: () => broken('availability/not alone', { waited: FAILOVER_MS }, { kind: 'liveness' }),
  });
}

/** Gives the live server time to make a new backup. A backup is a server whose machine has caught up. */
export async function recover(cluster: Cluster): Promise<void> {
  const { world, storage } = cluster;
  await world.uncut(() => world.sleep(REPAIR_MS));
  const backups = cluster.followers;
  if (storage.epoch > 1 && storage.isHeld && backups.length > 0) storage.hasBackup(backups);
}

/** Waits until a server has a copy of the live machine. */
export async function copiedTo(
  cluster: Cluster,
  server: NodeId,
  withinMs = REDUNDANT_MS,
  everyMs = 0.2,
): Promise<void> {
  await cluster.world.until(() => cluster.countOf(server) > 0, {
    withinMs,
    everyMs,
    violation: () => broken('redundancy/not copied', { server }, { kind: 'liveness' }),
  });
}

/** Runs client requests, and tolerates missing answers if the service may be lost. */
export async function asking({ network: clients }: Cluster, body: () => Promise<void>): Promise<void> {
  try {
    await body();
  } catch (error) {
    if (!(error instanceof NoAnswer)) throw error;
    clients.observe({ kind: 'gave-up', text: 'no server is left that has the machine' });
  }
}
