import type { NodeId } from '@lockstep/api';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { hasRestored } from '../../src/service.ts';
import { noSnapshot } from '../../src/timeouts.ts';
import { echoing, reliable } from './networks.ts';

/** More entries than a server can keep within the bound on Raft's state. */
export const MISSED = 40;
/** The size of each of these entries, in characters. */
export const PADDING = 60;
const INSTALLED_MS = 5 * ELECTION_MS;

/**
 * Makes a server fall behind and receive a snapshot, which is delivered again `echoMs` later. Returns the earliest
 * time at which the snapshot could have been sent.
 */
export async function sendSnapshot(cluster: Cluster, behind: NodeId, echoMs: number): Promise<number> {
  const { world, network } = cluster;
  cluster.crash(behind);
  await agreeOnMany(cluster, MISSED, cluster.size - 1);
  network.use(echoing(behind, echoMs));
  cluster.restart(behind);
  const from = world.now;
  await world.until(() => (world.driver(behind)?.service.installed ?? 0) > 0, {
    withinMs: INSTALLED_MS,
    violation: () => noSnapshot(cluster, behind, from),
  });
  network.use(reliable());
  return from;
}

/** True if a running server has given its service a snapshot. */
export function hasRestoredSnapshot({ servers, world }: Cluster): boolean {
  return servers.some((node) => hasRestored(world.driver(node)?.service));
}

/** Fails unless a healthy cluster sends a snapshot to a follower that is far behind. */
export async function demandSnapshot(cluster: Cluster): Promise<void> {
  const behind = cluster.after(await cluster.waitForLeader(), 1);
  cluster.crash(behind);
  await agreeOnMany(cluster, MISSED, cluster.size - 1);
  cluster.restart(behind);
  const from = cluster.world.now;
  await cluster.agree('caught up');
  if (!hasRestoredSnapshot(cluster))
    cluster.world.fail({ ...noSnapshot(cluster, behind, from), property: 'snapshot kept' });
}

/** Starts a series of commands and waits until `expected` servers have applied them. */
export async function agreeOnMany(cluster: Cluster, commands: number, expected: number): Promise<void> {
  for (let i = 0; i < commands - 1; i++) {
    const [leader = cluster.at(0)] = cluster.claimants();
    await cluster.start(leader, 'x'.repeat(PADDING));
    await cluster.sleep(1);
  }
  await cluster.agree('end', expected, { retry: true });
}
