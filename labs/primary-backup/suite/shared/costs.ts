import { compose, labrpc, uniformDelay } from '@lockstep/test-harness/faults';
import type { Sentence } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { describeGuestTraffic } from '../../src/guest-traffic.ts';
import { ANSWER_MS, ENTRY_BYTES, HEARTBEAT_BYTES, IDLE_MESSAGES, LOG_FACTOR } from './limits.ts';

/** The one-way latency between the servers while requests are measured, in ms. */
const WIRE_MS = 1;

/**
 * Lets a healthy cluster idle for `seconds`, and checks its traffic. `onIdle` runs before that check. On a slow link,
 * the replies to earlier work are still on their way, so a period with too much traffic is measured once more.
 */
export async function checkIdleTraffic(
  cluster: Cluster,
  seconds: number,
  onIdle?: (cluster: Cluster) => void,
): Promise<void> {
  const { world } = cluster;
  const maxMessages = IDLE_MESSAGES * world.servers.length;
  const maxBytes = HEARTBEAT_BYTES * (world.servers.length - 1);
  const first = await trafficPerSecond(cluster, seconds);
  onIdle?.(cluster);
  const isQuiet = first.messages <= maxMessages && first.bytes <= maxBytes;
  const { messages, bytes } = isQuiet ? first : await trafficPerSecond(cluster, seconds);
  world.bound('messages per second while idle', messages, { atMost: maxMessages, of: 'messages' });
  world.bound('bytes per second while idle', bytes, { atMost: maxBytes, of: 'bytes' });
}

/** Lets the guest idle for `seconds`, and checks and returns the messages per second. */
export async function checkIdleMessages({ world }: Cluster, seconds: number): Promise<number> {
  const before = world.counters().messages;
  await world.sleep(1_000 * seconds);
  const messages = (world.counters().messages - before) / seconds;
  world.bound('messages per second while idle', messages, {
    atMost: IDLE_MESSAGES * world.servers.length,
    of: 'messages',
  });
  return messages;
}

async function trafficPerSecond(
  cluster: Cluster,
  seconds: number,
): Promise<{ messages: number; bytes: number }> {
  const { world } = cluster;
  const before = { messages: world.counters().messages, bytes: cluster.channelBytes };
  await world.sleep(1_000 * seconds);
  return {
    messages: (world.counters().messages - before.messages) / seconds,
    bytes: (cluster.channelBytes - before.bytes) / seconds,
  };
}

/** Checks the average time of a request that the guest answers at once. */
export function checkAnswerTime({ world }: Cluster, ms: number): void {
  world.bound('ms to answer a client', ms, { atMost: ANSWER_MS });
}

/** Checks the bytes on the channel, as a multiple of the log's minimum size. */
export function checkLogBytes({ world }: Cluster, ratio: number, why: Sentence): void {
  world.bound('channel bytes per byte of log', Math.round(100 * ratio) / 100, {
    atMost: LOG_FACTOR,
    of: 'bytes',
    why,
  });
}

/** Makes `count` requests with the servers 1 ms apart. Returns their average time and the channel's overhead. */
export async function measureRequests(
  cluster: Cluster,
  count: number,
  request: () => Promise<void>,
): Promise<{ readonly ms: number; readonly ratio: number; readonly traffic: Sentence }> {
  const { world } = cluster;
  world.network.use(compose(labrpc(), uniformDelay(WIRE_MS, WIRE_MS)));
  const logged = (): number => {
    const { events, eventBytes } = cluster.recordedBy(cluster.live);
    return eventBytes + ENTRY_BYTES * events;
  };
  const before = { atMs: world.now, bytes: cluster.channelBytes, logged: logged() };
  const recorded = cluster.recordedBy(cluster.live);
  for (let i = 0; i < count; i++) await request();
  const tookMs = world.now - before.atMs;
  const heartbeats = (tookMs / 1_000) * HEARTBEAT_BYTES * (world.servers.length - 1);
  const ratio = (cluster.channelBytes - before.bytes - heartbeats) / (logged() - before.logged);
  return {
    ms: tookMs / count,
    ratio,
    traffic: describeGuestTraffic(recorded, cluster.recordedBy(cluster.live)),
  };
}
