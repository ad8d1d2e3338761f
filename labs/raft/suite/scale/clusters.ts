import type { NodeId } from '@lockstep/api';
import { compose, disk, uniformDelay } from '@lockstep/test-harness/faults';
import {
  bareMajority,
  cut,
  drawEach,
  drawMajorityRound,
  drawScales,
  noteScales,
} from '@lockstep/test-harness/services';
import type { Drawn, MajorityRound, Scaled } from '@lockstep/test-harness/services';
import type { Draw } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { AGREE_MS, ELECTION_MS } from '../../src/numbers.ts';
import { ONE_OF_MANY, snapshotting } from '../../src/payloads.ts';
import { awaitLead, HASTY, reboot, recover } from '../faults.ts';
import { lateReplies, reliable } from '../networks.ts';
import {
  boundDiskUse,
  boundQuietSecond,
  checkCompacted,
  checkIdle,
  EACH_COMMAND,
  IN_A_ROW,
  timeCommands,
  watchCommands,
} from './costs.ts';
import {
  leaseCheaply,
  leaseWithEach,
  readCheaply,
  readSlowly,
  readWhileDeposed,
  refuseCheaply,
} from './requests.ts';
import {
  commit,
  electWhileBehind,
  leads,
  majorityOf,
  othersThan,
  PATIENCE_MS,
  powerCycle,
  split,
} from './steps.ts';
import { onServer, pass } from './traffic.ts';

/* Clusters of any size, with permanently slow links, disks and services, or with permanently broken links. */

const SCALES = {
  /** The one-way delay of every link, and the duration of every write. `fitted` limits both. */
  linkMs: { least: 0, usual: 10, most: 200 },
  diskMs: { least: 0, usual: 10, most: 120 },
  /** The delay of one follower's replies, and the duration of its writes. */
  replyMs: { least: 0, usual: 50, most: 800 },
  followerDiskMs: { least: 0, usual: 50, most: 1500 },
  /** How long every service takes for each message. */
  applyMs: { least: 0, usual: 10, most: 1400 },
  /** How many reads, and how many commands for a follower, arrive at once. */
  requests: { least: 1, usual: 20, most: 1400 },
  /** `clockDriftBound`, in percent. */
  driftPercent: { least: 0, usual: 1, most: 30 },
};

const CHOICES = {
  place: [0, 1, 2, 3, 4, 5, 6],
  hasLeases: [false, true],
  snapshots: [false, true],
};

/**
 * How a server outside the majority is connected. With `some`, a few links work in both directions and the others are
 * cut.
 */
const OUTSIDERS = ['some', 'some', 'some', 'deaf', 'mute', 'down'] as const;

/** A network in which a bare majority is fully connected, and the other servers aren't. */
interface Topology {
  readonly place: number;
  readonly isLeaderOutside: boolean;
  /** For each server outside the majority: how it's connected, and how many of the majority's servers it can reach. */
  readonly outsiders: readonly { readonly how: (typeof OUTSIDERS)[number]; readonly links: number }[];
}

/** The slowness and the faults of a run. */
export interface Conditions extends Scaled<typeof SCALES>, Drawn<typeof CHOICES> {
  readonly topologies: readonly Topology[];
  readonly round: MajorityRound;
  /** The positions in `EPISODES` of the episodes that this run includes. */
  readonly order: readonly number[];
  /** More values of `driftPercent`, to try at the end of the run. */
  readonly drifts: readonly number[];
}

/** The largest cluster has this many servers. */
export const MOST_SERVERS = 12;

const EPISODES: readonly ((cluster: Cluster, plan: Conditions) => Promise<void>)[] = [
  slowLinks,
  slowDisks,
  slowFollower,
  slowServices,
  partialConnectivity,
  crashInAStep,
  (cluster, { requests }) => readCheaply(cluster, requests),
  (cluster, { requests }) => refuseCheaply(cluster, requests),
  leaseCheaply,
  (cluster, { place }) => readWhileDeposed(cluster, place),
];

