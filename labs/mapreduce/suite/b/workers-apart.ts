import { labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import type { Input } from '../../src/sequential.ts';
import { drawInputs } from '../../src/text.ts';
import { LONG_APART_MS, PER_FAILURE_MS, SLACK_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { drawCut } from '../shared/plans.ts';
import type { Cut } from '../shared/plans.ts';

export const workersApart = defineTest<Cluster, Cut>({
  id: 'mapreduce/B/workers-apart',
  title: 'A worker reaches the coordinator but not the other workers',
  about:
    'After the map phase, the other workers can no longer reach one worker, although the coordinator ' +
    "still can. Reduce workers must report that they can't fetch its output, and its map tasks must run " +
    'again elsewhere (paper §3.3: reduce workers are notified of re-execution).',
  points: 1,
  servers: 3,
  network: reliable,
  situations: { 'map output was out of reach when it was needed': 'always' },
  avoidable: true,
  plan: drawCut,
  async run(cluster, { inputs, place }) {
    const { mapMs, reduceMs, mapTasks } = cluster.post({
      app: 'word-count',
      inputs,
      recordMs: 10,
      keyMs: 20,
      job: { backupTasks: false },
    });
    await cluster.mapsDone(mapTasks);
    const victim = cluster.worker(place);
    for (const other of cluster.workers) {
      if (other === victim) continue;
      cluster.network.block(other, victim);
      cluster.network.block(victim, other);
    }
    if (!cluster.isOver) cluster.reached('map output was out of reach when it was needed');
    await cluster.finish(3 * (mapMs + reduceMs) + LONG_APART_MS);
    cluster.network.heal();
    await cluster.succeed(SLACK_MS);
  },
});

/** How long workers can't reach each other, in ms. This is much shorter than the worker timeout. */
const BREAK_MS = 150;

export const shortBreak = defineTest<Cluster, Input[]>({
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

export const longApart = defineTest<Cluster, number>({
  id: 'mapreduce/B/long-apart',
  title: 'A worker is cut off during a long job',
  about:
    'One of three workers reaches only the coordinator, and the map tasks take many worker timeouts in all. ' +
    'If that worker keeps getting tasks, its failed fetches keep the job from finishing.',
  points: 1,
  servers: 3,
  network: reliable,
  situations: { 'the job was done': 'always' },
  plan: (draw) => draw.integer(0, 2),
  async run(cluster, place) {
    const victim = cluster.worker(place);
    for (const other of cluster.workers.filter((node) => node !== victim)) {
      cluster.network.block(other, victim);
      cluster.network.block(victim, other);
    }
    const inputs = Array.from({ length: 9 }, (_, i) => ({ path: `in/${i}`, text: `${i} a b c d e f g h\n` }));
    const job = { reduceTasks: 4, backupTasks: false };
    const { mapMs } = cluster.post({ app: 'word-count', inputs, recordMs: 3_000, job });
    await cluster.succeedEventually(2 * mapMs + LONG_APART_MS);
    cluster.reached('the job was done');
  },
});
