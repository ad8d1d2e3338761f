import { defineTest } from '@lockstep/test-harness/suite';
import { COORDINATOR } from '../../src/boot.ts';
import type { Cluster } from '../../src/cluster.ts';
import type { Input } from '../../src/sequential.ts';
import { drawInputs } from '../../src/text.ts';
import { say } from '../../src/words.ts';
import { PER_FAILURE_MS, SLACK_MS, WORKER_TIMEOUT_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { openCallsOf } from '../shared/open-calls.ts';

interface Crashes {
  readonly inputs: Input[];
  /** For each crash: the worker, the time since the previous crash, and the downtime. */
  readonly crashes: readonly { readonly place: number; readonly waitMs: number; readonly downMs: number }[];
}

export const crash = defineTest<Cluster, Crashes>({
  id: 'mapreduce/A/crash',
  title: 'Workers crash and restart',
  about:
    'Workers repeatedly crash in the middle of their tasks and restart a little later. Their tasks must ' +
    'run again, on the same worker or another one (paper §3.3).',
  points: 4,
  general: true,
  servers: 3,
  course: ['crash', 'TestCrashWorker'],
  network: reliable,
  situations: {
    'a worker crashed inside of map': 'always',
    'a worker crashed inside of reduce': { atLeast: 1, of: 5 },
  },
  avoidable: true,
  plan: (draw) => ({
    inputs: drawInputs(draw, { files: 6, lines: 30 }),
    crashes: Array.from({ length: 8 }, () => ({
      place: draw.integer(0, 2),
      waitMs: draw.integer(50, 600),
      downMs: draw.integer(20, 500),
    })),
  }),
  async run(cluster, { inputs, crashes }) {
    const { mapMs, reduceMs } = cluster.post({ app: 'indexer', inputs, recordMs: 20, keyMs: 50 });
    for (const { place, waitMs, downMs } of crashes) {
      await cluster.sleep(waitMs);
      const busy = [...cluster.watch.mapping, ...cluster.watch.reducing];
      const node = busy[place % Math.max(1, busy.length)] ?? cluster.worker(place);
      if (cluster.watch.mapping.has(node)) cluster.reached('a worker crashed inside of map');
      if (cluster.watch.reducing.has(node)) cluster.reached('a worker crashed inside of reduce');
      cluster.crash(node);
      await cluster.sleep(downMs);
      cluster.restart(node);
    }
    await cluster.settle(mapMs + reduceMs + SLACK_MS + crashes.length * PER_FAILURE_MS);
  },
});

export const silentWorker = defineTest<Cluster>({
  id: 'mapreduce/A/silent-worker',
  title: 'A worker crashes and stays down',
  about:
    'A worker crashes in its first map task and never returns. Another worker must take over that task. ' +
    'The worker timeout is only 400 ms, and the task takes longer than that (paper §3.3).',
  points: 1,
  servers: 3,
  network: reliable,
  situations: { 'a worker crashed inside of map': 'always' },
  async run(cluster) {
    const { mapMs } = cluster.post({
      app: 'word-count',
      inputs: [{ path: 'in/0', text: 'to be or not to be\n' }],
      recordMs: 1_500,
      job: { reduceTasks: 1, workerTimeoutMs: 400, backupTasks: false },
    });
    await cluster.mappersStarted(1);
    for (const node of cluster.watch.mappers.keys()) cluster.crash(node);
    cluster.reached('a worker crashed inside of map');
    await cluster.succeed(mapMs + SLACK_MS + PER_FAILURE_MS);
    cluster.boundMapCalls(1, 2);
  },
});

export const silentReducer = defineTest<Cluster>({
  id: 'mapreduce/A/silent-reducer',
  title: 'A worker crashes in a reduce task and stays down',
  about:
    'Two workers each run a reduce task that takes longer than the worker timeout. The worker that has no ' +
    'map output crashes and never returns. Only its task may run again (paper §3.3).',
  points: 0,
  servers: 2,
  network: reliable,
  situations: { 'a worker crashed inside of reduce': 'always' },
  avoidable: true,
  async run(cluster) {
    const { watch } = cluster;
    const { reduceMs } = cluster.post({
      app: 'word-count',
      // These two keys are in different partitions.
      inputs: [{ path: 'in/0', text: 'a b\n' }],
      keyMs: 1.5 * WORKER_TIMEOUT_MS,
      job: { reduceTasks: 2, backupTasks: false },
    });
    await cluster.when(say('reduce calls', { count: 2 }), () => watch.reduceCalls >= 2, 10);
    const victim = cluster.workers.find((node) => !watch.mappers.has(node)) ?? cluster.worker(0);
    if (watch.reducing.has(victim)) cluster.reached('a worker crashed inside of reduce');
    const lostCalls = Math.max(1, openCallsOf(watch, victim).length);
    cluster.crash(victim);
    await cluster.succeed(reduceMs + SLACK_MS + PER_FAILURE_MS);
    cluster.world.bound('reduce calls per key', watch.reduceCalls / 2, { atMost: (2 + lostCalls) / 2 });
  },
});

export const leftovers = defineTest<Cluster, Input[]>({
  id: 'mapreduce/A/leftovers',
  title: 'A restarted worker finds its old files',
  about:
    'The only worker crashes after it has written half of its map output. It crashes again after it has ' +
    'committed the output, but before it can report that. Neither file may disturb the next attempt (paper §3.3).',
  points: 1,
  servers: 1,
  network: reliable,
  situations: { 'a worker crashed inside of map': 'always' },
  plan: (draw) => drawInputs(draw, { files: 1, lines: 60, vocabulary: 8 }),
  async run(cluster, inputs) {
    const { watch, network } = cluster;
    const worker = cluster.worker(0);
    const { mapMs, reduceMs, records } = cluster.post({
      app: 'word-count',
      inputs,
      recordMs: 5,
      keyMs: 20,
      memoryBytes: 512,
      job: { splitBytes: 100_000, reduceTasks: 1 },
    });
    await cluster.when('half of the map task', () => watch.mapCalls >= records / 2, 10);
    cluster.crash(worker);
    cluster.reached('a worker crashed inside of map');
    cluster.restart(worker);
    await cluster.when('a reduce task', () => watch.reduced.size > 0, 10);
    network.block(worker, COORDINATOR);
    // A worker that needs the coordinator's permission to commit never gets that far.
    await cluster.poll(() => watch.committed.size > 0, 2 * reduceMs, 10);
    cluster.crash(worker);
    network.heal();
    cluster.restart(worker);
    await cluster.succeed(mapMs + reduceMs + SLACK_MS + 2 * PER_FAILURE_MS);
  },
});
