import { labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { broken } from '../src/words.ts';
import { checkCaughtUp } from './caught-up.ts';

/** The duration of a disk request in ms. It is longer than most failure timeouts. */
export const SLOW_MS = [300, 500] as const;

/** The number of packets that arrive while the guest's disk is busy. */
const GREETINGS = 8;

/** The guest must receive them within this time, in ms. The disk stays busy for longer. */
const GIVEN_MS = 100;

export const slowDisk = defineTest<Cluster>({
  id: 'primary-backup/B/slow-disk',
  title: 'A slow disk that sometimes fails',
  about:
    'Every request to the shared disk takes a few hundred milliseconds. Some fail, and the guest retries ' +
    'them. Meanwhile the guest must keep running and receiving packets (§3.4). The backup must replay ' +
    'the same completions, and a slow disk must not trigger a failover.',
  points: 2,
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
    disk.patienceMs = 10_000;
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

/** Waits until the guest has a disk request pending, and checks that it still receives packets. */
export async function greetBusyGuest(cluster: Cluster): Promise<void> {
  const { world, disk, live } = cluster;
  await world.until(() => isBusy(cluster), {
    withinMs: 1_000,
    everyMs: 1,
    violation: () => broken('disk requests/asks for nothing', {}, { kind: 'liveness' }),
  });
  const before = cluster.recordedBy(live).packets;
  for (let i = 0; i < GREETINGS; i++) disk.greet();
  await world.until(() => cluster.recordedBy(live).packets === before + GREETINGS, {
    withinMs: GIVEN_MS,
    everyMs: 1,
    violation: () => broken('availability/given nothing', { waited: GIVEN_MS }, { kind: 'liveness' }),
  });
}

/** True if the guest has a disk request pending. */
function isBusy({ world, live }: Cluster): boolean {
  return (world.driver(live)?.machine.pendingRequests ?? 0) > 0;
}
