import { compose } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { scaleTimeLimit } from '../../src/numbers.ts';
import { SLACK_MS, SLOW_PIECE_CALLS, SLOW_TASK_CALLS } from '../shared/limits.ts';
import { distances, reliable } from '../shared/networks.ts';

/** Both round trips outlast a call's default timeout, and take less than a quarter of the worker timeout. */
const REQUEST_MS = 1_400;
const FETCH_MS = 2_400;
const TIMEOUT_MS = 10_000;

/** The number of workers, of map tasks and of reduce tasks. */
const TASKS = 2;

/** One worker is still busy when the other asks, so each of them gets a map task. */
const RECORD_MS = 1_000;

const SLOW_CALLS = SLOW_TASK_CALLS * 2 * TASKS + SLOW_PIECE_CALLS * TASKS * TASKS;
const JOB_MS = TASKS * RECORD_MS + SLOW_CALLS * FETCH_MS + scaleTimeLimit(SLACK_MS, TIMEOUT_MS);

export const slowLinks = defineTest<Cluster>({
  id: 'mapreduce/B/slow-links',
  title: 'Every call takes more than a second',
  about:
    'A round trip to the coordinator takes 1.4 s, and one between workers 2.4 s. The worker timeout is 10 s, ' +
    'so neither is a failure. A call with the default timeout of one second never gets its reply.',
  points: 1,
  servers: TASKS,
  network: () => compose(reliable(), distances(REQUEST_MS / 2, FETCH_MS / 2)),
  situations: { 'the job was done': 'always' },
  timeLimitMs: 2 * JOB_MS,
  async run(cluster) {
    const inputs = Array.from({ length: TASKS }, (_, i) => ({ path: `in/${i}`, text: `${i} a b c d\n` }));
    const job = { reduceTasks: TASKS, workerTimeoutMs: TIMEOUT_MS, backupTasks: false };
    cluster.post({ app: 'word-count', inputs, recordMs: RECORD_MS, job });
    await cluster.succeedEventually(JOB_MS);
    cluster.reached('the job was done');
  },
});
