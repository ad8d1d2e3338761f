import type { NodeId } from '@lockstep/api';
import { disk, promptDisk } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { reliable } from '../shared/networks.ts';
import { WRITTEN_MS } from '../shared/timing.ts';

const OWN_VOTE_ROUNDS = 3;

export const ownVote = defineTest<Cluster>({
  id: 'raft/E/own-vote',
  title: 'A candidate persists its own vote before it asks for others',
  about:
    'Only one server has the latest entry, so only it can be elected. Its disk is slow, and it crashes ' +
    'as soon as it wins. After the restart it must remember that term and its own vote. Persist both ' +
    'before you send any RequestVote (Raft §5.2, Figure 2: persistent state).',
  points: 1,
  servers: 3,
  network: reliable,
  situations: { 'a candidate crashed in the moment in which it was elected': 'always' },
  avoidable: true,
  async run(cluster) {
    for (let round = 0; round < OWN_VOTE_ROUNDS; round++) {
      await cluster.agree(`before ${round}`, cluster.size, { retry: true });
      const longest = await withLongestLog(cluster, `alone ${round}`);
      if (longest !== undefined) await electAndCrash(cluster, longest);
      cluster.network.heal();
    }
    await cluster.agree('last', cluster.size, { retry: true });
  },
});

/** Gives a disconnected leader an extra entry, crashes all servers, and returns that leader. */
async function withLongestLog(cluster: Cluster, operation: string): Promise<NodeId | undefined> {
  const leader = await cluster.checkOneLeader();
  cluster.disconnect(leader);
  const started = await cluster.start(leader, operation);
  await cluster.sleep(WRITTEN_MS);
  cluster.crash(...cluster.servers);
  return started === undefined ? undefined : leader;
}

async function electAndCrash(cluster: Cluster, candidate: NodeId): Promise<void> {
  const { world, network } = cluster;
  const [one, other] = [cluster.after(candidate, 1), cluster.after(candidate, 2)];
  // Otherwise these two could elect each other.
  network.block(one, other);
  network.block(other, one);
  world.useDisk(candidate, disk({ writeMs: [10, 10], survival: 0 }));
  cluster.restart(...cluster.servers);
  const leader = await cluster.waitForLeader();
  if (leader === candidate) cluster.reached('a candidate crashed in the moment in which it was elected');
  cluster.crash(candidate);
  world.useDisk(candidate, promptDisk());
  cluster.restart(candidate);
  await cluster.sleep(ELECTION_MS);
}
