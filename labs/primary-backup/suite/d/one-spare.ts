import { labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { checkIdleMessages } from '../shared/costs.ts';
import { CONFIRMED_MS, FAILOVER_MS, PER_SERVER_MS } from '../shared/limits.ts';
import { failOver, goOnAlone, REPAIR_MS } from '../shared/redundancy.ts';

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

export const noSpare = defineTest<Cluster>({
  id: 'primary-backup/D/no-spare',
  title: 'The search for a spare stays quiet',
  about:
    "The former backup can't reach the storage, so it replies at once but isn't a spare yet. Then it " +
    'crashes, and no longer replies. The primary must pause between its questions in both cases.',
  points: 0,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'kv' },
  async run(cluster) {
    const { world, kv } = cluster;
    await kv.appendWords(1, 'a', 2);
    cluster.isolate('n2', 'peers', 'storage');
    await goOnAlone(cluster);
    await world.sleep(FAILOVER_MS);
    world.network.connect('n2');
    // Some designs give up the claim here, and so get a new copy.
    await world.sleep(REPAIR_MS);
    await checkIdleMessages(cluster, 1);
    world.crash('n2');
    await world.sleep(FAILOVER_MS);
    await checkIdleMessages(cluster, 1);
    await kv.appendWords(1, 'a', 1);
  },
});
