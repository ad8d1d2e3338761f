import { definePart } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { scaleWorlds } from '../scale/tests.ts';
import { changingWorlds, questionWorlds } from '../worlds/tests.ts';
import { basic } from './basic.ts';
import { concurrent } from './concurrent.ts';
import { deposedLeader } from './deposed-leader.ts';
import { historical } from './historical.ts';
import { lateCopies } from './late-copies.ts';
import { lookAhead } from './look-ahead.ts';
import { minimalTransfers } from './minimal-transfers.ts';
import { move } from './move.ts';
import { noGroups } from './no-groups.ts';
import { oneServer } from './one-server.ts';
import { overlappingChanges } from './overlapping-changes.ts';
import { restart } from './restart.ts';
import { sameOnAllServers } from './same-on-all-servers.ts';

/** Part A: the shard controller. */
export const partA = definePart<Cluster>({
  id: 'A',
  title: 'The shard controller',
  tests: [
    oneServer,
    restart,
    deposedLeader,
    basic,
    historical,
    move,
    minimalTransfers,
    concurrent,
    overlappingChanges,
    lateCopies,
    noGroups,
    sameOnAllServers,
    lookAhead,
    changingWorlds,
    ...scaleWorlds.A,
    questionWorlds.balance,
  ],
});
