import type { NodeId } from '@lockstep/api';
import { compose } from '@lockstep/test-harness/faults';
import { say } from '../../../src/words.ts';
import { BACK_OFF_MS, FAILOVER_MS } from '../../shared/limits.ts';
import type { Attempt, Transitions } from '../plan.ts';
import { SMALL } from '../requests.ts';
import type { Stage } from '../stage.ts';
import { repairMs, untilRedundant, watchCopies } from './backups.ts';
import { promptFailover, promptly } from './deadlines.ts';
import { channel } from './loads.ts';
import { Trap } from './trap.ts';

/** How long most designs take to promote a copy to backup, in ms. */
const PROMOTED_MS = 80;

/** A message of more than this many bytes is probably a piece of a snapshot. */
export const PIECE_BYTES = 4_000;

/** In a pair whose roles don't change, the trap waits this many ms for its message or call. */
const STEADY_MS = 200;

/** A server's last calls reach the devices within this many ms. */
const IN_FLIGHT_MS = 0.2;

/** After this many requests, the clients slow down to one every {@link SLOW_GAP_MS}. */
const QUICK_REQUESTS = 12;
const SLOW_GAP_MS = 120;

/**
 * Repeats one change of roles, and aims a fault at a different message or device call each time. After each attempt
 * the service must answer in time, and in the end it must have a backup that can take over in time.
 */
export async function runTransitions(stage: Stage, step: Transitions): Promise<void> {
  for (const attempt of step.attempts) {
    stage.cluster.world.network.use(channel(step.roundTripMs, 0));
    await runAttempt(stage, step, attempt);
    await promptly(stage, FAILOVER_MS + BACK_OFF_MS, 'after a fault');
    if (attempt.next === 'failover') await proveBackup(stage);
  }
  if (step.attempts.at(-1)?.next !== 'failover') await proveBackup(stage);
}

async function runAttempt(stage: Stage, step: Transitions, attempt: Attempt): Promise<void> {
  const { cluster } = stage;
  const { world, network } = cluster;
  const { moment } = step;
  const isCopy = moment === 'copying' || moment === 'restored';
  if (!isCopy) await untilFollowed(stage);
  stage.forgetBackup();
  await holdPackets(stage, attempt.unsent);
  const [muted, began] = [cluster.live, world.now];
  const trap = new Trap(cluster, attempt, triggerOf(stage, moment));
  world.note(say('trap', { fault: say(`trap/${attempt.fault}`, attempt), when: say(`trap/${moment}`, {}) }));
  world.network.use(compose(channel(step.roundTripMs, 0), trap.model));
  const stopClients = startClients(stage, attempt.gapMs);
  if (isCopy) await restartOthers(stage);
  else if (moment === 'steady') network.mend(muted);
  const changing = isCopy || moment === 'steady' ? undefined : world.spawn(() => provoke(stage, step.cause));
  await trap.wait(moment === 'steady' ? STEADY_MS : repairMs(stage));
  // Without a fault so far, a copy is overdue by now.
  if (isCopy && !trap.isArmed) await untilRedundant(stage, () => cluster.live, began);
  await changing;
  await world.sleep(attempt.afterMs);
  stopClients();
  stage.forgetBackup();
  if (attempt.next === 'restart') await restartOthers(stage);
  if (attempt.next === 'crash' || attempt.next === 'pause') await depose(stage, attempt.next);
  trap.remove();
  world.network.use(channel(step.roundTripMs, 0));
  network.mend(muted);
}

/** Returns a function that is true once the moment has come. It gets the size of the message that is being sent. */
function triggerOf({ cluster }: Stage, moment: Transitions['moment']): (bytes: number) => boolean {
  const { epoch } = cluster.storage;
  const copied = watchCopies(cluster);
  if (moment === 'won') return () => cluster.storage.epoch > epoch;
  if (moment === 'copying') return (bytes) => bytes > PIECE_BYTES || copied() !== undefined;
  return moment === 'restored' ? () => copied() !== undefined : () => true;
}

/** Returns a server whose machine has caught up with the live one. */
function follower({ cluster, others }: Stage): NodeId | undefined {
  return others.find((server) => cluster.countOf(server) === cluster.countOf(cluster.live));
}

/** Waits until the live server probably has a backup. */
async function untilFollowed(stage: Stage): Promise<void> {
  const { world } = stage.cluster;
  const began = world.now;
  if (await stage.within(repairMs(stage), () => follower(stage) !== undefined))
    await world.sleep(PROMOTED_MS);
  else await untilRedundant(stage, () => stage.cluster.live, began);
}

/** Waits for a backup, and checks that it takes over in time. */
async function proveBackup(stage: Stage): Promise<void> {
  await untilRedundant(stage, () => follower(stage));
  await promptFailover(stage);
}

/** Makes the guest produce packets that the live server can't send. */
async function holdPackets(stage: Stage, count: number): Promise<void> {
  if (count === 0) return;
  stage.cluster.network.cut(stage.cluster.live, 'to send');
  await stage.stream(count, { ...SMALL, kind: 'put' });
}

/** Sends requests in pairs, so that several packets are under way at once. Returns a function that stops them. */
function startClients(stage: Stage, gapMs: number): () => void {
  const { world } = stage.cluster;
  // One pass of the disk guest is as much work as fifty other requests.
  const [perBatch, factor] = stage.setup.guest === 'disk' ? [1, 5] : [2, 1];
  let isOver = false;
  void world.spawn(async () => {
    for (let sent = 0; !isOver; sent += perBatch) {
      for (let i = 0; i < perBatch; i++) stage.send({ ...SMALL, kind: 'put' });
      await world.sleep(factor * (sent < QUICK_REQUESTS ? gapMs : SLOW_GAP_MS));
    }
  });
  return () => void (isOver = true);
}

/** Makes a server claim the next epoch. */
async function provoke(stage: Stage, cause: Transitions['cause']): Promise<void> {
  const { world, storage, live } = stage.cluster;
  const { epoch } = storage;
  if (cause === 'restart') return restartOthers(stage);
  if (cause !== 'split') return depose(stage, cause);
  world.network.disconnect(live);
  await stage.within(FAILOVER_MS, () => storage.epoch > epoch);
  world.network.connect(live);
}

/** Restarts all servers but the live one, too quickly for any timeout. */
export async function restartOthers(stage: Stage): Promise<void> {
  const { cluster, others } = stage;
  const { world } = cluster;
  await world.uncut(async () => {
    // One of them may be about to win an epoch, and would then have the only machine that counts.
    for (const server of others) world.pause(server);
    await world.sleep(IN_FLIGHT_MS);
    for (const server of others) reboot(stage, server);
  });
}

/**
 * Stops the live server, which may have no backup. To the others that looks like a crash. It really crashes only if
 * one of them takes over, so the service is never lost.
 */
export async function depose(stage: Stage, how: 'crash' | 'pause'): Promise<void> {
  const { cluster } = stage;
  const { world, live } = cluster;
  await world.uncut(async () => {
    world.pause(live);
    await stage.within(FAILOVER_MS, () => cluster.live !== live);
    if (how === 'crash') reboot(stage, live);
    else world.resume(live);
  });
}

/** Crashes and restarts a paused server. The live server only resumes. */
export function reboot({ cluster: { world, live } }: Stage, server: NodeId): void {
  if (server === live) return world.resume(server);
  world.crash(server);
  world.restart(server);
}
