import type { NodeId } from '@lockstep/api';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { waitShortly } from '../../src/wait-shortly.ts';
import { say } from '../../src/words.ts';
import { isInTermOf, VOTED_MS } from '../shared/elections.ts';
import { LEADER_MS } from '../shared/limits.ts';
import { lateReplies, reliable } from '../shared/networks.ts';

/**
 * Vote delays in ms, chosen to fall between a candidate's first and second election timeout. Most implementations use
 * timeouts of 150 to 600 ms. Some use twice that, and wait a second for a reply.
 */
const LATE_MS: readonly (readonly [least: number, most: number])[] = [
  ...Array.from({ length: 8 }, () => [350, 590] as const),
  ...Array.from({ length: 4 }, () => [590, 950] as const),
];

export const lateVotes = defineTest<Cluster, number[]>({
  id: 'raft/E/late-votes',
  title: "Votes from an earlier term don't count",
  about:
    "A candidate gets both of the other servers' votes, but the replies are delayed, often until its " +
    "next term. Meanwhile the candidate's outgoing messages are blocked, and the others elect a leader, " +
    'often in that same term. If the candidate counts the old votes, there will be two leaders (Raft ' +
    '§5.2).',
  points: 1,
  replacedBy: 'raft/E/cluster-worlds',
  servers: 3,
  network: reliable,
  situations: { 'the voters elected one of themselves while their votes were under way': 'always' },
  plan: (draw) => LATE_MS.map(([least, most]) => draw.integer(least, most)),
  async run(cluster, delaysMs) {
    for (const [round, delayMs] of delaysMs.entries()) {
      await cluster.agree(`before ${round}`, cluster.size, { retry: true });
      await electBesideLateVotes(cluster, cluster.at(round), delayMs);
      cluster.network.heal();
      cluster.network.use(reliable());
    }
    await cluster.agree('last', cluster.size, { retry: true });
  },
});

async function electBesideLateVotes(cluster: Cluster, candidate: NodeId, delayMs: number): Promise<void> {
  const voters = cluster.servers.filter((node) => node !== candidate);
  const before = cluster.termOf(candidate);
  cluster.crash(...cluster.servers);
  cluster.network.use(lateReplies(delayMs, { to: candidate }));
  cluster.restart(candidate);
  const hasBegun = (): boolean => cluster.termOf(candidate) > before;
  // With PreVote, an isolated server doesn't start a new term, so restart the voters after a while anyway.
  await waitShortly(cluster, hasBegun, VOTED_MS);
  cluster.restart(...voters);
  await waitShortly(
    cluster,
    () => hasBegun() && voters.every((node) => isInTermOf(cluster, node, candidate)),
    VOTED_MS,
  );
  for (const voter of voters) cluster.network.block(candidate, voter);
  const from = cluster.world.now;
  await cluster.world.until(() => cluster.claimants().some((node) => voters.includes(node)), {
    withinMs: LEADER_MS,
    violation: () => cluster.liveness('leader election', say('one to lead', { nodes: voters }), from),
  });
  cluster.reached('the voters elected one of themselves while their votes were under way');
  await cluster.sleep(delayMs);
}
