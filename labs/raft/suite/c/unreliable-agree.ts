import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { reliable, unreliable } from '../shared/networks.ts';

const UNRELIABLE_ROUNDS = 49;
const SIDE_BY_SIDE = 4;

export const unreliableAgree = defineTest<Cluster>({
  id: 'raft/C/unreliable-agree',
  title: 'Agreement over an unreliable network',
  about:
    'The network drops 10% of requests and replies, and delays and reorders the rest. The cluster must ' +
    'still commit nearly 250 commands, up to five at a time. At the end, all five servers must apply the ' +
    'last command (Raft §5.3; §5.5: RPCs are retried and must be idempotent).',
  points: 2,
  servers: 5,
  course: ['TestUnreliableAgree2C', 'TestUnreliableAgree3C'],
  network: unreliable,
  situations: { 'all agreements were reached on a network that loses messages': 'always' },
  async run(cluster) {
    const started: Promise<void>[] = [];
    for (let round = 1; round <= UNRELIABLE_ROUNDS; round++) {
      const one = (i: number) => async (): Promise<void> => {
        await cluster.agree(`${100 * round + i}`, 1, { retry: true });
      };
      const bodies = Array.from({ length: SIDE_BY_SIDE }, (_, i) => one(i));
      started.push(cluster.together(bodies));
      await cluster.agree(`${round}`, 1, { retry: true });
    }
    await Promise.all(started);
    cluster.reached('all agreements were reached on a network that loses messages');
    cluster.network.use(reliable());
    await cluster.agree('last', cluster.size, { retry: true });
  },
});
