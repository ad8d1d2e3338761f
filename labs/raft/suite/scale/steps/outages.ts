import type { NodeId } from '@lockstep/api';
import { compose, disk } from '@lockstep/test-harness/faults';
import { noteScales } from '@lockstep/test-harness/services';
import type { Cluster, Start } from '../../../src/cluster.ts';
import { ELECTION_MS } from '../../../src/numbers.ts';
import { carrying, snapshotting } from '../../../src/payloads.ts';
import { leaderLost, notApplied } from '../../../src/timeouts.ts';
import { recover } from '../../shared/faults.ts';
import {
  AGREE_MS,
  MORE_IDLE_CALLS,
  NO_MAJORITY_CALLS,
  NO_MAJORITY_WRITES,
  PATIENCE_MS,
} from '../../shared/limits.ts';
import { losingLarge, reliable, repeating } from '../../shared/networks.ts';
import { isSuperseded } from '../../shared/steps.ts';
import { OUTAGE_CHOICES, SECOND } from '../plan.ts';
import type { OutagePlan, OutageStep } from '../plan.ts';
import { commit, hurry, leads, othersThan, poll, powerCycle, restartStalled, split } from './common.ts';
import {
  boundCatchingUp,
  boundIdle,
  boundQuietSecond,
  checkCompacted,
  checkIdle,
  meter,
  readCosts,
  watchCommands,
} from './costs.ts';
import type { CheckCommands, Spent } from './costs.ts';
import { onServer, pass, read } from './traffic.ts';

type Step = (cluster: Cluster, plan: OutagePlan, checkCommands: CheckCommands) => Promise<void>;

const STEPS: Readonly<Record<OutageStep, Step>> = {
  absenceMs: absence,
  noMajorityMs: noMajority,
  idleMs: idle,
  serviceMs: stalledService,
  diskMs: stalledDisks,
  blackoutMs: blackout,
  elections,
  lostTerms,
  restarts,
};

/** These steps need a cluster that can lose a server and still have a majority. */
const WITH_A_MINORITY: ReadonlySet<OutageStep> = new Set(['absenceMs', 'lostTerms', 'restarts']);

/** Some servers never restart during these steps, so any damage to their timers, queues and counters may persist. */
const LEAVE_TRACES: ReadonlySet<OutageStep> = new Set(['noMajorityMs', 'serviceMs', 'elections', 'restarts']);

/** Plays the steps. Afterward, the cluster must be as quiet and as quick as it was at first. */
export async function playOutages(cluster: Cluster, plan: OutagePlan): Promise<void> {
  const atFirst = await checkIdle(cluster);
  const checkCommands = await watchCommands(cluster);
  // Also check for leaks right after the elections, because a later step that restarts every server would hide
  // them.
  const checkLeaks = async (): Promise<void> =>
    cluster.world.bound('extra calls per idle second', (await checkIdle(cluster)) - atFirst, {
      atMost: MORE_IDLE_CALLS,
      of: 'calls',
    });
  for (const name of plan.order) {
    if (cluster.size < 3 && WITH_A_MINORITY.has(name)) continue;
    noteScales(cluster.world, { [name]: plan[name] });
    await STEPS[name](cluster, plan, checkCommands);
    await cluster.quiet();
    if (LEAVE_TRACES.has(name)) await checkCommands();
    if (name === 'elections') await checkLeaks();
  }
  await cluster.quietInStages();
  await checkLeaks();
  await checkCompacted(cluster);
  const { witnessMs, place } = plan;
  if (cluster.size < 3 || witnessMs === undefined) return;
  noteScales(cluster.world, { witnessMs });
  for (const how of OUTAGE_CHOICES.blackout) await loneWitness(cluster, witnessMs, how, place);
  await staleRequests(cluster, place);
}

/** Crashes as many servers as the cluster can lose, starting with `leader`. The rest must go on. */
async function failOver(cluster: Cluster, leader: NodeId, needed: readonly NodeId[] = []): Promise<Start> {
  const { minority } = split(cluster, leader, 0);
  const spare = [leader, ...othersThan(cluster, leader)].filter((node) => !needed.includes(node));
  cluster.crash(...spare.slice(0, minority.length));
  return commit(cluster, 'failed over', { among: cluster.connected });
}

