import { labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { broken } from '../src/words.ts';

/** How long the disk takes for a request, in ms: by the crash the backup’s machine has asked for the reads, too. */
const SLOW_MS = [250, 300] as const;

export const readsPending = defineTest<Cluster>({
  id: 'primary-backup/C/reads-pending',
  title: 'Failover with reads pending',
  about:
    'The disk guest has written all that it wanted, and waits for what it reads when its primary crashes. A read ' +
    'changes nothing and leaves no trace, but the guest goes on only when it has the data: the survivor issues ' +
    'the reads again (§3.4).',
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
  title: 'Nothing is something',
  about:
    'The primary’s hardware draws the random word 0, a packet is a single byte, and that is 0, and clients store the ' +
    'empty string, also under the empty key. All of them are inputs and values like others, on the primary, in the ' +
    'log, and on the backup that goes live (§2.1).',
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
  title: 'Failover before the first packet is out',
  about:
    'The primary is cut off from the clients when the first request has arrived. The guest answers, and the answer ' +
    'cannot leave, though everything else goes on; then the primary crashes. That no packet at all is out is ' +
    'something that the backup has to know: its first one is the guest’s first (§2.2).',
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
