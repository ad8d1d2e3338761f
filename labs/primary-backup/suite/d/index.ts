import { definePart } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { quietWorlds } from '../scale/quiet.ts';
import { copyWorlds, diskAtScale, redundancyAtScale, spareWorlds, transitions } from '../scale/tests.ts';
import { clockWorlds, worlds } from '../worlds/tests.ts';
import { inherited, newLag, sentWhileCopied, serving, stalledCopy, wholeState } from './copying.ts';
import { lateAnswers, oldLog } from './old-messages.ts';
import { ghost, liveAgain } from './old-primaries.ts';
import { noSpare, oneSpare } from './one-spare.ts';
import { copy, rebooted, replacement, search } from './replacement.ts';
import { justCopied, last, unheard } from './who-may-take-over.ts';
import { brokenCopy, busyCopy, lateCopy, pausedCopy, slowCopy } from './disturbed-copies.ts';
import { droppedBackup, oldCount, oldDevices, oldRequests, oldResults } from './leftovers.ts';

export const partD = definePart<Cluster>({
  id: 'D',
  title: 'Restoring redundancy',
  tests: [
    search,
    copy,
    replacement,
    rebooted,
    serving,
    ghost,
    justCopied,
    unheard,
    wholeState,
    oldLog,
    last,
    lateAnswers,
    liveAgain,
    sentWhileCopied,
    oneSpare,
    noSpare,
    stalledCopy,
    slowCopy,
    busyCopy,
    brokenCopy,
    lateCopy,
    pausedCopy,
    inherited,
    newLag,
    droppedBackup,
    oldDevices,
    oldResults,
    oldRequests,
    oldCount,
    worlds,
    redundancyAtScale,
    diskAtScale,
    transitions,
    copyWorlds,
    spareWorlds,
    clockWorlds,
    quietWorlds.D,
  ],
});
