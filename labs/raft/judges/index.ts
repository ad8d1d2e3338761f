import type { Judge, WorldView } from '@lockstep/test-harness/suite';
import type { RaftObservation } from '../src/seen.ts';
import { applyOrder } from './apply-order.ts';
import { contract } from './contract.ts';
import { electionSafety } from './election-safety.ts';
import { logCompleteness, logMatching, ownState } from './inside.ts';
import { leaderCompleteness } from './leader-completeness.ts';
import { acceptsFromOnLeader, leaderHints, predecessors } from './leaders.ts';
import { majorities } from './majorities.ts';
import { linearizableReads } from './reads.ts';
import { stateMachineSafety } from './state-machine-safety.ts';
import { termMonotonicity } from './term-monotonicity.ts';
import { validity } from './validity.ts';

/**
 * Creates the judges for one run. If an observation violates several properties, the first in this list is reported.
 */
export function judges(world: WorldView): readonly Judge<RaftObservation>[] {
  const isStrict = world.settings['isStrict'] === true;
  const isRaft = world.settings['isRaft'] !== false;
  return [
    contract(),
    electionSafety(),
    termMonotonicity(),
    leaderCompleteness(world.settings),
    applyOrder(),
    stateMachineSafety(world.settings),
    validity(world),
    majorities(world),
    ...(isStrict ? [predecessors(), linearizableReads(), leaderHints(), acceptsFromOnLeader()] : []),
    // These are Raft's invariants. Another algorithm may fill its log out of order, or after it has won an election.
    ...(isRaft ? [logMatching(), logCompleteness()] : []),
    ownState(isRaft),
  ];
}
