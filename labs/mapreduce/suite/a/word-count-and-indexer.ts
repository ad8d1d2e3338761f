import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import type { Input } from '../../src/sequential.ts';
import { drawInputs } from '../../src/text.ts';
import { SLACK_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

export const wordCount = defineTest<Cluster, Input[]>({
  id: 'mapreduce/A/word-count',
  title: 'Word count',
  about:
    'Three workers count the words in eight files. Each output file must match a sequential run byte for ' +
    'byte, with its keys in order (paper §2.1, §4.2).',
  points: 3,
  servers: 3,
  course: ['wc', 'TestWc'],
  network: reliable,
  situations: { 'several workers have mapped': 'always' },
  avoidable: true,
  plan: (draw) => drawInputs(draw, { files: 8, lines: 30 }),
  async run(cluster, inputs) {
    const { mapMs } = cluster.post({ app: 'word-count', inputs, recordMs: 1 });
    await cluster.succeed(mapMs + SLACK_MS);
    if (cluster.watch.mostMapping > 1) cluster.reached('several workers have mapped');
  },
});

export const indexer = defineTest<Cluster, Input[]>({
  id: 'mapreduce/A/indexer',
  title: 'Indexer',
  about:
    'Two workers build an index of which words occur in which files. For this, map must receive the name ' +
    'of the input file (paper §2.3).',
  points: 2,
  servers: 2,
  course: ['indexer', 'TestIndexer'],
  network: reliable,
  situations: { 'the index was built': 'always' },
  plan: (draw) => drawInputs(draw, { files: 8, lines: 20, vocabulary: 150 }),
  async run(cluster, inputs) {
    const { mapMs } = cluster.post({ app: 'indexer', inputs, recordMs: 1 });
    await cluster.succeed(mapMs + SLACK_MS);
    cluster.reached('the index was built');
  },
});
