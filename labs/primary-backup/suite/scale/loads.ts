import { MAX_PACKET_BYTES } from '@lockstep/guest-machine';
import {
  compose,
  duplication,
  labrpc,
  limitedBandwidth,
  reordering,
  silentLoss,
  uniformDelay,
} from '@lockstep/test-harness/faults';
import { drawEach, drawScaledRounds, drawScales, noteScales } from '@lockstep/test-harness/services';
import type { Drawn, Scaled } from '@lockstep/test-harness/services';
import type { Draw } from '@lockstep/test-harness/suite';
import { checkAnswerTime, checkLogBytes, measureRequests } from '../costs.ts';
import { admit, failOver, leaveAlone } from './backups.ts';
import { KINDS, SMALL, WORKLOADS } from './requests.ts';
import type { Guest, Request } from './requests.ts';
import type { Service } from './service.ts';

/** The time that the channel needs for 1,000 bytes, in µs. The slowest one carries 100 bytes per ms. */
export const KILOBYTE_US = { least: 0, usual: 0, most: 10_000 } as const;

/** The time until the switch confirms a call, in ms. */
export const CONFIRM_MS = { least: 0, usual: 0, most: 2_000 } as const;

const PACKET_BYTES = { least: 1, usual: 40, most: MAX_PACKET_BYTES } as const;

/** What makes a load heavy. */
const LOAD = {
  bytes: PACKET_BYTES,
  roundTripMs: { least: 0, usual: 2, most: 140 },
  kilobyteUs: KILOBYTE_US,
  /** The slowdown of the backup's machine. */
  slowness: { least: 1, usual: 1, most: 1_000 },
  confirmMs: CONFIRM_MS,
  /**
   * How many instructions the gauge runs for one request. For the disk guest, a disk request takes `effort` / 20 ms.
   */
  effort: { least: 0, usual: 40, most: 1_600_000 },
} as const;

const LOAD_FAULTS = {
  kind: KINDS,
  isLossy: [false, false, true],
  /** How long the channel loses all of the primary's messages, in ms. */
  gapMs: [0, 0, 50, 100],
  /** If true, the live machine is as slow as the backup's. */
  isLiveSlow: [false, false, false, true],
  /** Every nth disk request fails. 0 means never. */
  diskFails: [0, 0, 2, 5],
  /** If true, the live server crashes before it has served the requests. */
  crashes: [false, false, false, true],
} as const;

/** Many requests or large ones, on hardware that handles all of them slowly. */
export interface Load extends Scaled<typeof LOAD>, Drawn<typeof LOAD_FAULTS> {
  readonly requests: number;
}

/** Draws a long load and a short one. Each dimension takes an extreme value in one of the two loads. */
export function drawLoads(draw: Draw, guest: Guest): Load[] {
  const counts = guest === 'disk' ? { least: 1, usual: 3, most: 140 } : { least: 1, usual: 130, most: 1_400 };
  const { requests } = drawScales(draw, { requests: counts }, 1);
  return drawScaledRounds(draw, LOAD, { rounds: 2, extremes: 3 }).map((scales, round) => ({
    ...scales,
    ...drawEach(draw, LOAD_FAULTS),
    requests: round === 0 ? requests : counts.usual,
  }));
}

/** Draws a few requests on hardware that is slow in every way. Nothing is lost, so no server may suspect another. */
export function drawSlowLoad(draw: Draw): Load {
  const { roundTripMs, slowness, confirmMs, bytes, effort } = LOAD;
  return {
    ...drawScales(draw, { roundTripMs, slowness, confirmMs }, 3),
    ...drawEach(draw, { kind: KINDS, isLiveSlow: [false, true] }),
    bytes: bytes.usual,
    effort: effort.usual,
    kilobyteUs: 0,
    isLossy: false,
    gapMs: 0,
    diskFails: 0,
    crashes: false,
    requests: 2,
  };
}

/** The latency changes in steps of this many ms, so that an increase never looks like a failure. */
const RAMP = { roundTripMs: 20, everyMs: 60 } as const;

