import { labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { broken } from '../../src/words.ts';
import { copiedTo, goOnAlone, REPAIR_MS } from '../shared/redundancy.ts';

export const justCopied = defineTest<Cluster>({
  id: 'primary-backup/D/just-copied',
  title: "A copy isn't a backup yet",
  about:
    'The spare receives a copy of the machine and then loses contact with the primary. The primary keeps ' +
    "serving clients for a while, and then crashes. The spare's state may now contradict what clients " +
    'have seen. The spare may take over only if the primary held back its outputs until the spare had ' +
    'acknowledged them.',
  points: 1,
  servers: 3,
  network: () => labrpc(),
  settings: { guest: 'kv' },
  situations: { 'the spare had a copy': 'always' },
  timeLimitMs: 60_000,
  async run(cluster) {
    const { world, kv } = cluster;
    kv.patienceMs = REPAIR_MS;
    await kv.appendWords(1, 'a', 3);
    world.crash('n2');
    await goOnAlone(cluster);
    const working = world.spawn(() => kv.appendWords(2, 'b', 30));
    await copiedTo(cluster, 'n3');
    world.reached('the spare had a copy');
    world.network.block('n1', 'n3');
    await working;
    world.crash('n1');
    world.network.heal();
    await world.sleep(REPAIR_MS);
    // The primary may have had no backup, so we don't require a takeover. But any server that does take over must
    // have the full state.
    if (cluster.live !== 'n1') await kv.appendWords(1, 'a', 1);
  },
});

export const unheard = defineTest<Cluster>({
  id: 'primary-backup/D/unheard',
  title: 'The guest answers while the new backup is cut off',
  about:
    "The Output Rule also applies to a spare that has become the backup (§2.2). The primary's messages " +
    'to the new backup are lost. The guest then answers a client, and the primary crashes.',
  points: 2,
  servers: 3,
  network: () => labrpc(),
  settings: { guest: 'kv' },
  situations: { 'an answer was ready when the primary died': 'always' },
  avoidable: true,
  timeLimitMs: 60_000,
  async run(cluster) {
    const { world, kv } = cluster;
    await kv.appendWords(1, 'a', 2);
    world.crash('n2');
    await world.sleep(REPAIR_MS);
    await kv.appendWords(1, 'a', 1);
    cluster.storage.cut('n1');
    world.network.block('n1', 'n3');
    const before = cluster.outputsOf('n1');
    const working = world.spawn(() => kv.appendWords(2, 'a', 2));
    await world.sleep(world.draw.integer(5, 40));
    if (cluster.outputsOf('n1') > before) world.reached('an answer was ready when the primary died');
    world.crash('n1');
    cluster.heal();
    await working;
    await kv.appendWords(1, 'a', 1);
    await cluster.settle();
  },
});

export const last = defineTest<Cluster>({
  id: 'primary-backup/D/last',
  title: "No server has the virtual machine's state any more",
  about:
    'The backup crashes, and then the primary crashes before it has made a new copy. A restarted server ' +
    'has only an empty machine, so it must not go live. For the same reason, a view service must not ' +
    'promote an uninitialized server to primary.',
  points: 1,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'kv' },
  situations: { 'a new machine was there': 'always' },
  timeLimitMs: 60_000,
  async run(cluster) {
    const { world, kv } = cluster;
    await kv.appendWords(1, 'a', 3);
    world.crash('n2');
    await goOnAlone(cluster);
    await kv.appendWords(1, 'a', 1);
    world.crash('n1');
    world.restart(world.draw.pick(['n1', 'n2']));
    if (world.draw.chance(0.5)) {
      await world.sleep(100);
      for (const server of world.servers) world.restart(server);
    }
    await world.sleep(REPAIR_MS);
    world.reached('a new machine was there');
    // The dead primary may have claimed any number of epochs. No boot that is still running has the state.
    if (!cluster.storage.isHeld) return;
    world.fail(broken('one machine/new', { live: cluster.live }));
  },
});
