import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { broken } from '../../src/words.ts';
import { reliable } from '../shared/networks.ts';

export const basicAgree = defineTest<Cluster>({
  id: 'raft/B/basic-agree',
  title: 'Basic agreement',
  about:
    'All three servers must apply three commands, in order, at indexes 1, 2 and 3. The log starts at ' +
    'index 1, and the leader must not add entries of its own (Raft §5.3).',
  points: 1,
  servers: 3,
  course: ['TestBasicAgree2B', 'TestBasicAgree3B'],
  network: reliable,
  situations: { 'three commands were agreed on': 'always' },
  async run(cluster) {
    // The validity judge checks that nothing is applied before it was proposed.
    for (let expected = 1; expected <= 3; expected++) {
      const index = await cluster.agree(`${expected * 100}`, cluster.size, { retry: false });
      if (index === expected) continue;
      cluster.world.fail(broken('log indexes/first', { number: expected, index }));
    }
    cluster.reached('three commands were agreed on');
  },
});
