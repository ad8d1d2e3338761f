import type { NodeId } from '@lockstep/api';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import type { Input } from '../../src/sequential.ts';
import { drawInputs } from '../../src/text.ts';
import { PER_FAILURE_MS, SLACK_MS, WORKER_TIMEOUT_MS } from '../shared/limits.ts';
import { reliable, unreliable } from '../shared/networks.ts';
import type { Victim } from '../shared/plans.ts';
import { drawSwarm, injectFaults } from '../shared/swarm.ts';
import type { Swarm } from '../shared/swarm.ts';

export const oneLeft = defineTest<Cluster, Input[]>({
  id: 'mapreduce/B/one-left',
  title: 'All workers but one are lost',
  about:
    'Starting at the end of the map phase, three of the four machines are lost one by one, along with ' +
    'their disks. The last worker must redo everything that was lost (paper §3.3).',
  points: 2,
  replacedBy: 'mapreduce/B/scale-worlds',
  servers: 4,
  network: reliable,
  situations: { 'three machines were lost': 'always' },
  avoidable: true,
  plan: (draw) => drawInputs(draw, { files: 4, lines: 20 }),
  async run(cluster, inputs) {
    const { mapTasks, mapMs, reduceMs } = cluster.post({
      app: 'combined-word-count',
      inputs,
      recordMs: 5,
      keyMs: 80,
      job: { reduceTasks: 5 },
    });
    await cluster.mapsDone(mapTasks - 1);
    cluster.crash(cluster.worker(0), 'lost');
    await cluster.committed(1);
    cluster.crash(cluster.worker(1), 'lost');
    await cluster.sleep(WORKER_TIMEOUT_MS / 2);
    if (!cluster.isOver) cluster.reached('three machines were lost');
    cluster.crash(cluster.worker(2), 'lost');
    await cluster.succeed(2 * (mapMs + reduceMs) + SLACK_MS + 3 * PER_FAILURE_MS);
  },
});

interface AnyPoint {
  readonly inputs: Input[];
  readonly crashes: readonly {
    readonly place: number;
    readonly waitMs: number;
    readonly effects: number;
    readonly disk: 'kept' | 'lost';
  }[];
}

/** If a worker hasn't made enough sends and writes by this time, we treat it as idle. */
const AT_WORK_MS = 500;

/** Crashes a worker right after `effects` messages and writes. Returns whether the worker made that many in time. */
async function diesAfter(cluster: Cluster, node: NodeId, effects: number): Promise<boolean> {
  const latest = cluster.world.now + AT_WORK_MS;
  cluster.world.crashAfterEffects(node, effects);
  while (cluster.world.isUp(node) && !cluster.isOver && cluster.world.now < latest) await cluster.sleep(1);
  return !cluster.world.isUp(node);
}

export const crashAnywhere = defineTest<Cluster, AnyPoint>({
  id: 'mapreduce/B/crash-anywhere',
  title: 'Crashes at any point',
  about:
    'Workers crash right after a random message or write. They may be in the middle of writing an ' +
    'intermediate file, or of writing or committing an output. Partial results must never be visible, ' +
    'and nothing may be counted twice (paper §3.3, §4.9).',
  points: 3,
  replacedBy: 'mapreduce/B/worlds',
  general: true,
  servers: 3,
  network: reliable,
  situations: { 'a worker died after an effect': 'always' },
  avoidable: true,
  plan: (draw) => ({
    inputs: drawInputs(draw, { files: 5, lines: 24, vocabulary: 120 }),
    crashes: Array.from({ length: 15 }, () => ({
      place: draw.integer(0, 2),
      waitMs: draw.integer(1, 150),
      effects: draw.integer(1, 20),
      disk: draw.pick(['kept', 'lost'] as const),
    })),
  }),
  async run(cluster, { inputs, crashes }) {
    const { mapMs, reduceMs } = cluster.post({
      app: 'word-count',
      inputs,
      recordMs: 4,
      keyMs: 5,
      job: { reduceTasks: 12 },
    });
    for (const { place, waitMs, effects, disk } of crashes) {
      const node = cluster.worker(place);
      await cluster.sleep(waitMs);
      if (await diesAfter(cluster, node, effects)) cluster.reached('a worker died after an effect');
      cluster.crash(node, disk);
      await cluster.sleep(20);
      cluster.restart(node);
      // Once the job is over, there is no work left to interrupt.
      if (cluster.isOver) break;
    }
    await cluster.succeed(mapMs + reduceMs + SLACK_MS + crashes.length * PER_FAILURE_MS);
  },
});

