import { definePart } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { quietWorlds } from '../quiet/tests.ts';
import { scaleWorlds } from '../scale/tests.ts';
import { singleServerWorlds, questionWorlds } from '../worlds/tests.ts';
import { edgeCases } from './edge-cases.ts';
import { exactlyOnce } from './exactly-once.ts';
import { lateLockWrites } from './late-lock-writes.ts';
import { locks } from './locks.ts';
import { lostMessages } from './lost-messages.ts';
import { savedState } from './saved-state.ts';
import { onSlowLinks } from './slow-links.ts';

/** Part A: a single server, and a lock built on top of it. */
export const partA = definePart<Cluster>({
  id: 'A',
  title: 'One server, exactly once',
  tests: [
    exactlyOnce.basic,
    ...lostMessages,
    exactlyOnce.lossy,
    exactlyOnce.oneKey,
    exactlyOnce.duplicates,
    ...edgeCases,
    ...onSlowLinks,
    ...savedState,
    ...locks,
    lateLockWrites,
    singleServerWorlds,
    scaleWorlds.A,
    quietWorlds.A,
    questionWorlds.session,
  ],
});
