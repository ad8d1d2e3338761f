import { labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';

export const zeros = defineTest<Cluster>({
  id: 'primary-backup/C/zeros',
  title: 'Zeros and empty strings are valid inputs',
  about:
    'The random number generator returns 0, and one packet is a single zero byte. Clients use the empty ' +
    'string as both a key and a value. The primary, the log and the backup must treat these like any ' +
    'other input (§2.1).',
  points: 0.5,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'kv', words: { n1: 0 } },
  situations: { 'the backup took over': 'always' },
  timeLimitMs: 30_000,
  async run(cluster) {
    const { world, kv, network } = cluster;
    network.fromClient(new Uint8Array(1), 0);
    await kv.appendWords(1, '', world.draw.integer(1, 4));
    await kv.request(2, { operation: 'create', key: '', value: '' });
    await kv.request(2, { operation: 'put', key: 'empty', value: '' });
    world.crash('n1');
    if ((await cluster.nextLive('n1')) === 'n2') world.reached('the backup took over');
    await kv.get(2, 'empty');
    await kv.appendWords(1, '', 1);
    await cluster.settle();
  },
});
