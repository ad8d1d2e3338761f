import { definePart } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { initialElection } from './initial-election.ts';
import { leaderCrash } from './leader-crash.ts';
import { manyElections } from './many-elections.ts';
import { reElection } from './re-election.ts';
import { staleReplies } from './stale-replies.ts';

export const partA = definePart<Cluster>({
  id: 'A',
  title: 'Leader election',
  tests: [initialElection, leaderCrash, reElection, manyElections, staleReplies],
});
