import { definePart } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { initialElection } from './initial-election.ts';
import { manyElections } from './many-elections.ts';
import { reElection } from './re-election.ts';

export const partA = definePart<Cluster>({
  id: 'A',
  title: 'Leader election',
  tests: [initialElection, reElection, manyElections],
});
