import type { NodeId } from '@lockstep/api';
import { disk } from '@lockstep/test-harness/faults';
import type { Cluster } from '../../../src/cluster.ts';
import { broken } from '../../../src/words.ts';
import { QUIET_MS, SETTLE_MS } from '../../shared/limits.ts';
import { among, Stage, LENIENT_WAIT } from '../stage.ts';
import type { FaultSides } from '../stage.ts';
import { boundOutage, boundReads, boundWaiting } from '../costs.ts';
import { Membership } from '../membership.ts';
import type { Plan } from '../plan.ts';
import { below } from '../../shared/steps.ts';
import type { Workload } from '../workload.ts';

/** Every run ends long before this virtual time. */
export const TIME_LIMIT_MS = 3_600_000;
/** How long stand-in servers get to hand off their keys after one fault replaces another. */
const HANDOFF_MS = 1500;
/** When the servers are partitioned into quorum-sized groups, clients use at most this many of the groups. */
const BARE_QUORUMS = 3;
/** If a server has no quorum, we send it most of its requests this long before the repair. */
const WAITING_MS = 500;
/**
 * Retries are costly to simulate. So only one request waits through a whole outage. A second request waits for at
 * most this long.
 */
const SECOND_REQUEST_MS = 70_000;
/** How often the script checks on requests that wait for a quorum. */
const WAITING_POLL_MS = 250;
/**
 * The maximum number of repeated writes during a fault, if they go to stand-in servers. A stand-in hasn't seen the
 * earlier writes, so its context may grow with each new write.
 */
const STAND_IN_WRITES = 4;

/** Plays all steps of a plan. Each one ends with the same checks of convergence, costs and cleanup. */
export async function play(cluster: Cluster, plan: Plan, workload: Workload): Promise<void> {
  await cluster.ready();
  for (const [i, server] of cluster.servers.entries())
    cluster.world.bendClock(server, { skewMs: i * plan.skewMs });
  const membership = new Membership(cluster, plan);
  await membership.confirm();
  const stages = plan.rounds.map((step) => new Stage(cluster, plan, step, workload));
  for (const stage of stages) {
    stage.start();
    await stage.pass(stage.step.scale.idleMs);
    await workload.begin(stage);
    if (!stage.isLocal && stage.extraMs === 0) await useBareQuorums(stage, workload);
    await stall(stage, workload);
    await restartOften(stage, workload);
    await workThroughFaults(stage, workload, membership);
    await (stage === stages.at(-1) ? stage.quiet() : stage.converge());
    await membership.shrink(stage, workload);
    // If every server holds every key, each one must be able to answer reads while it's isolated.
    if (stage.isLocal) cluster.network.partition();
    await workload.readKeys(stage, cluster.servers);
    await stage.repair();
    await boundReads(stage, workload);
    await workload.measure(stage);
    if (stage === stages.at(-1)) await reload(stage, workload);
    await workload.clear(stage, stage === stages.at(-1));
  }
}

/**
 * Partitions the servers into groups of exactly a quorum. Each group must answer requests even for keys that it
 * doesn't hold.
 * @param more sends further requests to a group.
 */
export async function useBareQuorums(
  stage: Stage,
  workload: Workload,
  more?: (group: readonly NodeId[]) => Promise<void>,
): Promise<void> {
  const { cluster, step, quorum } = stage;
  const count = Math.min(BARE_QUORUMS, Math.floor(cluster.servers.length / quorum));
  const groups = below(count).map((group) =>
    below(quorum).map((i) => cluster.at(step.busy + group * quorum + i)),
  );
  stage.partition(groups);
  await Promise.all(
    groups.flatMap((group) =>
      below(4).flatMap((turn) => [
        workload.request(among(group, turn), turn),
        workload.read(among(group, turn), turn),
      ]),
    ),
  );
  if (more !== undefined) await Promise.all(groups.map(more));
  await stage.repair();
  await cluster.world.sleep(HANDOFF_MS);
}

/** Restarts all servers at once. Each must load all its data, because no other server has any left in memory. */
async function reload(stage: Stage, workload: Workload): Promise<void> {
  if (stage.step.interrupted === 'all') return;
  await stage.reboot(stage.cluster.servers);
  await stage.converge();
  await workload.glance(stage);
}

/** Stalls the disks during one request, and cuts the power as soon as the request is answered. */
async function stall(stage: Stage, workload: Workload): Promise<void> {
  const { cluster, step } = stage;
  const { world, servers } = cluster;
  const { stallMs } = step.scale;
  if (stallMs === 0) return;
  const busy = cluster.at(step.busy);
  const stalled = stage.quorum > 1 && step.rotates ? servers.filter((one) => one !== busy) : servers;
  for (const server of stalled) world.useDisk(server, disk({ writeMs: [stallMs, stallMs], survival: 0 }));
  const withinMs = 2 * stallMs + SETTLE_MS;
  cluster.waitLimits = { ...LENIENT_WAIT, withinMs };
  const answered = world.spawn(async () => {
    await workload.request(busy, step.busy);
    cluster.crash(...servers);
  });
  await world.sleep(stallMs);
  for (const server of stalled) world.useDisk(server, disk({ survival: 0 }));
  await answered;
  stage.apply();
  await stage.repair();
}

