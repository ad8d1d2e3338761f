import type { NodeId } from '@lockstep/api';
import { disk } from '@lockstep/test-harness/faults';
import type { Cluster } from '../../src/cluster.ts';
import { SNAPSHOT_INTERVAL } from '../../src/service.ts';
import { retentiveDisk } from './disks.ts';
import { PATIENT, reboot } from './faults.ts';
import { ATTEMPT_MS, MAX_TIMEOUT_MS } from './limits.ts';
import { reliable } from './networks.ts';
import { demandSnapshot, hasRestoredSnapshot } from './snapshots.ts';

/*
 * Steps for scenarios in which the script decides who tries to lead, and when. A design may refuse its role, so no step
 * has a deadline. The judges check safety, and only the end of a test demands progress.
 */

/** Enough for a boot, or for a few round trips with their writes. */
export const SETTLE_MS = 10;
/** Enough attempts to pass any term that a scenario reaches. */
const ATTEMPTS = 12;

/** The options of every staged test. The time limit allows for a design that lets all steps run out. */
export const STAGED = { network: reliable, avoidable: true, timeLimitMs: 3_600_000 } as const;

/** The servers in a random order, starting with the leader. A smaller cluster has only the first ones. */
export type Roles = readonly [leader: NodeId, NodeId, NodeId, NodeId, NodeId];

/** A round of a test. It starts with a new leader that has committed a command. The other servers stand by. */
type Scenario = (cluster: Cluster, roles: Roles) => Promise<void>;

/** Returns a scenario for each variation. */
export function vary<Variation>(
  play: (cluster: Cluster, roles: Roles, variation: Variation) => Promise<void>,
  variations: readonly Variation[],
): Scenario[] {
  return variations.map((variation) => (cluster, roles) => play(cluster, roles, variation));
}

/** Plays the scenarios in turn. Afterward, the cluster must commit a command. */
export async function playEach(cluster: Cluster, scenarios: readonly Scenario[]): Promise<void> {
  const { servers, world } = cluster;
  // Restarts take most of these tests' CPU time, so the first round uses the first boot.
  for (const node of servers) {
    world.bendClock(node, { rate: PATIENT });
    world.useDisk(node, retentiveDisk());
  }
  await cluster.sleep(SETTLE_MS);
  for (const [round, play] of scenarios.entries()) {
    if (round > 0) await regroup(cluster, ...servers);
    const roles = cluster.draw.sample(servers, servers.length) as readonly NodeId[] as Roles;
    if ((await elect(cluster, roles[0])) && (await commit(cluster, roles[0], 'first')))
      await play(cluster, roles);
  }
  const [leader] = cluster.claimants();
  // Code that ignores snapshots can't get them wrong, so it must show that it uses them.
  const owesSnapshot = world.settings['snapshots'] === true && !hasRestoredSnapshot(cluster);
  if (!owesSnapshot && leader !== undefined && (await commit(cluster, leader, 'last', SETTLE_MS))) return;
  await regroup(cluster);
  reboot(cluster, 1, ...servers);
  await cluster.agree('last');
  if (owesSnapshot && !hasRestoredSnapshot(cluster)) await demandSnapshot(cluster);
}

/** Lets only these servers commit a command, which shows if they have lost an earlier one. */
export async function continueWith(cluster: Cluster, leader: NodeId, ...others: NodeId[]): Promise<void> {
  await regroup(cluster, leader, ...others);
  if (await elect(cluster, leader)) await commit(cluster, leader, 'next');
}

/** Crashes all servers, ends all other faults, and restarts only these servers. */
export async function regroup(cluster: Cluster, ...nodes: NodeId[]): Promise<void> {
  cluster.crash(...cluster.servers);
  cluster.world.watch(undefined);
  cluster.network.heal();
  // Each write that has begun survives a crash, unless a scenario says otherwise.
  for (const node of cluster.servers) cluster.world.useDisk(node, retentiveDisk());
  await standBy(cluster, ...nodes);
}

/** Restarts servers with slow clocks. They forget their leader, so they'll support a candidate, but won't compete. */
export async function standBy(cluster: Cluster, ...nodes: NodeId[]): Promise<void> {
  reboot(cluster, PATIENT, ...nodes);
  await cluster.sleep(SETTLE_MS);
}

