import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { COMMAND_WRITES } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

const AGREEMENTS = 20;

export const writeCosts = defineTest<Cluster>({
  id: 'raft/E/write-costs',
  title: 'Disk writes per command',
  about:
    'Three servers commit twenty commands, one at a time. Each server needs one disk write per command, ' +
    'and may use up to four (Raft §5.3, Figure 2).',
  points: 0.5,
  servers: 3,
  network: reliable,
  situations: { 'twenty commands were agreed on': 'always' },
  async run(cluster) {
    await cluster.agree('first', cluster.size, { retry: true });
    const before = cluster.world.counters();
    for (let i = 0; i < AGREEMENTS; i++) await cluster.agree(`${i}`, cluster.size, { retry: true });
    cluster.reached('twenty commands were agreed on');
    const writes = cluster.world.counters().diskWrites - before.diskWrites;
    const atMost = COMMAND_WRITES * AGREEMENTS * cluster.size;
    cluster.world.bound(`disk writes for ${AGREEMENTS} commands`, writes, { atMost, of: 'writes' });
  },
});
