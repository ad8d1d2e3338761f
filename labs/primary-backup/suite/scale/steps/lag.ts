import { MAX_LAG_INSTRUCTIONS } from '../../../src/numbers.ts';
import { BACK_OFF_MS } from '../../shared/limits.ts';
import type { Lag } from '../plan.ts';
import { SMALL } from '../requests.ts';
import type { Stage } from '../stage.ts';
import { crash } from './backups.ts';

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
export async function runLag(stage: Stage, { packets, slowMs, victim }: Lag): Promise<void> {
  const { cluster, setup } = stage;
  const { world, storage, live } = cluster;
  const { epoch } = storage;
  stage.slow(stage.others, SLOWNESS);
  await stage.watchingPackets(victim !== 'live', async () => {
    // The gauge guest can run ahead until it hits the lag limit, which forces the packets to wait.
    if (victim !== 'live' && setup.guest === 'gauge' && setup.maxLag <= MAX_LAG_INSTRUCTIONS) {
      stage.send({ ...SMALL, work: setup.maxLag });
      await stage.within(BOTH_UP_MS, () => stage.lag > 0.9 * setup.maxLag);
    }
    // With a small limit on the lag, each packet takes a round trip.
    const count = Math.min(packets, setup.maxLag / 10);
    for (let sent = 0; sent < count; sent += BETWEEN_ANSWERS) {
      await stage.flood(Math.min(BETWEEN_ANSWERS, count - sent));
      stage.send();
    }
    await world.sleep(victim === 'none' ? Math.min(slowMs, BOTH_UP_MS) : 30);
    stage.cluster.checkNobodyWentLive(epoch);
    if (victim === 'live') return;
    if (victim === 'backup') await loseBackup(stage, slowMs);
    stage.speedUp();
    await stage.drain();
  });
  if (victim === 'live') {
    const reached = cluster.countOf(live);
    cluster.network.observe({ kind: 'takeover-delayed', ms: slowMs });
    await crash(stage, [live]);
    const isReplayed = (): boolean => world.servers.some((server) => cluster.countOf(server) >= reached);
    for (let ms = 0; ms < slowMs && !isReplayed(); ms += 1_000)
      await world.sleep(Math.min(1_000, slowMs - ms));
    stage.speedUp();
    await stage.successor(epoch);
  }
  await stage.serves();
}

/** Crashes the other servers, and keeps the live one from continuing alone for `ms`. */
async function loseBackup(stage: Stage, ms: number): Promise<void> {
  const { world, storage, live } = stage.cluster;
  const { epoch } = storage;
  storage.cut(live);
  await crash(stage, stage.others);
  await world.sleep(ms);
  storage.mend(live);
  stage.slackMs = BACK_OFF_MS;
  await stage.successor(epoch);
}