/** A slow machine gets its speed back after this long, in ms. */
const SLOW_FOR_MS = 40_000;

/** How much longer the service may stall after it has lost messages, in ms. */
const LOSS_MS = 5_000;

/** Returns how many requests fit into a run, assuming that the implementation handles them one at a time. */
function affordable({ setup }: Service, load: Load, { work }: Request, diskMs: number): number {
  const instructions = WORKLOADS[setup.guest].instructions + work;
  const most = Math.min(
    load.requests,
    (load.roundTripMs > 10 ? 250_000 : 1_500_000) / load.bytes,
    Math.min(200 * setup.maxLag, 22_000_000) / instructions,
    work > 10_000 ? 2_000_000 / work : Infinity,
    150_000 / load.confirmMs,
    setup.guest === 'disk' ? 30_000 / diskMs : Infinity,
  );
  return Math.ceil(most);
}

async function slowDown(service: Service, load: Load, diskMs: number): Promise<void> {
  const { world, network, storage, live } = service.cluster;
  const { roundTripMs, kilobyteUs, confirmMs, slowness } = load;
  for (let ms = RAMP.roundTripMs; ms < roundTripMs; ms += RAMP.roundTripMs) {
    world.network.use(compose(labrpc(), uniformDelay(ms / 2, ms / 2)));
    await world.sleep(RAMP.everyMs + ms);
  }
  const faults = load.isLossy ? [silentLoss(0.05), duplication(0.1, 20), reordering(0.3, 20)] : [];
  world.network.use(compose(channel(roundTripMs, kilobyteUs), ...faults));
  service.slow(load.isLiveSlow ? [live, ...service.others] : service.others, slowness);
  network.confirmMs = confirmMs;
  storage.times = [0.8 * diskMs, diskMs];
  // Don't inject failures into slow requests, which would only make the run longer.
  storage.failsEvery = load.diskFails === 0 || diskMs > 1_000 ? undefined : load.diskFails;
}

/** Returns a channel that loses nothing. */
export function channel(roundTripMs: number, kilobyteUs: number): ReturnType<typeof compose> {
  const bandwidth = kilobyteUs === 0 ? [] : [limitedBandwidth(Math.ceil(1_000_000 / kilobyteUs))];
  return compose(labrpc(), uniformDelay(roundTripMs / 2, roundTripMs / 2), ...bandwidth);
}

/** Runs a load. Slow hardware isn't a fault, so it must not cause a failover. */
export async function runLoad(service: Service, load: Load): Promise<void> {
  const { world, storage, live } = service.cluster;
  const { guest, maxLag } = service.setup;
  const { epoch } = storage;
  const hasBackup = service.backups.length > 0;
  const work = guest === 'gauge' ? Math.min(load.effort, 100 * maxLag) : 0;
  const diskMs = guest === 'disk' ? load.effort / 20 : 0;
  const request = { kind: guest === 'kv' ? load.kind : 'put', bytes: load.bytes, work } as const;
  const count = affordable(service, load, request, diskMs);
  const isLosing = load.isLossy || load.gapMs > 0;
  const logBytes = count * (guest === 'disk' ? 9_000 : load.bytes + 200);
  service.slackMs =
    2 * load.confirmMs + diskMs + (logBytes * load.kilobyteUs) / 500_000 + (isLosing ? LOSS_MS : 0);
  await slowDown(service, load, diskMs);
  await service.watchingPackets(!load.crashes, async () => {
    const blocked = load.gapMs === 0 ? [] : service.others;
    for (const other of blocked) world.network.block(live, other);
    const streaming = world.spawn(() => service.stream(count, request));
    await world.sleep(load.gapMs);
    for (const other of blocked) world.network.unblock(live, other);
    await streaming;
    if (load.isLossy) world.network.use(channel(load.roundTripMs, load.kilobyteUs));
    if (load.crashes) return;
    await service.within(SLOW_FOR_MS, () => service.unfinished() === undefined);
    service.slow(world.servers, 1);
    await service.drain();
  });
  // On a narrow channel, a large message can take longer than a failure timeout.
  if (hasBackup && !isLosing && load.kilobyteUs === 0) service.cluster.checkNobodyWentLive(epoch);
  service.speedUp();
  service.cluster.network.observe({ kind: 'takeover-delayed', ms: Math.ceil(service.slackMs) });
  if (load.crashes && service.backups.length > 0) await failOver(service);
  else await service.serves();
}

