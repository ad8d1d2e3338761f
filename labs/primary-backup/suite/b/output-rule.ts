import { compose, labrpc, slowDirection } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { broken } from '../../src/words.ts';
import { untilServed } from '../shared/answered.ts';
import { FAILOVER_MS, PROMPT_MS } from '../shared/limits.ts';

export const outputRule = defineTest<Cluster>({
  id: 'primary-backup/B/output-rule',
  title: 'The Output Rule',
  about:
    'While clients are sending requests, the primary loses contact with its backup and crashes at a ' +
    'random moment. When the backup goes live, its state must include everything that clients have seen ' +
    '(§2.2).',
  points: 3,
  servers: 2,
  network: () => labrpc({ unreliable: true }),
  settings: { guest: 'kv' },
  situations: { 'the backup took over': 'always' },
  timeLimitMs: 30_000,
  async run(cluster) {
    const { world, kv } = cluster;
    const working = [1, 2].map((client) => world.spawn(() => kv.appendWords(client, `k${client}`, 12)));
    await world.sleep(world.draw.integer(20, 400));
    world.network.block('n1', 'n2');
    await world.sleep(world.draw.integer(0, 20));
    world.crash('n1');
    world.network.heal();
    await Promise.all(working);
    const hasTakenOver = cluster.live === 'n2';
    if (hasTakenOver) world.reached('the backup took over');
    await cluster.settle();
    // A fast design may have served all requests before the crash. In that case no client had to wait for the
    // takeover.
    if (!hasTakenOver && cluster.live === 'n2') world.reached('the backup took over');
  },
});

/** More than a backup keeps if it settles for the last 1,000 or 1,024 packets. */
const HELD_PACKETS = 1_100;

/** About as many as a server can receive. At this rate, the primary crashes before it may suspect its backup. */
const PACKETS_PER_MS = 8;

export const manyHeld = defineTest<Cluster>({
  id: 'primary-backup/B/many-held',
  title: 'The primary crashes with many held packets',
  about:
    'The backup gets the entries for 1,100 answers, but its acknowledgements are lost. The primary crashes ' +
    'while it holds all those answers. The new primary must send every one of them (§2.2).',
  points: 0,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'gauge' },
  async run(cluster) {
    const { world, gauge, network } = cluster;
    world.network.block('n2', 'n1');
    for (let number = 1; number <= HELD_PACKETS; number++) {
      gauge.send(number, 0);
      if (number % PACKETS_PER_MS === 0) await world.sleep(1);
    }
    await world.sleep(world.draw.integer(5, 15));
    world.crash('n1');
    world.network.heal();
    await cluster.nextLive('n1');
    // No deadline covers this many packets, so wait as long as they keep going out.
    let sentBefore: number;
    do {
      sentBefore = network.sent;
      await cluster.settle();
    } while (sentBefore < network.sent && network.sent < HELD_PACKETS);
  },
});

