import { compose, labrpc, slowDirection, uniformDelay } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { describeGuestTraffic } from '../../src/guest-traffic.ts';
import { checkIdleMessages } from '../shared/costs.ts';
import { ANSWER_MS, ENTRY_BYTES, HEARTBEAT_BYTES, IDLE_MESSAGES, LOG_FACTOR } from '../shared/limits.ts';

/** The one-way latency between the servers, in ms. */
const WIRE_MS = 1;

export const delay = defineTest<Cluster>({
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
    world.bound('ms to answer a client', round(ms), { atMost: ANSWER_MS });
    const events = ended.events - began.events;
    const recorded = ended.eventBytes - began.eventBytes + ENTRY_BYTES * events;
    // Allow for heartbeats while the guest waits for the next request.
    const heartbeats = ((ended.atMs - began.atMs) / 1000) * HEARTBEAT_BYTES;
    const ratio = (ended.bytes - began.bytes - heartbeats) / recorded;
    world.bound('channel bytes per byte of log', round(ratio), {
      atMost: LOG_FACTOR,
      of: 'bytes',
      why: describeGuestTraffic(began, ended),
    });
  },
});

function round(value: number): number {
  return Math.round(value * 100) / 100;
}

/** How long the backup's replies take in {@link quiet}, in ms. */
const REPLY_MS = 10;

export const quiet = defineTest<Cluster>({
  id: 'primary-backup/B/quiet',
  title: 'An idle guest',
  about:
    'The guest gets no requests for five seconds. Heartbeats must keep the backup from going live, even ' +
    'though replies are slow (§2.3). Each server may send at most a hundred messages a second.',
  points: 2,
  servers: 2,
  network: () => compose(labrpc(), slowDirection('n2', 'n1', REPLY_MS)),
  settings: { guest: 'kv' },
  situations: { 'nobody went live': 'always' },
  timeLimitMs: 30_000,
  async run(cluster) {
    const { world, kv } = cluster;
    await kv.appendWords(1, 'a', 2);
    const messages = await checkIdleMessages(cluster, 5);
    cluster.checkNobodyWentLive();
    world.reached('nobody went live');
    await kv.appendWords(1, 'a', 2);
    // Slow replies hold back a loop that waits for them. If it would exceed the limit without them, measure again.
    const pauseMs = 1_000 / (messages / 2) - REPLY_MS;
    if (Math.round(pauseMs) >= 1_000 / IDLE_MESSAGES) return;
    world.network.use(labrpc());
    await checkIdleMessages(cluster, 1);
  },
});
