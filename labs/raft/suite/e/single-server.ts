import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { reliable } from '../shared/networks.ts';

/** `small-cluster-worlds` has a single server in only a third of its runs, so five seeds can miss that case. */
export const singleServer = defineTest<Cluster>({
  id: 'raft/E/single-server',
  title: 'A single server commits by itself',
  about:
    'A server without peers is a majority by itself, and never gets a reply. It must still become the leader ' +
    'and commit commands, also after a restart (Raft §5.2, §5.3).',
  points: 0.5,
  servers: 1,
  network: reliable,
  situations: { 'a single server committed before and after a restart': 'always' },
  async run(cluster) {
    await cluster.agree('before', 1, { retry: true });
    cluster.crash(...cluster.servers);
    cluster.restart(...cluster.servers);
    await cluster.agree('after', 1, { retry: true });
    cluster.reached('a single server committed before and after a restart');
  },
});
