import type { NodeId } from '@lockstep/api';
import type { Violation } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../../src/cluster.ts';
import { broken } from '../../../src/words.ts';
import { CATCH_UP_MS, CONFIRMED_MS, PER_SERVER_MS } from '../../shared/limits.ts';
import { REPAIR_MS } from '../../shared/redundancy.ts';
import type { Stage } from '../stage.ts';

/** Thrown when the only server that has the machine's state crashes. The run ends without a failure. */
export class ServiceLost extends Error {}

/** Returns how many ms the live server has to notice that it has no backup and make a new one. */
export function repairMs({ cluster, slackMs }: Stage): number {
  return REPAIR_MS + PER_SERVER_MS * (cluster.world.servers.length - 2) + slackMs;
}

/** Returns a function that finds the first server to have restored a snapshot since this call. */
export function watchCopies({ world }: Cluster): () => NodeId | undefined {
  const machines = world.servers.map((server) => world.driver(server)?.machine);
  const times = machines.map((machine) => machine?.restored.times ?? 0);
  return () =>
    world.servers.find((server, i) => {
      const machine = world.driver(server)?.machine;
      return (machine?.restored.times ?? 0) > (machine === machines[i] ? (times[i] ?? 0) : 0);
    });
}

/**
 * Waits until the live server is known to have a backup. A spare must have been available since `sinceMs`.
 *
 * @param copied finds a server that has received a copy since then.
 */
export async function untilRedundant(
  stage: Stage,
  copied = watchCopies(stage.cluster),
  sinceMs = stage.cluster.world.now,
): Promise<void> {
  const { cluster } = stage;
  const { world } = cluster;
  const limit = repairMs(stage);
  await world.uncut(async () => {
    while (stage.backups.length === 0) {
      // Some designs take a former backup back without copying the machine, so don't require a copy.
      await stage.within(sinceMs + limit - world.now, () => copied() !== undefined);
      const isLastChance = world.now >= sinceMs + limit;
      const backups = await steadyFollowers(stage);
      if (backups.length > 0) return stage.hasBackup(backups);
      if (isLastChance) world.fail(noBackup(stage, limit, sinceMs));
    }
  });
}

function noBackup(stage: Stage, waited: number, sinceMs: number): Violation {
  const values = { live: stage.cluster.live, waited };
  return broken('redundancy/no backup', values, { kind: 'liveness', lead: stage.stallSince(sinceMs) });
}

/** Returns the servers that have kept up with the live server for a long time. One of them must be its backup. */
async function steadyFollowers(stage: Stage): Promise<readonly NodeId[]> {
  const { cluster } = stage;
  const { epoch } = cluster.storage;
  const copied = watchCopies(cluster);
  const followers = (): readonly NodeId[] =>
    stage.others.filter((server) => cluster.countOf(server) === cluster.countOf(cluster.live));
  const catchUp = (): Promise<boolean> =>
    stage.within(CATCH_UP_MS + stage.slackMs, () => followers().length > 0);
  await stage.drain();
  await catchUp();
  await cluster.world.sleep(CONFIRMED_MS);
  await stage.serves();
  await catchUp();
  return cluster.storage.epoch === epoch && copied() === undefined ? followers() : [];
}

/**
 * Restarts a spare while the live server is busy and has no backup. Waits until the spare must have become the
 * backup.
 */
export async function admit(stage: Stage, spare: NodeId): Promise<void> {
  const { cluster } = stage;
  const { world } = cluster;
  const [copied, waited] = [watchCopies(cluster), repairMs(stage)];
  world.restart(spare);
  if (!(await stage.within(waited, () => copied() !== undefined)))
    world.fail(noBackup(stage, waited, world.now - waited));
  await world.uncut(() => world.sleep(CONFIRMED_MS));
}

/** Crashes servers. Throws {@link ServiceLost} if one of them has just won an epoch, and so has no backup. */
export async function crash({ cluster }: Stage, servers: readonly NodeId[]): Promise<void> {
  const { world, storage } = cluster;
  const { epoch } = storage;
  for (const server of servers) if (world.isUp(server)) world.crash(server);
  // Let their last calls reach the storage.
  await world.sleep(0.2);
  if (storage.epoch !== epoch && !storage.isHeld) throw new ServiceLost();
}

/** Crashes the live server, which must have a backup, and waits until that backup serves clients. */
export async function failOver(stage: Stage): Promise<void> {
  const { cluster } = stage;
  const { epoch } = cluster.storage;
  await crash(stage, [cluster.live]);
  await stage.successor(epoch);
  await stage.serves();
}

/** Crashes all servers but the live one, which must have a backup, and waits until it continues alone. */
export async function leaveAlone(stage: Stage): Promise<void> {
  const { epoch } = stage.cluster.storage;
  await crash(stage, stage.others);
  await stage.successor(epoch);
}
