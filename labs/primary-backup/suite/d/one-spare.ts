import { labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { CONFIRMED_MS, PER_SERVER_MS } from '../shared/limits.ts';
import { failOver, REPAIR_MS } from '../shared/redundancy.ts';

export const oneSpare = defineTest<Cluster>({
  id: 'primary-backup/D/one-spare',
  title: 'Only one spare responds',
  about:
    'The backup crashes, and one of the two spares never responds. The primary must move on to the ' +
    'other spare in time, and make it the backup (§3.1).',
  points: 1,
  servers: 4,
  network: () => labrpc(),
  settings: { guest: 'kv' },
  situations: { 'the spare went live': 'always' },
  async run(cluster) {
    const { world, kv } = cluster;
    const silent = world.draw.pick(['n3', 'n3', 'n4']);
    await kv.appendWords(1, 'a', 2);
    world.pause(silent);
    world.crash('n2');
    await world.sleep(REPAIR_MS + 2 * PER_SERVER_MS + CONFIRMED_MS);
    if ((await failOver(cluster)) !== silent) world.reached('the spare went live');
    await kv.appendWords(1, 'a', 1);
    await cluster.settle();
  },
});
