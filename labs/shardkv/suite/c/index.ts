import { definePart } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { quietWorlds } from '../quiet/tests.ts';
import { scaleWorlds } from '../scale/tests.ts';
import { deadHeir } from './dead-heir.ts';
import { deletion } from './deletion.ts';
import { idleCalls, waitingCalls } from './idle-calls.ts';
import { lateAcknowledgement } from './late-acknowledgement.ts';
import { laterMoves } from './later-moves.ts';
import { lostDeletion } from './lost-deletion.ts';
import { noPause } from './no-pause.ts';
import { oldResults } from './old-results.ts';
import { partial } from './partial.ts';
import { unaffected } from './unaffected.ts';

/** Part C: the course's two challenge exercises. */
export const partC = definePart<Cluster>({
  id: 'C',
  title: 'Deletion and availability during changes',
  tests: [
    deletion,
    lateAcknowledgement,
    lostDeletion,
    oldResults,
    unaffected,
    partial,
    deadHeir,
    noPause,
    laterMoves,
    idleCalls,
    waitingCalls,
    ...scaleWorlds.C,
    quietWorlds.C,
  ],
});
