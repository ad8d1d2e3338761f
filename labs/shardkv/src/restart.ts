import type { Cluster } from './cluster.ts';

/** The clock rate of the servers that shouldn't win the election. */
const SLOW = 0.3;

/**
 * Crashes and restarts all servers of a group. The same server is re-elected, so late duplicates of the messages sent
 * to it still reach a leader.
 *
 * @returns a function that restores the other servers' clocks.
 */
export async function restartGroup(cluster: Cluster, group: number): Promise<() => void> {
  const { servers } = cluster.group(group);
  const leader = await cluster.waitForLeader(servers);
  const setRates = (rate: number): void => {
    for (const server of servers) if (server !== leader) cluster.world.bendClock(server, { rate });
  };
  setRates(SLOW);
  cluster.crash(...servers);
  cluster.restart(...servers);
  return () => setRates(1);
}
