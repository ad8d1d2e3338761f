import type { NodeId } from '@lockstep/api';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import type { ServiceSettings } from '../../src/service.ts';
import { serverFailed } from '../../src/timeouts.ts';
import { say } from '../../src/words.ts';
import { LEADER_MS, PATIENCE_MS } from './limits.ts';

/** Blocks all messages to `node`. It can still send. */
export function blockIncoming(cluster: Cluster, node: NodeId): void {
  for (const other of cluster.servers) if (other !== node) cluster.network.block(other, node);
}

/**
 * The time for an election while an outdated server campaigns but can't receive. Raft denies it every vote. In Paxos
 * and Zab it gets promises, and each one resets a timer, so it can delay the election many times in a row.
 */
export function disturbedElectionMs(cluster: Cluster): number {
  const { isRaft = true } = cluster.world.settings as ServiceSettings;
  return isRaft ? LEADER_MS : PATIENCE_MS;
}

/** Waits until one of `nodes` is the leader of a term higher than `term`. */
export function waitForSuccessor(
  cluster: Cluster,
  nodes: readonly NodeId[],
  term: number,
  withinMs = LEADER_MS,
): Promise<NodeId> {
  const from = cluster.world.now;
  return cluster.world.until(
    () => cluster.claimants().find((node) => nodes.includes(node) && cluster.termOf(node) > term),
    {
      withinMs,
      violation: () => cluster.liveness('leader election', say('one to succeed', { nodes, term }), from),
    },
  );
}

/** Waits for a leader to step down from this term, and fails the run if it doesn't. */
export function steppedDown(cluster: Cluster, old: NodeId, term: number): Promise<boolean> {
  const from = cluster.world.now;
  return cluster.world.until(
    () => cluster.world.driver(old)?.status.isLeader !== true || cluster.termOf(old) > term,
    {
      withinMs: LEADER_MS,
      violation: () => serverFailed(cluster, 'leader election/no step down', { node: old, term }, from),
    },
  );
}

/** The time that an isolated candidate gets to start a new term and receive replies. */
export const VOTED_MS = 2 * ELECTION_MS;

/** True if `node` has reached the term of `other`. */
export function isInTermOf(cluster: Cluster, node: NodeId, other: NodeId): boolean {
  return cluster.termOf(node) >= cluster.termOf(other);
}
