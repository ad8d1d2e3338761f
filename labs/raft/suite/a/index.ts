import { definePart } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { questionWorlds } from '../worlds/tests.ts';
import { initialElection } from './initial-election.ts';
import { leaderCrash } from './leader-crash.ts';
import { manyElections } from './many-elections.ts';
import { noMajority } from './no-majority.ts';
import { oldCandidate } from './old-candidate.ts';
import { patientVoters } from './patient-voters.ts';
import { reElection } from './re-election.ts';
import { replacedLeader } from './replaced-leader.ts';
import { staleReplies } from './stale-replies.ts';
import { twoCandidates } from './two-candidates.ts';

export const partA = definePart<Cluster>({
  id: 'A',
  title: 'Leader election',
  tests: [
    initialElection,
    leaderCrash,
    reElection,
    manyElections,
    staleReplies,
    noMajority,
    twoCandidates,
    replacedLeader,
    patientVoters,
    oldCandidate,
    questionWorlds.election,
  ],
});
