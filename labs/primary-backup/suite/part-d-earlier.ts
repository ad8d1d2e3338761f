import { compose, labrpc, limitedBandwidth, repetition, slowDirection } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { MAX_WAITING_PACKETS, REDUNDANT_MS } from '../src/numbers.ts';
import { whyNoAnswer } from '../src/unfinished.ts';
import { broken } from '../src/words.ts';
import { asking, copiedTo, failOver, goOnAlone, REPAIR_MS } from './redundancy.ts';

/*
 * Tests of stale state: duplicate messages, late replies from a former backup, and state left over from a server's
 * last time as primary.
 */

/**
 * The delays of each message's two duplicates, in ms. One arrives among the next messages, and the other long after
 * the copy is complete.
 */
const AGAIN_MS = [5, 1_500] as const;

/**
 * The bandwidth of a link in bytes per ms. It is low enough that a duplicate of one piece arrives while the next
 * piece is in flight.
 */
const PIECE_BYTES_PER_MS = 1_000;

/** The time between two requests of a client, in ms. */
const PAUSE_MS = 300;

const repeating = defineTest<Cluster>({
  id: 'primary-backup/D/repeating',
  title: 'Copying over a channel that duplicates messages',
  about:
    'Every message between the servers is duplicated twice: one duplicate arrives soon, and the other ' +
    'much later. There are two failovers, each to a freshly copied backup. Duplicate chunks of a ' +
    "machine's snapshot must have no effect. The same goes for log entries that belong to an earlier " +
    'copy (§3.1).',
  points: 1,
  replacedBy: 'primary-backup/D/disk-worlds',
  servers: 3,
  network: () => compose(labrpc(), limitedBandwidth(PIECE_BYTES_PER_MS), ...AGAIN_MS.map(repetition)),
  settings: { guest: 'kv' },
  situations: { 'the service was on all servers': 'always' },
  timeLimitMs: 60_000,
  async run(cluster) {
    const { world, kv } = cluster;
    await kv.appendWords(1, 'a', 2);
    world.crash('n2');
    const seen = new Set([cluster.live]);
    for (let failovers = 0; failovers < 2; failovers++) {
      // Keep the guest busy, so that the log keeps growing after the copy.
      const until = world.now + REPAIR_MS;
      while (world.now < until) {
        await kv.get(3, 'a');
        await world.sleep(PAUSE_MS);
      }
      const working = world.spawn(() => kv.appendWords(2, 'b', 3));
      await world.sleep(world.draw.integer(1, 15));
      const before = cluster.live;
      seen.add(await failOver(cluster));
      await working;
      world.restart(before === 'n1' ? 'n2' : before);
    }
    if (seen.size === 3) world.reached('the service was on all servers');
    await kv.appendWords(1, 'a', 1);
    await cluster.settle();
  },
});

/**
 * The delay of the former backup's replies in ms. It is just under the default call timeout, so the caller still gets
 * them. Most implementations have a new backup by then.
 */
const LATE_MS = 900;

const lateAnswers = defineTest<Cluster>({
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
    world.network.use(compose(labrpc(), slowDirection('n2', 'n1', LATE_MS)));
    await world.sleep(LATE_MS - 5);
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

/** How many instructions the guest's work takes, and how many the guest may run ahead of its backup. */
const WORK = 2_000_000;
const MAX_LAG = 200_000;

const liveAgain = defineTest<Cluster>({
  id: 'primary-backup/D/live-again',
  title: 'A server goes live for the second time',
  about:
    'The primary loses contact with its backup, so its guest stalls and its packet queue fills up. Then ' +
    'the backup takes over. Later the first server becomes the backup and goes live again. Packets must ' +
    'reach its guest as usual, despite any state left over from when it was first the primary (§3.2).',
  points: 1,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'gauge', maxLag: MAX_LAG },
  situations: { 'packets waited when it was live no more': 'always' },
  avoidable: true,
  timeLimitMs: 60_000,
  async run(cluster) {
    const { world, gauge, network } = cluster;
    await answered(cluster, 1);
    cluster.isolate('n1', 'peers', 'storage');
    gauge.send(2, WORK);
    await world.sleep(50);
    for (let i = 0; i < 2 * MAX_WAITING_PACKETS; i++) gauge.send(100 + i, 0);
    await world.sleep(20);
    if (network.takenBy('n1') > cluster.recordedBy('n1').packets)
      world.reached('packets waited when it was live no more');
    await cluster.nextLive('n1');
    cluster.heal();
    await answered(cluster, 3);
    await world.sleep(REPAIR_MS);
    await failOver(cluster);
    await answered(cluster, 4);
    await cluster.settle();
  },
});

/** Resends a packet until the guest answers it. */
async function answered(cluster: Cluster, number: number): Promise<void> {
  const { world, gauge } = cluster;
  const deadline = world.now + REDUNDANT_MS;
  while (!gauge.answers.has(number)) {
    if (world.now > deadline) {
      const { why, ...facts } = whyNoAnswer(cluster, deadline - REDUNDANT_MS);
      world.fail(broken('availability/live', { waited: REDUNDANT_MS, why }, { kind: 'liveness', ...facts }));
    }
    gauge.send(number, 1_000);
    await world.sleep(50);
  }
}

/** The bandwidth of a link in bytes per ms. Copying a machine takes at least half a second. */
const LINK_BYTES_PER_MS = 250;

const sentMeanwhile = defineTest<Cluster>({
  id: 'primary-backup/D/sent-while-copied',
  title: 'The guest answers during a copy',
  about:
    "The guest answers a client while its machine is half copied, and the answer can't be sent. The " +
    'snapshot and its metadata were taken before the guest answered, so the answer must come from ' +
    'replaying the log. The new backup goes live and must send the answer once (§3.1).',
  points: 1,
  servers: 3,
  network: () => compose(labrpc(), limitedBandwidth(LINK_BYTES_PER_MS)),
  settings: { guest: 'kv' },
  situations: { 'the guest answered during the copy': 'always' },
  timeLimitMs: 60_000,
  async run(cluster) {
    const { world, kv } = cluster;
    kv.patienceMs = 2 * REPAIR_MS;
    // Make the machine large enough to be copied in several pieces.
    for (let i = 0; i < 40; i++)
      await kv.request(1, { operation: 'put', key: `key ${i}`, value: world.nonce().repeat(30) });
    world.crash('n2');
    await goOnAlone(cluster);
    const copied = cluster.channelBytes;
    await world.until(() => cluster.channelBytes - copied > 20_000 || cluster.countOf('n3') > 0, {
      withinMs: REDUNDANT_MS,
      everyMs: 1,
      violation: () => broken('redundancy/no copy', {}, { kind: 'liveness' }),
    });
    const before = cluster.outputsOf('n1');
    const working = world.spawn(() => kv.appendWords(2, 'b', 1));
    await world.until(() => cluster.outputsOf('n1') > before, {
      withinMs: 1_000,
      everyMs: 0.01,
      violation: () => broken('availability/silent guest', {}, { kind: 'liveness' }),
    });
    cluster.network.cut('n1');
    world.reached('the guest answered during the copy');
    await copiedTo(cluster, 'n3');
    await world.sleep(1_000);
    if (world.isUp('n1')) await failOver(cluster);
    await working;
    await kv.appendWords(1, 'a', 1);
    await cluster.settle();
  },
});

export const earlier = [repeating, lateAnswers, liveAgain, sentMeanwhile];
