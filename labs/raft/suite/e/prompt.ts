import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { oneByOne } from '../shared/one-by-one.ts';

export const prompt = defineTest<Cluster>({
  id: 'raft/E/prompt',
  title: "Commands don't wait for a heartbeat",
  about:
    'The test submits fifty commands, each as soon as the leader has applied the previous one. On ' +
    'average, a command may take up to 33 ms. Send new entries right away: waiting for the next ' +
    'heartbeat takes 100 ms or more (Raft §5.3).',
  points: 0.5,
  ...oneByOne,
});
