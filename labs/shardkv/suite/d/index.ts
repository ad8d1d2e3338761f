import { definePart } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { quietWorlds } from '../quiet/tests.ts';
import { scaleWorlds } from '../scale/tests.ts';
import { minorityWorlds } from '../worlds/minority.ts';
import { singleFaultWorlds } from '../worlds/single-faults.ts';
import { longWorlds } from '../worlds/tests.ts';
import { administratorCutOff } from './administrator-cut-off.ts';
import { cutOffHeir } from './cut-off-heir.ts';
import { lateAdministrators } from './late-administrators.ts';
import { secondLeadership } from './leads-again.ts';
import { lonelyLeader } from './lonely-leader.ts';
import { noController } from './no-controller.ts';

/** Part D: failures of the servers that drive a change. */
export const partD = definePart<Cluster>({
  id: 'D',
  title: 'Failures during changes',
  tests: [
    cutOffHeir,
    lonelyLeader,
    secondLeadership,
    noController,
    administratorCutOff,
    lateAdministrators,
    longWorlds,
    singleFaultWorlds.D,
    ...scaleWorlds.D,
    minorityWorlds,
    quietWorlds.D,
  ],
});
