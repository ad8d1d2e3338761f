import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import type { Input } from '../../src/sequential.ts';
import { drawInputs } from '../../src/text.ts';
import { PER_FAILURE_MS, SLACK_MS } from '../shared/limits.ts';
import { reliable, unreliable } from '../shared/networks.ts';

export const counters = defineTest<Cluster, { inputs: Input[]; places: number[] }>({
  id: 'mapreduce/C/counters',
  title: 'Counters count each task once',
  about:
    'Workers crash and lose their disks, tasks run again, and messages are lost. The counters must still ' +
    'match a sequential run (paper §4.9: duplicate executions are eliminated).',
  points: 2,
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
    if (cluster.watch.mapped.values().some((calls) => calls > 1)) {
      cluster.reached('a map task was executed twice');
    }
  },
});

export const progressReport = defineTest<Cluster, Input[]>({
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
    bound('running map tasks', middle?.map.running ?? 0, { atLeast: 1, atMost: left });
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
    bound('input bytes done after the job', progress?.inputBytes.done ?? 0, {
      atLeast: expected.inputBytes,
      atMost: expected.inputBytes,
    });
    await cluster.sleep(PER_FAILURE_MS);
    bound('workers after a crash', cluster.progress?.workers ?? 0, { atMost: 3 });
  },
});
