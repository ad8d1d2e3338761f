import { definePart } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import * as released from '../released/index.ts';
import { backlogWorlds, membershipWorlds, quorumWorlds, scaleWorlds } from '../scale/tests.ts';
import { crashWorlds, manyKeys, storms, transitionWorlds } from '../worlds/tests.ts';
import { highestChange } from './highest-change.ts';
import { membersChange } from './members-change.ts';
import { placementAndQuorums } from './placement-and-quorums.ts';
import { removedMeanwhile } from './removed-meanwhile.ts';
import { standIns } from './stand-ins.ts';

/** Part C. */
export const partC = definePart<Cluster>({
  id: 'C',
  title: 'Key placement and quorums',
  tests: [
    ...placementAndQuorums,
    released.whicheverServers,
    released.handoff,
    standIns,
    removedMeanwhile,
    membersChange,
    highestChange,
    storms.C,
    crashWorlds.C,
    manyKeys,
    quorumWorlds,
    membershipWorlds,
    scaleWorlds.C,
    backlogWorlds.C,
    transitionWorlds,
  ],
});
