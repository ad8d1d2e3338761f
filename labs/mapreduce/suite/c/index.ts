import { definePart } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { quietWorlds } from '../quiet/tests.ts';
import { scaleJobs } from '../scale/tests.ts';
import { singleFaultWorlds } from '../worlds/single-faults.ts';
import { randomJobs, refinedWorlds } from '../worlds/tests.ts';
import { backups, stuckAlone, stuckRecord } from './backup-tasks.ts';
import {
  badRecords,
  everyFailure,
  failedAttempts,
  failedJob,
  manyBadRecords,
} from './bad-records-and-failures.ts';
import { combiner } from './combiner.ts';
import { counters, progressReport } from './counters-and-progress.ts';
import { partitionAndOrder } from './partition-and-order.ts';

export const partC = definePart<Cluster>({
  id: 'C',
  title: "The paper's refinements",
  tests: [
    backups,
    stuckRecord,
    combiner,
    partitionAndOrder,
    badRecords,
    failedJob,
    counters,
    progressReport,
    failedAttempts,
    randomJobs,
    scaleJobs,
    refinedWorlds,
    singleFaultWorlds,
    stuckAlone,
    everyFailure,
    manyBadRecords,
    quietWorlds.straggler,
    quietWorlds.C,
  ],
});
