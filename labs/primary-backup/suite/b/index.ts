import { definePart } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { quietWorlds } from '../scale/quiet.ts';
import { questionWorlds } from '../worlds/tests.ts';
import { burst } from './burst.ts';
import { busyAfterOutput } from './busy-after-output.ts';
import { claim } from './claim.ts';
import { delay, quiet } from './delay-and-quiet.ts';
import { lag, lostProgress } from './lag.ts';
import { heldWrites, manyHeld, outputRule, ownEntry, slowAnswers, unheard, writes } from './output-rule.ts';
import { earlierEntryLost, growingLog } from './release.ts';
import { slowDisk } from './slow-disk.ts';
import { gap, lateLog, lostEntry } from './end-of-log.ts';

export const partB = definePart<Cluster>({
  id: 'B',
  title: 'The Output Rule',
  tests: [
    outputRule,
    unheard,
    writes,
    slowDisk,
    ownEntry,
    delay,
    lag,
    quiet,
    slowAnswers,
    burst,
    heldWrites,
    busyAfterOutput,
    claim,
    lostEntry,
    gap,
    lateLog,
    growingLog,
    earlierEntryLost,
    lostProgress,
    manyHeld,
    questionWorlds.lag,
    questionWorlds.output,
    questionWorlds.takeover,
    quietWorlds.B,
  ],
});
