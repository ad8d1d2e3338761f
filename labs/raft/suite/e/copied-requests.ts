import type { NodeId } from '@lockstep/api';
import { compose, duplication } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { waitShortly } from '../../src/wait-shortly.ts';
import { broken } from '../../src/words.ts';
import { isInTermOf, VOTED_MS } from '../shared/elections.ts';
import { reliable } from '../shared/networks.ts';

const COPY_MS = 60;
const COPY_ROUNDS = 5;
/** An election that starts at boot, or at the first tick of a timer, has started by this time on the server's clock. */
const BOOT_MS = 100;
/** Clock rates of the candidate and the voter. */
const [HASTY, PATIENT] = [1.6, 0.2];

export const copiedRequests = defineTest<Cluster>({
  id: 'raft/E/copied-requests',
  title: 'A vote request arrives twice, and the first reply is lost',
  about:
    'One of three servers is down. One of the remaining servers asks the other for its vote. The reply ' +
    'is lost, and then a duplicate of the request arrives. The voter must vote for the same candidate ' +
    'again (Raft §5.2, Figure 2: votedFor is null or candidateId). The test passes if this works in at ' +
    'least one of several rounds.',
  points: 0.5,
  servers: 3,
  network: reliable,
  situations: { 'a second answer elected a candidate that had not heard the first': 'always' },
  async run(cluster) {
    const from = cluster.world.now;
    let won = 0;
    // If the servers start elections as they boot, the first rounds can't succeed. More rounds let those pass first.
    for (let round = 0; round < (won === 0 ? 2 : 1) * COPY_ROUNDS; round++) {
      await cluster.agree(`before ${round}`, cluster.size, { retry: true });
      if (await wonByItsCopy(cluster, cluster.at(round), cluster.at(round + 1), round >= COPY_ROUNDS)) won++;
      for (const node of cluster.servers) cluster.world.bendClock(node, { rate: 1 });
      cluster.network.heal();
      cluster.network.use(reliable());
      cluster.restart(...cluster.servers);
    }
    if (won === 0) {
      const values = { rounds: 2 * COPY_ROUNDS, servers: cluster.reports() };
      const lead = { kind: 'stall', sinceMs: from, needsNoLeader: true };
      cluster.world.fail(broken('leader election/no second vote', values, { kind: 'liveness', lead }));
    }
    cluster.reached('a second answer elected a candidate that had not heard the first');
    await cluster.agree('last', cluster.size, { retry: true });
  },
});

/** Returns true if the candidate wins the same term in which the voter's first reply was lost. */
async function wonByItsCopy(
  cluster: Cluster,
  candidate: NodeId,
  voter: NodeId,
  waitsForBoot: boolean,
): Promise<boolean> {
  let before = cluster.termOf(candidate);
  cluster.crash(...cluster.servers);
  cluster.network.use(compose(reliable(), duplication(1, COPY_MS)));
  cluster.network.block(voter, candidate);
  cluster.world.bendClock(candidate, { rate: HASTY });
  cluster.world.bendClock(voter, { rate: PATIENT });
  if (waitsForBoot) {
    cluster.restart(voter);
    await cluster.sleep(BOOT_MS / PATIENT);
    cluster.network.block(candidate, voter);
    cluster.restart(candidate);
    await cluster.sleep(BOOT_MS / HASTY);
    before = Math.max(cluster.termOf(candidate), cluster.termOf(voter));
    cluster.network.unblock(candidate, voter);
  } else cluster.restart(candidate, voter);
  const hasBegun = (): boolean => cluster.termOf(candidate) > before;
  await waitShortly(cluster, () => hasBegun() && isInTermOf(cluster, voter, candidate), VOTED_MS);
  // Give the first reply time to be dropped.
  await cluster.sleep(2);
  // With PreVote, the candidate hasn't started a term yet.
  const term = Math.max(cluster.termOf(candidate), before + 1);
  cluster.network.unblock(voter, candidate);
  const leads = (): boolean => cluster.claimants().includes(candidate);
  await waitShortly(cluster, () => leads() || cluster.termOf(candidate) > term, VOTED_MS);
  return leads() && cluster.termOf(candidate) === term;
}
