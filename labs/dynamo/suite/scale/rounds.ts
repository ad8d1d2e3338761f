import { SETTLE_MS } from '@lockstep/api';
import type { NodeId } from '@lockstep/api';
import { disk } from '@lockstep/test-harness/faults';
import type { Cluster } from '../../src/cluster.ts';
import { broken } from '../../src/words.ts';
import { among, Conditions, LENIENT } from './conditions.ts';
import type { Sides } from './conditions.ts';
import { boundOutage, boundReads, boundWaiting, QUIET_MS } from './costs.ts';
import { Membership } from './membership.ts';
import type { Plan } from './plan.ts';
import { below } from './workload.ts';
import type { Workload } from './workload.ts';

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

/** Plays all rounds of a plan. Each one ends with the same checks of convergence, costs and cleanup. */
export async function play(cluster: Cluster, plan: Plan, workload: Workload): Promise<void> {
  await cluster.ready();
  for (const [i, server] of cluster.servers.entries())
    cluster.world.bendClock(server, { skewMs: i * plan.skewMs });
  const membership = new Membership(cluster, plan);
  await membership.confirm();
  const rounds = plan.rounds.map((round) => new Conditions(cluster, plan, round, workload));
  for (const conditions of rounds) {
    conditions.start();
    await conditions.pass(conditions.round.scale.idleMs);
    await workload.begin(conditions);
    if (!conditions.isLocal && conditions.extraMs === 0) await useBareQuorums(conditions, workload);
    await stall(conditions, workload);
    await restartOften(conditions, workload);
    await workThroughFaults(conditions, workload, membership);
    await conditions.converge();
    await membership.shrink(conditions, workload);
    // If every server holds every key, each one must be able to answer reads while it's isolated.
    if (conditions.isLocal) cluster.network.partition();
    await workload.look(conditions, cluster.servers);
    await conditions.repair();
    await boundReads(conditions, workload);
    await workload.measure(conditions);
    if (conditions === rounds.at(-1)) await reload(conditions, workload);
    await workload.clear(conditions, conditions === rounds.at(-1));
  }
}

/**
 * Partitions the servers into groups of exactly a quorum. Each group must answer requests even for keys that it
 * doesn't hold.
 * @param more sends further requests to a group.
 */
export async function useBareQuorums(
  conditions: Conditions,
  workload: Workload,
  more?: (group: readonly NodeId[]) => Promise<void>,
): Promise<void> {
  const { cluster, round, quorum } = conditions;
  const count = Math.min(BARE_QUORUMS, Math.floor(cluster.servers.length / quorum));
  const groups = below(count).map((group) =>
    below(quorum).map((i) => cluster.at(round.busy + group * quorum + i)),
  );
  conditions.partition(groups);
  await Promise.all(
    groups.flatMap((group) =>
      below(4).flatMap((turn) => [
        workload.request(among(group, turn), turn),
        workload.read(among(group, turn), turn),
      ]),
    ),
  );
  if (more !== undefined) await Promise.all(groups.map(more));
  await conditions.repair();
  await cluster.world.sleep(HANDOFF_MS);
}

/** Restarts all servers at once. Each must load all its data, because no other server has any left in memory. */
async function reload(conditions: Conditions, workload: Workload): Promise<void> {
  if (conditions.round.interrupted === 'all') return;
  await conditions.reboot(conditions.cluster.servers);
  await conditions.converge();
  await workload.glance(conditions);
}

/** Stalls the disks during one request, and cuts the power as soon as the request is answered. */
async function stall(conditions: Conditions, workload: Workload): Promise<void> {
  const { cluster, round } = conditions;
  const { world, servers } = cluster;
  const { stallMs } = round.scale;
  if (stallMs === 0) return;
  const busy = cluster.at(round.busy);
  const stalled = conditions.quorum > 1 && round.rotates ? servers.filter((one) => one !== busy) : servers;
  for (const server of stalled) world.useDisk(server, disk({ writeMs: [stallMs, stallMs], survival: 0 }));
  const withinMs = 2 * stallMs + SETTLE_MS;
  cluster.patience = { ...LENIENT, withinMs };
  const answered = world.spawn(async () => {
    await workload.request(busy, round.busy);
    cluster.crash(...servers);
  });
  await world.sleep(stallMs);
  for (const server of stalled) world.useDisk(server, disk({ survival: 0 }));
  await answered;
  conditions.apply();
  await conditions.repair();
}

async function restartOften(conditions: Conditions, workload: Workload): Promise<void> {
  const { cluster, round } = conditions;
  for (const i of below(round.scale.restarts)) {
    const server = cluster.at(round.busy + (round.rotates ? i : 0));
    await conditions.reboot([server]);
    await workload.rewrite(conditions, server);
  }
}

