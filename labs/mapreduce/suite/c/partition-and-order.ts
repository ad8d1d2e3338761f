import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import type { Input } from '../../src/sequential.ts';
import { drawInputs } from '../../src/text.ts';
import { reliable } from '../shared/networks.ts';

export const partitionAndOrder = defineTest<Cluster, Input[]>({
  id: 'mapreduce/C/partition-and-order',
  title: 'Custom partitions and key order',
  about:
    'The application partitions keys by their first letter and sorts the longest words first. Workers ' +
    'must follow both rules, not only when they write a sorted run but also when they merge runs (paper ' +
    '§4.1, §4.2).',
  points: 2,
  servers: 3,
  network: reliable,
  situations: { 'the job was done': 'always' },
  plan: (draw) => drawInputs(draw, { files: 4, lines: 40, vocabulary: 80 }),
  async run(cluster, inputs) {
    cluster.post({ app: 'ordered-with-empty-key', inputs, memoryBytes: 4_096, job: { reduceTasks: 5 } });
    await cluster.succeed(30_000);
    cluster.reached('the job was done');
  },
});
