import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import type { Input } from '../../src/sequential.ts';
import { drawInputs } from '../../src/text.ts';
import { PER_FAILURE_MS, SLACK_MS, WORKER_TIMEOUT_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { drawCut } from '../shared/plans.ts';
import type { Cut } from '../shared/plans.ts';

export const hungToTheEnd = defineTest<Cluster, Input[]>({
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

export const returning = defineTest<Cluster, Cut>({
  id: 'mapreduce/B/returning',
  title: 'A worker returns with stale work',
  about:
    'One worker is disconnected during the map phase and another during the reduce phase, long enough ' +
    'for their tasks to be reassigned. Both keep working and report their results when they return. The ' +
    "coordinator may use or ignore these results, but must not count them twice. Once a map task's " +
    'output has been replaced, the coordinator must not switch back to the old output (paper §3.3).',
  points: 2,
  servers: 4,
  network: reliable,
  situations: { 'a worker was cut off until it counted as failed': 'always' },
  avoidable: true,
  plan: drawCut,
  async run(cluster, { inputs, place, waitMs }) {
    const { mapMs, reduceMs } = cluster.post({ app: 'word-count', inputs, recordMs: 20, keyMs: 60 });
    await cluster.sleep(waitMs);
    const first = cluster.worker(place);
    cluster.network.disconnect(first);
    await cluster.sleep(WORKER_TIMEOUT_MS * 1.6);
    if (!cluster.isOver) cluster.reached('a worker was cut off until it counted as failed');
    cluster.network.connect(first);
    await cluster.when('a reduce task', () => cluster.watch.reducing.size > 0);
    await cluster.sleep(waitMs / 2);
    const second = cluster.worker(place + 1);
    cluster.network.disconnect(second);
    await cluster.sleep(WORKER_TIMEOUT_MS * 1.6);
    cluster.network.connect(second);
    await cluster.succeed(mapMs + reduceMs + SLACK_MS + 2 * PER_FAILURE_MS);
  },
});
