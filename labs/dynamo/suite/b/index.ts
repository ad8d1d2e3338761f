import { definePart } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { backlogWorlds, scaleWorlds, singleServer } from '../scale/tests.ts';
import { crashWorlds, lifeWorlds, questionWorlds, quietWorlds, storms } from '../worlds/tests.ts';
import { cleanup } from './cleanup.ts';
import { comparedIsDurable, costOfADifference, costOfARestart } from './cost-of-a-difference.ts';
import { interruptions } from './interruptions.ts';
import { removals } from './removals.ts';

/** Part B. */
export const partB = definePart<Cluster>({
  id: 'B',
  title: 'Replicas converge',
  tests: [
    costOfADifference,
    costOfARestart,
    comparedIsDurable,
    removals.twice,
    ...cleanup,
    removals.late,
    removals.lateSync,
    removals.fastClocks,
    removals.restartedWhileAway,
    removals.lateAfterOutage,
    ...interruptions,
    storms.B,
    crashWorlds.B,
    lifeWorlds.B,
    scaleWorlds.B,
    singleServer,
    backlogWorlds.B,
    quietWorlds.B,
    questionWorlds.tombstone,
  ],
});
