import {
  compose,
  duplication,
  labrpc,
  limitedBandwidth,
  reordering,
  silentLoss,
  uniformDelay,
} from '@lockstep/test-harness/faults';
import { noteScales } from '@lockstep/test-harness/services';
import { checkAnswerTime, checkLogBytes, measureRequests } from '../../shared/costs.ts';
import { LOSS_MS } from '../../shared/limits.ts';
import { BACKLOG } from '../plan.ts';
import type { Backlog, Load } from '../plan.ts';
import { KINDS, SMALL, WORKLOADS } from '../requests.ts';
import type { Request } from '../requests.ts';
import type { Stage } from '../stage.ts';
import { admit, failOver, leaveAlone } from './backups.ts';

/** The latency changes in steps of this many ms, so that an increase never looks like a failure. */
const RAMP = { roundTripMs: 20, everyMs: 60 } as const;

/** A slow machine gets its speed back after this long, in ms. */
const SLOW_FOR_MS = 40_000;

/** Returns how many requests fit into a run, assuming that the implementation handles them one at a time. */
function affordable({ setup }: Stage, load: Load, { work }: Request, diskMs: number): number {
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

async function slowDown(stage: Stage, load: Load, diskMs: number): Promise<void> {
  const { world, network, storage, live } = stage.cluster;
  const { roundTripMs, kilobyteUs, confirmMs, slowness } = load;
  for (let ms = RAMP.roundTripMs; ms < roundTripMs; ms += RAMP.roundTripMs) {
    world.network.use(compose(labrpc(), uniformDelay(ms / 2, ms / 2)));
    await world.sleep(RAMP.everyMs + ms);
  }
  const faults = load.isLossy ? [silentLoss(0.05), duplication(0.1, 20), reordering(0.3, 20)] : [];
  world.network.use(compose(channel(roundTripMs, kilobyteUs), ...faults));
  stage.slow(load.isLiveSlow ? [live, ...stage.others] : stage.others, slowness);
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
export async function runLoad(stage: Stage, load: Load): Promise<void> {
  const { world, storage, live } = stage.cluster;
  const { guest, maxLag } = stage.setup;
  const { epoch } = storage;
  const hasBackup = stage.backups.length > 0;
  const work = guest === 'gauge' ? Math.min(load.effort, 100 * maxLag) : 0;
  const diskMs = guest === 'disk' ? load.effort / 20 : 0;
  const request = { kind: guest === 'kv' ? load.kind : 'put', bytes: load.bytes, work } as const;
  const count = affordable(stage, load, request, diskMs);
  const isLosing = load.isLossy || load.gapMs > 0;
  const logBytes = count * (guest === 'disk' ? 9_000 : load.bytes + 200);
  const transferMs = (logBytes * load.kilobyteUs) / 500_000;
  stage.slackMs = 2 * load.confirmMs + diskMs + transferMs + (isLosing ? LOSS_MS : 0);
  await slowDown(stage, load, diskMs);
  await stage.watchingPackets(!load.crashes, async () => {
    const blocked = load.gapMs === 0 ? [] : stage.others;
    for (const other of blocked) world.network.block(live, other);
    const streaming = world.spawn(() => stage.stream(count, request));
    await world.sleep(load.gapMs);
    for (const other of blocked) world.network.unblock(live, other);
    await streaming;
    if (load.isLossy) world.network.use(channel(load.roundTripMs, load.kilobyteUs));
    if (load.crashes) return;
    await stage.within(SLOW_FOR_MS, () => stage.unfinished() === undefined);
    stage.slow(world.servers, 1);
    await stage.drain();
  });
  // On a narrow channel, a large message can take longer than a failure timeout.
  if (hasBackup && !isLosing && load.kilobyteUs === 0) stage.cluster.checkNobodyWentLive(epoch);
  stage.speedUp();
  const fastSinceMs = world.now;
  stage.cluster.network.observe({ kind: 'takeover-delayed', ms: Math.ceil(stage.slackMs) });
  if (load.crashes && stage.backups.length > 0) await failOver(stage);
  else await stage.serves();
  // This step's slack ends here, but its resent messages may still be on their way.
  stage.hasInFlight(fastSinceMs, transferMs);
}

/** During a backlog, a call to the switch takes this long to fail, in ms. That keeps the number of retries down. */
const UNREACHABLE_MS = 1_000;

/** Runs a backlog. Every packet must go out in the end. */
export async function runBacklog(stage: Stage, { packets, bytes, sender }: Backlog): Promise<void> {
  const { cluster, setup } = stage;
  const { network, live } = cluster;
  const { afterMs } = network.refusals;
  const [spare = live] = stage.others;
  if (sender === 'spare') await leaveAlone(stage);
  network.refusals.afterMs = UNREACHABLE_MS;
  stage.slackMs = UNREACHABLE_MS;
  network.cut(live, 'to send');
  const count = Math.min(packets, setup.maxLag / 10);
  const request: Request = {
    ...SMALL,
    kind: 'again',
    bytes: Math.min(bytes, Math.ceil(200_000 / count)),
  };
  await stage.stream(count, request);
  if (sender === 'spare') {
    await admit(stage, spare);
    // The spare's copy of the machine already includes the existing backlog. Add more packets, which it gets through
    // the log.
    await stage.stream(Math.min(count, BACKLOG.packets.usual), request);
  }
  network.refusals.afterMs = afterMs;
  if (sender === 'spare' || (sender === 'backup' && stage.backups.length > 0)) await failOver(stage);
  network.mend(live);
  await stage.serves();
}

/** Below this `maxLagInstructions`, the primary has to wait for its backup even during a small request. */
const ROOMY_LAG = 200_000;

/**
 * Above this rate, many inputs are waiting for acknowledgement at the same time. A simple design repeats them all in
 * every message, so we don't judge its traffic.
 */
const FEW_INPUTS_PER_MS = 1;

/** Checks what each kind of request costs a healthy pair. */
export async function checkPrices(stage: Stage, bytes: number): Promise<void> {
  const { cluster, setup } = stage;
  const { epoch } = cluster.storage;
  const kinds = setup.guest === 'kv' ? KINDS : (['put', 'junk'] as const);
  noteScales(cluster.world, { payloadBytes: bytes });
  for (const kind of setup.maxLag < ROOMY_LAG ? [] : kinds) {
    const isPass = setup.guest === 'disk' && kind !== 'junk';
    const before = { atMs: cluster.world.now, inputs: cluster.recordedBy(cluster.live).events };
    const { ms, ratio, traffic } = await measureRequests(cluster, isPass ? 2 : 12, async () => {
      if (kind !== 'junk') return stage.ask({ ...SMALL, kind, bytes });
      stage.send({ ...SMALL, kind, bytes });
      await cluster.world.sleep(4);
    });
    if (!isPass) checkAnswerTime(cluster, ms);
    const inputs = cluster.recordedBy(cluster.live).events - before.inputs;
    if (inputs <= FEW_INPUTS_PER_MS * (cluster.world.now - before.atMs))
      checkLogBytes(cluster, ratio, traffic);
  }
  stage.cluster.checkNobodyWentLive(epoch);
  stage.speedUp();
}
