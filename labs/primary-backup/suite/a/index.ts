import { definePart } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { quietWorlds } from '../scale/quiet.ts';
import { questionWorlds } from '../worlds/tests.ts';
import { busyDisk, busyGuest, idle, timer } from './one-server.ts';
import { disk, inputs, interrupts, lateInterrupt, logSent, replay } from './replay.ts';
import { lostCall, reordered, unreliable } from './unreliable-channel.ts';

export const partA = definePart<Cluster>({
  id: 'A',
  title: 'Deterministic replay',
  tests: [
    busyGuest,
    busyDisk,
    timer,
    logSent,
    inputs,
    replay,
    disk,
    interrupts,
    unreliable,
    reordered,
    idle,
    lostCall,
    lateInterrupt,
    questionWorlds.replay,
    quietWorlds.A,
  ],
});
