import { compose, duplication, labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import type { Input } from '../../src/sequential.ts';
import { drawInputs } from '../../src/text.ts';
import { LOSSY_JOBS, LOSSY_MAP_CALLS, PER_FAILURE_MS, SLACK_MS } from '../shared/limits.ts';
import { comingAgain, duplicating, unreliable } from '../shared/networks.ts';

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
    cluster.world.bound('map calls for each record', sum / jobs, { atMost: LOSSY_MAP_CALLS });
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
  points: 2,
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
  network: () => comingAgain(AGAIN_MS),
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
