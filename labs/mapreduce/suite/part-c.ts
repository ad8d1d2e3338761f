import { definePart, defineTest, formatMs } from '@lockstep/test-harness/suite';
import type { Draw } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { PER_FAILURE_MS, SLACK_MS } from '../src/numbers.ts';
import type { Input } from '../src/sequential.ts';
import { drawInputs } from '../src/text.ts';
import { say } from '../src/words.ts';
import { drawnJobs } from './any-job.ts';
import { checkFailure } from './costs.ts';
import { reliable, unreliable } from './networks.ts';
import { corners } from './part-c-corners.ts';
import { speed } from './part-c-speed.ts';
import { scaleJobs } from './scale-jobs.ts';

const order = defineTest<Cluster, Input[]>({
  id: 'mapreduce/C/partition-and-order',
  title: 'Custom partitions and key order',
  about:
    'The application partitions keys by their first letter and sorts the longest words first. Workers ' +
    'must follow both rules, not only when they write a sorted run but also when they merge runs (paper ' +
    '§4.1, §4.2).',
  points: 3,
  servers: 3,
  network: reliable,
  situations: { 'the job was done': 'always' },
  plan: (draw) => drawInputs(draw, { files: 4, lines: 40, vocabulary: 80 }),
  async run(cluster, inputs) {
    cluster.post({ app: 'ordered', inputs, memoryBytes: 4_096, job: { reduceTasks: 5 } });
    await cluster.succeed(30_000);
    cluster.reached('the job was done');
  },
});

interface Poison {
  readonly inputs: Input[];
  readonly records: number;
}

function drawPoison(draw: Draw): Poison {
  const inputs = drawInputs(draw, { files: 4, lines: 20 });
  const records = draw.integer(1, 4);
  const bad = draw.sample([...inputs.keys()], Math.min(records, inputs.length));
  return {
    records: bad.length,
    inputs: inputs.map(({ path, text }, file) => {
      const lines = text.split('\n');
      if (bad.includes(file)) lines[draw.integer(1, 18)] = `9${file} poison and more`;
      lines[0] = `${file} some venom here`;
      return { path, text: lines.join('\n') };
    }),
  };
}

const isBad = (record: string): boolean => record.includes('poison') || record === 'venom';

const badRecords = defineTest<Cluster, Poison>({
  id: 'mapreduce/C/bad-records',
  title: 'Skipping bad records',
  about:
    'Map always throws on some records, and reduce always throws on one key. Each bad record or key must ' +
    'be skipped after two failures, and nothing else may be skipped. The job must finish and report the ' +
    'number of skipped items (paper §4.6).',
  points: 3,
  servers: 3,
  network: reliable,
  situations: { 'bad records were skipped': 'always' },
  plan: drawPoison,
  async run(cluster, { inputs, records }) {
    const { mapMs } = cluster.post({
      app: 'poisoned',
      inputs,
      isBad,
      recordMs: 1,
      job: { skipBadRecords: true },
    });
    await cluster.succeed(4 * mapMs + SLACK_MS + 10_000);
    const skipped = cluster.progress?.skipped ?? 0;
    cluster.world.bound('records and keys skipped', skipped, { atLeast: records + 1, atMost: records + 1 });
    for (const [record, calls] of cluster.watch.mapped) {
      const events = record.includes('poison') ? cluster.watch.firstCalls(record) : [];
      const [first] = events;
      if (first === undefined) continue;
      const why = say('bad record', {
        node: first.node,
        record: record.slice(record.indexOf(' ') + 1),
        at: formatMs(first.atMs),
      });
      cluster.world.bound('calls on a bad record', calls, { atLeast: 2, atMost: 2, why, events });
    }
    cluster.world.bound('calls on a bad key', cluster.watch.reduced.get('venom') ?? 0, {
      atLeast: 2,
      atMost: 2,
    });
    cluster.reached('bad records were skipped');
  },
});

const failedJob = defineTest<Cluster, Poison>({
  id: 'mapreduce/C/failed-job',
  title: 'A job that fails',
  about:
    'The application throws on a record, and skipping is turned off. After a task has failed four times, ' +
    'the job fails. The coordinator must report the failure and its cause, and the workers must exit.',
  points: 2,
  servers: 3,
  network: reliable,
  situations: { 'the job failed': 'always' },
  plan: drawPoison,
  async run(cluster, { inputs }) {
    cluster.post({ app: 'poisoned', inputs, isBad, recordMs: 1 });
    await checkFailure(cluster, 20_000);
    cluster.reached('the job failed');
  },
});

