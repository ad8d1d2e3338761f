import { definePart } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { quietWorlds } from '../quiet/tests.ts';
import { scaleWorlds } from '../scale/tests.ts';
import { pairWorlds } from '../worlds/pairs.ts';
import { parkedWorlds, rejectionWorlds } from '../worlds/parked.ts';
import { singleFaultWorlds } from '../worlds/single-faults.ts';
import { questionWorlds, transactionWorlds } from '../worlds/tests.ts';
import { abandoned } from './abandoned.ts';
import { abandonedAndMoved } from './abandoned-and-moved.ts';
import { bank } from './bank.ts';
import { basic } from './basic.ts';
import { begunAlready } from './begun-already.ts';
import { behind } from './behind.ts';
import { clientCrashes } from './client-crashes.ts';
import { copiedVotes } from './copied-votes.ts';
import { crossedKeys } from './crossed-keys.ts';
import { deadGroup } from './dead-group.ts';
import { duplicates } from './duplicates.ts';
import { emptyCoordinator } from './empty-coordinator.ts';
import { independentTransactions } from './independent-transactions.ts';
import { lateBegins } from './late-begins.ts';
import { latePrepares } from './late-prepares.ts';
import { lateVotes } from './late-votes.ts';
import { longWait } from './long-wait.ts';
import { lostReply } from './lost-reply.ts';
import { noController } from './no-controller.ts';
import { noDeadlock } from './no-deadlock.ts';
import { interruptedCleanup } from './interrupted-cleanup.ts';
import { oldTransactions } from './old-transactions.ts';
import { readAllShards } from './read-all-shards.ts';
import { readOneShard } from './read-one-shard.ts';
import { readers } from './readers.ts';
import { silentGroup } from './silent-group.ts';
import { oneKeyReads, singleReads } from './single-reads.ts';
import { stalledReader } from './stalled-reader.ts';
import { twoLeaders } from './two-leaders.ts';
import { unreliableLoad } from './unreliable.ts';

/** Part E: transactions. */
export const partE = definePart<Cluster>({
  id: 'E',
  title: 'Transactions across groups',
  tests: [
    readOneShard,
    readAllShards,
    basic,
    lostReply,
    singleReads,
    oneKeyReads,
    pairWorlds,
    latePrepares,
    twoLeaders,
    lateBegins,
    oldTransactions,
    interruptedCleanup,
    unreliableLoad,
    duplicates,
    bank,
    noDeadlock,
    crossedKeys,
    deadGroup,
    independentTransactions,
    noController,
    readers,
    stalledReader,
    abandoned,
    abandonedAndMoved,
    begunAlready,
    behind,
    copiedVotes,
    lateVotes,
    silentGroup,
    longWait,
    emptyCoordinator,
    clientCrashes,
    parkedWorlds,
    rejectionWorlds,
    transactionWorlds,
    singleFaultWorlds.E,
    ...scaleWorlds.E,
    questionWorlds.recovery,
    quietWorlds.E,
  ],
});
