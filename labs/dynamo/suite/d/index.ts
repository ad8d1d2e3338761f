import { definePart } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { scaleWorlds } from '../scale/tests.ts';
import {
  crashWorlds,
  earlyQuietWorlds,
  lifeWorlds,
  mergeWorlds,
  questionWorlds,
  quietWorlds,
  storms,
} from '../worlds/tests.ts';
import { anyServer } from './any-server.ts';
import { assignments } from './assignments.ts';
import { counter, counterSize } from './counter.ts';
import { leavingServers } from './leaving-servers.ts';
import { set } from './set.ts';

/** Part D. */
export const partD = definePart<Cluster>({
  id: 'D',
  title: 'Data that merges automatically',
  tests: [
    counter,
    counterSize,
    set,
    assignments,
    ...anyServer,
    leavingServers,
    storms.D,
    crashWorlds.D,
    lifeWorlds.D,
    mergeWorlds.D,
    scaleWorlds.D,
    quietWorlds.D,
    earlyQuietWorlds.set,
    questionWorlds.counter,
  ],
});