const BACKLOG = { packets: { least: 1, usual: 80, most: 1_400 }, bytes: PACKET_BYTES } as const;

/** The guest's packets pile up while the live server can't send them. */
export interface Backlog extends Scaled<typeof BACKLOG> {
  /**
   * Which server ends up sending the packets. It can be the live server, its backup, or a spare that joins meanwhile.
   */
  readonly sender: 'live' | 'backup' | 'spare';
}

/** Draws a backlog for one of these senders. */
export function drawBacklog(draw: Draw, senders: readonly Backlog['sender'][]): Backlog {
  return { ...drawScales(draw, BACKLOG, 2), sender: draw.pick(senders) };
}

/** During a backlog, a call to the switch takes this long to fail, in ms. That keeps the number of retries down. */
const UNREACHABLE_MS = 1_000;

/** Runs a backlog. Every packet must go out in the end. */
export async function runBacklog(service: Service, { packets, bytes, sender }: Backlog): Promise<void> {
  const { cluster, setup } = service;
  const { network, live } = cluster;
  const { afterMs } = network.refusals;
  const [spare = live] = service.others;
  if (sender === 'spare') await leaveAlone(service);
  network.refusals.afterMs = UNREACHABLE_MS;
  service.slackMs = UNREACHABLE_MS;
  network.cut(live, 'to send');
  const count = Math.min(packets, setup.maxLag / 10);
  const request: Request = {
    ...SMALL,
    kind: 'again',
    bytes: Math.min(bytes, Math.ceil(200_000 / count)),
  };
  await service.stream(count, request);
  if (sender === 'spare') {
    await admit(service, spare);
    // The spare's copy of the machine already includes the existing backlog. Add more packets, which it gets through
    // the log.
    await service.stream(Math.min(count, BACKLOG.packets.usual), request);
  }
  network.refusals.afterMs = afterMs;
  if (sender === 'spare' || (sender === 'backup' && service.backups.length > 0)) await failOver(service);
  network.mend(live);
  await service.serves();
}

/** Below this `maxLagInstructions`, the primary has to wait for its backup even during a small request. */
const ROOMY_LAG = 200_000;

/**
 * Above this rate, many inputs are waiting for acknowledgement at the same time. A simple design repeats them all in
 * every message, so we don't judge its traffic.
 */
const FEW_INPUTS_PER_MS = 1;

/** Checks what each kind of request costs a healthy pair. */
export async function checkPrices(service: Service, bytes: number): Promise<void> {
  const { cluster, setup } = service;
  const { epoch } = cluster.storage;
  const kinds = setup.guest === 'kv' ? KINDS : (['put', 'junk'] as const);
  noteScales(cluster.world, { payloadBytes: bytes });
  for (const kind of setup.maxLag < ROOMY_LAG ? [] : kinds) {
    const isPass = setup.guest === 'disk' && kind !== 'junk';
    const before = { atMs: cluster.world.now, inputs: cluster.recordedBy(cluster.live).events };
    const { ms, ratio, traffic } = await measureRequests(cluster, isPass ? 2 : 12, async () => {
      if (kind !== 'junk') return service.ask({ ...SMALL, kind, bytes });
      service.send({ ...SMALL, kind, bytes });
      await cluster.world.sleep(4);
    });
    if (!isPass) checkAnswerTime(cluster, ms);
    const inputs = cluster.recordedBy(cluster.live).events - before.inputs;
    if (inputs <= FEW_INPUTS_PER_MS * (cluster.world.now - before.atMs))
      checkLogBytes(cluster, ratio, traffic);
  }
  service.cluster.checkNobodyWentLive(epoch);
  service.speedUp();
}
