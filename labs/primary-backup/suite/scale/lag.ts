import { drawScales } from '@lockstep/test-harness/services';
import type { Scaled } from '@lockstep/test-harness/services';
import type { Draw } from '@lockstep/test-harness/suite';
import { BACK_OFF_MS, MAX_LAG_INSTRUCTIONS } from '../../src/numbers.ts';
import { crash } from './backups.ts';
import { SMALL } from './requests.ts';
import type { Service } from './service.ts';

/** The number of packets in a flood. See `Service.flood`. */
export const FLOOD = { packets: { least: 100, usual: 100, most: 1_400 } } as const;

/**
 * How long the backup's machine stays slow after the flood. If the backup crashes instead, this is how long the
 * storage is unreachable.
 */
const SLOW = { slowMs: { least: 1_000, usual: 1_000, most: 90_000 } } as const;

/** A flood of packets leaves a very slow backup far behind. Then one of the two servers may crash. */
export interface Lag extends Scaled<typeof FLOOD & typeof SLOW> {
  readonly victim: 'live' | 'backup' | 'none';
}

/** Draws a scenario in which the backup lags, and picks its victim from `victims`. */
export function drawLag(draw: Draw, victims: readonly Lag['victim'][]): Lag {
  return { ...drawScales(draw, { ...FLOOD, ...SLOW }, 2), victim: draw.pick(victims) };
}

/** The slowdown of the backup's machine. */
const SLOWNESS = 4_000;

/**
 * A real request follows this many packets. The answer to that request shows clients how far the primary's guest has
 * run.
 */
const BETWEEN_ANSWERS = 150;

/** The longest wait while both servers are up, in ms. It is short because they keep exchanging heartbeats. */
const BOTH_UP_MS = 2_500;

/** Runs a lag. The primary must keep the packets that it has taken, and a successor must replay its whole log. */
export async function runLag(service: Service, { packets, slowMs, victim }: Lag): Promise<void> {
  const { cluster, setup } = service;
  const { world, storage, live } = cluster;
  const { epoch } = storage;
  service.slow(service.others, SLOWNESS);
  await service.watchingPackets(victim !== 'live', async () => {
    // The gauge guest can run ahead until it hits the lag limit, which forces the packets to wait.
    if (victim !== 'live' && setup.guest === 'gauge' && setup.maxLag <= MAX_LAG_INSTRUCTIONS) {
      service.send({ ...SMALL, work: setup.maxLag });
      await service.within(BOTH_UP_MS, () => service.lag > 0.9 * setup.maxLag);
    }
    // With a small limit on the lag, each packet takes a round trip.
    const count = Math.min(packets, setup.maxLag / 10);
    for (let sent = 0; sent < count; sent += BETWEEN_ANSWERS) {
      await service.flood(Math.min(BETWEEN_ANSWERS, count - sent));
      service.send();
    }
    await world.sleep(victim === 'none' ? Math.min(slowMs, BOTH_UP_MS) : 30);
    service.cluster.checkNobodyWentLive(epoch);
    if (victim === 'live') return;
    if (victim === 'backup') await loseBackup(service, slowMs);
    service.speedUp();
    await service.drain();
  });
  if (victim === 'live') {
    const reached = cluster.countOf(live);
    cluster.network.observe({ kind: 'takeover-delayed', ms: slowMs });
    await crash(service, [live]);
    const isReplayed = (): boolean => world.servers.some((server) => cluster.countOf(server) >= reached);
    for (let ms = 0; ms < slowMs && !isReplayed(); ms += 1_000)
      await world.sleep(Math.min(1_000, slowMs - ms));
    service.speedUp();
    await service.successor(epoch);
  }
  await service.serves();
}

/** Crashes the other servers, and keeps the live one from continuing alone for `ms`. */
async function loseBackup(service: Service, ms: number): Promise<void> {
  const { world, storage, live } = service.cluster;
  const { epoch } = storage;
  storage.cut(live);
  await crash(service, service.others);
  await world.sleep(ms);
  storage.mend(live);
  service.slackMs = BACK_OFF_MS;
  await service.successor(epoch);
}