/**
 * Tests that servers are usable as soon as they return. First the leader needs them to form a majority. Then they
 * must elect a new leader.
 */
async function absence(cluster: Cluster, plan: OutagePlan, checkCommands: CheckCommands): Promise<void> {
  const { absenceMs, absence: how, place } = plan;
  const { world } = cluster;
  const { majority, minority } = split(cluster, (await commit(cluster, 'together')).node, place);
  if (how === 'down') cluster.crash(...minority);
  else if (how === 'disconnected') cluster.disconnect(...minority);
  else for (const node of minority) world.pause(node);
  if (plan.missesSnapshot) await commit(cluster, snapshotting(0), { among: majority });
  const first = await commit(cluster, 'missed', { among: majority });
  const spent = meter(cluster);
  await pass(cluster, Math.min(absenceMs, AGREE_MS));
  const [from, isSettled] = [world.now, how === 'down' && leads(cluster, first)];
  if (absenceMs > AGREE_MS) await cluster.sleep(absenceMs - AGREE_MS);
  if (isSettled && !leads(cluster, first)) world.fail(leaderLost(cluster, first, from));
  if (how === 'disconnected') boundElections(cluster, spent());
  else if (absenceMs >= SECOND && leads(cluster, first)) boundIdle(cluster, spent());
  await commit(cluster, 'also missed', { among: majority });
  for (const node of minority) world.resume(node);
  recover(cluster);
  const { node: leader } = await commit(cluster, 'returned');
  const others = majority.filter((node) => node !== leader).slice(0, minority.length);
  cluster.crash(...others);
  await checkCommands();
  cluster.restart(...others);
  const successor = await failOver(cluster, (await commit(cluster, 'needed')).node, minority);
  // This leader has never heard from the servers that are down.
  await boundQuietSecond(cluster, successor);
}

function boundElections(cluster: Cluster, spent: Spent): void {
  const { world, size } = cluster;
  const each = (amount: number): number => Math.floor(Math.max(0, amount) / Math.max(1, spent.seconds));
  world.bound(
    'calls per second without a majority',
    each(spent.calls - readCosts(cluster, spent.reads).calls),
    {
      atMost: NO_MAJORITY_CALLS * size * (size - 1),
      of: 'calls',
    },
  );
  world.bound('disk writes per second without a majority', each(spent.diskWrites), {
    atMost: NO_MAJORITY_WRITES * size,
    of: 'writes',
  });
}

/** How many commands and reads wait for a majority. */
const WAITING = 50;

/** When the outage ends, the only running servers are the ones that kept retrying during it. */
async function noMajority(cluster: Cluster, { noMajorityMs, place }: OutagePlan): Promise<void> {
  const { node: leader } = await commit(cluster, 'together');
  const { majority, minority } = split(cluster, place % 2 === 0 ? leader : cluster.after(leader, 1), 0);
  cluster.crash(...minority);
  cluster.disconnect(...majority);
  const nonce = cluster.world.nonce();
  await onServer(cluster, leader, 'start()', (driver) => driver.proposeMany('waiting', WAITING, nonce));
  await read(cluster, leader, WAITING);
  // The first attempts aren't counted, only the retries.
  await cluster.sleep(20);
  const spent = meter(cluster);
  await pass(cluster, noMajorityMs);
  boundElections(cluster, spent());
  cluster.connect(...majority);
  await commit(cluster, 'reconnected', { among: majority });
}

async function idle(cluster: Cluster, { idleMs, place }: OutagePlan): Promise<void> {
  if (idleMs === 0) return;
  await checkIdle(cluster, idleMs);
  if (place % 2 === 0) await commit(cluster, 'after idling');
  await failOver(cluster, await cluster.waitForLeader());
}

/**
 * Stalls one server's service. That must not delay the other servers, cause an election or add traffic, even on the
 * leader.
 */
async function stalledService(cluster: Cluster, { serviceMs, place }: OutagePlan): Promise<void> {
  const slow = cluster.after((await commit(cluster, 'together')).node, place % 2);
  await onServer(cluster, slow, 'stall', ({ service }) => service.slowDown(serviceMs, 1));
  if (cluster.size > 1) await checkIdle(cluster, serviceMs, cluster.size - 1);
  else for (let i = 0; i < 3; i++) await cluster.start(slow, `meanwhile ${i}`);
  await commit(cluster, 'caught up', { withinMs: serviceMs + AGREE_MS });
}

