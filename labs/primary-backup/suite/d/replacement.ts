import { labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { INSTRUCTIONS_PER_MS } from '../../src/numbers.ts';
import { broken } from '../../src/words.ts';
import { CONFIRMED_MS, PER_SERVER_MS, REDUNDANT_MS } from '../shared/limits.ts';
import { copiedTo, failOver, goOnAlone, REPAIR_MS } from '../shared/redundancy.ts';

export const search = defineTest<Cluster>({
  id: 'primary-backup/D/search',
  title: 'The primary finds a spare',
  about:
    'The backup crashes, and one of the two spares is down. The primary must reach the other spare in ' +
    "time (§3.1). It doesn't have to copy its machine yet.",
  points: 0,
  servers: 4,
  network: () => labrpc(),
  async run(cluster) {
    const { world, kv } = cluster;
    await kv.put(1, 'a', 'x');
    world.crash('n3');
    world.crash('n2');
    await goOnAlone(cluster);
    const waited = REDUNDANT_MS + 2 * PER_SERVER_MS;
    // Replies count as messages, so this also accepts a spare that offers itself.
    await world.until(() => world.counters('n4').messages > 0, {
      withinMs: waited,
      violation: () => broken('redundancy/not asked', { server: 'n4', waited }, { kind: 'liveness' }),
    });
  },
});

export const copy = defineTest<Cluster>({
  id: 'primary-backup/D/copy',
  title: 'A spare gets a copy of the machine',
  about:
    'The backup crashes, and a spare boots while the guest is computing. The spare must restore ' +
    'a copy of the machine, and the guest must finish its work (§3.1). ' +
    "The spare doesn't have to replay the log yet.",
  points: 0,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'gauge' },
  async run(cluster) {
    const { world, gauge } = cluster;
    await world.sleep(20);
    world.crash('n2');
    await goOnAlone(cluster);
    // A slow machine stays busy throughout the search, at little cost in real time.
    await cluster.slowMachine('n1', 100);
    gauge.send(1, 20 * INSTRUCTIONS_PER_MS);
    world.restart('n2');
    await copiedTo(cluster, 'n2');
    await cluster.quiet({ needsBackup: false });
  },
});

export const rebooted = defineTest<Cluster>({
  id: 'primary-backup/D/rebooted',
  title: 'The backup reboots before anyone notices',
  about:
    "The backup reboots at once, so it still gets the old log, but has lost its machine. It mustn't " +
    'acknowledge that log. It must get a copy, and take over when the primary crashes (§3.1).',
  points: 0,
  servers: 2,
  network: () => labrpc(),
  async run(cluster) {
    const { world, kv } = cluster;
    await kv.appendWords(1, 'a', 1);
    // The first backup and a copy may be told apart in different ways.
    for (let i = 0; i < 2; i++) {
      world.crash('n2');
      world.restart('n2');
      await kv.appendWords(1, 'a', 1);
      await copiedTo(cluster, 'n2');
      await world.sleep(CONFIRMED_MS);
    }
    await failOver(cluster);
    await kv.appendWords(1, 'a', 1);
  },
});

export const replacement = defineTest<Cluster>({
  id: 'primary-backup/D/replacement',
  title: 'A new backup',
  about:
    'One of three servers is a spare. When the primary or the backup crashes, the spare must get a copy ' +
    'of the live machine and become the backup (§3.1). Then the primary crashes, and the former spare ' +
    'must take over without losing anything.',
  points: 2,
  servers: 3,
  network: () => labrpc(),
  settings: { guest: 'kv' },
  situations: { 'the spare went live': 'always' },
  timeLimitMs: 60_000,
  async run(cluster) {
    const { world, kv } = cluster;
    const working = [1, 2].map((client) => world.spawn(() => kv.appendWords(client, `k${client}`, 8)));
    await world.sleep(world.draw.integer(1, 60));
    world.crash(world.draw.pick(['n1', 'n2']));
    await Promise.all(working);
    await world.sleep(REPAIR_MS);
    const workingOn = [1, 2].map((client) => world.spawn(() => kv.appendWords(client, `k${client}`, 6)));
    await world.sleep(world.draw.integer(1, 30));
    if ((await failOver(cluster)) === 'n3') world.reached('the spare went live');
    await Promise.all(workingOn);
    await kv.appendWords(1, 'after', 2);
    await cluster.settle();
  },
});