const counters = defineTest<Cluster, { inputs: Input[]; places: number[] }>({
  id: 'mapreduce/C/counters',
  title: 'Counters count each task once',
  about:
    'Workers crash and lose their disks, tasks run again, and messages are lost. The counters must still ' +
    'match a sequential run (paper §4.9: duplicate executions are eliminated).',
  points: 3,
  servers: 4,
  network: unreliable,
  situations: { 'a map task was executed twice': 'always' },
  avoidable: true,
  plan: (draw) => ({
    inputs: drawInputs(draw, { files: 5, lines: 20 }),
    places: draw.sample([0, 1, 2, 3], 3),
  }),
  async run(cluster, { inputs, places }) {
    const { mapMs, reduceMs, mapTasks } = cluster.post({
      app: 'word-count',
      inputs,
      recordMs: 15,
      keyMs: 30,
    });
    await cluster.mapsDone(Math.floor(mapTasks / 2));
    for (const place of places) {
      cluster.crash(cluster.worker(place), 'lost');
      await cluster.sleep(100);
      cluster.restart(cluster.worker(place));
      await cluster.sleep(300);
    }
    await cluster.succeed(2 * (mapMs + reduceMs) + SLACK_MS + 4 * PER_FAILURE_MS);
    if ([...cluster.watch.mapped.values()].some((calls) => calls > 1)) {
      cluster.reached('a map task was executed twice');
    }
  },
});

const progressReport = defineTest<Cluster, Input[]>({
  id: 'mapreduce/C/progress',
  title: 'The coordinator reports progress',
  about:
    'While the job runs, the coordinator must report how many tasks exist, are running and are done. It ' +
    'must also report the input bytes processed and the number of live workers. A crashed worker must ' +
    'drop out of that count (paper §4.8, status information).',
  points: 2,
  servers: 4,
  network: reliable,
  situations: { 'progress was seen in the middle of both phases': 'always' },
  plan: (draw) => drawInputs(draw, { files: 6, lines: 24 }),
  async run(cluster, inputs) {
    const expected = cluster.post({ app: 'word-count', inputs, recordMs: 10, keyMs: 60 });
    await cluster.mapsDone(3);
    const middle = cluster.progress;
    const { bound } = cluster.world;
    bound('map tasks', middle?.map.total ?? 0, { atLeast: expected.mapTasks, atMost: expected.mapTasks });
    // Four tasks started together and three are done. At least one is still running.
    const left = expected.mapTasks - (middle?.map.done ?? 0);
    bound('map tasks that run', middle?.map.running ?? 0, { atLeast: 1, atMost: left });
    bound('input bytes', middle?.inputBytes.total ?? 0, {
      atLeast: expected.inputBytes,
      atMost: expected.inputBytes,
    });
    bound('input bytes done', middle?.inputBytes.done ?? 0, { atLeast: 1, atMost: expected.inputBytes - 1 });
    bound('workers', middle?.workers ?? 0, { atLeast: 4, atMost: 4 });
    await cluster.committed(1);
    if (middle?.state === 'running' && !cluster.isOver) {
      cluster.reached('progress was seen in the middle of both phases');
    }
    cluster.crash(cluster.worker(0));
    await cluster.succeed(expected.mapMs + expected.reduceMs + SLACK_MS + PER_FAILURE_MS);
    const { progress } = cluster;
    bound('input bytes done in the end', progress?.inputBytes.done ?? 0, {
      atLeast: expected.inputBytes,
      atMost: expected.inputBytes,
    });
    await cluster.sleep(PER_FAILURE_MS);
    bound('workers after a crash', cluster.progress?.workers ?? 0, { atMost: 3 });
  },
});

export const partC = definePart<Cluster>({
  id: 'C',
  title: "The paper's refinements",
  tests: [
    ...speed,
    order,
    badRecords,
    failedJob,
    counters,
    progressReport,
    ...corners,
    ...drawnJobs,
    scaleJobs,
  ],
});
