import type { NodeId } from '@lockstep/api';
import { Interrupted } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../../src/cluster.ts';
import type { Driver } from '../../../src/driver.ts';
import type { ServiceSettings } from '../../../src/service.ts';

/* Requests that add nothing to the log. In half of the runs they keep arriving whenever the script waits. */

/** Runs `body` as an event of a server, unless the server is down or crashes first. */
export async function onServer(
  { world }: Cluster,
  node: NodeId,
  name: string,
  body: (driver: Driver) => void,
): Promise<void> {
  try {
    await world.invoke(node, name, body);
  } catch (error) {
    if (!(error instanceof Interrupted)) throw error;
  }
}

/** Starts reads on a server, if the implementation has the optional methods for that. */
export async function read(cluster: Cluster, node: NodeId, count = 1): Promise<void> {
  const reader = cluster.world.driver(node)?.reader;
  if (reader === undefined || !(reader.hasReadIndex || reader.hasLeases)) return;
  await onServer(cluster, node, 'read', (driver) => {
    if (reader.hasReadIndex && driver.status.isLeader) cluster.leaderReads += count;
    driver.reader.read(count);
  });
}

/** True if the test keeps sending reads, and commands for followers to reject, while it waits. */
export function hasTraffic({ world }: Cluster): boolean {
  return (world.settings as ServiceSettings).hasTraffic === true;
}

/**
 * If the run has traffic, sends a read to the leader, and both a command and a read to a follower. It doesn't wait
 * for them, because a server may be paused.
 */
export function sendTraffic(cluster: Cluster): void {
  if (!hasTraffic(cluster)) return;
  const [leader] = cluster.claimants();
  if (leader !== undefined) void read(cluster, leader);
  const node = cluster.draw.pick(cluster.servers);
  if (cluster.world.driver(node) === undefined) return;
  const nonce = cluster.world.nonce();
  void onServer(cluster, node, 'start()', (driver) => {
    if (driver.status.isLeader) return;
    driver.proposeMany('rejected', 1, nonce);
    driver.reader.read(1);
  });
}

/** The usual pause between two rounds of traffic. */
export const TRAFFIC_PAUSE_MS = 60;
/** Background requests stop after this long, because some bugs appear only after minutes without a request. */
const TRAFFIC_MS = 1500;

/** Lets time pass while the run's traffic goes on. */
export async function pass(cluster: Cluster, ms: number): Promise<void> {
  const rounds = hasTraffic(cluster) ? Math.floor(Math.min(ms, TRAFFIC_MS) / TRAFFIC_PAUSE_MS) : 0;
  for (let i = 0; i < rounds; i++) {
    sendTraffic(cluster);
    await cluster.sleep(TRAFFIC_PAUSE_MS);
  }
  await cluster.sleep(ms - rounds * TRAFFIC_PAUSE_MS);
}