async function rewriteOften(
  conditions: Conditions,
  workload: Workload,
  servers: readonly NodeId[],
  writes: number,
): Promise<void> {
  const { busy, rotates } = conditions.round;
  for (const i of below(writes)) {
    await workload.rewrite(conditions, among(servers, busy + (rotates ? i : 0)));
    await conditions.pause();
  }
}

/** Runs clients during two consecutive faults, and while the servers catch up afterward. */
async function workThroughFaults(
  conditions: Conditions,
  workload: Workload,
  membership: Membership,
): Promise<void> {
  const { cluster, round, isLocal } = conditions;
  const { writes } = round.scale;
  const duringFault = isLocal && round.missesWrites ? writes : Math.min(writes, STAND_IN_WRITES);
  await rewriteOften(conditions, workload, cluster.servers, writes - duringFault);
  // If clients use only one side of the partition, its servers must converge on their own and later forward their
  // writes.
  const isOneSided = isLocal && !round.usesAllSides;
  // Let the earlier writes reach that side before the fault cuts off the servers that hold them.
  if (isOneSided) await conditions.converge();
  const first = await conditions.cause(round.startsCalm ? undefined : round.faults[0]);
  await workload.fill(conditions, first.used);
  if (isOneSided) await conditions.converge(first.present);
  const second = await conditions.cause(round.faults[1]);
  await cluster.world.sleep(HANDOFF_MS);
  await workload.change(conditions, second.used);
  await rewriteOften(conditions, workload, second.used, duringFault);
  if (round.losesPower) await conditions.reboot(second.present);
  await membership.grow(conditions, second.present);
  const waiting = await outage(conditions, workload, second);
  if (isOneSided && second.present.some((server) => first.present.includes(server))) {
    await conditions.converge(second.present);
    await workload.look(conditions, second.present);
  }
  await conditions.repair();
  await waiting();
  await catchUp(conditions, workload);
  membership.admit();
}

/**
 * Waits out the outage. Meanwhile, requests wait at a server that can't reach a quorum.
 * @returns a function that waits for the answers to those requests. Call it after the repair.
 */
export async function outage(
  conditions: Conditions,
  workload: Workload,
  sides: Sides,
): Promise<() => Promise<void>> {
  const { cluster, round } = conditions;
  const { world } = cluster;
  const [node] = sides.stranded;
  let unanswered = 0;
  const send = (turns: readonly number[]): void => {
    if (node === undefined) return;
    const { patience } = cluster;
    cluster.patience = { withinMs: TIME_LIMIT_MS, everyMs: WAITING_POLL_MS };
    unanswered += turns.length;
    for (const turn of turns)
      void world.spawn(async () => {
        await workload.request(node, round.busy + turn);
        unanswered--;
      });
    cluster.patience = patience;
  };
  const turns = below(conditions.extraMs > 0 ? 1 : round.scale.waiting);
  const lateMs = node === undefined ? 0 : Math.min(round.scale.outageMs, SECOND_REQUEST_MS);
  send(turns.slice(0, 1));
  await conditions.pass(round.scale.outageMs - lateMs, sides.used);
  send(turns.slice(1, 2));
  await conditions.pass(lateMs, sides.used);
  if (round.scale.outageMs >= QUIET_MS) await boundOutage(conditions, sides);
  // After a power failure, the servers may still be catching up.
  const patience = round.losesPower ? LENIENT : cluster.patience;
  if (!round.isQuiet)
    await conditions.withPatience(patience, () => requestOnEach(conditions, workload, sides.used));
  send(turns.slice(2));
  if (node !== undefined) await boundWaiting(cluster, node, turns.length, WAITING_MS);
  const limit = SETTLE_MS + conditions.extraMs;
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
async function catchUp(conditions: Conditions, workload: Workload): Promise<void> {
  const { cluster, round } = conditions;
  if (round.interrupted !== 'none') {
    await cluster.world.sleep(round.interruptedAfterMs);
    await conditions.reboot(
      round.interrupted === 'all' ? cluster.servers : [cluster.at(round.faults[1].first)],
    );
  }
  if (round.isQuiet) return;
  await cluster.world.sleep(round.interruptedAfterMs);
  // The disks may be busy with the missed writes.
  await conditions.withPatience(LENIENT, () => requestOnEach(conditions, workload, cluster.servers));
}

function requestOnEach(
  conditions: Conditions,
  workload: Workload,
  servers: readonly NodeId[],
): Promise<void> {
  return conditions.each(servers, (server, i) => workload.request(server, conditions.round.busy + i));
}
