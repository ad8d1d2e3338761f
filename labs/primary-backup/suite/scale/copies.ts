import type { NodeId } from '@lockstep/api';
import { KV_VALUE_BYTES } from '@lockstep/guest-machine';
import { compose, repetition } from '@lockstep/test-harness/faults';
import { drawEach, drawScales } from '@lockstep/test-harness/services';
import type { Drawn, Scaled } from '@lockstep/test-harness/services';
import type { Draw } from '@lockstep/test-harness/suite';
import {
  FAILOVER_MS,
  INSTRUCTIONS_PER_MS,
  MAX_LAG_INSTRUCTIONS,
  REDUNDANT_MS,
  SLICE,
} from '../../src/numbers.ts';
import { admit, crash, failOver, leaveAlone, repairMs, untilRedundant, watchCopies } from './backups.ts';
import { channel, KILOBYTE_US } from './loads.ts';
import { FILLED_KEYS, SMALL } from './requests.ts';
import type { Service } from './service.ts';

const JOIN = {
  kilobyteUs: KILOBYTE_US,
  roundTripMs: { least: 0, usual: 2, most: 30 },
  /** The requests per second that arrive during the copy. */
  rate: { least: 0, usual: 20, most: 1_500 },
} as const;

const JOIN_FAULTS = {
  /** If true, the key/value guest's memory is full. */
  isFull: [false, true, true],
  /** If true, every message arrives three times. */
  repeats: [false, false, true],
  /** The position of the only working spare, on a scale from 0 (the first server) to 1 (the last). */
  place: [0, 0.5, 1, 1],
  /** The state of the remaining servers. A `mute` one receives messages, but its own are lost. */
  rest: ['down', 'paused', 'mute'],
  kind: ['get', 'put', 'expiring'],
} as const;

/** A spare joins a busy server over a slow channel, and then has to take over. */
export type Join = Scaled<typeof JOIN> & Drawn<typeof JOIN_FAULTS>;

/** Draws a join. */
export function drawJoin(draw: Draw): Join {
  return { ...drawScales(draw, JOIN, 3), ...drawEach(draw, JOIN_FAULTS) };
}

/** The delays of a message's two duplicates, in ms. The second arrives when the copy is complete. */
const AGAIN_MS = [5, 1_500] as const;

/** How much longer a copy may take on a slow channel, in ms. */
const SLOW_COPY_MS = 2_000;

/** The clients send their requests in batches, this many ms apart. */
const BATCH_MS = 10;

/** Runs a join. The spare must become the backup despite the load and the unusable servers. */
export async function runJoin(service: Service, join: Join): Promise<void> {
  const { cluster } = service;
  const { world } = cluster;
  await leaveAlone(service);
  if (join.isFull && service.setup.guest === 'kv')
    await service.stream(FILLED_KEYS, { ...SMALL, kind: 'put', bytes: KV_VALUE_BYTES });
  await service.drain();
  const [{ others }, { live }] = [service, cluster];
  const spare = others[Math.floor(join.place * (others.length - 1))] ?? live;
  const useless = join.rest === 'down' ? [] : others.filter((server) => server !== spare);
  for (const server of useless) disable(service, server, join.rest);
  const repeats = join.repeats ? AGAIN_MS.map(repetition) : [];
  world.network.use(compose(channel(join.roundTripMs, join.kilobyteUs), ...repeats));
  service.slackMs = SLOW_COPY_MS;
  const [copied, began] = [watchCopies(cluster), world.now];
  const hasCopy = (): boolean => cluster.countOf(spare) > 0;
  world.restart(spare);
  // One pass of the disk guest is as much work as fifty other requests.
  const perBatch = (join.rate * BATCH_MS) / (service.setup.guest === 'disk' ? 50_000 : 1_000);
  for (let due = 1; !hasCopy() && world.now < began + repairMs(service); due += perBatch) {
    for (; due >= 1; due--) service.send({ ...SMALL, kind: join.kind });
    await world.sleep(BATCH_MS);
  }
  await untilRedundant(service, () => (hasCopy() ? spare : copied()), began);
  if (join.repeats) await world.sleep(AGAIN_MS[1]);
  await crash(service, useless);
  if (service.backups.length > 0) await failOver(service);
}

function disable({ cluster: { world } }: Service, server: NodeId, how: Join['rest']): void {
  world.restart(server);
  if (how === 'paused') return world.pause(server);
  for (const other of world.servers) if (other !== server) world.network.block(server, other);
}

const BUSY_JOIN = {
  /** The slowdown of the new backup's machine. */
  slowness: [20, 100, 4_000],
  /** The server that crashes while the guest is still computing. */
  victim: ['none', 'live', 'backup'],
} as const;

/** A spare joins while the guest computes without a pause, and then turns out to be slow. */
export type BusyJoin = Drawn<typeof BUSY_JOIN>;

/** Draws a join for the gauge. */
export function drawBusyJoin(draw: Draw): BusyJoin {
  return drawEach(draw, BUSY_JOIN);
}

/**
 * The live machine runs this many times slower until it has a backup, so that a short computation outlasts the copy.
 */
const CRAWL = 400;

