import type { NodeId } from '@lockstep/api';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from './choices.ts';
import { LEADER_MS } from './limits.ts';

/** Clock rates that scale election timeouts. Heartbeats still arrive in time. */
const FAST = 1.6;
const SLOW = 0.4;

/** How often the script checks who the leader is. */
const POLL_MS = 10;

/** Waits briefly for the next message from a server's Raft. */
export async function nextRaftMessage(cluster: Cluster, server: NodeId): Promise<void> {
  const count = (): number => cluster.world.counters(server, 'raft').messages;
  const before = count();
  for (let waited = 0; waited < 20 && count() === before; waited += 0.02) await cluster.sleep(0.02);
}

/** Delays the delivery of committed entries from Raft to the services on these servers. */
export function delayApply(cluster: Cluster, servers: readonly NodeId[], lagMs: number): void {
  for (const server of servers) {
    const below = cluster.below(server);
    if (below !== undefined) below.applyLagMs = lagMs;
  }
}

/** Enough attempts for the favored server to win one. It usually wins the first. */
const MAX_ELECTIONS = 10;

/**
 * Makes a server the leader. It speeds up that server's clock, and disconnects any other server that gets elected.
 * Another server may still win an election, by chance or because it refuses to vote so soon after hearing from a
 * leader.
 *
 * @param othersRate the speed of the other followers' clocks.
 */
export async function bringToLead(cluster: Cluster, server: NodeId, othersRate = SLOW): Promise<boolean> {
  for (let election = 0; election < MAX_ELECTIONS; election++) {
    const present = await cluster.waitForLeader();
    if (present === server) return true;
    const others = cluster.servers.filter((one) => one !== present);
    for (const other of others)
      cluster.world.bendClock(other, { rate: other === server ? FAST : othersRate });
    // Their election timers restart at the next heartbeat.
    await cluster.sleep(ELECTION_MS / 5);
    cluster.network.disconnect(present);
    await cluster.waitForLeader(others);
    for (const other of others) cluster.world.bendClock(other, { rate: 1 });
    cluster.network.connect(present);
  }
  return false;
}

/**
 * Returns whether this server is elected after all servers have restarted, the others with slow clocks. It may lose
 * if its last write didn't survive, or if too many of its messages are dropped.
 */
export async function leadsAgain(cluster: Cluster, server: NodeId): Promise<boolean> {
  for (let waitedMs = 0; waitedMs < LEADER_MS; waitedMs += POLL_MS) {
    if (cluster.leader() === server) return true;
    await cluster.sleep(POLL_MS);
  }
  return cluster.leader() === server;
}

/** A leader that is about to fail, and the follower that will time out first. */
export interface Succession {
  readonly leader: NodeId;
  readonly successor: NodeId;
  readonly others: readonly NodeId[];
  /** Resets the clocks. */
  restore(): void;
}

/** Makes one follower time out first. `place` is its offset from the leader, starting at 1. */
export async function succession(cluster: Cluster, place: number): Promise<Succession> {
  const leader = await cluster.waitForLeader();
  const successor = cluster.at(cluster.servers.indexOf(leader) + place);
  const others = cluster.servers.filter((server) => server !== leader);
  for (const server of others) cluster.world.bendClock(server, { rate: server === successor ? FAST : SLOW });
  await cluster.sleep(ELECTION_MS / 5);
  return {
    leader,
    successor,
    others,
    restore: () => {
      for (const server of cluster.servers) cluster.world.bendClock(server, { rate: 1 });
    },
  };
}
