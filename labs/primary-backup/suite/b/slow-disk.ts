import { labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { greetBusyGuest, isBusy, SLOW_MS } from '../shared/busy-disk.ts';
import { checkCaughtUp } from '../shared/caught-up.ts';
import { SLOW_PASS_MS } from '../shared/limits.ts';

export const slowDisk = defineTest<Cluster>({
  id: 'primary-backup/B/slow-disk',
  title: 'A slow disk that sometimes fails',
  about:
    'Every request to the shared disk takes a few hundred milliseconds. Some fail, and the guest retries ' +
    'them. Meanwhile the guest must keep running and receiving packets (§3.4). The backup must replay ' +
    'the same completions, and a slow disk must not trigger a failover.',
  points: 1,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'disk' },
  situations: {
    'packets came while the disk was busy': 'always',
    'the backup had replayed everything': 'always',
  },
  avoidable: ['packets came while the disk was busy'],
  timeLimitMs: 30_000,
  async run(cluster) {
    const { world, disk, storage } = cluster;
    disk.patienceMs = SLOW_PASS_MS;
    // No server fails, so the client needs no retries.
    disk.repeatMs = Infinity;
    storage.times = SLOW_MS;
    storage.failsEvery = world.draw.integer(2, 4);
    const working = world.spawn(() => disk.pass(1, 1));
    await greetBusyGuest(cluster);
    if (isBusy(cluster)) world.reached('packets came while the disk was busy');
    await working;
    await checkCaughtUp(cluster);
  },
});
