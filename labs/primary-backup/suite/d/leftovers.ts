import { compose, labrpc, limitedBandwidth } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { broken } from '../../src/words.ts';
import { untilServed } from '../shared/answered.ts';
import { isBusy } from '../shared/busy-disk.ts';
import { BACK_OFF_MS, CONFIRMED_MS, FAILOVER_MS, PROMPT_MS, SLOW_PASS_MS } from '../shared/limits.ts';
import { LINK_BYTES_PER_MS } from '../shared/networks.ts';
import { failOver, goOnAlone, REPAIR_MS } from '../shared/redundancy.ts';

/** Reconnects a server that has lost its role, and waits until it has restored a copy. */
async function rejoin({ world, storage }: Cluster, server: string): Promise<void> {
  world.network.heal();
  storage.mend(server);
  await world.until(() => (world.driver(server)?.machine.restored.times ?? 0) > 0, {
    withinMs: BACK_OFF_MS + REPAIR_MS,
    violation: () => broken('redundancy/not copied', { server }, { kind: 'liveness' }),
  });
}

export const droppedBackup = defineTest<Cluster>({
  id: 'primary-backup/D/dropped-backup',
  title: 'A dropped backup becomes a spare',
  about:
    'A slow backup is cut off in the middle of its replay, and the primary continues alone. The backup ' +
    'must end its replay, and accept a new copy (§3.1).',
  points: 0,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'gauge' },
  async run(cluster) {
    const { world, gauge } = cluster;
    await cluster.slowMachine('n2', 4_000);
    gauge.send(1, 8_000);
    await world.sleep(world.draw.integer(50, 400));
    cluster.isolate('n2', 'peers', 'storage');
    await goOnAlone(cluster);
    await rejoin(cluster, 'n2');
  },
});

export const oldDevices = defineTest<Cluster>({
  id: 'primary-backup/D/old-devices',
  title: "A former primary's timer and sends",
  about:
    "The primary is replaced while its guest's timer runs and a send keeps failing. It becomes the " +
    'backup, and then goes live again. Its old timer and its old retries must have ended.',
  points: 0,
  servers: 2,
  network: () => labrpc(),
  async run(cluster) {
    const { world, kv, network } = cluster;
    const ttlMs = 5_000;
    await kv.request(1, { operation: 'put', key: 'a', value: 'x', ttlMs });
    network.cut('n1', 'to send');
    const working = world.spawn(() => kv.put(2, 'b', 'x'));
    await world.sleep(30);
    cluster.isolate('n1', 'peers', 'storage');
    await cluster.nextLive('n1');
    await kv.request(1, { operation: 'put', key: 'a', value: 'x', ttlMs: 60_000 });
    await working;
    await rejoin(cluster, 'n1');
    network.mend('n1');
    await world.sleep(CONFIRMED_MS);
    await failOver(cluster);
    await world.sleep(ttlMs);
    await kv.get(1, 'b');
  },
});

export const oldResults = defineTest<Cluster>({
  id: 'primary-backup/D/old-results',
  title: "A former primary's disk results",
  about:
    'A disk request completes while the primary waits at the lag limit. The primary is replaced, and ' +
    'later goes live again. It must not inject that old result.',
  points: 0,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'disk', maxLag: 2_000 },
  async run(cluster) {
    const { world, disk, storage } = cluster;
    disk.patienceMs = SLOW_PASS_MS;
    disk.repeatMs = Infinity;
    disk.lookMs = 20;
    storage.times = [30, 60];
    const working = world.spawn(() => disk.pass(1, 1));
    await untilServed(cluster, 'disk requests/none', () => isBusy(cluster), {
      withinMs: FAILOVER_MS,
      everyMs: 1,
    });
    await world.sleep(20);
    cluster.isolate('n1', 'peers');
    // These interrupts take the guest to its lag limit.
    for (let i = 0; i < 40; i++) {
      disk.greet();
      await world.sleep(0.2);
    }
    await world.sleep(70);
    storage.cut('n1');
    await working;
    await rejoin(cluster, 'n1');
    await world.sleep(CONFIRMED_MS);
    await failOver(cluster);
    await world.sleep(PROMPT_MS);
  },
});

export const oldRequests = defineTest<Cluster>({
  id: 'primary-backup/D/old-requests',
  title: "A former primary's disk requests",
  about:
    'The primary is replaced while a disk write keeps failing. It becomes the backup, and then goes live again. ' +
    'It must not retry that write, which could overwrite newer data.',
  points: 0,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'disk' },
  async run(cluster) {
    const { world, disk, storage } = cluster;
    disk.patienceMs = SLOW_PASS_MS;
    let latest = 0;
    storage.losesCall = (request, node) => {
      latest = Math.max(latest, request?.id ?? 0);
      return request && node === 'n1' ? 'calls' : undefined;
    };
    const working = world.spawn(() => disk.pass(1, 1));
    await world.sleep(100);
    cluster.isolate('n1', 'peers', 'storage');
    await working;
    // A client's retry may wait at n1 until it's live again, and the guest then makes new writes.
    const lastOld = latest;
    await rejoin(cluster, 'n1');
    await world.sleep(CONFIRMED_MS);
    await failOver(cluster);
    let id: number | undefined;
    storage.losesCall = (request) => {
      if (request?.operation === 'write' && request.id <= lastOld) id ??= request.id;
      return undefined;
    };
    await world.sleep(BACK_OFF_MS);
    if (id !== undefined) world.fail(broken('one disk/old write', { node: 'n1', id }));
  },
});

const MAX_LAG = 200_000;

export const oldCount = defineTest<Cluster>({
  id: 'primary-backup/D/old-count',
  title: "A former primary's instruction count",
  about:
    'The primary runs far ahead, is replaced, and gets a copy of a machine with a lower count. ' +
    'The new primary must limit its lead by the count of that copy (§3.2).',
  points: 0,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'gauge', maxLag: MAX_LAG },
  async run(cluster) {
    const { world, gauge } = cluster;
    await world.sleep(100);
    cluster.isolate('n1', 'peers', 'storage');
    gauge.send(1, 2 * MAX_LAG);
    await cluster.nextLive('n1');
    // The copy must last long enough for the spare to answer a heartbeat first.
    world.network.use(compose(labrpc(), limitedBandwidth(LINK_BYTES_PER_MS)));
    await rejoin(cluster, 'n1');
    await world.sleep(CONFIRMED_MS);
    await cluster.slowMachine('n1', 2_000);
    gauge.send(1, 2 * MAX_LAG);
    await world.sleep(300);
    const ahead = cluster.countOf('n2') - cluster.countOf('n1');
    if (ahead > MAX_LAG) world.fail(broken('bounded lag/ahead', { node: 'n2', ahead, limit: MAX_LAG }));
  },
});
