import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import type { Input } from '../../src/sequential.ts';
import { JOB_CALLS, SLACK_MS, WORKER_CALLS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

export const jobCount = defineTest<Cluster, Input[]>({
  id: 'mapreduce/A/job-count',
  title: 'Nothing is done twice',
  about:
    'Four workers run tasks that take 3 to 5 seconds. Nothing fails and nothing is unusually slow, so ' +
    'every record must be mapped once and every key reduced once. Workers must not flood the coordinator ' +
    'while they wait (paper §3.6: backup tasks are only for stragglers).',
  points: 3,
  servers: 4,
  course: ['job count', 'TestJobCount'],
  network: reliable,
  situations: { 'every record was mapped': 'always' },
  plan: (draw) =>
    Array.from({ length: 8 }, (_, file): Input => {
      const lines = Array.from({ length: draw.integer(30, 50) }, (__, line) => `${file}.${line} some words`);
      return { path: `in/${file}`, text: `${lines.join('\n')}\n` };
    }),
  async run(cluster, inputs) {
    const { records, mapMs } = cluster.post({
      app: 'word-count',
      inputs,
      recordMs: 100,
      job: { splitBytes: 100_000 },
    });
    const tookMs = await cluster.succeed(mapMs + SLACK_MS);
    const { calls } = cluster.world.counters();
    // A skipped record must not make up for a repeated one.
    const extra = Math.max(cluster.watch.mapCalls - records, cluster.watch.hasMappedAgain ? 1 : -Infinity);
    cluster.world.bound('repeated map calls', extra, { atMost: 0 });
    cluster.world.bound('repeated reduce calls', cluster.watch.reduceCalls - 2, { atMost: 0 });
    // Allow for 12 tasks, 8 x 4 fetches, and ten heartbeats per second from each worker.
    cluster.world.bound('calls', calls, {
      atMost: JOB_CALLS + 4 * WORKER_CALLS * (tookMs / 1000),
      of: 'calls',
    });
    cluster.reached('every record was mapped');
  },
});
