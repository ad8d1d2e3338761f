import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import type { Input } from '../../src/sequential.ts';
import { drawInputs } from '../../src/text.ts';
import { say } from '../../src/words.ts';
import { PER_FAILURE_MS, SLACK_MS, WORKER_TIMEOUT_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import type { Victim } from '../shared/plans.ts';

export const lostDisk = defineTest<Cluster, Victim>({
  id: 'mapreduce/B/lost-disk',
  title: 'A machine is lost along with its disk',
  about:
    'During the reduce phase, a machine is lost for good or comes back with an empty disk. Only the map ' +
    'tasks whose output was on that disk should run again. Committed outputs must stay (paper §3.3, ' +
    'worker failure).',
  points: 4,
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
    cluster.world.bound('reduce calls per key', reduceCallsPerKey(cluster), { atMost: 3 });
  },
});

function reduceCallsPerKey({ watch }: Cluster): number {
  return watch.reduceCalls / Math.max(1, watch.reduced.size);
}

export const lostAfterFetch = defineTest<Cluster, Input[]>({
  id: 'mapreduce/B/lost-after-fetch',
  title: 'Map output is lost after it was fetched',
  about:
    'While the only reduce task works on its only key, the other workers are lost. The job may finish without ' +
    'running their map tasks again, and its counters must still include those tasks (paper §4.9).',
  points: 1,
  servers: 3,
  network: reliable,
  situations: { 'the job was done': 'always' },
  plan: (draw) =>
    Array.from({ length: 6 }, (_, file) => ({
      path: `in/${file}`,
      text: 'word\n'.repeat(draw.integer(5, 10)),
    })),
  async run(cluster, inputs) {
    const { mapMs, reduceMs } = cluster.post({
      app: 'word-count',
      inputs,
      recordMs: 50,
      // Long enough for the coordinator to notice the loss.
      keyMs: 3 * WORKER_TIMEOUT_MS,
      job: { reduceTasks: 1, backupTasks: false },
    });
    await cluster.when('a reduce task', () => cluster.watch.reducing.size > 0);
    const others = cluster.workers.filter((node) => !cluster.watch.reducing.has(node));
    for (const node of others) cluster.crash(node, 'lost');
    await cluster.succeed(mapMs + 2 * reduceMs + SLACK_MS + others.length * PER_FAILURE_MS);
    cluster.reached('the job was done');
  },
});

export const lostEarly = defineTest<Cluster>({
  id: 'mapreduce/B/lost-early',
  title: 'A machine is lost before the reduce phase',
  about:
    'A worker finishes a map task, and is lost with its disk during its next one. Both tasks must run ' +
    'again, and no others (paper §3.3).',
  points: 0,
  servers: 2,
  network: reliable,
  situations: { 'map output was lost when it was still needed': 'always' },
  async run(cluster) {
    const inputs = Array.from({ length: 4 }, (_, i) => ({ path: `in/${i}`, text: `${i} some words\n` }));
    const job = { reduceTasks: 1, backupTasks: false };
    const { mapMs, records } = cluster.post({ app: 'word-count', inputs, recordMs: 500, job });
    const { watch } = cluster;
    await cluster.when('the third map task', () => watch.mapCalls >= 3, 10);
    const [victim, lostCalls] = [...watch.mappers].find(([, calls]) => calls > 1) ?? [cluster.worker(0), 0];
    cluster.crash(victim, 'lost');
    cluster.reached('map output was lost when it was still needed');
    await cluster.succeed(mapMs + SLACK_MS + PER_FAILURE_MS);
    cluster.world.bound('map calls after the loss of a machine', watch.mapCalls, {
      atMost: records + lostCalls,
    });
  },
});

export const lostAfterCommit = defineTest<Cluster>({
  id: 'mapreduce/B/lost-after-commit',
  title: 'A machine is lost after it committed an output',
  about:
    'A worker finishes a map task and a reduce task, and is lost during the last reduce task. The job still ' +
    "needs its map output, so that task must run again. Its finished reduce task mustn't (paper §3.3).",
  points: 0,
  servers: 2,
  network: reliable,
  situations: { 'a worker was lost inside of reduce': 'always' },
  avoidable: true,
  async run(cluster) {
    const { watch } = cluster;
    const { mapMs, reduceMs } = cluster.post({
      app: 'word-count',
      // Each of these keys has a partition to itself.
      inputs: ['in/0', 'in/1'].map((path) => ({ path, text: 'a c g\n' })),
      recordMs: 500,
      keyMs: 1_000,
      job: { reduceTasks: 3, backupTasks: false },
    });
    const isInLastTask = (): boolean => cluster.progress?.reduce.done === 2 && watch.reduced.size === 3;
    await cluster.when(say('outputs committed', { count: 2 }), isInLastTask, 10);
    const keys = cluster.committedKeys();
    const callsBefore = cluster.reduceCallsOn(keys);
    const [victim = cluster.worker(0)] = watch.reducing;
    if (watch.reducing.has(victim)) cluster.reached('a worker was lost inside of reduce');
    cluster.crash(victim, 'lost');
    await cluster.succeed(mapMs + reduceMs + SLACK_MS + PER_FAILURE_MS);
    const extra = cluster.reduceCallsOn(keys) - callsBefore;
    const why = say('committed before the loss', { victim });
    cluster.world.bound('repeated reduce calls', extra, { atMost: 0, why });
  },
});
