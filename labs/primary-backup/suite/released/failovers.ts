import { compose, duplication, labrpc, reordering, silentLoss } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { REPAIR_MS } from '../shared/redundancy.ts';

export const storm = defineTest<Cluster>({
  id: 'primary-backup/C/storm',
  title: 'A crash while the channel is unreliable',
  about:
    'Several clients use the same keys while messages between the servers are lost, duplicated and ' +
    'reordered. The primary crashes in the middle of this. The history must be linearizable.',
  points: 3,
  replacedBy: 'primary-backup/C/scale-worlds',
  general: true,
  servers: 2,
  network: () => compose(silentLoss(0.05), duplication(0.1, 20), reordering(0.3, 20)),
  settings: { guest: 'kv' },
  situations: { 'the backup took over': 'always' },
  timeLimitMs: 30_000,
  async run(cluster) {
    const { world, kv } = cluster;
    const working = [1, 2, 3, 4].map((client) => world.spawn(() => kv.mixed(client, 15)));
    await world.sleep(world.draw.integer(20, 200));
    await cluster.crashAtWork('n1', world.draw.integer(1, 20));
    await Promise.all(working);
    await kv.mixed(1, 5);
    if (cluster.live === 'n2') world.reached('the backup took over');
    await cluster.settle();
  },
});

export const repeated = defineTest<Cluster>({
  id: 'primary-backup/D/repeated',
  title: 'Failover after failover',
  about:
    'In each of five rounds, a server crashes and later restarts with no state. Usually it is the live ' +
    'server that crashes. There is time to make a new backup between crashes, so the service must keep ' +
    'running and lose nothing.',
  points: 4,
  replacedBy: 'primary-backup/D/worlds',
  general: true,
  servers: 3,
  network: () => labrpc(),
  settings: { guest: 'kv' },
  situations: { 'the service moved four times': { atLeast: 1, of: 5 } },
  timeLimitMs: 120_000,
  async run(cluster) {
    const { world, kv } = cluster;
    for (let round = 0; round < 5; round++) {
      const working = [1, 2].map((client) =>
        world.spawn(() => kv.appendWords(client, `k${round % 3}.${client}`, 3)),
      );
      await world.sleep(world.draw.integer(1, 25));
      const victim = world.draw.chance(0.7) ? cluster.live : world.draw.pick(world.servers);
      if (world.isUp(victim)) world.crash(victim);
      await Promise.all(working);
      await world.sleep(world.draw.integer(0, 500));
      world.restart(victim);
      await world.sleep(REPAIR_MS);
    }
    if (cluster.storage.epoch >= 5) world.reached('the service moved four times');
    await kv.appendWords(1, 'last', 2);
    await cluster.settle();
  },
});