/** Makes a server time out until `isDone`. Each attempt gets more time than the one before. */
export async function campaign(cluster: Cluster, node: NodeId, isDone: () => boolean): Promise<boolean> {
  cluster.world.bendClock(node, { rate: 1 });
  for (let ms = SETTLE_MS; ms < 2 * MAX_TIMEOUT_MS && !isDone(); ms *= 2) {
    cluster.world.timeOut(node);
    await waitAtMost(cluster, isDone, ms);
  }
  return isDone();
}

/** Tries to make a server the leader, and returns whether that worked. */
export function elect(cluster: Cluster, node: NodeId): Promise<boolean> {
  return campaign(cluster, node, () => cluster.claimants()[0] === node);
}

/** Makes a server that is cut off time out until it's beyond `term`. A design with PreVote stays where it is. */
export async function raiseTerm(cluster: Cluster, node: NodeId, term: number): Promise<void> {
  for (let attempt = 0; attempt < ATTEMPTS && cluster.termOf(node) <= term; attempt++)
    await timeOut(cluster, node);
}

/** Makes a server time out once. */
export async function timeOut(cluster: Cluster, node: NodeId): Promise<void> {
  const calls = (): number => cluster.world.counters(node).calls;
  const [term, before] = [cluster.termOf(node), calls()];
  // A design that polls its clock reacts only at the next poll.
  await campaign(cluster, node, () => cluster.termOf(node) > term || calls() > before);
  await cluster.sleep(SETTLE_MS);
}

/** Offers a server a command, and returns whether it applied that index in time. */
export async function commit(
  cluster: Cluster,
  node: NodeId,
  operation: string,
  withinMs = ATTEMPT_MS,
): Promise<boolean> {
  const started = await cluster.start(node, operation);
  if (started === undefined) return false;
  const { world } = cluster;
  const isApplied = await waitAtMost(
    cluster,
    () => world.driver(node)?.appliedAt(started.index) !== undefined,
    withinMs,
  );
  // Before part C, its writes may still be under way.
  if (world.settings['isDurable'] !== true) await cluster.sleep(SETTLE_MS);
  return isApplied;
}

/** Slows a server's writes. A crash loses the unfinished ones. */
export function stallDisk(cluster: Cluster, node: NodeId, ms: number): void {
  cluster.world.useDisk(node, disk({ writeMs: [ms, ms], survival: 0 }));
}

/** Makes a server campaign, and holds back one reply of each voter. Returns functions that deliver those replies. */
export async function holdPromises(
  cluster: Cluster,
  candidate: NodeId,
  voters: readonly NodeId[],
): Promise<(() => void)[]> {
  const held = new Map<NodeId, () => void>();
  const terms = new Map(cluster.servers.map((node) => [node, cluster.termOf(node)]));
  const hasMoved = (node: NodeId): boolean => cluster.termOf(node) !== terms.get(node);
  cluster.network.partition([candidate, ...voters]);
  cluster.world.watch((arrival) => {
    const { type, node, from } = arrival;
    if (type !== 'reply' || node !== candidate || from === undefined || held.has(from)) return;
    // Some designs ask around before they ask for a promise. That changes no term.
    if (hasMoved(from) || (hasMoved(node) && cluster.termOf(from) >= cluster.termOf(node)))
      held.set(from, arrival.hold());
  });
  await campaign(cluster, candidate, () => held.size === voters.length);
  cluster.world.watch(undefined);
  return [...held.values()];
}

/** If the test has snapshots, commits commands until the leader's service takes one. */
export async function passSnapshot(cluster: Cluster, leader: NodeId): Promise<void> {
  if (cluster.world.settings['snapshots'] !== true) return;
  const latest = (): number | undefined => cluster.world.driver(leader)?.service.snapshotIndex;
  const before = latest();
  for (let i = 0; i < SNAPSHOT_INTERVAL && latest() === before; i++)
    await commit(cluster, leader, `covered ${i}`);
}

/** Like `waitShortly`, but polls less often as time passes, because correct code lets many of these waits run out. */
export async function waitAtMost(
  cluster: Cluster,
  condition: () => boolean,
  withinMs: number,
): Promise<boolean> {
  for (let waited = 0, ms = 1; !condition() && waited < withinMs; waited += ms) {
    ms = 1 + Math.floor(waited / 8);
    await cluster.sleep(ms);
  }
  return condition();
}
