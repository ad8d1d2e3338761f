import { definePart } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { quietWorlds } from '../quiet/tests.ts';
import { questionWorlds } from '../worlds/tests.ts';
import { crash, leftovers, silentReducer, silentWorker } from './crash.ts';
import { earlyExit } from './early-exit.ts';
import { emptyPartitions } from './empty-partitions.ts';
import { jobCount } from './job-count.ts';
import { littleMemory, manyOutputs, manySplits, reportedCounters, taskStates } from './one-worker.ts';
import { mapParallelism, reduceParallelism } from './parallelism.ts';
import { splitAtLineEnd, splits } from './splits.ts';
import { indexer, wordCount } from './word-count-and-indexer.ts';

export const partA = definePart<Cluster>({
  id: 'A',
  title: 'Running a job',
  tests: [
    wordCount,
    indexer,
    mapParallelism,
    reduceParallelism,
    jobCount,
    earlyExit,
    crash,
    splits,
    splitAtLineEnd,
    emptyPartitions,
    manySplits,
    manyOutputs,
    reportedCounters,
    taskStates,
    littleMemory,
    silentWorker,
    leftovers,
    silentReducer,
    questionWorlds.restart,
    questionWorlds.silence,
    quietWorlds.takeover,
    quietWorlds.A,
  ],
});