/** Draws the conditions of a run. */
export function drawConditions(draw: Draw, isSearched: boolean): Conditions {
  const drawTopology = (isLeaderOutside: boolean): Topology => ({
    place: draw.pick(CHOICES.place),
    isLeaderOutside,
    outsiders: Array.from({ length: MOST_SERVERS / 2 }, () => ({
      how: draw.pick(OUTSIDERS),
      links: draw.pick([1, 1, 1, 2, 3]),
    })),
  });
  return {
    ...drawScales(draw, SCALES, Object.keys(SCALES).length),
    ...drawEach(draw, CHOICES),
    topologies: [true, draw.chance(0.5)].map(drawTopology),
    round: drawMajorityRound(draw),
    order: draw.sample([...EPISODES.keys()], isSearched ? 2 : EPISODES.length),
    drifts: isSearched ? [] : [SCALES.driftPercent.least, SCALES.driftPercent.most],
  };
}

/** Plays the episodes, and then checks the costs of the healthy cluster. */
export async function playConditions(cluster: Cluster, plan: Conditions): Promise<void> {
  noteScales(cluster.world, { ...plan }, SCALES);
  const checkCommands = await watchCommands(cluster);
  for (const position of plan.order) {
    const episode = EPISODES[position];
    await episode?.(cluster, plan);
    recover(cluster);
    if (episode === slowLinks || episode === slowDisks) await checkCommands();
    if (plan.snapshots) await commit(cluster, snapshotting(0));
  }
  await standInTurn(cluster);
  await checkIdle(cluster);
  if (plan.snapshots) await checkCompacted(cluster);
  await leaseWithEach(cluster, plan.drifts, plan.place);
}

/**
 * Caps a delay at the handout's limit of 150 ms. Clusters of more than three servers get a lower cap, because they
 * are more likely to split the vote.
 */
function fitted({ size }: Cluster, ms: number): number {
  return Math.min(ms, Math.floor(600 / Math.max(4, size + 1)));
}

/** Commits with a bare majority, replaces the leader, and lets the other servers catch up. Then checks the costs. */
async function workSlowly(cluster: Cluster, leader: NodeId, { place, snapshots }: Conditions): Promise<void> {
  const { majority, minority } = split(cluster, leader, place);
  const slowly = { among: majority, withinMs: PATIENCE_MS };
  cluster.crash(...minority);
  const { node } = await commit(cluster, snapshots ? snapshotting(0) : 'slowly', slowly);
  powerCycle(cluster, [node]);
  await commit(cluster, 'elected slowly', slowly);
  cluster.restart(...minority);
  const last = await commit(cluster, 'caught up slowly', { withinMs: PATIENCE_MS });
  await readSlowly(cluster, last);
  if (snapshots) await boundDiskUse(cluster, PATIENCE_MS);
  else await boundQuietSecond(cluster, last);
}

async function slowLinks(cluster: Cluster, plan: Conditions): Promise<void> {
  const { node: leader } = await commit(cluster, 'together');
  const ms = fitted(cluster, plan.linkMs);
  cluster.network.use(compose(reliable(), uniformDelay(0.9 * ms, ms)));
  await workSlowly(cluster, leader, plan);
}

async function slowDisks(cluster: Cluster, plan: Conditions): Promise<void> {
  const { node: leader } = await commit(cluster, 'together');
  const ms = fitted(cluster, plan.diskMs);
  for (const node of cluster.servers) cluster.world.useDisk(node, disk({ writeMs: [0.9 * ms, ms] }));
  await workSlowly(cluster, leader, plan);
}

/** A slow follower must catch up, and must not delay the others' commands, reads or elections. */
async function slowFollower(cluster: Cluster, plan: Conditions): Promise<void> {
  if (cluster.size < 3) return;
  const { world } = cluster;
  const { node: leader } = await commit(cluster, 'together');
  const [slow = leader, ...fast] = othersThan(cluster, leader, plan.place);
  const among = [leader, ...fast];
  cluster.crash(slow);
  const first = await commit(cluster, plan.snapshots ? snapshotting(0) : 'missed', { among });
  // A call from an earlier episode may still be pending, which would delay a design that sends one call at a time.
  const wasPrompt = (await timeCommands(cluster, among)) <= EACH_COMMAND.ms / 2;
  if (plan.place % 3 === 0)
    world.useDisk(slow, disk({ writeMs: [plan.followerDiskMs, plan.followerDiskMs] }));
  else cluster.network.use(lateReplies(plan.replyMs, { by: slow }));
  cluster.restart(slow);
  const last = await commit(cluster, 'caught up slowly', { withinMs: PATIENCE_MS });
  const each = await timeCommands(cluster, among);
  if (wasPrompt && leads(cluster, first))
    world.bound('ms for each command', each, { atMost: EACH_COMMAND.ms });
  await readSlowly(cluster, last);
  if (plan.snapshots) await boundDiskUse(cluster, PATIENCE_MS);
  if (fast.length < majorityOf(cluster)) return;
  cluster.crash(leader);
  await commit(cluster, 'elected without the slow one', {
    among: [slow, ...fast],
    by: fast.length,
    withinMs: PATIENCE_MS,
  });
}

