import { promptDisk } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { drawVoters, voteRounds } from '../../src/vote-rounds.ts';
import { lossyDisk } from '../shared/disks.ts';
import { reliable } from '../shared/networks.ts';

export const voteReply = defineTest<Cluster, number[]>({
  id: 'raft/E/vote-reply',
  title: 'A voter persists its vote before it replies',
  about:
    "Two of three servers can't reach each other. The third server has a slow disk. It votes for one of " +
    'the other two, and crashes as soon as that candidate wins. After the restart, the other candidate ' +
    "asks for its vote in the same term. If the first vote wasn't on disk, the term gets two leaders " +
    '(Raft §5.2, §5.5).',
  points: 1,
  servers: 3,
  network: reliable,
  situations: { 'a voter crashed in the moment in which its vote had elected a leader': 'always' },
  avoidable: true,
  plan: drawVoters,
  run: (cluster, voters) =>
    voteRounds(cluster, voters, {
      prepare: (voter) => cluster.world.useDisk(voter, lossyDisk()),
      restore: (voter) => cluster.world.useDisk(voter, promptDisk()),
      situation: 'a voter crashed in the moment in which its vote had elected a leader',
    }),
});
