import { definePart } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { quietWorlds } from '../scale/quiet.ts';
import { failoverAtScale } from '../scale/tests.ts';
import { questionWorlds } from '../worlds/tests.ts';
import { clock, timer } from './clock-and-timer.ts';
import { disk, readsPending } from './disk-requests.ts';
import { failover, lagging } from './failover.ts';
import { halt } from './halt.ts';
import { alone, heldOutputs, lostClaim, nothingInFlight } from './held-outputs.ts';
import { diskOutage, longOutage } from './long-outage.ts';
import { failedSend, firstPacket, inDoubt, lateSend } from './packets-in-doubt.ts';
import { pause, split, unreachable } from './split-brain.ts';
import { zeros } from './zeros.ts';
import { slowReplay } from './slow-replay.ts';

export const partC = definePart<Cluster>({
  id: 'C',
  title: 'Failover',
  tests: [
    failover,
    inDoubt,
    lagging,
    split,
    unreachable,
    disk,
    clock,
    timer,
    pause,
    readsPending,
    zeros,
    firstPacket,
    longOutage,
    halt,
    heldOutputs,
    failedSend,
    lateSend,
    alone,
    diskOutage,
    slowReplay,
    failoverAtScale,
    nothingInFlight,
    lostClaim,
    questionWorlds.survivor,
    quietWorlds.C,
  ],
});
