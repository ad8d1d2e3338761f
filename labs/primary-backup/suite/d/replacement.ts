import { labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { failOver, REPAIR_MS } from '../shared/redundancy.ts';

export const replacement = defineTest<Cluster>({
  id: 'primary-backup/D/replacement',
  title: 'A new backup',
  about:
    'One of three servers is a spare. When the primary or the backup crashes, the spare must get a copy ' +
    'of the live machine and become the backup (§3.1). Then the primary crashes, and the former spare ' +
    'must take over without losing anything.',
  points: 3,
  servers: 3,
  network: () => labrpc(),
  settings: { guest: 'kv' },
  situations: { 'the spare went live': 'always' },
  timeLimitMs: 60_000,
  async run(cluster) {
    const { world, kv } = cluster;
    const working = [1, 2].map((client) => world.spawn(() => kv.appendWords(client, `k${client}`, 8)));
    await world.sleep(world.draw.integer(1, 60));
    world.crash(world.draw.pick(['n1', 'n2']));
    await Promise.all(working);
    await world.sleep(REPAIR_MS);
    const workingOn = [1, 2].map((client) => world.spawn(() => kv.appendWords(client, `k${client}`, 6)));
    await world.sleep(world.draw.integer(1, 30));
    if ((await failOver(cluster)) === 'n3') world.reached('the spare went live');
    await Promise.all(workingOn);
    await kv.appendWords(1, 'after', 2);
    await cluster.settle();
  },
});
