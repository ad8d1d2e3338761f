import { labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { GONE_MS } from '../shared/limits.ts';
import { quietWithSurvivors } from '../shared/quiet.ts';
import { TTL_MS, untilExpired } from '../shared/timers.ts';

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
    const sinceMs = world.now;
    if (world.driver('n2')?.machine.timerMs !== Infinity) world.reached('the key outlived its server');
    await quietWithSurvivors(cluster, { withinMs: GONE_MS });
    await untilExpired(cluster, 'soon gone', sinceMs);
    await kv.appendWords(1, 'a', 1);
    await cluster.settle();
  },
});