/** Progress isn't required until the disks recover, but no server may give up waiting for its disk. */
async function stalledDisks(
  cluster: Cluster,
  { diskMs }: OutagePlan,
  checkCommands: CheckCommands,
): Promise<void> {
  const { node: leader } = await commit(cluster, 'together');
  for (const node of cluster.servers)
    cluster.world.useDisk(node, disk({ writeMs: [diskMs, diskMs], survival: 0 }));
  await cluster.start(leader, 'written slowly');
  await pass(cluster, diskMs);
  recover(cluster);
  await commit(cluster, 'written quickly');
  await checkCommands();
  for (const node of cluster.servers) cluster.world.useDisk(node, disk({ readMs: [diskMs, diskMs] }));
  powerCycle(cluster);
  await cluster.sleep(diskMs);
  recover(cluster);
  await commit(cluster, 'read slowly', { withinMs: diskMs + AGREE_MS });
}

async function blackout(cluster: Cluster, { blackoutMs, blackout: how }: OutagePlan): Promise<void> {
  const { world, servers } = cluster;
  await cluster.start((await commit(cluster, 'together')).node, 'interrupted');
  if (how === 'down') cluster.crash(...servers);
  else for (const node of servers) world.pause(node);
  await cluster.sleep(blackoutMs);
  for (const node of servers) world.resume(node);
  recover(cluster);
  await commit(cluster, 'after the blackout');
}

/**
 * A bare majority commits a command, and the leader crashes before it announces the commit. After a long outage, we
 * form a new majority in which as few servers as possible have that command. The judges check that the command
 * survives.
 */
async function loneWitness(
  cluster: Cluster,
  ms: number,
  how: OutagePlan['blackout'],
  place: number,
): Promise<void> {
  const { world } = cluster;
  const { majority, minority } = split(cluster, (await commit(cluster, 'together')).node, place);
  cluster.crash(...minority);
  const { node: leader } = await commit(cluster, 'witnessed', { among: majority, by: 1, everyMs: 1 });
  const witnesses = majority.filter((node) => node !== leader).slice(0, majority.length - minority.length);
  cluster.crash(...majority.filter((node) => how === 'down' || !witnesses.includes(node)));
  if (how === 'paused') for (const node of witnesses) world.pause(node);
  await cluster.sleep(ms);
  for (const node of witnesses) world.resume(node);
  cluster.restart(...witnesses);
  // Let the servers that have the command time out and start elections before the others return.
  await cluster.sleep(2 * ELECTION_MS);
  cluster.restart(...minority);
  await commit(cluster, 'remembered', { among: [...witnesses, ...minority] });
  recover(cluster);
  await commit(cluster, 'reunited');
}

/** When the copies of a request arrive. They come as often as heartbeats, and for longer than an election may take. */
const COPIES_MS = Array.from({ length: 70 }, (_, i) => 2 * SECOND + 200 * i);

/**
 * In a cluster of three, the leader depends on a follower that has a stalled service and needs a snapshot. The
 * leader's requests then arrive again and again in later terms. In Raft, only that follower can win the last
 * election, so the stale requests must not reset its election timer. Copies are still in flight afterward, so this
 * must be the last step of a run.
 */
async function staleRequests(cluster: Cluster, place: number): Promise<void> {
  const { world, network } = cluster;
  const { node: old } = await commit(cluster, 'together');
  const [follower = old, third = old] = othersThan(cluster, old, place);
  cluster.crash(follower);
  await commit(cluster, snapshotting(0), { among: [old, third] });
  await pass(cluster, ELECTION_MS / 10);
  await commit(cluster, 'missed', { among: [old, third] });
  cluster.crash(third);
  network.use(repeating(old, follower, COPIES_MS));
  await restartStalled(cluster, [follower]);
  const among = [old, follower];
  await commit(cluster, 'despite a stalled service', { among, by: 1 });
  network.use(reliable());
  const [copiesAt, oldTerm] = [world.now + Math.min(...COPIES_MS), cluster.termOf(old)];
  await hurry(cluster);
  powerCycle(cluster, [old]);
  // The duplicates count as heartbeats until the follower enters a later term, so they may delay an election.
  const { term } = await commit(cluster, 'in a later term', { among, withinMs: PATIENCE_MS });
  if (term <= oldTerm) return;
  await cluster.sleep(Math.max(0, copiesAt - world.now));
  cluster.crash(...among);
  cluster.restart(follower, third);
  await commit(cluster, 'despite old requests', { among: [follower, third] });
}

