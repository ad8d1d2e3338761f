import type { NodeId } from '@lockstep/api';
import { drawEach, drawScales } from '@lockstep/test-harness/services';
import type { Drawn, Scaled } from '@lockstep/test-harness/services';
import type { Draw } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { BACK_OFF_MS, FAILOVER_MS, IN_DOUBT_MS } from '../../src/numbers.ts';
import { broken } from '../../src/words.ts';
import { checkIdleTraffic, GONE_MS } from '../costs.ts';
import { crash, failOver, leaveAlone } from './backups.ts';
import { CONFIRM_MS } from './loads.ts';
import { FLOOD } from './lag.ts';
import { SMALL } from './requests.ts';
import type { Service } from './service.ts';

/** The length of an outage, in ms. Half of the extreme outages last more than five minutes. */
const OUTAGE_MS = { least: 0, usual: 300, most: 400_000 } as const;

/** A server that retries at once gets about this many attempts during a long outage. */
const ATTEMPTS = 1_200;

/** In a long outage, we pause an isolated server after at most this many ms, because it would only keep retrying. */
const ISOLATED_MS = 5_000;

/** Lets an outage of `ms` pass. The longer the outage, the longer a call to a device takes to fail. */
async function endure(
  { world, storage, network }: Cluster,
  ms: number,
  pass = () => world.sleep(ms),
): Promise<void> {
  const { afterMs } = storage.refusals;
  for (const { refusals } of [storage, network]) refusals.afterMs = Math.max(afterMs, ms / ATTEMPTS);
  await pass();
  for (const { refusals } of [storage, network]) refusals.afterMs = afterMs;
}

const TAKEOVER = {
  /** How long the survivor can't reach the storage. */
  storageMs: OUTAGE_MS,
  /**
   * How long the survivor then runs without a spare. During that time it can't reach the switch (or the storage, for
   * the disk guest).
   */
  aloneMs: OUTAGE_MS,
} as const;

const DEVICES = { claimMs: { least: 0, usual: 0, most: 3_000 }, confirmMs: CONFIRM_MS } as const;

const TAKEOVER_FAULTS = {
  victim: ['live', 'live', 'backup'],
  fault: ['crash', 'crash', 'pause', 'isolate'],
  lost: ['calls', 'calls', 'answers'],
  /** If true, the surviving server is also paused for as long as it can't reach the storage. */
  isPaused: [false, false, false, true],
  /** The time between the last requests and the fault. */
  afterMs: [0, 0.3, 1, 30],
} as const;

/** One of the two servers fails, and the other's devices are slow or unreachable for a long time. */
export type Takeover = Scaled<typeof TAKEOVER & typeof DEVICES & typeof FLOOD> &
  Drawn<typeof TAKEOVER_FAULTS>;

/**
 * Draws a takeover. Running without a spare is expensive to simulate, so that period is long only if `isLongAlone` is
 * set.
 */
export function drawTakeover(draw: Draw, isLongAlone: boolean): Takeover {
  const { storageMs, aloneMs } = drawScales(draw, TAKEOVER, 2);
  return {
    storageMs,
    aloneMs: isLongAlone ? aloneMs : OUTAGE_MS.usual,
    ...drawScales(draw, DEVICES, 1),
    ...drawScales(draw, FLOOD, 1),
    ...drawEach(draw, TAKEOVER_FAULTS),
  };
}

/** Runs a takeover. The survivor must never give up, and must continue soon after its devices are back. */
export async function runTakeover(service: Service, takeover: Takeover): Promise<void> {
  const play = (): Promise<void> => playTakeover(service, takeover);
  await (takeover.victim === 'backup' ? service.watchingPackets(true, play) : play());
}

async function playTakeover(service: Service, takeover: Takeover): Promise<void> {
  const { cluster } = service;
  const { world, network, storage, live } = cluster;
  const { storageMs, aloneMs, claimMs, confirmMs, fault } = takeover;
  // Wait first. Otherwise the survivor might spend minutes resending all packets of the previous load.
  if (aloneMs > IN_DOUBT_MS) await world.sleep(IN_DOUBT_MS);
  const { epoch } = storage;
  const { backups } = service;
  const hasDisk = service.setup.guest === 'disk';
  const [victims, survivors] = takeover.victim === 'live' ? [[live], backups] : [backups, [live]];
  const spares = service.others.filter((server) => !backups.includes(server));
  // Isolate one spare instead of crashing it, so that it has been idle for a long time when it's needed.
  for (const spare of spares.splice(-1)) cluster.isolate(spare, 'peers', 'storage');
  await crash(service, spares);
  const checkExpiry = await setTimer(service, aloneMs);
  storage.claimMs = claimMs;
  network.confirmMs = confirmMs;
  service.slackMs = BACK_OFF_MS + claimMs + 2 * confirmMs;
  network.observe({ kind: 'takeover-delayed', ms: service.slackMs });
  for (let i = 0; i < 2; i++) service.send();
  await world.sleep(takeover.afterMs);
  for (const server of survivors) {
    // For the disk guest, drop the calls rather than the answers. Otherwise its writes would be executed thousands of
    // times.
    storage.cut(server, hasDisk ? 'calls' : takeover.lost);
    if (!hasDisk) network.cut(server, 'to send');
  }
  await strike(service, victims, fault);
  // The primary gets no acknowledgement for these packets, and isn't allowed to continue alone yet.
  if (takeover.victim === 'backup') await service.flood(takeover.packets);
  const paused = takeover.isPaused ? survivors : [];
  for (const server of paused) world.pause(server);
  const firstMs = Math.min(storageMs, ISOLATED_MS);
  await world.sleep(firstMs);
  if (fault === 'isolate' && storageMs + aloneMs > 2 * ISOLATED_MS) await strike(service, victims, 'pause');
  await endure(cluster, storageMs - firstMs);
  for (const server of survivors) storage.mend(server);
  for (const server of paused) world.resume(server);
  await service.successor(epoch);
  if (hasDisk) {
    await service.drain();
    storage.cut(cluster.live);
    service.send();
  }
  await checkAlone(service, aloneMs);
  storage.mend(cluster.live);
  network.mend(cluster.live);
  await service.serves();
  service.speedUp();
  await service.drain();
  await checkExpiry(world.now - aloneMs);
}

