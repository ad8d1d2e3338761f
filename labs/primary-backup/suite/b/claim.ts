import { labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { checkCaughtUp } from '../shared/caught-up.ts';

export const claim = defineTest<Cluster>({
  id: 'primary-backup/B/claim',
  title: 'The backup notices a crash',
  about:
    'The primary is idle for a while, and then crashes. The backup must win epoch 2 soon after the crash, ' +
    "and not before it (§2.3). It doesn't have to serve clients yet.",
  points: 1,
  servers: 2,
  network: () => labrpc(),
  situations: { 'the backup had replayed everything': 'always' },
  async run(cluster) {
    const { world, kv } = cluster;
    await kv.appendWords(1, 'a', 2);
    await world.sleep(world.draw.integer(0, 1_000));
    await checkCaughtUp(cluster);
    world.crash('n1');
    await cluster.nextLive('n1');
  },
});
