import { definePart } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { quietWorlds } from '../quiet/tests.ts';
import { apartWorlds, scaleWorlds } from '../scale/tests.ts';
import { orderWorlds } from '../worlds/any-order.ts';
import { eventWorlds, questionWorlds, transitionWorlds, worlds } from '../worlds/tests.ts';
import { allCrash, coordinatorRestart, slowStart } from './coordinator-restarts.ts';
import { diskErrors } from './disk-errors.ts';
import { lostAfterCommit, lostAfterFetch, lostDisk, lostEarly } from './lost-disk.ts';
import { oneExecution, redoneWhileRead } from './nondeterministic-maps.ts';
import { hungToTheEnd, returning } from './returning-workers.ts';
import { slowLinks } from './slow-links.ts';
import {
  duplicates,
  everythingTwice,
  lateDuplicates,
  lossy,
  newBoot,
  oldQuestions,
} from './unreliable-network.ts';
import { longApart, shortBreak, workersApart } from './workers-apart.ts';

export const partB = definePart<Cluster>({
  id: 'B',
  title: 'Machine failures',
  tests: [
    lostDisk,
    lostAfterFetch,
    hungToTheEnd,
    lossy,
    duplicates,
    everythingTwice,
    returning,
    workersApart,
    coordinatorRestart,
    oneExecution,
    shortBreak,
    allCrash,
    slowStart,
    redoneWhileRead,
    oldQuestions,
    worlds,
    scaleWorlds,
    eventWorlds,
    transitionWorlds,
    orderWorlds,
    apartWorlds,
    lostEarly,
    longApart,
    diskErrors,
    lostAfterCommit,
    lateDuplicates,
    newBoot,
    slowLinks,
    questionWorlds.duplicate,
    questionWorlds.fetch,
    questionWorlds.loss,
    quietWorlds.B,
  ],
});