async function strike(service: Service, victims: readonly NodeId[], fault: Takeover['fault']): Promise<void> {
  const { cluster } = service;
  if (fault === 'crash') return crash(service, victims);
  for (const victim of victims) {
    if (fault === 'pause') cluster.world.pause(victim);
    else cluster.isolate(victim, 'peers', 'storage');
  }
}

/** The bytes per second that a lone server may send to each other server. That's about two snapshots. */
const SEARCH_BYTES = 250_000;

/** Lets time pass, and checks that the search for a spare doesn't flood the channel. */
async function checkAlone({ cluster }: Service, ms: number): Promise<void> {
  const { world } = cluster;
  const before = { messages: world.counters().messages, bytes: cluster.channelBytes };
  await endure(cluster, ms);
  if (ms < 2_000) return;
  const messages = Math.round((1_000 * (world.counters().messages - before.messages)) / ms);
  world.bound('messages of an idle second', messages, { atMost: 100 * world.servers.length, of: 'messages' });
  if (ms < 10_000) return;
  const bytes = Math.round((1_000 * (cluster.channelBytes - before.bytes)) / ms);
  world.bound('bytes of an idle second', bytes, {
    atMost: SEARCH_BYTES * (world.servers.length - 1),
    of: 'bytes',
  });
}

/** The client that sets the key/value guest's timer. */
const CLIENT = 1;
const KEY = 'soon gone';

/**
 * The minimum lifetime of a key. The guest's clock can stand still after a failover. A shorter timer would fire
 * thousands of times meanwhile.
 */
const MIN_TTL_MS = 300;

/**
 * Makes the key/value guest arm its timer, with a key that expires after `ms`. Returns a function that waits for the
 * expiry. Pass that function the time of the latest takeover, because a new primary may restart the timer.
 */
async function setTimer(service: Service, ms: number): Promise<(sinceMs: number) => Promise<void>> {
  const { world, kv } = service.cluster;
  if (service.setup.guest !== 'kv') return () => Promise.resolve();
  const ttl = Math.max(MIN_TTL_MS, ms);
  await kv.request(CLIENT, { operation: 'put', key: KEY, value: '', ttlMs: ttl });
  return async (sinceMs) => {
    for (let pauseMs = 500; ; pauseMs *= 2) {
      const waited = Math.round(world.now - sinceMs - ttl);
      if (!(await kv.holds(CLIENT, KEY))) return;
      if (waited > GONE_MS) world.fail(broken('timers/late', { ttl, waited }, { kind: 'liveness' }));
      await world.sleep(pauseMs);
    }
  };
}

/** A long wait, in which the primary and backup are either idle or holding a packet that they can't send. */
export interface Wait {
  readonly ms: number;
  /** If true, the live server can't send to the clients, and crashes in the end. Otherwise its backup crashes. */
  readonly isCut: boolean;
}

/**
 * Draws a wait. Only some waits are very long, because the heartbeats between primary and backup are expensive to
 * simulate.
 */
export function drawWait(draw: Draw): Wait {
  const { ms } = drawScales(draw, { ms: OUTAGE_MS }, draw.chance(0.6) ? 1 : 0);
  return { ms, isCut: draw.chance(0.7) };
}

/** Runs a wait. The primary and backup must send little, keep their roles, and not drop any unsent packet. */
export async function runWait(service: Service, { ms, isCut }: Wait): Promise<void> {
  const { cluster } = service;
  const { world, network, storage, live } = cluster;
  const { epoch } = storage;
  const checkExpiry = isCut ? undefined : await setTimer(service, ms + FAILOVER_MS);
  const began = world.now;
  await service.drain();
  if (isCut) {
    network.cut(live, 'to send');
    service.send({ ...SMALL, kind: 'expiring' });
  }
  await (ms < 1_000 ? world.sleep(ms) : endure(cluster, ms, () => checkIdleTraffic(cluster, ms / 1_000)));
  service.cluster.checkNobodyWentLive(epoch);
  await checkExpiry?.(began);
  if (service.backups.length > 0) await (isCut ? failOver(service) : leaveAlone(service));
}
