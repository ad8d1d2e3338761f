import { noteScales } from '@lockstep/test-harness/services';
import { checkIdleTraffic } from '../../shared/costs.ts';
import { quietWithSurvivors } from '../../shared/quiet.ts';
import type { Plan, Step } from '../plan.ts';
import { Stage } from '../stage.ts';
import { crash, untilRedundant } from './backups.ts';
import { checkCopyBytes, runBusyJoin, runChurn, runJoin } from './copies.ts';
import { runDeadline } from './deadlines.ts';
import { runLag } from './lag.ts';
import { checkPrices, runBacklog, runLoad } from './loads.ts';
import { runTakeover, runWait } from './outages.ts';
import { runTransitions } from './transitions.ts';

function runStep(stage: Stage, step: Step): Promise<void> {
  const { world } = stage.cluster;
  const { maxLag: maxLagInstructions, maxWaiting: maxWaitingPackets } = stage.setup;
  noteScales(world, { servers: world.servers.length, maxLagInstructions, maxWaitingPackets, ...step });
  switch (step.is) {
    case 'load':
      return runLoad(stage, step);
    case 'backlog':
      return runBacklog(stage, step);
    case 'lag':
      return runLag(stage, step);
    case 'takeover':
      return stage.backups.length > 0 ? runTakeover(stage, step) : stage.serves();
    case 'wait':
      return runWait(stage, step);
    case 'join':
      return runJoin(stage, step);
    case 'busy join':
      return runBusyJoin(stage, step);
    case 'churn':
      return runChurn(stage, step);
    case 'transitions':
      return runTransitions(stage, step);
    case 'deadline':
      return runDeadline(stage, step);
  }
}

/**
 * Ends all faults, waits for a backup, and restarts the servers that are down. The restarts usually come last, so
 * that the new backup is a server with old state, such as a former primary or a long-idle spare.
 */
async function repair(stage: Stage): Promise<void> {
  const { cluster } = stage;
  const { world } = cluster;
  stage.speedUp();
  const restartAll = (): void => {
    for (const server of world.servers) world.restart(server);
  };
  const isLate = world.draw.chance(0.8) && stage.others.some((server) => world.isUp(server));
  await world.uncut(async () => {
    cluster.heal();
    for (const server of world.servers) world.resume(server);
    if (!isLate) restartAll();
  });
  await untilRedundant(stage);
  await world.uncut(async () => restartAll());
  stage.slackMs = 0;
  await checkRest(stage);
}

/** Checks that an idle pair is stable, and that earlier steps have left no traffic behind. */
async function checkRest(stage: Stage): Promise<void> {
  if (!(await stage.untilKeysExpired()) || stage.backups.length === 0) return;
  const { epoch } = stage.cluster.storage;
  await checkIdleTraffic(stage.cluster, 1);
  stage.cluster.checkNobodyWentLive(epoch);
}

/** Ends a run with a quiet period and a last request. The period has a deadline, so heavy work must end before it. */
async function finishQuietly(stage: Stage, quiet: () => Promise<void>): Promise<void> {
  await stage.drain();
  await quiet();
  await stage.serves();
}

/** Runs the steps of part D. */
export async function playWithSpares(stage: Stage, { episodes: steps, bytes }: Plan): Promise<void> {
  for (const step of steps) {
    await repair(stage);
    stage.cluster.network.observe({ kind: 'takeover-delayed', ms: 0 });
    await runStep(stage, step);
  }
  await repair(stage);
  await checkPrices(stage, bytes);
  await checkCopyBytes(stage);
  const { cluster } = stage;
  const { epoch } = cluster.storage;
  await crash(stage, [cluster.live]);
  await stage.successor(epoch);
  await finishQuietly(stage, () => cluster.quietInStages());
}

/** Runs the steps of part C. */
export async function playWithoutSpares(
  stage: Stage,
  { guest, episodes: steps, bytes }: Plan,
): Promise<void> {
  if (guest === 'corners') return playHalt(stage);
  for (const step of steps) {
    if (step.is !== 'load') await checkRest(stage);
    if (step.is !== 'load' && stage.backups.length > 0) await checkPrices(stage, bytes);
    stage.slackMs = 0;
    await runStep(stage, step);
  }
  // A server that has been replaced stays away, because only part D teaches it to return.
  const without =
    stage.backups.length > 0 ? stage.others.filter((one) => !stage.cluster.world.isUp(one)) : stage.others;
  await finishQuietly(stage, () => stage.cluster.quiet({ without, needsBackup: false }));
}

/** The guest `corners` halts about 10,000 instructions after this count. */
const NEARLY_HALTED = 276_000;

/** Keeps sending packets while the guest halts, and after its backup has taken over. */
async function playHalt(stage: Stage): Promise<void> {
  const { cluster } = stage;
  // Slow the machine down, so that a packet arrives even in the short time just before it halts.
  const greet = async (): Promise<void> => {
    for (let i = 0; i < 200; i++) {
      stage.send({ kind: 'junk', bytes: 4, work: 0 });
      await cluster.world.sleep(0.1);
    }
  };
  stage.slow([cluster.live], 20);
  const latest = cluster.world.now + 1_000;
  while (cluster.countOf(cluster.live) < NEARLY_HALTED && cluster.world.now < latest)
    await cluster.world.sleep(2);
  await greet();
  await stage.drain();
  await greet();
  if (stage.backups.length > 0) {
    await cluster.world.sleep(1_000);
    stage.cluster.checkNobodyWentLive(1);
    cluster.world.crash(cluster.live);
    await stage.successor(1);
    await greet();
  }
  await quietWithSurvivors(cluster);
  await greet();
}
