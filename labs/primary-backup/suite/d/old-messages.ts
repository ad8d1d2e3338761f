import { compose, labrpc, slowDirection } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { asking, failOver, REPAIR_MS } from '../shared/redundancy.ts';

/** The delay of the first primary's messages, in ms. By the time they arrive, the receiver follows another primary. */
const OLD_LOG_MS = 2 * REPAIR_MS + 3_000;

export const oldLog = defineTest<Cluster>({
  id: 'primary-backup/D/old-log',
  title: 'An old log arrives late',
  about:
    "A primary's last messages are delayed for a long time. By the time they arrive, two epochs have " +
    'passed. The receiver has since become the backup of a different primary, with a new copy of the ' +
    'machine. It must ignore the old messages.',
  points: 1,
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
    world.network.use(compose(labrpc(), slowDirection('n1', 'n2', OLD_LOG_MS)));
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
    await world.sleep(sent + OLD_LOG_MS - world.now);
    // Keep the new log growing, so that it's about as long as the old log when the old entries arrive.
    while (world.now < sent + OLD_LOG_MS + 250) {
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

/**
 * The delay of the former backup's replies in ms. It is just under the default call timeout, so the caller still gets
 * them. Most implementations have a new backup by then.
 */
const LATE_ANSWER_MS = 900;

export const lateAnswers = defineTest<Cluster>({
  id: 'primary-backup/D/late-answers',
  title: 'Acknowledgements from a former backup',
  about:
    "The first backup's last acknowledgements are delayed until another server is the backup. The " +
    'primary loses contact with the new backup. Its guest then answers a client, and the primary ' +
    'crashes. The old acknowledgements belong to a different log, so they must not cause any packet to ' +
    'be sent (§2.2).',
  points: 1,
  servers: 3,
  network: () => labrpc(),
  settings: { guest: 'kv' },
  situations: { 'an answer was ready when the primary died': 'always' },
  avoidable: true,
  timeLimitMs: 60_000,
  async run(cluster) {
    const { world, kv } = cluster;
    // Make the first log longer than the second one will be.
    await kv.appendWords(1, 'a', 8);
    world.network.use(compose(labrpc(), slowDirection('n2', 'n1', LATE_ANSWER_MS)));
    await world.sleep(LATE_ANSWER_MS - 5);
    // Some implementations take longer to get a new backup. Without one, the service may be lost in the crash.
    if (cluster.countOf('n3') <= 0) await world.sleep(REPAIR_MS);
    kv.mayBeLost = true;
    kv.patienceMs = REPAIR_MS;
    cluster.storage.cut('n1');
    world.network.block('n1', 'n3');
    const before = cluster.outputsOf('n1');
    const working = world.spawn(() => asking(cluster, () => kv.appendWords(2, 'a', 2)));
    await world.sleep(world.draw.integer(60, 120));
    if (cluster.outputsOf('n1') > before) world.reached('an answer was ready when the primary died');
    world.crash('n1');
    cluster.heal();
    await working;
    await cluster.settle();
  },
});
