import { compose } from '@lockstep/test-harness/faults';
import { cut, noteScales } from '@lockstep/test-harness/services';
import type { Cluster, Start } from '../../../src/cluster.ts';
import { ELECTION_MS } from '../../../src/numbers.ts';
import { serverFailed } from '../../../src/timeouts.ts';
import { say } from '../../../src/words.ts';
import { recover } from '../../shared/faults.ts';
import { PATIENCE_MS } from '../../shared/limits.ts';
import { lateReplies, noRequestsAcross } from '../../shared/networks.ts';
import { atBoot, commit, leads, poll, powerCycle, split } from './common.ts';
import { awaitReads, boundIdle, heartbeats, idleWrites, meter, readCosts } from './costs.ts';
import { onServer, read } from './traffic.ts';

/* Requests that add nothing to the log: reads, and commands that a follower rejects. */

/** Requests arrive in this many bursts, so that they can't all share one call or one write. */
const BURSTS = 20;
/** Lets the traffic of the last command die down. */
const QUIET_MS = ELECTION_MS / 5;

/** Commands and reads that reach a follower must cost nothing. */
export async function refuseCheaply(cluster: Cluster, requests: number): Promise<void> {
  if (cluster.size === 1) return;
  const first = await commit(cluster, 'together');
  const follower = cluster.after(first.node, 1);
  await cluster.sleep(QUIET_MS);
  const spent = meter(cluster);
  const count = Math.ceil(requests / BURSTS);
  for (let i = 0; i < BURSTS; i++) {
    const nonce = cluster.world.nonce();
    await onServer(cluster, follower, 'start()', (driver) => driver.proposeMany('rejected', count, nonce));
    await read(cluster, follower);
    await cluster.sleep(1);
  }
  await cluster.sleep(QUIET_MS);
  if (leads(cluster, first)) boundIdle(cluster, spent(), say('with traffic', {}));
}

/** A healthy leader must resolve every read, with at most two calls to each follower and no disk writes. */
export async function readCheaply(cluster: Cluster, requests: number): Promise<void> {
  const { world } = cluster;
  const first = await commit(cluster, 'together');
  const { node } = first;
  const reader = world.driver(node)?.reader;
  if (reader === undefined || !reader.hasReadIndex) return;
  await cluster.sleep(QUIET_MS);
  await awaitReads(cluster, node);
  const [from, rejectedBefore, spent] = [world.now, reader.rejected, meter(cluster)];
  for (let i = 0; i < BURSTS; i++) {
    await read(cluster, node, i === 0 ? requests : 1);
    await awaitReads(cluster, node);
  }
  if (!leads(cluster, first)) return;
  const count = reader.rejected - rejectedBefore;
  if (count > 0) cluster.world.fail(serverFailed(cluster, 'agreement/reads rejected', { node, count }, from));
  const { calls, diskWrites, seconds } = spent();
  world.bound('calls for reads', calls, {
    atMost: readCosts(cluster, requests + BURSTS).calls + heartbeats(cluster, seconds).calls,
    of: 'calls',
  });
  world.bound('disk writes for reads', diskWrites, {
    atMost: idleWrites(cluster) * Math.ceil(seconds),
    of: 'writes',
  });
}

/** If each lease read caused a round of calls or a write, this many would exceed the idle limits. */
const LEASE_READS = 40;

/** `leaseReadIndex` must cost nothing. */
export async function leaseCheaply(cluster: Cluster): Promise<void> {
  if (atBoot(cluster).clockDriftBound === undefined) return;
  const first = await commit(cluster, 'together');
  if (cluster.world.driver(first.node)?.reader.hasLeases !== true) return;
  await cluster.sleep(QUIET_MS);
  const spent = meter(cluster);
  for (let i = 0; i < LEASE_READS; i++) {
    await read(cluster, first.node, 0);
    await cluster.sleep(2);
  }
  if (leads(cluster, first)) boundIdle(cluster, spent(), say('with lease reads', {}));
}

