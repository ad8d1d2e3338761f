import type { NodeId } from '@lockstep/api';
import { compose, disk, uniformDelay } from '@lockstep/test-harness/faults';
import { bareMajority, cut, noteScales } from '@lockstep/test-harness/services';
import type { Cluster } from '../../../src/cluster.ts';
import { ELECTION_MS } from '../../../src/numbers.ts';
import { ONE_OF_MANY, snapshotting } from '../../../src/payloads.ts';
import { awaitLead, HASTY, reboot, recover } from '../../shared/faults.ts';
import { AGREE_MS, COMMAND_MS, PATIENCE_MS } from '../../shared/limits.ts';
import { lateReplies, reliable } from '../../shared/networks.ts';
import { CLUSTER_SCALES, CLUSTER_STEPS } from '../plan.ts';
import type { ClusterPlan } from '../plan.ts';
import { commit, electWhileBehind, leads, majorityOf, othersThan, powerCycle, split } from './common.ts';
import {
  boundDiskUse,
  boundQuietSecond,
  checkCompacted,
  checkIdle,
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
import { onServer, pass } from './traffic.ts';

type Step = (cluster: Cluster, plan: ClusterPlan) => Promise<void>;

const STEPS: Readonly<Record<(typeof CLUSTER_STEPS)[number], Step>> = {
  slowLinks,
  slowDisks,
  slowFollower,
  slowServices,
  partialConnectivity,
  crashInAStep,
  reads: (cluster, { requests }) => readCheaply(cluster, requests),
  rejections: (cluster, { requests }) => refuseCheaply(cluster, requests),
  leases: leaseCheaply,
  deposedReads: (cluster, { place }) => readWhileDeposed(cluster, place),
};

/** Plays the steps, and then checks the costs of the healthy cluster. */
export async function playCluster(cluster: Cluster, plan: ClusterPlan): Promise<void> {
  noteScales(cluster.world, { ...plan }, CLUSTER_SCALES);
  const checkCommands = await watchCommands(cluster);
  for (const position of plan.order) {
    const name = CLUSTER_STEPS[position];
    if (name === undefined) continue;
    await STEPS[name](cluster, plan);
    await cluster.quiet();
    if (name === 'slowLinks' || name === 'slowDisks') await checkCommands();
    if (plan.snapshots) await commit(cluster, snapshotting(0));
  }
  await standInTurn(cluster);
  await cluster.quietInStages();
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
async function workSlowly(
  cluster: Cluster,
  leader: NodeId,
  { place, snapshots }: ClusterPlan,
): Promise<void> {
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

async function slowLinks(cluster: Cluster, plan: ClusterPlan): Promise<void> {
  const { node: leader } = await commit(cluster, 'together');
  const ms = fitted(cluster, plan.linkMs);
  cluster.network.use(compose(reliable(), uniformDelay(0.9 * ms, ms)));
  await workSlowly(cluster, leader, plan);
}

async function slowDisks(cluster: Cluster, plan: ClusterPlan): Promise<void> {
  const { node: leader } = await commit(cluster, 'together');
  const ms = fitted(cluster, plan.diskMs);
  for (const node of cluster.servers) cluster.world.useDisk(node, disk({ writeMs: [0.9 * ms, ms] }));
  await workSlowly(cluster, leader, plan);
}

/** A slow follower must catch up, and must not delay the others' commands, reads or elections. */
async function slowFollower(cluster: Cluster, plan: ClusterPlan): Promise<void> {
  if (cluster.size < 3) return;
  const { world } = cluster;
  const { node: leader } = await commit(cluster, 'together');
  const [slow = leader, ...fast] = othersThan(cluster, leader, plan.place);
  const among = [leader, ...fast];
  cluster.crash(slow);
  const first = await commit(cluster, plan.snapshots ? snapshotting(0) : 'missed', { among });
  // A call from an earlier step may still be pending, which would delay a design that sends one call at a time.
  const wasPrompt = (await timeCommands(cluster, among)) <= COMMAND_MS / 2;
  if (plan.place % 3 === 0)
    world.useDisk(slow, disk({ writeMs: [plan.followerDiskMs, plan.followerDiskMs] }));
  else cluster.network.use(lateReplies(plan.replyMs, { by: slow }));
  cluster.restart(slow);
  const last = await commit(cluster, 'caught up slowly', { withinMs: PATIENCE_MS });
  // The slow server may have won an election after its restart.
  const each = await timeCommands(cluster, cluster.servers);
  if (wasPrompt && leads(cluster, first)) world.bound('ms per command', each, { atMost: COMMAND_MS });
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
async function slowServices(cluster: Cluster, { applyMs, snapshots }: ClusterPlan): Promise<void> {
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
async function partialConnectivity(cluster: Cluster, { topologies }: ClusterPlan): Promise<void> {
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
async function crashInAStep(cluster: Cluster, { round }: ClusterPlan): Promise<void> {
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
