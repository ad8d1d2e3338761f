import { compose, labrpc, slowDirection } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { broken } from '../src/words.ts';
import { CONFIRMED_MS, copiedTo, failOver, goOnAlone, REPAIR_MS } from './redundancy.ts';

const justCopied = defineTest<Cluster>({
  id: 'primary-backup/D/just-copied',
  title: "A copy isn't a backup yet",
  about:
    'The spare receives a copy of the machine and then loses contact with the primary. The primary keeps ' +
    "serving clients for a while, and then crashes. The spare's state may now contradict what clients " +
    'have seen. The spare may take over only if the primary held back its outputs until the spare had ' +
    'acknowledged them.',
  points: 3,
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

const wholeState = defineTest<Cluster>({
  id: 'primary-backup/D/whole-state',
  title: "A new backup needs more than the machine's snapshot",
  about:
    "A primary has no backup, and its clock is ahead. It also has a packet that it can't send, because " +
    'the switch is unreachable. A spare boots, receives a copy and goes live. The spare must send the ' +
    "pending packet, and the guest's time must not go backwards.",
  points: 3,
  servers: 3,
  network: () => labrpc(),
  settings: { guest: 'kv', clocksOffMs: { n1: 900, n2: 900, n3: -900 } },
  situations: { 'a packet was held up during the copy': 'always' },
  timeLimitMs: 60_000,
  async run(cluster) {
    const { world, kv } = cluster;
    // After the partition, clients get no answers until the spare has become the backup and gone live.
    kv.patienceMs = 2 * REPAIR_MS;
    await kv.appendWords(1, 'a', world.draw.integer(1, 3));
    world.crash('n3');
    world.crash('n2');
    await goOnAlone(cluster);
    await kv.request(1, { operation: 'put', key: 'later gone', value: 'x', ttlMs: 60_000 });
    await world.sleep(world.draw.integer(0, 50));
    const before = cluster.outputsOf('n1');
    const working = world.spawn(() => kv.appendWords(2, 'b', 1));
    await world.until(() => cluster.outputsOf('n1') > before, {
      withinMs: 1_000,
      everyMs: 0.01,
      violation: () => broken('availability/silent guest', {}, { kind: 'liveness' }),
    });
    cluster.network.cut('n1');
    world.reached('a packet was held up during the copy');
    world.restart('n3');
    await copiedTo(cluster, 'n3');
    await world.sleep(CONFIRMED_MS);
    if (world.isUp('n1')) await failOver(cluster);
    await working;
    await kv.request(1, { operation: 'put', key: 'even later gone', value: 'x', ttlMs: 60_000 });
    await cluster.settle();
  },
});

const last = defineTest<Cluster>({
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
    if (cluster.storage.epoch === 2 && cluster.live === 'n1') return;
    world.fail(broken('one machine/new', { live: cluster.live }));
  },
});

const unheard = defineTest<Cluster>({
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

/** The delay of the first primary's messages, in ms. By the time they arrive, the receiver follows another primary. */
const LATE_MS = 2 * REPAIR_MS + 3_000;

const oldLog = defineTest<Cluster>({
  id: 'primary-backup/D/old-log',
  title: 'An old log arrives late',
  about:
    "A primary's last messages are delayed for a long time. By the time they arrive, two epochs have " +
    'passed. The receiver has since become the backup of a different primary, with a new copy of the ' +
    'machine. It must ignore the old messages.',
  points: 2,
  servers: 3,
  network: () => labrpc(),
  settings: { guest: 'kv' },
  situations: { 'the old log arrived at a backup': 'always' },
  timeLimitMs: 60_000,
  async run(cluster) {
    const { world, kv } = cluster;
    await kv.appendWords(1, 'a', 1);
    const sent = world.now;
    cluster.storage.cut('n1');
    world.network.use(compose(labrpc(), slowDirection('n1', 'n2', LATE_MS)));
    const working = [1, 2, 3].map((client) => world.spawn(() => kv.appendWords(client, `k${client}`, 2)));
    await cluster.nextLive('n1');
    world.pause('n1');
    world.network.use(labrpc());
    await Promise.all(working);
    await world.sleep(REPAIR_MS);
    world.pause('n2');
    await cluster.nextLive('n2');
    world.resume('n2');
    await kv.appendWords(1, 'a', 1);
    await world.sleep(REPAIR_MS);
    await world.sleep(sent + LATE_MS - world.now);
    // Keep the new log growing, so that it's about as long as the old log when the old entries arrive.
    while (world.now < sent + LATE_MS + 250) {
      await kv.get(4, 'a');
      await world.sleep(6);
    }
    if (cluster.live === 'n3') world.reached('the old log arrived at a backup');
    world.crash('n1');
    await failOver(cluster);
    await kv.appendWords(1, 'a', 1);
    await cluster.settle();
  },
});

/** Tests of when a copy may act as a backup. */
export const copies = [justCopied, unheard, wholeState, oldLog, last];