/**
 * Checks that a leader completes a read no matter how slow the cluster is, unless it's deposed. `last` is a command
 * that this leader has committed.
 */
export async function readSlowly(cluster: Cluster, last: Start): Promise<void> {
  const { node } = last;
  const reader = cluster.world.driver(node)?.reader;
  if (reader === undefined || !reader.hasReadIndex || !leads(cluster, last)) return;
  await awaitReads(cluster, node, PATIENCE_MS);
  const [from, rejectedBefore] = [cluster.world.now, reader.rejected];
  await read(cluster, node);
  await awaitReads(cluster, node, PATIENCE_MS);
  if (reader.rejected > rejectedBefore && leads(cluster, last))
    cluster.world.fail(serverFailed(cluster, 'agreement/reads rejected', { node, count: 1 }, from));
}

/** The delays of the last replies to the old leader. Some arrive after its successor has committed a command. */
const LATE_MS = [0, 250, 700];
/** A lease ends soon, so the script must notice the successor quickly. */
const POLL_MS = 10;
/** Long enough for a server without a leader to time out and request votes. */
const RIVAL_MS = 1100;

/**
 * Replaces a leader, and then reads from it. The old leader's clock is as slow as `clockDriftBound` allows, and the
 * other clocks are as fast as it allows. Sometimes its followers restart, and so forget when they last heard from it.
 */
export async function readWhileDeposed(cluster: Cluster, place: number, delays = LATE_MS): Promise<void> {
  const { world, network } = cluster;
  const reader = world.driver((await commit(cluster, 'together')).node)?.reader;
  if (cluster.size < 3 || reader === undefined || !(reader.hasReadIndex || reader.hasLeases)) return;
  const { clockDriftBound = 0 } = atBoot(cluster);
  for (const [round, lateMs] of delays.entries()) {
    const { node: old } = await commit(cluster, 'together');
    for (const node of cluster.servers)
      world.bendClock(node, { rate: node === old ? 1 - clockDriftBound : 1 + clockDriftBound });
    const { majority, minority } = split(cluster, old, place);
    const behind = majority.slice(0, minority.length);
    const among = cluster.servers.filter((node) => !behind.includes(node));
    // These servers time out early, and then ask for votes that the others must refuse while the lease lasts.
    if (lateMs === 0) cut(network, [old], minority);
    network.use(lateReplies(lateMs, { to: old }));
    const hasRival = (): boolean => cluster.claimants().some((node) => node !== old);
    if (lateMs === 0) await poll(cluster, world.draw.integer(QUIET_MS, RIVAL_MS), hasRival, POLL_MS);
    else await cluster.sleep(QUIET_MS + 50);
    await read(cluster, old);
    network.use(compose(lateReplies(lateMs, { to: old }), noRequestsAcross(behind)));
    if ((place + round) % 2 === 0 && lateMs === 0) powerCycle(cluster, majority.slice(minority.length));
    await commit(cluster, 'replaced', { among, by: 1, withinMs: PATIENCE_MS, everyMs: POLL_MS });
    await read(cluster, old);
    await cluster.sleep(lateMs);
    recover(cluster);
    await awaitReads(cluster, old);
  }
}

/** For each `clockDriftBound` (in percent), restarts all servers and then reads from a deposed leader. */
export async function leaseWithEach(
  cluster: Cluster,
  percents: readonly number[],
  place: number,
): Promise<void> {
  if (cluster.size < 3 || cluster.world.driver(cluster.at(0))?.reader.hasLeases !== true) return;
  for (const [i, driftPercent] of percents.entries()) {
    noteScales(cluster.world, { driftPercent });
    cluster.crash(...cluster.servers);
    atBoot(cluster).clockDriftBound = driftPercent / 100;
    cluster.restart(...cluster.servers);
    await readWhileDeposed(cluster, place + i, [0]);
  }
}
