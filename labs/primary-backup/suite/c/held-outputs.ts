import { labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { MAX_WAITING_PACKETS } from '../../src/numbers.ts';
import { untilAnswered } from '../shared/answered.ts';
import { checkIdleMessages } from '../shared/costs.ts';
import { FAILOVER_MS } from '../shared/limits.ts';
import { goOnAlone } from '../shared/redundancy.ts';

export const heldOutputs = defineTest<Cluster>({
  id: 'primary-backup/C/held-outputs',
  title: 'The primary releases what it held for a dead backup',
  about:
    'The backup crashes, and then the guest answers a few requests that no client repeats. Once the ' +
    'primary has won the next epoch, it must send those answers without waiting for another request (§2.3).',
  points: 1,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'gauge' },
  async run(cluster) {
    const { world, gauge } = cluster;
    await world.sleep(world.draw.integer(20, 100));
    world.crash('n2');
    for (let number = world.draw.integer(1, 5); number > 0; number--) gauge.send(number, 1_000);
    await goOnAlone(cluster);
    await cluster.settle();
  },
});

export const alone = defineTest<Cluster>({
  id: 'primary-backup/C/alone',
  title: 'The primary stops waiting for a dead backup',
  about:
    'After a quiet period, the backup crashes, and the guest runs into the lag limit. The primary must ' +
    'then continue alone, wake its guest and stop resending its log (§2.3).',
  points: 0.5,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'gauge', maxLag: 40_000 },
  async run(cluster) {
    const { world, gauge, disk } = cluster;
    await world.sleep(500);
    cluster.checkNobodyWentLive();
    world.crash('n2');
    for (let i = 0; i < 80; i++) {
      disk.greet();
      await world.sleep(1);
    }
    gauge.send(1, 60_000);
    await world.sleep(1);
    // The primary's inbox fills up, so it must also begin to receive again, with no acknowledgment to wake it.
    for (let i = 0; i < 2 * MAX_WAITING_PACKETS; i++) disk.greet();
    await world.sleep(1);
    gauge.send(2, 100);
    await Promise.all([1, 2].map((number) => untilAnswered(cluster, number, FAILOVER_MS)));
    await checkIdleMessages(cluster, 1);
  },
});

export const nothingInFlight = defineTest<Cluster>({
  id: 'primary-backup/C/nothing-in-flight',
  title: 'The backup crashes after it has acknowledged everything',
  about:
    'The primary waits at the lag limit for a slow backup, which has acknowledged the whole log. Then the ' +
    'backup crashes. The primary must notice that, although it has nothing to resend (§2.3).',
  points: 0,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'gauge', maxLag: 40_000 },
  async run(cluster) {
    const { world, gauge } = cluster;
    await cluster.slowMachine('n2', 4_000);
    gauge.send(1, 200_000);
    await world.sleep(world.draw.integer(20, 100));
    world.crash('n2');
    await untilAnswered(cluster, 1, FAILOVER_MS);
  },
});

export const lostClaim = defineTest<Cluster>({
  id: 'primary-backup/C/lost-claim',
  title: 'The silent backup has taken over',
  about:
    'The link between the servers breaks, and the guest answers a request. The primary pauses until its ' +
    'backup has taken over without that request. The old primary must never send the answer (§2.3).',
  points: 0,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'gauge' },
  async run(cluster) {
    const { world, gauge } = cluster;
    await world.sleep(world.draw.integer(20, 100));
    cluster.cutLink('n1', 'n2');
    gauge.send(1, 1_000);
    await world.sleep(5);
    world.pause('n1');
    await cluster.nextLive('n1');
    world.resume('n1');
    await cluster.settle();
  },
});
