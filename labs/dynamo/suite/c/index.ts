import { definePart } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { backlogWorlds, membershipWorlds, quorumWorlds, scaleWorlds } from '../scale/tests.ts';
import {
  crashWorlds,
  earlyQuietWorlds,
  lifeWorlds,
  manyKeys,
  questionWorlds,
  quietWorlds,
  rewriteWorlds,
  storms,
  transitionWorlds,
} from '../worlds/tests.ts';
import { handoffs } from './handoffs.ts';
import { highestChange } from './highest-change.ts';
import { membersChange } from './members-change.ts';
import { owners } from './owners.ts';
import { placementAndQuorums } from './placement-and-quorums.ts';
import { quorums } from './quorums.ts';
import { removedMeanwhile } from './removed-meanwhile.ts';
import { standIns } from './stand-ins.ts';

/** Part C. */
export const partC = definePart<Cluster>({
  id: 'C',
  title: 'Key placement and quorums',
  tests: [
    ...placementAndQuorums,
    ...owners,
    ...quorums,
    standIns,
    removedMeanwhile,
    membersChange,
    highestChange,
    ...handoffs,
    storms.C,
    crashWorlds.C,
    lifeWorlds.C,
    manyKeys,
    quorumWorlds,
    membershipWorlds,
    scaleWorlds.C,
    backlogWorlds.C,
    transitionWorlds,
    rewriteWorlds,
    quietWorlds.C,
    earlyQuietWorlds.hints,
    questionWorlds.owner,
  ],
});
