import type { NodeId } from '@lockstep/api';
import type { Cluster } from '../../src/cluster.ts';
import { campaign } from './staging.ts';

/*
 * Until step 5b, any server can win an election, even if it lacks a committed entry. So the tests of step 5a choose
 * their leaders, and give commands only to those. They restart no server, because nothing is on disk yet.
 */

/** Commits a command on all servers, and returns the leader. */
export async function firstLeader(cluster: Cluster): Promise<NodeId> {
  await cluster.agree('first');
  return cluster.waitForLeader();
}

/** Connects these servers, and disconnects all others. */
export function connectOnly(cluster: Cluster, ...nodes: NodeId[]): void {
  cluster.disconnect(...cluster.servers.filter((node) => !nodes.includes(node)));
  cluster.connect(...nodes);
}

/** Lets only `voters` elect `winner`, and returns whether that worked. */
export function electBy(cluster: Cluster, winner: NodeId, ...voters: NodeId[]): Promise<boolean> {
  connectOnly(cluster, winner, ...voters);
  return campaign(cluster, winner, () => leads(cluster, winner));
}

/** Like `electBy`, but the winner is cut off before the voters can get any of its entries. */
export async function electAndCutOff(
  cluster: Cluster,
  winner: NodeId,
  ...voters: NodeId[]
): Promise<boolean> {
  cluster.world.watch((arrival) => {
    if (arrival.type === 'request' && arrival.from === winner && leads(cluster, winner)) arrival.hold();
  });
  const hasWon = await electBy(cluster, winner, ...voters);
  cluster.disconnect(winner);
  cluster.world.watch(undefined);
  return hasWon;
}

/** A deposed leader still claims to lead until it learns of the later term. */
function leads(cluster: Cluster, node: NodeId): boolean {
  const isLatest = cluster.connected.every((other) => cluster.termOf(other) <= cluster.termOf(node));
  return isLatest && cluster.claimants().includes(node);
}
