import type { NodeId } from '@lockstep/api';
import { cut } from '@lockstep/test-harness/services';
import type { Cluster, Start } from '../../src/cluster.ts';
import { ELECTION_MS, NO_LEADER_PAUSE_MS } from '../../src/numbers.ts';
import type { ServiceSettings } from '../../src/service.ts';
import { waitShortly } from '../../src/wait-shortly.ts';
import { notApplied } from '../../src/timeouts.ts';
import { say } from '../../src/words.ts';
import { disturbedElectionMs, steppedDown } from '../shared/elections.ts';
import { recover } from '../shared/faults.ts';
import { AGREE_MS, PATIENCE_MS } from '../shared/limits.ts';

/**
 * How the servers outside the majority rejoin. In one case, the old leader can reach only the new leader's followers,
 * as in `raft/E/later-term`. In the other cases, their links work in only one direction, as in
 * `raft/E/deaf-candidate` and `raft/E/stale-leader`.
 */
export type RejoinMode = 'to followers' | 'deaf' | 'mute';

/** Reconnects the servers that are not in `present`. They lack an entry that the others have committed. */
export async function rejoinServers(
  cluster: Cluster,
  present: readonly NodeId[],
  how: RejoinMode,
): Promise<void> {
  if (how === 'to followers') return meetFollowers(cluster);
  const { network } = cluster;
  recover(cluster);
  for (const late of cluster.servers) {
    if (present.includes(late)) continue;
    for (const other of present) {
      if (how === 'deaf') network.block(other, late);
      else network.block(late, other);
    }
  }
  const leader = leaderOf(cluster, present);
  if (leader !== undefined) cluster.crash(leader);
  if (leader !== undefined) cluster.restart(leader);
  await agreeAmong(cluster, present);
}

async function meetFollowers(cluster: Cluster): Promise<void> {
  const { isRaft = true } = cluster.world.settings as ServiceSettings;
  const [successor, old] = cluster.claimants();
  if (!isRaft || successor === undefined || old === undefined) return;
  const term = cluster.termOf(old);
  if (term === cluster.termOf(successor)) return;
  recover(cluster);
  cut(cluster.network, [old], [successor]);
  await steppedDown(cluster, old, term);
}

function leaderOf(cluster: Cluster, nodes: readonly NodeId[]): NodeId | undefined {
  return cluster.claimants().find((node) => nodes.includes(node));
}

/** These servers can reach each other, so they must elect a leader and commit, whatever the others send. */
async function agreeAmong(cluster: Cluster, nodes: readonly NodeId[]): Promise<void> {
  const { world } = cluster;
  const from = world.now;
  const operation = 'heard one way';
  const starts: Start[] = [];
  const isApplied = ({ index, command }: Start): boolean =>
    nodes.every((node) => world.driver(node)?.appliedAt(index) === command);
  const leaderMs = Math.max(AGREE_MS, disturbedElectionMs(cluster));
  while (world.now - from < (starts.length === 0 ? leaderMs : PATIENCE_MS)) {
    const leader = leaderOf(cluster, nodes);
    const started = leader === undefined ? undefined : await cluster.start(leader, operation);
    if (started === undefined) {
      await cluster.sleep(NO_LEADER_PAUSE_MS);
      continue;
    }
    starts.push(started);
    if (await waitShortly(cluster, () => isApplied(started), ELECTION_MS)) return;
  }
  // If no leader lasts until its next heartbeat, followers learn of each commit only from the next leader.
  if (starts.some(isApplied)) return;
  if (starts.length === 0) cluster.notLive('leader election', say('one to lead', { nodes }), from);
  const what = say('to commit', { count: nodes.length, nodes, command: `"${operation}"` });
  world.fail(notApplied(cluster, { what, index: starts.at(-1)?.index, needed: nodes }, from));
}
