import { labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { broken } from '../src/words.ts';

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
    await world.until(() => operations().includes('read'), {
      withinMs: 1_000,
      everyMs: 1,
      violation: () => broken('disk requests/reads nothing', {}, { kind: 'liveness' }),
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

export const zeros = defineTest<Cluster>({
  id: 'primary-backup/C/zeros',
  title: 'Zeros and empty strings are valid inputs',
  about:
    'The random number generator returns 0, and one packet is a single zero byte. Clients use the empty ' +
    'string as both a key and a value. The primary, the log and the backup must treat these like any ' +
    'other input (§2.1).',
  points: 0.5,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'kv', words: { n1: 0 } },
  situations: { 'the backup took over': 'always' },
  timeLimitMs: 30_000,
  async run(cluster) {
    const { world, kv, network } = cluster;
    network.fromClient(new Uint8Array(1), 0);
    await kv.appendWords(1, '', world.draw.integer(1, 4));
    await kv.request(2, { operation: 'create', key: '', value: '' });
    await kv.request(2, { operation: 'put', key: 'empty', value: '' });
    world.crash('n1');
    if ((await cluster.nextLive('n1')) === 'n2') world.reached('the backup took over');
    await kv.get(2, 'empty');
    await kv.appendWords(1, '', 1);
    await cluster.settle();
  },
});

export const firstPacket = defineTest<Cluster>({
  id: 'primary-backup/C/first-packet',
  title: 'Failover before the first packet is sent',
  about:
    'The primary loses its connection to the clients right after the first request arrives. The guest ' +
    "produces an answer, but the primary can't send it and then crashes. The backup must know that no " +
    "packet has been sent yet, and start by sending the guest's first packet (§2.2).",
  points: 0.5,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'kv' },
  situations: { 'the first packet was not out when the primary died': 'always' },
  avoidable: true,
  timeLimitMs: 30_000,
  async run(cluster) {
    const { world, kv, network } = cluster;
    const working = world.spawn(() => kv.appendWords(1, 'a', 1));
    await world.until(() => network.takenBy('n1') > 0, {
      withinMs: 1_000,
      everyMs: 0.01,
      violation: () => broken('availability/takes no packets', {}, { kind: 'liveness' }),
    });
    network.cut('n1');
    await world.sleep(world.draw.integer(80, 150));
    if (cluster.outputsOf('n1') > 0) world.reached('the first packet was not out when the primary died');
    world.crash('n1');
    await cluster.nextLive('n1');
    await working;
    await cluster.settle();
  },
});
