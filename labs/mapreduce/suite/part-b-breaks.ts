import { labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { PER_FAILURE_MS, SLACK_MS } from '../src/numbers.ts';
import type { Input } from '../src/sequential.ts';
import { drawInputs } from '../src/text.ts';
import { reliable } from './networks.ts';

const goneForGood = defineTest<Cluster, Input[]>({
  id: 'mapreduce/B/gone-for-good',
  title: 'Workers that never come back',
  about:
    'One worker crashes during a map task and another during a reduce task, and neither restarts. Backup ' +
    'tasks are turned off. The coordinator must notice the silence and reassign their tasks (paper §3.3).',
  points: 1,
  replacedBy: 'mapreduce/B/scale-worlds',
  servers: 4,
  network: reliable,
  situations: {
    'a worker was lost inside of map': 'always',
    'a worker was lost inside of reduce': 'always',
  },
  plan: (draw) => drawInputs(draw, { files: 5, lines: 24 }),
  async run(cluster, inputs) {
    const { mapMs, reduceMs } = cluster.post({
      app: 'word-count',
      inputs,
      recordMs: 20,
      keyMs: 50,
      job: { backupTasks: false },
    });
    for (const phase of ['mapping', 'reducing'] as const) {
      const busy = cluster.watch[phase];
      await cluster.when(`a worker that is ${phase}`, () => busy.size > 0);
      const [node] = busy;
      if (node === undefined) return;
      cluster.reached(`a worker was lost inside of ${phase === 'mapping' ? 'map' : 'reduce'}`);
      cluster.crash(node);
    }
    await cluster.succeed(2 * (mapMs + reduceMs) + SLACK_MS + 2 * PER_FAILURE_MS);
  },
});

/** How long workers can't reach each other, in ms. This is much shorter than the worker timeout. */
const BREAK_MS = 150;

const shortBreak = defineTest<Cluster, Input[]>({
  id: 'mapreduce/B/short-break',
  title: 'A brief partition between workers',
  about:
    "When the last map task finishes, workers can't reach each other for 150 ms. They must retry their " +
    "fetches: one failed fetch doesn't mean that the map output is lost.",
  points: 1,
  servers: 3,
  network: () => labrpc(),
  situations: { 'map output was out of reach for a moment': 'always' },
  avoidable: true,
  plan: (draw) => drawInputs(draw, { files: 6, lines: 24 }),
  async run(cluster, inputs) {
    const { mapMs, reduceMs, mapTasks, records } = cluster.post({
      app: 'word-count',
      inputs,
      recordMs: 10,
      keyMs: 20,
      job: { backupTasks: false },
    });
    const { workers, network } = cluster;
    await cluster.mapsDone(mapTasks - 1);
    for (const from of workers) for (const to of workers) if (from !== to) network.block(from, to);
    await cluster.mapsDone(mapTasks);
    if (!cluster.isOver) cluster.reached('map output was out of reach for a moment');
    await cluster.sleep(BREAK_MS);
    network.heal();
    await cluster.succeed(mapMs + reduceMs + SLACK_MS + PER_FAILURE_MS);
    cluster.boundMapCalls(records, 1.1);
  },
});

export const breaks = [goneForGood, shortBreak];
