import { labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { broken } from '../../src/words.ts';
import { untilServed } from '../shared/answered.ts';
import { PROMPT_MS } from '../shared/limits.ts';

/** After this many passes, the guest has written some sectors twice. */
const OVERLAPPING_PASSES = 9;

export const disk = defineTest<Cluster>({
  id: 'primary-backup/C/disk',
  title: 'Failover with disk requests pending',
  about:
    'The primary crashes while the disk guest has requests in flight. The new primary must reissue them ' +
    'so that the guest can continue. No request from the old primary may reach the disk after that ' +
    '(§3.4, §4.1).',
  points: 2.5,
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
    await untilServed(
      cluster,
      'disk requests/none',
      () => (world.driver('n1')?.machine.pendingRequests ?? 0) > 0,
      { withinMs: PROMPT_MS, everyMs: 1 },
    );
    await world.sleep(world.draw.integer(2, 15));
    if ((world.driver('n1')?.machine.pendingRequests ?? 0) > 0) world.reached('requests were under way');
    world.crash('n1');
    cluster.storage.times = times;
    await cluster.nextLive('n1');
    await working;
    await cluster.disk.pass(1, OVERLAPPING_PASSES + 2);
    await cluster.settle();
    if ((world.driver('n2')?.machine.pendingRequests ?? 1) > 0) {
      world.fail(broken('disk requests/stuck', {}, { kind: 'liveness' }));
    }
  },
});

/**
 * The duration of a disk request in ms. It's long enough for the backup's machine to issue the same reads before the
 * crash.
 */
const SLOW_MS = [250, 300] as const;

export const readsPending = defineTest<Cluster>({
  id: 'primary-backup/C/reads-pending',
  title: 'Failover with reads pending',
  about:
    "The primary crashes while the disk guest is waiting only for reads. Reads don't change the disk, " +
    "but the guest can't continue without the data. The new primary must reissue them (§3.4).",
  points: 1,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'disk' },
  situations: { 'only reads were under way': 'always' },
  avoidable: true,
  timeLimitMs: 30_000,
  async run(cluster) {
    const { world, storage, disk } = cluster;
    const { times } = storage;
    storage.times = SLOW_MS;
    const working = world.spawn(() => disk.pass(1, 1));
    const operations = (): readonly string[] => world.driver('n1')?.machine.pendingOperations ?? [];
    await untilServed(cluster, 'disk requests/no read', () => operations().includes('read'), {
      withinMs: PROMPT_MS,
      everyMs: 1,
    });
    await world.sleep(world.draw.integer(100, 200));
    if (operations().length > 0 && !operations().includes('write'))
      world.reached('only reads were under way');
    world.crash('n1');
    storage.times = times;
    await cluster.nextLive('n1');
    await working;
    await disk.pass(1, 2);
    await cluster.settle();
  },
});