/** Runs a busy join. The new backup must stay within the lag limit, even though no input interrupts the guest. */
export async function runBusyJoin(service: Service, { slowness, victim }: BusyJoin): Promise<void> {
  const { cluster, setup } = service;
  await leaveAlone(service);
  await service.drain();
  const { live } = cluster;
  const work =
    1.5 * Math.min(setup.maxLag, MAX_LAG_INSTRUCTIONS) + (REDUNDANT_MS * INSTRUCTIONS_PER_MS) / CRAWL;
  service.slow([live], CRAWL);
  service.send({ ...SMALL, work });
  const [spare = live] = service.others;
  await admit(service, spare);
  service.hasBackup([spare]);
  service.slow([live], 1);
  service.slow([spare], slowness);
  // Wait as long as the guest would need to finish its work if the lag weren't limited.
  await service.within(
    (SLICE * CRAWL + work) / INSTRUCTIONS_PER_MS,
    () => service.unfinished() === undefined,
  );
  service.speedUp();
  if (victim === 'live' && service.backups.length > 0) return failOver(service);
  if (victim === 'backup') await leaveAlone(service);
  await service.serves();
}

/** An episode in which new backups keep failing. */
export interface Churn {
  readonly copies: number;
  /**
   * What happens after each copy. With `swap`, the live server is cut off, so the two swap roles. Otherwise the server
   * with the copy crashes, or is disconnected before it can become the backup.
   */
  readonly fault: 'swap' | 'crash' | 'interrupt';
  /** How long the answer to a test-and-set takes, in ms. */
  readonly claimMs: number;
}

const CHURNS = {
  swaps: { least: 1, usual: 3, most: 136 },
  losses: { least: 1, usual: 3, most: 36 },
} as const;

/** Draws two series of lost backups: one with failovers, and one in which the live server stays the same. */
export function drawChurns(draw: Draw): Churn[] {
  const { swaps, losses } = drawScales(draw, CHURNS, 2);
  const claimMs = draw.pick([0, 0, 100]);
  return [
    { copies: swaps, fault: 'swap', claimMs },
    { copies: losses, fault: draw.pick(['crash', 'interrupt']), claimMs },
  ];
}

/**
 * The round-trip time while backups keep failing, in ms. It gives the script time to act on a finished copy before
 * the primary gets the acknowledgement.
 */
const CHURN_TRIP_MS = 10;

/** How long most designs take to promote a copy to backup, and to give up on an unresponsive copy, in ms. */
const PROMOTED_MS = 80;
const ABANDONED_MS = 700;

/**
 * Makes one backup after another fail. The run is long enough for copy and boot numbers to reach two digits, and for
 * epochs to reach three.
 */
export async function runChurn(service: Service, { copies, fault, claimMs }: Churn): Promise<void> {
  const { cluster } = service;
  const { world, storage } = cluster;
  await leaveAlone(service);
  world.network.use(channel(CHURN_TRIP_MS, 0));
  storage.claimMs = claimMs;
  const pair = [cluster.live, service.others.at(-1) ?? cluster.live];
  for (let i = 0; i < copies; i++) {
    const copied = watchCopies(cluster);
    for (const server of pair) world.restart(server);
    const deadline = world.now + repairMs(service);
    while (copied() === undefined && world.now < deadline) await world.sleep(CHURN_TRIP_MS / 2);
    const follower = copied();
    // `untilRedundant` decides whether this is a failure.
    if (follower === undefined) break;
    service.send({ ...SMALL, kind: i % 32 === 0 ? 'put' : 'junk' });
    if (fault !== 'interrupt') await world.sleep(PROMOTED_MS);
    await loseFollower(service, follower, fault);
  }
  service.speedUp();
}

async function loseFollower(service: Service, follower: NodeId, fault: Churn['fault']): Promise<void> {
  const { cluster } = service;
  const { world, storage, live } = cluster;
  const { epoch } = storage;
  if (follower === live) return;
  if (fault === 'crash') return crash(service, [follower]);
  if (fault === 'swap') cluster.isolate(live, 'peers', 'storage');
  else world.network.disconnect(follower);
  const deadline = world.now + (fault === 'swap' ? FAILOVER_MS : ABANDONED_MS);
  while (storage.epoch === epoch && world.now < deadline) await world.sleep(PROMOTED_MS);
  world.network.heal();
  if (fault === 'swap') storage.mend(live);
}

/** Checks the bytes that an idle server sends to make a backup. They must not grow with the machine's history. */
export async function checkCopyBytes(service: Service): Promise<void> {
  const { cluster } = service;
  const { world } = cluster;
  await leaveAlone(service);
  const [copied, began, before] = [watchCopies(cluster), world.now, cluster.channelBytes];
  for (const server of service.others) world.restart(server);
  await service.within(repairMs(service), () => copied() !== undefined);
  const snapshot = world.driver(copied() ?? cluster.live)?.machine.restored.bytes ?? 0;
  const each = 8 * snapshot + 20 * (world.now - began);
  if (copied() !== undefined) {
    world.bound('bytes to make a new backup', cluster.channelBytes - before, {
      atMost: Math.ceil(each * service.others.length),
    });
  }
  await untilRedundant(service, copied, began);
}
