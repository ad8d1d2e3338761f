import { definePart } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { quietWorlds } from '../quiet/tests.ts';
import { scaleWorlds } from '../scale/tests.ts';
import { clockWorlds, movingWorlds, questionWorlds } from '../worlds/tests.ts';
import { deposedOwner } from './deposed-owner.ts';
import { earlierOwners } from './earlier-owners.ts';
import { emptyValues } from './empty-values.ts';
import { firstGet } from './first-get.ts';
import { formerOwner } from './former-owner.ts';
import { independentOperations } from './independent-operations.ts';
import { interleavedRetries } from './interleaved-retries.ts';
import { joinLeave } from './join-leave.ts';
import { laggingServer } from './lagging-server.ts';
import { lateConfiguration } from './late-configuration.ts';
import { lateCopies } from './late-copies.ts';
import { lostReplies } from './lost-replies.ts';
import { manyGroups } from './many-groups.ts';
import { missedChanges } from './missed-changes.ts';
import { missedHandover } from './missed-handover.ts';
import { oneClient } from './one-client.ts';
import { oneGroup } from './one-group.ts';
import { powerFailures } from './power-failures.ts';
import { quickReturn } from './quick-return.ts';
import { rejectedCopy } from './rejected-copy.ts';
import { rejection } from './rejection.ts';
import { retries } from './retries.ts';
import { retriesInBothGroups } from './retries-in-both-groups.ts';
import { snapshots } from './snapshots.ts';
import { staticShards } from './static.ts';
import { thereAndBack } from './there-and-back.ts';
import { unassignedRestart } from './unassigned-restart.ts';
import { unassigned } from './unassigned.ts';
import { unreliableStorm } from './unreliable.ts';

/** Part B: moving shards. */
export const partB = definePart<Cluster>({
  id: 'B',
  title: 'Moving shards',
  tests: [
    firstGet,
    oneGroup,
    lostReplies,
    staticShards,
    joinLeave,
    snapshots,
    missedChanges,
    missedHandover,
    lateConfiguration,
    laggingServer,
    rejection,
    independentOperations,
    manyGroups,
    unassigned,
    unassignedRestart,
    formerOwner,
    earlierOwners,
    deposedOwner,
    thereAndBack,
    quickReturn,
    lateCopies,
    emptyValues,
    retries,
    retriesInBothGroups,
    interleavedRetries,
    rejectedCopy,
    oneClient,
    unreliableStorm,
    powerFailures,
    movingWorlds,
    clockWorlds,
    ...scaleWorlds.B,
    questionWorlds.retry,
    questionWorlds.unassigned,
    quietWorlds.B,
  ],
});
