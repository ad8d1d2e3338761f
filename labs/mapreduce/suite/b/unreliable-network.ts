import type { NodeId } from '@lockstep/api';
import { compose, duplication, labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import type { Input } from '../../src/sequential.ts';
import { drawInputs } from '../../src/text.ts';
import type { Watch } from '../../src/watch.ts';
import { untilTask } from '../../src/until-task.ts';
import { broken, say } from '../../src/words.ts';
import {
  LOSSY_JOBS,
  LOSSY_MAP_CALLS,
  PER_FAILURE_MS,
  SLACK_MS,
  WORKER_TIMEOUT_MS,
} from '../shared/limits.ts';
import { duplicatingAfter, duplicating, reliable, unreliable } from '../shared/networks.ts';
import { openCallsOf } from '../shared/open-calls.ts';

export const lossy = defineTest<Cluster, Input[]>({
  id: 'mapreduce/B/unreliable',
  title: 'Lost messages',
  about:
    'The network drops 10% of requests and replies. Lost task assignments must not be forgotten, and ' +
    'reports and fetches must be retried. The coordinator must not declare a worker dead because of one ' +
    'lost message.',
  points: 2,
  servers: 3,
  network: unreliable,
  situations: { 'the job was done': 'always' },
  plan: (draw) => drawInputs(draw, { files: 4, lines: 24 }),
  async run(cluster, inputs) {
    let [jobs, sum] = [0, 0];
    // A run of lost messages can make a healthy worker time out, so one unlucky job proves nothing.
    do {
      if (jobs++ > 0) cluster.renew();
      const job = cluster.post({ app: 'word-count', inputs, recordMs: 50, keyMs: 50 });
      await cluster.succeed(job.mapMs + job.reduceMs + SLACK_MS + 6 * PER_FAILURE_MS);
      sum += cluster.watch.mapCalls / job.records;
    } while (sum / jobs > LOSSY_MAP_CALLS && jobs < LOSSY_JOBS);
    cluster.world.bound('map calls per record', sum / jobs, { atMost: LOSSY_MAP_CALLS });
    cluster.reached('the job was done');
  },
});

export const duplicates = defineTest<Cluster, Input[]>({
  id: 'mapreduce/B/duplicates',
  title: 'Duplicated and late calls',
  about:
    'Half of the messages are delivered again up to a second later. A duplicate request for work must ' +
    'not get a second task, and a duplicate report must not mark another task as done. Neither kind of ' +
    'duplicate may reopen a finished task.',
  points: 1,
  servers: 3,
  network: duplicating,
  situations: { 'the job was done': 'always' },
  plan: (draw) => drawInputs(draw, { files: 6, lines: 30 }),
  async run(cluster, inputs) {
    const { mapMs, reduceMs, records } = cluster.post({
      app: 'word-count',
      inputs,
      recordMs: 15,
      keyMs: 30,
      job: { reduceTasks: 6 },
    });
    await cluster.succeed(mapMs + reduceMs + SLACK_MS + PER_FAILURE_MS);
    cluster.boundMapCalls(records, 1.2);
    cluster.reached('the job was done');
  },
});

const COPY_MS = 30;

export const everythingTwice = defineTest<Cluster, Input[]>({
  id: 'mapreduce/B/everything-twice',
  title: 'Every message arrives twice',
  about:
    'Every message is delivered again within 30 ms. By then, the worker has already sent its next ' +
    'request or started a task. The coordinator must assign at most one task per request, and mark only ' +
    'one task as done per report.',
  points: 1,
  servers: 3,
  network: () => compose(labrpc({ longDelays: true }), duplication(1, COPY_MS)),
  situations: { 'the job was done': 'always' },
  plan: (draw) => drawInputs(draw, { files: 8, lines: 12 }),
  async run(cluster, inputs) {
    const { mapMs, reduceMs, records } = cluster.post({
      app: 'word-count',
      inputs,
      recordMs: 10,
      keyMs: 10,
      job: { reduceTasks: 8, backupTasks: false },
    });
    await cluster.succeed(mapMs + reduceMs + SLACK_MS);
    cluster.boundMapCalls(records, 1.1);
    cluster.reached('the job was done');
  },
});

/** Longer than one map task, and shorter than two. */
const AGAIN_MS = 400;

export const oldQuestions = defineTest<Cluster, Input[]>({
  id: 'mapreduce/B/old-questions',
  title: 'Old requests for work arrive again',
  about:
    'Every message is delivered again 400 ms later, when its sender is already on the next task. No ' +
    'worker is waiting for the reply to such a duplicate. The coordinator must not assign a task in ' +
    "response to it, or take away the worker's current task.",
  points: 1,
  servers: 3,
  network: () => duplicatingAfter(AGAIN_MS),
  situations: { 'the job was done': 'always' },
  plan: (draw) =>
    Array.from({ length: 9 }, (_, file) => ({
      path: `in/${file}`,
      text: Array.from(
        { length: 10 },
        (__, i) => `${file * 10 + i} some ${draw.pick(['old', 'new'])} words\n`,
      ).join(''),
    })),
  async run(cluster, inputs) {
    const { mapMs, reduceMs, records } = cluster.post({
      app: 'word-count',
      inputs,
      recordMs: 30,
      job: { splitBytes: 100_000, backupTasks: false },
    });
    await cluster.succeed(mapMs + reduceMs + SLACK_MS);
    cluster.boundMapCalls(records, 1.1);
    cluster.reached('the job was done');
  },
});

/** A worker that repeats this many requests, with a pause after each, misses its deadline. */
const EARLY_TASKS = 50;

export const newBoot = defineTest<Cluster>({
  id: 'mapreduce/B/new-boot',
  title: "A restarted worker's requests aren't duplicates",
  about:
    'The only worker finishes many tasks, and restarts. Its next requests may look like those of its earlier ' +
    'boot, but they are new. It must get a task again.',
  points: 0,
  servers: 1,
  network: reliable,
  situations: { 'a worker restarted after many tasks': 'always' },
  async run(cluster) {
    const { watch } = cluster;
    const inputs = Array.from({ length: EARLY_TASKS + 5 }, (_, i) => ({ path: `in/${i}`, text: `${i}\n` }));
    cluster.post({ app: 'word-count', inputs, recordMs: 10, job: { reduceTasks: 1 } });
    await cluster.when(say('map calls', { count: EARLY_TASKS }), () => watch.mapCalls >= EARLY_TASKS, 10);
    cluster.crash('n1');
    const callsBefore = watch.mapCalls;
    cluster.restart('n1');
    cluster.reached('a worker restarted after many tasks');
    await untilTask(cluster, () => watch.mapCalls > callsBefore, {
      withinMs: PER_FAILURE_MS,
      violation: () =>
        broken('job completion/no task after a restart', { waited: PER_FAILURE_MS }, { kind: 'liveness' }),
    });
  },
});

const RECORD_MS = 100;

/** By then, a worker that crashed at the start has timed out. */
const LATE_MS = 3 * WORKER_TIMEOUT_MS;

/** A task this long outlasts the duplicates, and n3's deadline too. */
const LONG_TASK_MS = LATE_MS + 2 * SLACK_MS;

export const lateDuplicates = defineTest<Cluster>({
  id: 'mapreduce/B/late-duplicates',
  title: 'Late duplicates arrive while a task is idle',
  about:
    "n1 crashes, so its task becomes idle. n2 restarts once, and goes on to a long task. Then n2's earlier " +
    "requests arrive again, from both of its boots. They must neither get the idle task nor take away n2's own. " +
    'n3 starts last, and must get the idle task.',
  points: 1,
  servers: 3,
  network: reliable,
  situations: { 'old requests arrived again': 'always' },
  avoidable: true,
  async run(cluster) {
    const { watch, network } = cluster;
    const untilMapCalls = (count: number): Promise<boolean> =>
      cluster.when(say('map calls', { count }), () => watch.mapCalls >= count, 10);
    const inputs = Array.from({ length: 3 }, (_, i) => ({ path: `in/${i}`, text: `${i} some words\n` }));
    const job = { reduceTasks: 1, backupTasks: false };
    cluster.crash('n2');
    cluster.crash('n3');
    cluster.post({ app: 'word-count', inputs, recordMs: RECORD_MS, job });
    await untilMapCalls(1);
    const tasksOfN1 = cluster.progress?.map.running ?? 0;
    cluster.crash('n1');

    const firstDuplicateMs = cluster.world.now + LATE_MS;
    network.use(duplicatingAfter(LATE_MS));
    cluster.restart('n2');
    await untilMapCalls(2);
    cluster.crash('n2');
    cluster.restart('n2');
    await untilMapCalls(3);
    await cluster.setPace('n2', LONG_TASK_MS / RECORD_MS);
    await untilMapCalls(4);
    const longRecord = currentRecord(watch, 'n2');
    network.use(reliable());
    await cluster.sleep(LATE_MS);

    // A worker may take several tasks at once, or ask for its next one in advance. Then no task has to be idle.
    const callsOfN2 = openCallsOf(watch, 'n2').filter(({ atMs }) => atMs < firstDuplicateMs);
    const tasksLeft = inputs.length - (cluster.progress?.map.done ?? 0);
    if (tasksOfN1 > 1 || callsOfN2.length > 1 || tasksLeft < 2) return finishJob(cluster);
    cluster.reached('old requests arrived again');

    cluster.restart('n3');
    await untilTask(cluster, () => watch.mappers.has('n3'), {
      withinMs: SLACK_MS,
      violation: () => {
        const values = { waited: SLACK_MS, running: cluster.progress?.map.running ?? 0 };
        return broken('job completion/idle task withheld', values, { kind: 'liveness' });
      },
    });
    const extra = currentRecord(watch, 'n3') === longRecord ? 1 : 0;
    const why = say('taken by a duplicate', {});
    cluster.world.bound('repeated map calls', extra, { atMost: 0, why });
  },
});

/** Checks only that the job of {@link lateDuplicates} succeeds. */
async function finishJob(cluster: Cluster): Promise<void> {
  await cluster.setPace('n2', 1);
  cluster.restart('n3');
  await cluster.succeed(LONG_TASK_MS + SLACK_MS + 2 * PER_FAILURE_MS);
}

/** Returns the record of a worker's latest call of map, unless that call has returned. */
function currentRecord(watch: Watch, worker: NodeId): string | undefined {
  const atMs = watch.lastCalls.get(worker)?.atMs;
  return openCallsOf(watch, worker).find((call) => call.atMs === atMs)?.item;
}
