import { compose, labrpc, slowDirection, uniformDelay } from '@lockstep/test-harness/faults';
import { definePart, defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { describeGuestTraffic } from '../src/guest-traffic.ts';
import { MAX_WAITING_PACKETS } from '../src/numbers.ts';
import { broken } from '../src/words.ts';
import { channel } from './part-b-channel.ts';
import { slowDisk } from './part-b-disk.ts';

const outputRule = defineTest<Cluster>({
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

const unheard = defineTest<Cluster>({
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

const writes = defineTest<Cluster>({
  id: 'primary-backup/B/writes',
  title: 'Writes are outputs',
  about:
    'Like primary-backup/B/unheard, but the guest writes to the shared disk. A write must not reach the ' +
    "disk unless the backup's machine is certain to issue the same write (§4.1).",
  points: 3,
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

const ownEntry = defineTest<Cluster>({
  id: 'primary-backup/B/own-entry',
  title: 'Outputs need their own log entry',
  about:
    'The guest computes for 50 ms and then answers, long after all its inputs were acknowledged. The ' +
    'backup is slower, and the primary crashes once the answer has been sent. The log must record how ' +
    'far the backup has to run before it goes live. Otherwise the next packet will interrupt the ' +
    "backup's guest too early, and the guest will never produce the answer that the client saw (§2.2).",
  points: 3,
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
    await world.until(() => gauge.answers.has(1), {
      withinMs: 1_000,
      everyMs: 0.1,
      violation: () => broken('availability/not within a second', {}, { kind: 'liveness' }),
    });
    world.reached('the answer was out when the primary died');
    world.crash('n1');
    await cluster.slowlyLive('n2', 'n1');
    await world.until(() => cluster.network.address === 'n2', {
      withinMs: 2_000,
      everyMs: 0.1,
      violation: () => broken('availability/no address', {}, { kind: 'liveness' }),
    });
    gauge.send(2, 1_000);
    await cluster.settle();
  },
});

/** The one-way latency between the servers, in ms. */
const WIRE_MS = 1;

const delay = defineTest<Cluster>({
  id: 'primary-backup/B/delay',
  title: 'Output delay and channel traffic',
  about:
    'Messages between the two servers take one millisecond. An answer should be delayed by little more ' +
    'than one round trip, so send entries and acknowledgements immediately (§2.2). The channel must ' +
    "carry the log, not the machine's state.",
  points: 3,
  servers: 2,
  network: () => compose(labrpc(), uniformDelay(WIRE_MS, WIRE_MS)),
  settings: { guest: 'kv' },
  timeLimitMs: 30_000,
  async run(cluster) {
    const { world, kv } = cluster;
    await kv.appendWords(1, 'a', 1);
    const began = { atMs: world.now, bytes: cluster.channelBytes, ...cluster.recordedBy('n1') };
    for (let i = 0; i < 50; i++)
      await kv.request(1, { operation: 'put', key: `key ${i}`, value: world.nonce() });
    const ended = { atMs: world.now, bytes: cluster.channelBytes, ...cluster.recordedBy('n1') };
    const ms = (ended.atMs - began.atMs) / 50;
    world.bound('ms to answer a client', round(ms), { atMost: 8 });
    const events = ended.events - began.events;
    const recorded = ended.eventBytes - began.eventBytes + 16 * events;
    // Allow for heartbeats while the guest waits for the next request.
    const heartbeats = ((ended.atMs - began.atMs) / 1000) * 20_000;
    const ratio = (ended.bytes - began.bytes - heartbeats) / recorded;
    world.bound('bytes on the channel for one of the log', round(ratio), {
      atMost: 8,
      of: 'bytes',
      why: describeGuestTraffic(began, ended),
    });
  },
});

function round(value: number): number {
  return Math.round(value * 100) / 100;
}

/** A number of packets that fits into the guest and its network card. */
const WORKING_PACKETS = 60;

const lag = defineTest<Cluster>({
  id: 'primary-backup/B/lag',
  title: 'A slow backup',
  about:
    "The guest keeps computing, and the backup's machine is slower than the primary's. The primary must " +
    'slow down before the backup falls too far behind, and must leave excess packets on its network card ' +
    "(§2.2, §3.2). The guest must keep running at the backup's pace, without a failover.",
  points: 3,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'gauge', maxLag: 200_000 },
  situations: { 'the backup was far behind': 'always' },
  avoidable: true,
  timeLimitMs: 60_000,
  async run(cluster) {
    const { world, gauge, network } = cluster;
    await cluster.slowMachine('n2', 20);
    for (let number = 1; number <= WORKING_PACKETS; number++) gauge.send(number, 30_000);
    let most = 0;
    let flood = 0;
    const isDone = (): boolean => {
      most = Math.max(most, network.takenBy('n1') - cluster.recordedBy('n1').packets);
      const isBehind = cluster.countOf('n1') - cluster.countOf('n2') > 150_000;
      if (isBehind) world.reached('the backup was far behind');
      // Send more than any queue holds. Some are lost, as on a real network.
      for (let i = 0; isBehind && flood < 1_000 && i < 20; i++) gauge.send(1_000 + ++flood, 0);
      return Array.from({ length: WORKING_PACKETS }).every((_, i) => gauge.answers.has(i + 1));
    };
    await world.until(isDone, {
      withinMs: 15_000,
      everyMs: 2,
      violation: () => broken('availability/not done', {}, { kind: 'liveness' }),
    });
    world.bound('packets off the card that the guest did not have', most, { atMost: MAX_WAITING_PACKETS });
    cluster.checkNobodyWentLive();
  },
});

const quiet = defineTest<Cluster>({
  id: 'primary-backup/B/quiet',
  title: 'An idle guest',
  about:
    'The guest gets no requests for five seconds. Heartbeats must keep the backup from going live, even ' +
    'though replies are slow (§2.3). Each server may send at most a hundred messages a second.',
  points: 3,
  servers: 2,
  network: () => compose(labrpc(), slowDirection('n2', 'n1', 10)),
  settings: { guest: 'kv' },
  situations: { 'nobody went live': 'always' },
  timeLimitMs: 30_000,
  async run(cluster) {
    const { world, kv } = cluster;
    await kv.appendWords(1, 'a', 2);
    const before = world.counters().messages;
    await world.sleep(5_000);
    world.bound('messages of an idle second', (world.counters().messages - before) / 5, {
      atMost: 200,
      of: 'messages',
    });
    cluster.checkNobodyWentLive();
    world.reached('nobody went live');
    await kv.appendWords(1, 'a', 2);
  },
});

export const partB = definePart<Cluster>({
  id: 'B',
  title: 'The Output Rule',
  tests: [outputRule, unheard, writes, slowDisk, ownEntry, delay, lag, quiet, ...channel],
});
