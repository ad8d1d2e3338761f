import type { NodeId } from '@lockstep/api';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { PER_FAILURE_MS, SLACK_MS, WORKER_TIMEOUT_MS } from '../src/numbers.ts';
import type { Input } from '../src/sequential.ts';
import { drawInputs } from '../src/text.ts';
import { reliable } from './networks.ts';

interface Victim {
  readonly inputs: Input[];
  readonly place: number;
  readonly waitMs: number;
  readonly restarts: boolean;
}

const lostDisk = defineTest<Cluster, Victim>({
  id: 'mapreduce/B/lost-disk',
  title: 'A machine is lost along with its disk',
  about:
    'During the reduce phase, a machine is lost for good or comes back with an empty disk. Only the map ' +
    'tasks whose output was on that disk should run again. Committed outputs must stay (paper §3.3, ' +
    'worker failure).',
  points: 3,
  servers: 4,
  network: reliable,
  situations: { 'map output was lost when it was still needed': 'always' },
  avoidable: true,
  plan: (draw) => ({
    inputs: drawInputs(draw, { files: 6, lines: 24 }),
    place: draw.integer(0, 3),
    waitMs: draw.integer(0, 400),
    restarts: draw.chance(0.5),
  }),
  async run(cluster, { inputs, place, waitMs, restarts }) {
    const expected = cluster.post({
      app: 'word-count',
      inputs,
      recordMs: 5,
      keyMs: 60,
      job: { reduceTasks: 6, backupTasks: false },
    });
    await cluster.mapsDone(expected.mapTasks);
    await cluster.sleep(waitMs);
    const victim = cluster.worker(place);
    // Nothing has failed and there are no backup tasks, so the job still needs all of this worker's map output.
    if (cluster.watch.mappers.has(victim) && cluster.watch.committed.size < 6)
      cluster.reached('map output was lost when it was still needed');
    cluster.crash(victim, 'lost');
    if (restarts) cluster.restart(victim);
    await cluster.succeed(expected.mapMs + expected.reduceMs + SLACK_MS + PER_FAILURE_MS);
    cluster.boundMapCalls(expected.records, 1.8);
    cluster.world.bound('reduce calls for each key', reduceCallsPerKey(cluster), { atMost: 3 });
  },
});

function reduceCallsPerKey({ watch }: Cluster): number {
  return watch.reduceCalls / Math.max(1, watch.reduced.size);
}

const lostOneByOne = defineTest<Cluster, Input[]>({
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

const crashAnywhere = defineTest<Cluster, AnyPoint>({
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

const hung = defineTest<Cluster, Victim>({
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

const hungForGood = defineTest<Cluster, Input[]>({
  id: 'mapreduce/B/hung-to-the-end',
  title: 'A worker hangs until the job is over',
  about:
    'A worker hangs in the middle of a task, and the job finishes without it. When it wakes up, it must ' +
    'learn that the job is over and leave the output alone.',
  points: 2,
  servers: 3,
  network: reliable,
  situations: { 'the job was done while a worker hung': 'always' },
  avoidable: true,
  plan: (draw) => drawInputs(draw, { files: 3, lines: 20 }),
  async run(cluster, inputs) {
    const { mapMs, reduceMs } = cluster.post({ app: 'word-count', inputs, recordMs: 5, keyMs: 30 });
    await cluster.when('a reduce task', () => cluster.watch.reducing.size > 1);
    const [node = cluster.worker(0)] = cluster.watch.reducing;
    cluster.world.pause(node);
    await cluster.finish(mapMs + 2 * reduceMs + SLACK_MS + PER_FAILURE_MS);
    if (cluster.watch.reducing.has(node)) cluster.reached('the job was done while a worker hung');
    await cluster.sleep(200);
    cluster.world.resume(node);
    await cluster.exit();
    // Give it time to finish whatever it was working on.
    await cluster.sleep(reduceMs);
  },
});

const halfWritten = defineTest<Cluster, Input[]>({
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

export const machines = [lostDisk, lostOneByOne, crashAnywhere, halfWritten, hung, hungForGood];
