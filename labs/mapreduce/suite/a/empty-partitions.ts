import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import type { Input } from '../../src/sequential.ts';
import { drawInputs } from '../../src/text.ts';
import { SLACK_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

export const emptyPartitions = defineTest<Cluster, Input[]>({
  id: 'mapreduce/A/empty-partitions',
  title: 'More reduce tasks than keys',
  about:
    'Most of the thirty reduce tasks get no keys. The job must still produce thirty output files, some ' +
    'of them empty (paper §2.2: R output files). A second job has no input at all.',
  points: 2,
  servers: 3,
  network: reliable,
  situations: { 'both jobs were done': 'always' },
  plan: (draw) => drawInputs(draw, { files: 3, lines: 12, vocabulary: 9 }),
  async run(cluster, inputs) {
    cluster.post({ app: 'word-count', inputs, job: { reduceTasks: 30 } });
    await cluster.succeed(SLACK_MS + 5_000);
    cluster.renew();
    cluster.post({ app: 'word-count', inputs: [], job: { reduceTasks: 3 } });
    await cluster.succeed(SLACK_MS + 5_000);
    cluster.reached('both jobs were done');
  },
});
