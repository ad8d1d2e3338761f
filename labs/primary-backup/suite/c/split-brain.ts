import { labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { BROKEN_MS } from '../../src/numbers.ts';
import { FAILOVER_MS } from '../shared/limits.ts';
import { quietWithSurvivors } from '../shared/quiet.ts';

export const split = defineTest<Cluster>({
  id: 'primary-backup/C/split',
  title: 'The servers lose contact',
  about:
    'The logging channel breaks in one or both directions while both servers are running. Only the ' +
    'winner of the test-and-set may continue. While the storage is unreachable, both servers must wait ' +
    '(§2.3). One server may also lose its connection to the switch that links it to the clients.',
  points: 3,
  general: true,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'kv' },
  situations: { 'one of two went on': 'always' },
  timeLimitMs: 30_000,
  async run(cluster) {
    const { world, kv } = cluster;
    kv.patienceMs = BROKEN_MS + FAILOVER_MS;
    await kv.appendWords(1, 'a', 4);
    const lostStorage = world.draw.sample(['n1', 'n2'], world.draw.integer(0, 2));
    for (const server of lostStorage) {
      cluster.storage.cut(server, world.draw.pick(['calls', 'answers'] as const));
    }
    const [one, other] = world.draw.sample(['n1', 'n2'], 2);
    if (one !== undefined && other !== undefined) {
      world.network.block(one, other);
      if (world.draw.chance(0.5)) world.network.block(other, one);
      if (world.draw.chance(0.3)) cluster.network.cut(one);
    }
    const working = world.spawn(() => kv.appendWords(2, 'b', 8));
    await world.sleep(BROKEN_MS);
    await quietWithSurvivors(cluster, { withinMs: FAILOVER_MS });
    await working;
    if (cluster.storage.epoch >= 2) world.reached('one of two went on');
    await kv.appendWords(1, 'a', 4);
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
  points: 2.5,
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