async function restartOften(stage: Stage, workload: Workload): Promise<void> {
  const { cluster, step } = stage;
  for (const i of below(step.scale.restarts)) {
    const server = cluster.at(step.busy + (step.rotates ? i : 0));
    await stage.reboot([server]);
    await workload.rewrite(stage, server);
  }
}

async function rewriteOften(
  stage: Stage,
  workload: Workload,
  servers: readonly NodeId[],
  writes: number,
): Promise<void> {
  const { busy, rotates } = stage.step;
  for (const i of below(writes)) {
    await workload.rewrite(stage, among(servers, busy + (rotates ? i : 0)));
    await stage.pause();
  }
}

/** Runs clients during two consecutive faults, and while the servers catch up afterward. */
async function workThroughFaults(stage: Stage, workload: Workload, membership: Membership): Promise<void> {
  const { cluster, step, isLocal } = stage;
  const { writes } = step.scale;
  const duringFault = isLocal && step.missesWrites ? writes : Math.min(writes, STAND_IN_WRITES);
  await rewriteOften(stage, workload, cluster.servers, writes - duringFault);
  // If clients use only one side of the partition, its servers must converge on their own and later forward their
  // writes.
  const isOneSided = isLocal && !step.usesAllSides;
  // Let the earlier writes reach that side before the fault cuts off the servers that hold them.
  if (isOneSided) await stage.converge();
  const first = await stage.cause(step.startsCalm ? undefined : step.faults[0]);
  await workload.fill(stage, first.used);
  if (isOneSided) await stage.converge(first.present);
  const second = await stage.cause(step.faults[1]);
  await cluster.world.sleep(HANDOFF_MS);
  await workload.change(stage, second.used);
  await rewriteOften(stage, workload, second.used, duringFault);
  if (step.losesPower) await stage.reboot(second.present);
  await membership.grow(stage, second.present);
  const waiting = await outage(stage, workload, second);
  if (isOneSided && second.present.some((server) => first.present.includes(server))) {
    await stage.converge(second.present);
    await workload.readKeys(stage, second.present);
  }
  await stage.repair();
  await waiting();
  await catchUp(stage, workload);
  membership.admit();
}

/**
 * Waits out the outage. Meanwhile, requests wait at a server that can't reach a quorum.
 * @returns a function that waits for the answers to those requests. Call it after the repair.
 */
export async function outage(
  stage: Stage,
  workload: Workload,
  sides: FaultSides,
): Promise<() => Promise<void>> {
  const { cluster, step } = stage;
  const { world } = cluster;
  const [node] = sides.stranded;
  let unanswered = 0;
  const send = (turns: readonly number[]): void => {
    if (node === undefined) return;
    const { waitLimits } = cluster;
    cluster.waitLimits = { withinMs: TIME_LIMIT_MS, everyMs: WAITING_POLL_MS };
    unanswered += turns.length;
    for (const turn of turns)
      void world.spawn(async () => {
        await workload.request(node, step.busy + turn);
        unanswered--;
      });
    cluster.waitLimits = waitLimits;
  };
  const turns = below(stage.extraMs > 0 ? 1 : step.scale.waiting);
  const lateMs = node === undefined ? 0 : Math.min(step.scale.outageMs, SECOND_REQUEST_MS);
  send(turns.slice(0, 1));
  await stage.pass(step.scale.outageMs - lateMs, sides.used);
  send(turns.slice(1, 2));
  await stage.pass(lateMs, sides.used);
  if (step.scale.outageMs >= QUIET_MS) await boundOutage(stage, sides);
  // After a power failure, the servers may still be catching up.
  const waitLimits = step.losesPower ? LENIENT_WAIT : cluster.waitLimits;
  if (!step.isQuiet) await stage.withPatience(waitLimits, () => requestOnEach(stage, workload, sides.used));
  send(turns.slice(2));
  if (node !== undefined) await boundWaiting(cluster, node, turns.length, WAITING_MS);
  const limit = SETTLE_MS + stage.extraMs;
  return async () => {
    const lead = { kind: 'stall', sinceMs: world.now, waiting: sides.stranded.slice(0, 1) } as const;
    await world.until(() => unanswered === 0, {
      withinMs: limit + WAITING_POLL_MS,
      violation: () =>
        broken('availability/still waiting', { node: node ?? '', limit }, { kind: 'liveness', lead }),
    });
  };
}

/** Sends requests and crashes servers while the missed writes are on their way. */
async function catchUp(stage: Stage, workload: Workload): Promise<void> {
  const { cluster, step } = stage;
  if (step.interrupted !== 'none') {
    await cluster.world.sleep(step.interruptedAfterMs);
    await stage.reboot(step.interrupted === 'all' ? cluster.servers : [cluster.at(step.faults[1].first)]);
  }
  if (step.isQuiet) return;
  await cluster.world.sleep(step.interruptedAfterMs);
  // The disks may be busy with the missed writes.
  await stage.withPatience(LENIENT_WAIT, () => requestOnEach(stage, workload, cluster.servers));
}

function requestOnEach(stage: Stage, workload: Workload, servers: readonly NodeId[]): Promise<void> {
  return stage.each(servers, (server, i) => workload.request(server, stage.step.busy + i));
}
