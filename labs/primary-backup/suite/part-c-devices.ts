import { labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { BROKEN_MS } from '../src/numbers.ts';
import { broken } from '../src/words.ts';
import { TTL_MS, untilExpired } from './costs.ts';

/** After this many passes, the guest has written some sectors twice. */
const OVERLAPPING_PASSES = 9;

export const disk = defineTest<Cluster>({
  id: 'primary-backup/C/disk',
  title: 'Failover with disk requests pending',
  about:
    'The primary crashes while the disk guest has requests in flight. The new primary must reissue them ' +
    'so that the guest can continue. No request from the old primary may reach the disk after that ' +
    '(§3.4, §4.1).',
  points: 4,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'disk' },
  situations: { 'requests were under way': 'always' },
  avoidable: true,
  timeLimitMs: 30_000,
  async run(cluster) {
    const { world } = cluster;
    // The ninth pass overwrites the first sectors.
    for (let pass = 1; pass <= OVERLAPPING_PASSES; pass++) await cluster.disk.pass(1, pass);
    // Slow down the disk, so that requests are still pending at the crash.
    const { times } = cluster.storage;
    cluster.storage.times = [20, 60];
    const working = world.spawn(() => cluster.disk.pass(1, OVERLAPPING_PASSES + 1));
    await world.until(() => (world.driver('n1')?.machine.pendingRequests ?? 0) > 0, {
      withinMs: 1_000,
      everyMs: 1,
      violation: () => broken('disk requests/asks for nothing', {}, { kind: 'liveness' }),
    });
    await world.sleep(world.draw.integer(2, 15));
    if ((world.driver('n1')?.machine.pendingRequests ?? 0) > 0) world.reached('requests were under way');
    world.crash('n1');
    cluster.storage.times = times;
    await cluster.nextLive('n1');
    await working;
    await cluster.disk.pass(1, OVERLAPPING_PASSES + 2);
    await cluster.settle();
    if ((world.driver('n2')?.machine.pendingRequests ?? 1) > 0) {
      world.fail(
        broken('disk requests/never completed', { fates: cluster.diskFates('n2') }, { kind: 'liveness' }),
      );
    }
  },
});

export const clock = defineTest<Cluster>({
  id: 'primary-backup/C/clock',
  title: 'Time after a failover',
  about:
    "The primary's clock is ahead and the backup's is behind. After the primary crashes, the guest must " +
    'not see time go backwards (§2.1).',
  points: 2,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'kv', clocksOffMs: { n1: 900, n2: -900 } },
  situations: { 'the guest looked at the time on both servers': 'always' },
  timeLimitMs: 30_000,
  async run(cluster) {
    const { world, kv } = cluster;
    await kv.appendWords(1, 'a', 1);
    await kv.request(1, { operation: 'put', key: 'later gone', value: 'x', ttlMs: 60_000 });
    await world.sleep(world.draw.integer(1, 50));
    world.crash('n1');
    await cluster.nextLive('n1');
    await kv.request(1, { operation: 'put', key: 'even later gone', value: 'x', ttlMs: 60_000 });
    world.reached('the guest looked at the time on both servers');
    await kv.appendWords(1, 'a', 1);
    await cluster.settle();
  },
});

export const timer = defineTest<Cluster>({
  id: 'primary-backup/C/timer',
  title: 'A timer survives a failover',
  about:
    "The primary crashes after the guest has set its timer for an expiring key. The guest won't set the " +
    'timer again, so the new primary must make sure that it fires (§3.4).',
  points: 1,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'kv', clocksOffMs: { n1: 900, n2: -900 } },
  situations: { 'the key outlived its server': 'always' },
  timeLimitMs: 30_000,
  async run(cluster) {
    const { world, kv } = cluster;
    await kv.request(1, { operation: 'put', key: 'soon gone', value: 'x', ttlMs: TTL_MS });
    await world.sleep(world.draw.integer(1, 50));
    world.crash('n1');
    await cluster.nextLive('n1');
    if (await kv.holds(1, 'soon gone')) world.reached('the key outlived its server');
    await untilExpired(cluster, 'soon gone');
    await kv.appendWords(1, 'a', 1);
    await cluster.settle();
  },
});

export const pause = defineTest<Cluster>({
  id: 'primary-backup/C/pause',
  title: 'A paused primary wakes up',
  about:
    'The primary pauses for so long that its backup goes live. When the old primary wakes up, any packet ' +
    'or disk write that it produces must match one from the new primary (§2.3).',
  points: 2,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'kv' },
  situations: { 'the backup took over': 'always' },
  timeLimitMs: 30_000,
  async run(cluster) {
    const { world, kv } = cluster;
    kv.patienceMs = 6_000;
    const working = [1, 2, 3].map((client) => world.spawn(() => kv.appendWords(client, `k${client}`, 10)));
    await world.sleep(world.draw.integer(5, 60));
    world.pause('n1');
    await cluster.nextLive('n1');
    world.reached('the backup took over');
    await world.sleep(world.draw.integer(0, 300));
    world.resume('n1');
    await Promise.all(working);
    await cluster.settle();
  },
});

export const unreachable = defineTest<Cluster>({
  id: 'primary-backup/C/unreachable',
  title: "The backup can't reach the storage at first",
  about:
    'The primary crashes while its backup can reach neither the storage nor the network switch. No ' +
    'server may go live while those connections are down. Once the connections are back, the backup must ' +
    'take over (§2.3).',
  points: 3,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'kv' },
  situations: { 'nobody was live while the storage was out of reach': 'always' },
  timeLimitMs: 30_000,
  async run(cluster) {
    const { world, kv } = cluster;
    kv.patienceMs = 2 * BROKEN_MS;
    await kv.appendWords(1, 'a', 2);
    const working = [1, 2].map((client) => world.spawn(() => kv.appendWords(client, `k${client}`, 4)));
    await world.sleep(world.draw.integer(1, 10));
    const lost = world.draw.pick(['calls', 'answers'] as const);
    cluster.storage.cut('n2', lost);
    cluster.network.cut('n2');
    world.crash('n1');
    await world.sleep(BROKEN_MS);
    if (lost === 'answers' || cluster.live === 'n1')
      world.reached('nobody was live while the storage was out of reach');
    cluster.storage.mend('n2');
    // The backup has won the test-and-set by now, or soon will, and has packets to send.
    await world.sleep(world.draw.integer(0, 400));
    cluster.network.mend('n2');
    await Promise.all(working);
    await cluster.settle();
  },
});
