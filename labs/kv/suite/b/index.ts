import { definePart } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { quietWorlds } from '../quiet/tests.ts';
import { scaleWorlds } from '../scale/tests.ts';
import { clockWorlds } from '../worlds/clocks.ts';
import { minorityWorlds } from '../worlds/minority.ts';
import { pairWorlds } from '../worlds/pairs.ts';
import { roundWorlds } from '../worlds/rounds.ts';
import { backlogWorlds, questionWorlds, storeWorlds } from '../worlds/tests.ts';
import { basic } from './basic.ts';
import { leaderChanges } from './leader-changes.ts';
import { partitions } from './partitions.ts';
import { powerFailures } from './power-failures.ts';
import { repeatedRequests } from './repeated-requests.ts';
import { replacedEntries } from './replaced-entries.ts';
import { speedAndMessages } from './speed-and-messages.ts';

/** Part B: the store on Raft. */
export const partB = definePart<Cluster>({
  id: 'B',
  title: 'Replicated on Raft',
  tests: [
    basic.oneClient,
    basic.lossy,
    ...partitions,
    ...powerFailures,
    ...speedAndMessages,
    ...leaderChanges,
    replacedEntries,
    ...repeatedRequests,
    storeWorlds,
    roundWorlds,
    pairWorlds,
    scaleWorlds.B,
    backlogWorlds,
    clockWorlds,
    minorityWorlds,
    quietWorlds.B,
    questionWorlds.retry,
  ],
});