export const unheard = defineTest<Cluster>({
  id: 'primary-backup/B/unheard',
  title: "An answer that the backup doesn't know about",
  about:
    'The primary can reach neither its backup nor the storage. Its guest answers a client, and then the ' +
    'primary crashes. If the primary sent that answer, the client would see a state that the backup ' +
    'never reached. Hold every packet until the backup has acknowledged the inputs that led to it (§2.2).',
  points: 3,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'kv' },
  situations: { 'an answer was ready when the primary died': 'always' },
  avoidable: true,
  timeLimitMs: 30_000,
  async run(cluster) {
    const { world, kv } = cluster;
    await kv.appendWords(1, 'a', world.draw.integer(1, 3));
    await world.sleep(world.draw.integer(0, 40));
    cluster.storage.cut('n1');
    world.network.block('n1', 'n2');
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

export const heldWrites = defineTest<Cluster>({
  id: 'primary-backup/B/held-writes',
  title: 'Disk writes wait for the backup',
  about:
    "The guest writes to the shared disk while the backup's acknowledgements are slow. Nothing fails, but " +
    'each write must still wait until the backup has acknowledged the log up to it (§4.1).',
  points: 0.5,
  servers: 2,
  network: () => compose(labrpc(), slowDirection('n2', 'n1', 10)),
  settings: { guest: 'disk' },
  async run(cluster) {
    for (let pass = 1; pass <= 2; pass++) await cluster.disk.pass(1, pass);
    cluster.checkNobodyWentLive();
  },
});

export const writes = defineTest<Cluster>({
  id: 'primary-backup/B/writes',
  title: 'Writes are outputs',
  about:
    'Like primary-backup/B/unheard, but the guest writes to the shared disk. A write must not reach the ' +
    "disk unless the backup's machine is certain to issue the same write (§4.1).",
  points: 2,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'disk' },
  situations: { 'writes were ready when the primary died': 'always' },
  avoidable: true,
  timeLimitMs: 30_000,
  async run(cluster) {
    const { world, disk } = cluster;
    await disk.pass(1, 1);
    await world.sleep(world.draw.integer(0, 40));
    world.network.block('n1', 'n2');
    const working = world.spawn(() => disk.pass(1, 2));
    await world.sleep(world.draw.integer(5, 40));
    if ((world.driver('n1')?.machine.pendingRequests ?? 0) > 0)
      world.reached('writes were ready when the primary died');
    world.crash('n1');
    cluster.heal();
    await working;
    await disk.pass(1, 3);
    await cluster.settle();
  },
});

/** The instructions that the guest runs for its first packet, which take 50 ms. */
const WORK = 1_000_000;

/** The backup's slowdown. It has barely started when the primary is done. */
const SLOWNESS = 100;

export const ownEntry = defineTest<Cluster>({
  id: 'primary-backup/B/own-entry',
  title: 'Outputs need their own log entry',
  about:
    'The guest computes for 50 ms and then answers, long after all its inputs were acknowledged. The ' +
    'backup is slower, and the primary crashes once the answer has been sent. The log must record how ' +
    'far the backup has to run before it goes live. Otherwise the next packet will interrupt the ' +
    "backup's guest too early, and the guest will never produce the answer that the client saw (§2.2).",
  points: 2,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'gauge' },
  situations: { 'the answer was out when the primary died': 'always' },
  timeLimitMs: 30_000,
  async run(cluster) {
    const { world, gauge } = cluster;
    await cluster.slowMachine('n2', SLOWNESS);
    await world.sleep(world.draw.integer(0, 25));
    gauge.send(1, WORK + world.draw.integer(0, 400_000));
    await untilServed(cluster, 'availability/live', () => gauge.answers.has(1), {
      withinMs: PROMPT_MS,
      everyMs: 0.1,
    });
    world.reached('the answer was out when the primary died');
    world.crash('n1');
    await cluster.slowlyLive('n2', 'n1');
    await world.until(() => cluster.network.address === 'n2', {
      withinMs: FAILOVER_MS,
      everyMs: 0.1,
      violation: () => broken('availability/no address', {}, { kind: 'liveness' }),
    });
    gauge.send(2, 1_000);
    await cluster.settle();
  },
});

/** The delay of the backup's replies in ms. Many implementations resend an entry in that time. */
const REPLY_DELAY_MS = 70;

export const slowAnswers = defineTest<Cluster>({
  id: 'primary-backup/B/slow-answers',
  title: 'Slow acknowledgements',
  about:
    "The backup's acknowledgements take 70 ms, so the primary may resend entries and get duplicate " +
    "replies. Then the primary's messages are dropped, its guest answers a client, and it crashes. The " +
    'late acknowledgements cover only earlier entries, so the primary must not send that answer when ' +
    'they arrive (§2.2).',
  points: 1,
  servers: 2,
  network: () => compose(labrpc(), slowDirection('n2', 'n1', REPLY_DELAY_MS)),
  settings: { guest: 'kv' },
  situations: { 'an answer was ready when the primary died': 'always' },
  avoidable: true,
  timeLimitMs: 30_000,
  async run(cluster) {
    const { world, kv } = cluster;
    await kv.appendWords(1, 'a', 2);
    cluster.checkNobodyWentLive();
    cluster.storage.cut('n1');
    world.network.block('n1', 'n2');
    const before = cluster.outputsOf('n1');
    const working = world.spawn(() => kv.appendWords(2, 'a', 2));
    await world.sleep(REPLY_DELAY_MS + world.draw.integer(0, 20));
    if (cluster.outputsOf('n1') > before) world.reached('an answer was ready when the primary died');
    world.crash('n1');
    cluster.heal();
    await working;
    await kv.appendWords(1, 'a', 1);
    await cluster.settle();
  },
});
