import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import type { Input } from '../../src/sequential.ts';
import { drawInputs } from '../../src/text.ts';
import { SLACK_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

export const mapParallelism = defineTest<Cluster, Input[]>({
  id: 'mapreduce/A/map-parallelism',
  title: 'Map tasks run in parallel',
  about:
    'Two workers run eight map tasks of one second each. They must work in parallel, so that the phase ' +
    'takes about half as long as with one worker (paper §3.1).',
  points: 3,
  servers: 2,
  course: ['map parallelism', 'TestMapParallel'],
  network: reliable,
  situations: { 'both workers were mapping at the same time': 'always' },
  plan: (draw) => drawInputs(draw, { files: 8, lines: 10 }),
  async run(cluster, inputs) {
    const { mapMs } = cluster.post({
      app: 'word-count',
      inputs,
      recordMs: 100,
      job: { splitBytes: 100_000 },
    });
    const tookMs = await cluster.succeed(mapMs + SLACK_MS);
    cluster.world.bound('ms to map with two workers', tookMs, { atMost: mapMs / 2 + 1_500 });
    if (cluster.watch.mostMapping === 2) cluster.reached('both workers were mapping at the same time');
  },
});

export const reduceParallelism = defineTest<Cluster, Input[]>({
  id: 'mapreduce/A/reduce-parallelism',
  title: 'Reduce tasks run in parallel',
  about: 'Two workers run eight reduce tasks, and must work in parallel (paper §3.1).',
  points: 3,
  servers: 2,
  course: ['reduce parallelism', 'TestReduceParallel'],
  network: reliable,
  situations: { 'both workers were reducing at the same time': 'always' },
  plan: (draw) => drawInputs(draw, { files: 4, lines: 40, vocabulary: 100 }),
  async run(cluster, inputs) {
    const { reduceMs } = cluster.post({ app: 'word-count', inputs, keyMs: 100, job: { reduceTasks: 8 } });
    const tookMs = await cluster.succeed(reduceMs + SLACK_MS);
    // Partitions differ in size, and one may be twice the average.
    cluster.world.bound('ms to reduce with two workers', tookMs, { atMost: 0.75 * reduceMs + 1_500 });
    if (cluster.watch.mostReducing === 2) cluster.reached('both workers were reducing at the same time');
  },
});
