import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import type { Input } from '../../src/sequential.ts';
import { drawInputs } from '../../src/text.ts';
import { checkCombiner } from '../shared/checks.ts';
import { reliable } from '../shared/networks.ts';

export const combiner = defineTest<Cluster, Input[]>({
  id: 'mapreduce/C/combiner',
  title: 'A combiner saves bytes',
  about:
    'The same numbers are summed without a combiner and then with one, and the output must be the same. ' +
    "Map workers merge each key's values before writing them, so the second job may send at most 60% as " +
    'many bytes (paper §4.3).',
  points: 2,
  servers: 3,
  network: reliable,
  situations: { 'both jobs were done': 'always' },
  plan: (draw) => drawInputs(draw, { files: 4, lines: 250, vocabulary: 12 }),
  async run(cluster, inputs) {
    await checkCombiner(cluster, inputs, 'sum');
    cluster.reached('both jobs were done');
  },
});
