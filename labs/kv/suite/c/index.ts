import { definePart } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { quietWorlds } from '../quiet/tests.ts';
import { scaleWorlds } from '../scale/tests.ts';
import { singleFaultWorlds } from '../worlds/single-faults.ts';
import { compactedWorlds, transitionWorlds } from '../worlds/tests.ts';
import { forgottenClients } from './forgotten-clients.ts';
import { laggingServer } from './lagging-server.ts';
import { lateCopies } from './late-copies.ts';
import { recovery } from './recovery.ts';
import { sessions } from './sessions.ts';
import { sizeAndSpeed } from './size-and-speed.ts';
import { snapshotCounts } from './snapshot-count.ts';
import { snapshotValues } from './snapshot-values.ts';

/** Part C: the store on Raft, with a bounded log. */
export const partC = definePart<Cluster>({
  id: 'C',
  title: 'Snapshots',
  tests: [
    laggingServer,
    ...sizeAndSpeed,
    ...snapshotCounts,
    recovery.recover,
    recovery.lossy,
    recovery.lossyRecover,
    recovery.everything,
    sessions,
    lateCopies,
    ...forgottenClients,
    snapshotValues,
    compactedWorlds,
    scaleWorlds.C,
    transitionWorlds,
    singleFaultWorlds,
    quietWorlds.C,
  ],
});
