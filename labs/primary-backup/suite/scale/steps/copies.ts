import type { NodeId } from '@lockstep/api';
import { KV_VALUE_BYTES } from '@lockstep/guest-machine';
import { compose, repetition } from '@lockstep/test-harness/faults';
import { INSTRUCTIONS_PER_MS, MAX_LAG_INSTRUCTIONS, SLICE } from '../../../src/numbers.ts';
import {
  COPY_SNAPSHOTS,
  FAILOVER_MS,
  HEARTBEAT_BYTES,
  REDUNDANT_MS,
  SLOW_COPY_MS,
} from '../../shared/limits.ts';
import type { BusyJoin, Churn, Join } from '../plan.ts';
import { FILLED_KEYS, SMALL } from '../requests.ts';
import type { Stage } from '../stage.ts';
import { admit, crash, failOver, leaveAlone, repairMs, untilRedundant, watchCopies } from './backups.ts';
import { channel } from './loads.ts';

/** The delays of a message's two duplicates, in ms. The second arrives when the copy is complete. */
const AGAIN_MS = [5, 1_500] as const;

/** The clients send their requests in batches, this many ms apart. */
const BATCH_MS = 10;

/** Runs a join. The spare must become the backup despite the load and the unusable servers. */
export async function runJoin(stage: Stage, join: Join): Promise<void> {
  const { cluster } = stage;
  const { world } = cluster;
  await leaveAlone(stage);
  if (join.isFull && stage.setup.guest === 'kv')
    await stage.stream(FILLED_KEYS, { ...SMALL, kind: 'put', bytes: KV_VALUE_BYTES });
  await stage.drain();
  const [{ others }, { live }] = [stage, cluster];
  const spare = others[Math.floor(join.place * (others.length - 1))] ?? live;
  const useless = join.rest === 'down' ? [] : others.filter((server) => server !== spare);
  for (const server of useless) disable(stage, server, join.rest);
  const repeats = join.repeats ? AGAIN_MS.map(repetition) : [];
  world.network.use(compose(channel(join.roundTripMs, join.kilobyteUs), ...repeats));
  stage.slackMs = SLOW_COPY_MS;
  const [copied, began] = [watchCopies(cluster), world.now];
  const hasCopy = (): boolean => cluster.countOf(spare) > 0;
  world.restart(spare);
  // One pass of the disk guest is as much work as fifty other requests.
  const perBatch = (join.rate * BATCH_MS) / (stage.setup.guest === 'disk' ? 50_000 : 1_000);
  for (let due = 1; !hasCopy() && world.now < began + repairMs(stage); due += perBatch) {
    for (; due >= 1; due--) stage.send({ ...SMALL, kind: join.kind });
    await world.sleep(BATCH_MS);
  }
  await untilRedundant(stage, () => (hasCopy() ? spare : copied()), began);
  if (join.repeats) await world.sleep(AGAIN_MS[1]);
  await crash(stage, useless);
  if (stage.backups.length > 0) await failOver(stage);
}

function disable({ cluster: { world } }: Stage, server: NodeId, how: Join['rest']): void {
  world.restart(server);
  if (how === 'paused') return world.pause(server);
  for (const other of world.servers) if (other !== server) world.network.block(server, other);
}

/**
 * The live machine runs this many times slower until it has a backup, so that a short computation outlasts the copy.
 */
const CRAWL = 400;

/** Runs a busy join. The new backup must stay within the lag limit, even though no input interrupts the guest. */
export async function runBusyJoin(stage: Stage, { slowness, victim }: BusyJoin): Promise<void> {
  const { cluster, setup } = stage;
  await leaveAlone(stage);
  await stage.drain();
  const { live } = cluster;
  const work =
    1.5 * Math.min(setup.maxLag, MAX_LAG_INSTRUCTIONS) + (REDUNDANT_MS * INSTRUCTIONS_PER_MS) / CRAWL;
  stage.slow([live], CRAWL);
  stage.send({ ...SMALL, work });
  const [spare = live] = stage.others;
  await admit(stage, spare);
  stage.hasBackup([spare]);
  stage.slow([live], 1);
  stage.slow([spare], slowness);
  // Wait as long as the guest would need to finish its work if the lag weren't limited.
  await stage.within((SLICE * CRAWL + work) / INSTRUCTIONS_PER_MS, () => stage.unfinished() === undefined);
  stage.speedUp();
  if (victim === 'live' && stage.backups.length > 0) return failOver(stage);
  if (victim === 'backup') await leaveAlone(stage);
  await stage.serves();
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
export async function runChurn(stage: Stage, { copies, fault, claimMs }: Churn): Promise<void> {
  const { cluster } = stage;
  const { world, storage } = cluster;
  await leaveAlone(stage);
  world.network.use(channel(CHURN_TRIP_MS, 0));
  storage.claimMs = claimMs;
  const pair = [cluster.live, stage.others.at(-1) ?? cluster.live];
  for (let i = 0; i < copies; i++) {
    const copied = watchCopies(cluster);
    for (const server of pair) world.restart(server);
    const deadline = world.now + repairMs(stage);
    while (copied() === undefined && world.now < deadline) await world.sleep(CHURN_TRIP_MS / 2);
    const follower = copied();
    // `untilRedundant` decides whether this is a failure.
    if (follower === undefined) break;
    stage.send({ ...SMALL, kind: i % 32 === 0 ? 'put' : 'junk' });
    if (fault !== 'interrupt') await world.sleep(PROMOTED_MS);
    await loseFollower(stage, follower, fault);
  }
  stage.speedUp();
}

async function loseFollower(stage: Stage, follower: NodeId, fault: Churn['fault']): Promise<void> {
  const { cluster } = stage;
  const { world, storage, live } = cluster;
  const { epoch } = storage;
  if (follower === live) return;
  if (fault === 'crash') return crash(stage, [follower]);
  if (fault === 'swap') cluster.isolate(live, 'peers', 'storage');
  else world.network.disconnect(follower);
  const deadline = world.now + (fault === 'swap' ? FAILOVER_MS : ABANDONED_MS);
  while (storage.epoch === epoch && world.now < deadline) await world.sleep(PROMOTED_MS);
  world.network.heal();
  if (fault === 'swap') storage.mend(live);
}

/** Checks the bytes that an idle server sends to make a backup. They must not grow with the machine's history. */
export async function checkCopyBytes(stage: Stage): Promise<void> {
  const { cluster } = stage;
  const { world } = cluster;
  await leaveAlone(stage);
  const [copied, began, before] = [watchCopies(cluster), world.now, cluster.channelBytes];
  for (const server of stage.others) world.restart(server);
  await stage.within(repairMs(stage), () => copied() !== undefined);
  const snapshot = world.driver(copied() ?? cluster.live)?.machine.restored.bytes ?? 0;
  const each = COPY_SNAPSHOTS * snapshot + (HEARTBEAT_BYTES / 1_000) * (world.now - began);
  if (copied() !== undefined) {
    world.bound('bytes to make a new backup', cluster.channelBytes - before, {
      atMost: Math.ceil(each * stage.others.length),
    });
  }
  await untilRedundant(stage, copied, began);
}
