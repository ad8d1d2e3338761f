import type { NodeId } from '@lockstep/api';
import type { Cluster } from '../../../src/cluster.ts';
import { broken } from '../../../src/words.ts';
import { checkIdleTraffic } from '../../shared/costs.ts';
import {
  BACK_OFF_MS,
  FAILOVER_MS,
  GONE_MS,
  IDLE_MESSAGES,
  IN_DOUBT_MS,
  SEARCH_BYTES,
} from '../../shared/limits.ts';
import type { Takeover, Wait } from '../plan.ts';
import { SMALL } from '../requests.ts';
import type { Stage } from '../stage.ts';
import { crash, failOver, leaveAlone } from './backups.ts';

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

/** Runs a takeover. The survivor must never give up, and must continue soon after its devices are back. */
export async function runTakeover(stage: Stage, takeover: Takeover): Promise<void> {
  const play = (): Promise<void> => playTakeover(stage, takeover);
  await (takeover.victim === 'backup' ? stage.watchingPackets(true, play) : play());
}

async function playTakeover(stage: Stage, takeover: Takeover): Promise<void> {
  const { cluster } = stage;
  const { world, network, storage, live } = cluster;
  const { storageMs, aloneMs, claimMs, confirmMs, fault } = takeover;
  // Wait first. Otherwise the survivor might spend minutes resending all packets of the previous load.
  if (aloneMs > IN_DOUBT_MS) await world.sleep(IN_DOUBT_MS);
  const { epoch } = storage;
  const { backups } = stage;
  const hasDisk = stage.setup.guest === 'disk';
  const [victims, survivors] = takeover.victim === 'live' ? [[live], backups] : [backups, [live]];
  const spares = stage.others.filter((server) => !backups.includes(server));
  // Isolate one spare instead of crashing it, so that it has been idle for a long time when it's needed.
  for (const spare of spares.splice(-1)) cluster.isolate(spare, 'peers', 'storage');
  await crash(stage, spares);
  const checkExpiry = await setTimer(stage, aloneMs);
  storage.claimMs = claimMs;
  network.confirmMs = confirmMs;
  stage.slackMs = BACK_OFF_MS + claimMs + 2 * confirmMs;
  network.observe({ kind: 'takeover-delayed', ms: stage.slackMs });
  for (let i = 0; i < 2; i++) stage.send();
  await world.sleep(takeover.afterMs);
  for (const server of survivors) {
    // For the disk guest, drop the calls rather than the answers. Otherwise its writes would be executed thousands of
    // times.
    storage.cut(server, hasDisk ? 'calls' : takeover.lost);
    if (!hasDisk) network.cut(server, 'to send');
  }
  await strike(stage, victims, fault);
  // The primary gets no acknowledgement for these packets, and isn't allowed to continue alone yet.
  if (takeover.victim === 'backup') await stage.flood(takeover.packets);
  const paused = takeover.isPaused ? survivors : [];
  for (const server of paused) world.pause(server);
  const firstMs = Math.min(storageMs, ISOLATED_MS);
  await world.sleep(firstMs);
  if (fault === 'isolate' && storageMs + aloneMs > 2 * ISOLATED_MS) await strike(stage, victims, 'pause');
  await endure(cluster, storageMs - firstMs);
  for (const server of survivors) storage.mend(server);
  for (const server of paused) world.resume(server);
  await stage.successor(epoch);
  if (hasDisk) {
    await stage.drain();
    storage.cut(cluster.live);
    stage.send();
  }
  await checkAlone(stage, aloneMs);
  storage.mend(cluster.live);
  network.mend(cluster.live);
  await stage.serves();
  stage.speedUp();
  await stage.drain();
  // A new primary may wait for the switch before it runs its guest, and so before it restarts the timer.
  await checkExpiry(world.now);
}

async function strike(stage: Stage, victims: readonly NodeId[], fault: Takeover['fault']): Promise<void> {
  const { cluster } = stage;
  if (fault === 'crash') return crash(stage, victims);
  for (const victim of victims) {
    if (fault === 'pause') cluster.world.pause(victim);
    else cluster.isolate(victim, 'peers', 'storage');
  }
}

/** Lets time pass, and checks that the search for a spare doesn't flood the channel. */
async function checkAlone({ cluster }: Stage, ms: number): Promise<void> {
  const { world } = cluster;
  const before = { messages: world.counters().messages, bytes: cluster.channelBytes };
  await endure(cluster, ms);
  if (ms < 2_000) return;
  const messages = Math.round((1_000 * (world.counters().messages - before.messages)) / ms);
  world.bound('messages per second while idle', messages, {
    atMost: IDLE_MESSAGES * world.servers.length,
    of: 'messages',
  });
  if (ms < 10_000) return;
  const bytes = Math.round((1_000 * (cluster.channelBytes - before.bytes)) / ms);
  world.bound('bytes per second while idle', bytes, {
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
async function setTimer(stage: Stage, ms: number): Promise<(sinceMs: number) => Promise<void>> {
  const { world, kv } = stage.cluster;
  if (stage.setup.guest !== 'kv') return () => Promise.resolve();
  const ttl = Math.max(MIN_TTL_MS, ms);
  await kv.request(CLIENT, { operation: 'put', key: KEY, value: '', ttlMs: ttl });
  return async (sinceMs) => {
    for (let pauseMs = 500; ; pauseMs *= 2) {
      const waited = Math.round(world.now - sinceMs - ttl);
      if (!(await kv.holds(CLIENT, KEY))) return;
      if (waited > GONE_MS)
        world.fail(
          broken('timers/late', { ttl, waited }, { kind: 'liveness', lead: { kind: 'stall', sinceMs } }),
        );
      await world.sleep(pauseMs);
    }
  };
}

/** Runs a wait. The primary and backup must send little, keep their roles, and not drop any unsent packet. */
export async function runWait(stage: Stage, { ms, isCut }: Wait): Promise<void> {
  const { cluster } = stage;
  const { world, network, storage, live } = cluster;
  const { epoch } = storage;
  const checkExpiry = isCut ? undefined : await setTimer(stage, ms + FAILOVER_MS);
  const began = world.now;
  await stage.drain();
  if (isCut) {
    network.cut(live, 'to send');
    stage.send({ ...SMALL, kind: 'expiring' });
  }
  await (ms < 1_000 ? world.sleep(ms) : endure(cluster, ms, () => checkIdleTraffic(cluster, ms / 1_000)));
  stage.cluster.checkNobodyWentLive(epoch);
  await checkExpiry?.(began);
  if (stage.backups.length > 0) await (isCut ? failOver(stage) : leaveAlone(stage));
}
