import { compose, labrpc, limitedBandwidth, repetition, slowDirection } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { MAX_WAITING_PACKETS, REDUNDANT_MS } from '../src/numbers.ts';
import { broken } from '../src/words.ts';
import { asking, copiedTo, failOver, goOnAlone, REPAIR_MS } from './redundancy.ts';

/*
 * Stale state: duplicated messages, late replies of a former backup, and what a server keeps from the last time that it
 * was live.
 */

/**
 * When the two duplicates of each message arrive, in ms after it: while the next messages are on their way, and long
 * after the copy of the machine that it belongs to is complete.
 */
const AGAIN_MS = [5, 1_500] as const;

/** The bandwidth of a link, in bytes per ms: so low that a piece arrives again while the next one is on its way. */
const PIECE_BYTES_PER_MS = 1_000;

/** The time between two requests of a client, in ms. */
const PAUSE_MS = 300;

const repeating = defineTest<Cluster>({
  id: 'primary-backup/D/repeating',
  title: 'A copy on a channel that repeats',
  about:
    'Each message between the servers comes three times: again soon, and once more when what it was about is over. ' +
    'Two failovers, each with a new backup before: pieces of a machine that come again change nothing, nor does the ' +
    'log of a copy that is done (§3.1).',
  points: 1,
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
      // The guest has something to do all the time, so that the log goes on after the copy.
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
 * The delay of the former backup's replies, in ms: a little less than the default time-out of a call, so that the
 * caller still gets them, and long enough for most implementations to have another backup.
 */
const LATE_MS = 900;

const lateAnswers = defineTest<Cluster>({
  id: 'primary-backup/D/late-answers',
  title: 'Answers of a former backup',
  about:
    'The first backup’s last answers are long on their way. When they arrive another server is the backup, which ' +
    'hears nothing of its primary: the guest answers a client, and the primary crashes. The old answers are of ' +
    'another log, and no packet leaves for them (§2.2).',
  points: 1,
  servers: 3,
  network: () => labrpc(),
  settings: { guest: 'kv' },
  situations: { 'an answer was ready when the primary died': 'always' },
  avoidable: true,
  timeLimitMs: 60_000,
  async run(cluster) {
    const { world, kv } = cluster;
    // The first log is longer than the second one will be.
    await kv.appendWords(1, 'a', 8);
    world.network.use(compose(labrpc(), slowDirection('n2', 'n1', LATE_MS)));
    await world.sleep(LATE_MS - 5);
    // Some take longer to have a new backup. If there is none when the primary dies, the service may be lost.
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

/** The guest's work, and how far it may be ahead of its backup, both in instructions. */
const WORK = 2_000_000;
const MAX_LAG = 200_000;

const liveAgain = defineTest<Cluster>({
  id: 'primary-backup/D/live-again',
  title: 'Live for the second time',
  about:
    'The primary is cut off from the other server, and its guest has to stand still. As many packets as may wait for ' +
    'it do, and then the server is live no more. Later it is the backup, and goes live again: nothing is left of the ' +
    'first time, and the guest gets its packets (§3.5).',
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

/** A packet, sent again until the guest has answered it. */
async function answered({ world, gauge }: Cluster, number: number): Promise<void> {
  const deadline = world.now + REDUNDANT_MS;
  while (!gauge.answers.has(number)) {
    if (world.now > deadline) {
      world.fail(broken('availability/live', { waited: REDUNDANT_MS }, { kind: 'liveness' }));
    }
    gauge.send(number, 1_000);
    await world.sleep(50);
  }
}

/** The bandwidth of a link, in bytes a ms: a whole machine takes half a second and more. */
const LINK_BYTES_PER_MS = 250;

const sentMeanwhile = defineTest<Cluster>({
  id: 'primary-backup/D/sent-while-copied',
  title: 'Sent while the machine is copied',
  about:
    'The guest answers a client when its machine is half copied, and the answer cannot leave. The copy is of the ' +
    'machine before the answer, and so is all that goes with it; the answer itself is in the log. The new backup ' +
    'goes live, and sends it once (§3.1).',
  points: 1,
  servers: 3,
  network: () => compose(labrpc(), limitedBandwidth(LINK_BYTES_PER_MS)),
  settings: { guest: 'kv' },
  situations: { 'the guest answered during the copy': 'always' },
  timeLimitMs: 60_000,
  async run(cluster) {
    const { world, kv } = cluster;
    kv.patienceMs = 2 * REPAIR_MS;
    // A machine that is copied in several pieces.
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

/** The tests of stale state. */
export const earlier = [repeating, lateAnswers, liveAgain, sentMeanwhile];