export const hung = defineTest<Cluster, Victim>({
  id: 'mapreduce/B/hung',
  title: 'Workers hang and wake up',
  about:
    'One worker hangs during a map task and another during a reduce task, long enough to count as ' +
    'failed. The job must continue without them. When these workers wake up, they can take new tasks. ' +
    'But their old work must not change any output or be counted twice (paper §3.3: completion messages ' +
    'for finished tasks are ignored).',
  points: 3,
  replacedBy: 'mapreduce/B/scale-worlds',
  servers: 4,
  network: reliable,
  situations: {
    'a worker hung inside of map': 'always',
    'a worker woke up with stale work': 'always',
  },
  avoidable: true,
  plan: (draw) => ({
    inputs: drawInputs(draw, { files: 5, lines: 24 }),
    place: draw.integer(0, 3),
    waitMs: draw.integer(20, 300),
    restarts: false,
  }),
  async run(cluster, { inputs, place, waitMs }) {
    const { mapMs, reduceMs } = cluster.post({ app: 'word-count', inputs, recordMs: 20, keyMs: 50 });
    await cluster.sleep(waitMs);
    const first = await hang(cluster, cluster.watch.mapping, place);
    if (first !== undefined) cluster.reached('a worker hung inside of map');
    await cluster.when('a reduce task', () => cluster.watch.reducing.size > 0);
    const second = await hang(cluster, cluster.watch.reducing, place + 1);
    await cluster.sleep(WORKER_TIMEOUT_MS * 1.5);
    if (first !== undefined && second !== undefined && !cluster.isOver)
      cluster.reached('a worker woke up with stale work');
    for (const node of [first, second]) if (node !== undefined) cluster.world.resume(node);
    await cluster.succeed(mapMs + reduceMs + SLACK_MS + 2 * PER_FAILURE_MS);
  },
});

async function hang(cluster: Cluster, busy: ReadonlySet<NodeId>, place: number): Promise<NodeId | undefined> {
  await cluster.when('a busy worker', () => busy.size > 0);
  const candidates = [...busy];
  const node = candidates[place % Math.max(1, candidates.length)];
  if (node !== undefined) cluster.world.pause(node);
  return node;
}

export const halfWritten = defineTest<Cluster, Input[]>({
  id: 'mapreduce/B/half-written',
  title: 'All workers crash while an output is half written',
  about:
    'All workers crash and restart while a temporary output file is only partly written. That partial ' +
    'data must never be committed or end up in a later output (paper §3.3: an in-progress task writes to ' +
    'a private temporary file).',
  points: 2,
  replacedBy: 'mapreduce/B/scale-worlds',
  servers: 3,
  network: reliable,
  situations: { 'an output was half written': 'always' },
  plan: (draw) => drawInputs(draw, { files: 4, lines: 30, vocabulary: 150 }),
  async run(cluster, inputs) {
    const { mapMs, reduceMs } = cluster.post({
      app: 'indexer',
      inputs,
      keyMs: 5,
      recordMs: 1,
      job: { reduceTasks: 2 },
    });
    const isHalf = (): boolean => cluster.devices.shared.list('out-1/tmp-').length > 0;
    await cluster.when('a temporary file', isHalf, 0.1);
    if (isHalf() && !cluster.isOver) cluster.reached('an output was half written');
    for (const node of cluster.workers) cluster.crash(node);
    for (const node of cluster.workers) cluster.restart(node);
    await cluster.succeed(2 * (mapMs + reduceMs) + SLACK_MS + cluster.workers.length * PER_FAILURE_MS);
  },
});

export const swarm = defineTest<Cluster, Swarm>({
  id: 'mapreduce/B/swarm',
  title: 'All faults at once',
  about:
    'The seed picks twenty-five faults on a lossy network: crashes, lost disks, partitions and hung ' +
    'workers. Then everything is repaired. The job must finish soon, with the same output as a ' +
    'sequential run.',
  points: 3,
  replacedBy: 'mapreduce/B/worlds',
  general: true,
  servers: 4,
  network: unreliable,
  situations: { 'faults struck while the job ran': 'always' },
  plan: drawSwarm,
  async run(cluster, { inputs, acts }) {
    const { mapMs, reduceMs } = cluster.post({
      app: 'word-count',
      inputs,
      recordMs: 30,
      keyMs: 60,
      job: { reduceTasks: 6 },
    });
    await cluster.sleep(200);
    cluster.reached('faults struck while the job ran');
    await injectFaults(cluster, acts);
    await cluster.succeed(mapMs + reduceMs + SLACK_MS + 4 * PER_FAILURE_MS);
  },
});

export const goneForGood = defineTest<Cluster, Input[]>({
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