/**
 * Runs many terms, with one committed command in each. We disconnect most leaders rather than crash them, so that any
 * leaks accumulate.
 */
async function elections(cluster: Cluster, plan: OutagePlan): Promise<void> {
  let last = await commit(cluster, 'together');
  const { majority, minority } = split(cluster, last.node, plan.place);
  if (plan.missesElections) cluster.crash(...minority);
  for (let i = 0; i < plan.elections; i++) {
    const { node: leader } = last;
    const isNeeded = plan.missesElections || minority.length === 0;
    if (isNeeded) powerCycle(cluster, [leader]);
    else cluster.disconnect(leader);
    const among = isNeeded ? majority : othersThan(cluster, leader);
    last = await commit(cluster, `election ${i}`, { among, by: isNeeded ? 1 : majority.length });
    cluster.connect(leader);
  }
  recover(cluster);
  await commit(cluster, 'elected');
}

/** Requests above this size carry a command. */
const LOST_BYTES = 300;

/**
 * One server wins term after term, but its commands reach no other server. The others then overwrite them all. This
 * can't happen in Paxos or Zab, whose leaders replicate earlier entries before they accept commands.
 */
async function lostTerms(cluster: Cluster, { lostTerms: count }: OutagePlan): Promise<void> {
  if (count === 0) return;
  const { node: owner } = await commit(cluster, 'together');
  const others = othersThan(cluster, owner);
  cluster.crash(...split(cluster, owner, 0).minority);
  cluster.network.use(compose(...others.map((node) => losingLarge(node, LOST_BYTES))));
  const hasWon = (): boolean => cluster.claimants().includes(owner);
  for (let i = 0; i < count && (await poll(cluster, 3 * ELECTION_MS, hasWon)); i++) {
    await cluster.start(owner, carrying(LOST_BYTES));
    await cluster.sleep(2);
    powerCycle(cluster, [owner]);
  }
  cluster.crash(owner);
  cluster.network.use(reliable());
  cluster.restart(...others);
  const { node: leader } = await commit(cluster, 'instead', { among: others });
  const nonce = cluster.world.nonce();
  await onServer(cluster, leader, 'start()', (driver) => driver.proposeMany('instead', count, nonce));
  await commit(cluster, 'overwritten', { among: others });
  // Restart all servers, so that the new leader has to search backward for the point where the logs agree.
  powerCycle(cluster);
  await commit(cluster, 'repaired', { withinMs: AGREE_MS + (count * ELECTION_MS) / 4 });
}

/** A command's size, with room for its index and term. */
const COMMAND_BYTES = 60;

/** A follower misses one command each time. Its last restart must be as cheap as its first. */
async function restarts(cluster: Cluster, plan: OutagePlan): Promise<void> {
  const interval = plan.place % 2 === 0 ? 1 : 10;
  let last = await commit(cluster, 'together');
  for (let i = 0; i < plan.restarts; i++) {
    const follower = cluster.after(last.node, 1);
    cluster.crash(follower);
    // Snapshots keep the log short, so that the follower has little to replay.
    const operation = i % interval === 0 ? snapshotting(0) : `restart ${i}`;
    last = await commit(cluster, operation, { among: othersThan(cluster, follower), by: 1 });
    const { index } = last;
    const [from, spent] = [cluster.world.now, meter(cluster)];
    cluster.restart(follower);
    const isApplied = (): boolean => cluster.appliedBy(index).includes(follower);
    if (!(await poll(cluster, 5 * ELECTION_MS, isApplied))) {
      if (!isSuperseded(cluster, last))
        cluster.world.fail(notApplied(cluster, { index, needed: [follower] }, from));
      // The follower started an election as it booted. The new leader needs a new command to commit the old one.
      last = await commit(cluster, 'after an election');
      continue;
    }
    const missed = { followers: 1, commands: 1, bytes: COMMAND_BYTES * index };
    if (leads(cluster, last)) boundCatchingUp(cluster, missed, spent());
  }
}