/** With the slowest services, applying this many commands takes longer than the time limit for an election. */
const QUEUED = 20;

/** Every service falls behind, and then the leader fails. */
async function slowServices(cluster: Cluster, { applyMs, snapshots }: Conditions): Promise<void> {
  const { node: leader } = await commit(cluster, 'together');
  for (const node of cluster.servers)
    await onServer(cluster, node, 'slow down', ({ service }) => service.slowDown(applyMs, Infinity));
  await cluster.start(leader, snapshots ? snapshotting(0) : 'queued');
  const nonce = cluster.world.nonce();
  await onServer(cluster, leader, 'start()', (driver) => driver.proposeMany(ONE_OF_MANY, QUEUED, nonce));
  await pass(cluster, applyMs + ELECTION_MS / 5);
  await electWhileBehind(cluster, leader);
  await commit(cluster, 'applied slowly', { among: cluster.connected, withinMs: AGREE_MS + applyMs });
}

/**
 * Tests partial connectivity. We accept commits from any majority, because a server outside the planned one may keep
 * deposing leaders or form another majority. First we restart any server that can send but not receive. Under the
 * rules of Figure 2, a leader in that state can block elections forever.
 */
async function partialConnectivity(cluster: Cluster, { topologies }: Conditions): Promise<void> {
  if (cluster.size < 3) return;
  const { network } = cluster;
  for (const { place, isLeaderOutside, outsiders } of topologies) {
    const { node: leader } = await commit(cluster, 'together');
    const others = othersThan(cluster, leader, place);
    const servers = isLeaderOutside ? [...others, leader] : [leader, ...others];
    const members = servers.slice(0, majorityOf(cluster));
    const outside = servers.slice(majorityOf(cluster));
    for (const [i, node] of outside.entries()) {
      const { how = 'down', links = 0 } = outsiders[i] ?? {};
      const unreachable = othersThan(cluster, node);
      if (how === 'some' || node === leader) {
        const reachable = members.slice(-links);
        cut(
          network,
          [node],
          unreachable.filter((other) => !reachable.includes(other)),
        );
      } else if (how === 'down') cluster.crash(node);
      else if (how === 'mute') for (const other of unreachable) network.block(node, other);
      else {
        for (const other of unreachable) network.block(other, node);
        powerCycle(cluster, [node]);
      }
    }
    const partly = { by: majorityOf(cluster), withinMs: PATIENCE_MS };
    await commit(cluster, 'partly connected', partly);
    await pass(cluster, ELECTION_MS);
    await readSlowly(cluster, await commit(cluster, 'still partly connected', partly));
    recover(cluster);
  }
}

/** Runs one round of `raft/E/worlds` with a cluster size that the test itself never picks. */
async function crashInAStep(cluster: Cluster, { round }: Conditions): Promise<void> {
  const { node: leader } = await commit(cluster, 'together');
  const replicas = { servers: cluster.servers, leader: (): NodeId | undefined => cluster.claimants()[0] };
  await bareMajority(cluster.world, replicas, round, async (end) => {
    for (let i = 0; i < IN_A_ROW; i++) {
      void cluster.start(replicas.leader() ?? leader, `in a step ${i}`);
      await Promise.race([cluster.sleep(round.diskMs / 2), end]);
    }
    await end;
  });
}

/** For clusters up to this size, other tests already make every pair of servers compete. */
const USUAL_SERVERS = 7;

/**
 * The first server wins an election while another server is away. Then the other server returns as a candidate. The
 * two must not win the same term. We repeat this for each server. The clocks exceed `clockDriftBound` here, so we
 * send no reads until they are back to normal.
 */
async function standInTurn(cluster: Cluster): Promise<void> {
  if (cluster.size <= USUAL_SERVERS) return;
  const first = cluster.at(0);
  for (const rival of othersThan(cluster, first)) {
    await commit(cluster, 'together');
    cluster.crash(rival);
    for (const node of [first, rival]) {
      cluster.crash(...cluster.claimants());
      reboot(cluster, HASTY, node);
      await awaitLead(cluster, node);
    }
    recover(cluster);
  }
}
