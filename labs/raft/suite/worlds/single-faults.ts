import type { NodeId } from '@lockstep/api';
import { disk } from '@lockstep/test-harness/faults';
import { SINGLE_FAULT_SITUATION, aimFaults, SINGLE_FAULTS } from '@lockstep/test-harness/services';
import type { EpisodeRun } from '@lockstep/test-harness/services';
import { defineGeneralTest, type Test } from '@lockstep/test-harness/suite';
import type { Cluster, Start } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { snapshotting } from '../../src/payloads.ts';
import { SNAPSHOT_INTERVAL } from '../../src/service.ts';
import { notApplied } from '../../src/timeouts.ts';
import { say } from '../../src/words.ts';
import {
  AGREE_MS,
  CATCH_UP_BYTES,
  LEADER_MS,
  MAX_BLOCKING_CALL_MS,
  MIN_CALL_TIMEOUT_MS,
} from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { isSuperseded } from '../shared/steps.ts';
import { stopwatch } from './bursts.ts';

/** Much longer than a message takes, so a reply that doesn't wait for its write arrives before that is durable. */
const WRITE_MS = 4;
/** Long enough for a new leader, and short enough that the old one still waits for its replies. */
const DEPOSED_MS = 0.9 * MIN_CALL_TIMEOUT_MS;

const { crash, powerFailure, pause, partition, loss, delay, delayDuring, overtaken, swapped, oldRequests } =
  SINGLE_FAULTS;
const OTHER_FAULTS = [
  crash('receiver'),
  loss,
  delay(30),
  delayDuring(partition('receiver', DEPOSED_MS)),
  pause('receiver', DEPOSED_MS),
  powerFailure('receiver'),
];

/** Prepares one performance of an episode. */
type Episode = (cluster: Cluster) => Promise<EpisodeRun>;

/** Like `waitForLeader`, but it looks less often. This test waits for dozens of elections. */
function leaderOf(cluster: Cluster): Promise<NodeId> {
  const from = cluster.world.now;
  return cluster.world.until(() => cluster.claimants()[0], {
    withinMs: LEADER_MS,
    everyMs: 25,
    violation: () => cluster.liveness('leader election', 'a leader', from),
  });
}

/** Commits a command on the servers that are reachable, and returns the attempt that succeeded. */
async function commit(cluster: Cluster, operation: string): Promise<Start> {
  const from = cluster.world.now;
  while (cluster.world.now - from < AGREE_MS) {
    const started = await cluster.start(await leaderOf(cluster), operation);
    if (started !== undefined && (await appliedByAll(cluster, started))) return started;
    await cluster.sleep(WRITE_MS);
  }
  return cluster.notLive('leader stability', say('a lasting leader', { command: `"${operation}"` }), from);
}

/** Demands that every reachable server applies a command without further help, unless its term ends. */
async function appliedByAll(cluster: Cluster, started: Start): Promise<boolean> {
  const isLost = (): boolean => isSuperseded(cluster, started) || !cluster.claimants().includes(started.node);
  const from = cluster.world.now;
  const lagging = (): NodeId[] => cluster.connected.filter((node) => !hasApplied(cluster, node, started));
  await cluster.world.until(() => lagging().length === 0 || isLost(), {
    withinMs: AGREE_MS,
    everyMs: WRITE_MS,
    violation: () => notApplied(cluster, { index: started.index, needed: lagging() }, from),
  });
  return lagging().length === 0;
}

function hasApplied(cluster: Cluster, node: NodeId, { index, command }: Start): boolean {
  return cluster.world.driver(node)?.appliedAt(index) === command;
}

/** Each server must catch up by itself, and one further command must succeed. */
async function check(cluster: Cluster, last: Start | undefined): Promise<void> {
  if (last !== undefined) await appliedByAll(cluster, last);
  await cluster.quiet();
  await commit(cluster, 'one more');
}

/** Commits commands until the leader's service has taken a snapshot. Only TypeScript's takes one on request. */
async function passSnapshot(cluster: Cluster): Promise<Start> {
  const last = await commit(cluster, snapshotting(0));
  if (cluster.world.driver(last.node)?.service.snapshotIndex === last.index) return last;
  for (let i = last.index + 2; (i + 1) % SNAPSHOT_INTERVAL > 0; i++) await cluster.start(last.node, 'filler');
  return commit(cluster, 'filler');
}

/** Gives the leader more commands, up to its next snapshot, without waiting for any follower. */
async function moveOn(cluster: Cluster): Promise<void> {
  const [leader] = cluster.claimants();
  if (leader === undefined) return;
  const hasSnapshots = cluster.world.settings['snapshots'] === true;
  for (let i = hasSnapshots ? SNAPSHOT_INTERVAL : 2; i > 0; i--)
    await cluster.start(leader, hasSnapshots && i === 1 ? snapshotting(0) : 'meanwhile');
  await cluster.sleep(10 * WRITE_MS);
}

/** A leader replicates a command. */
function replication(operation: string): Episode {
  return async (cluster) => {
    const leader = await leaderOf(cluster);
    let started: Start | undefined;
    return {
      roleOf: (node) => (node === leader ? 'leader' : 'follower'),
      begin: async () => void (started = await cluster.start(leader, operation)),
      isDone: () => started === undefined || cluster.appliedBy(started.index).length === cluster.size,
      check: () => check(cluster, started),
    };
  };
}

/** The leader restarts, and the servers elect one. */
const election: Episode = (cluster) =>
  Promise.resolve({
    roleOf: () => 'server',
    begin: () => restartLeader(cluster),
    isDone: () => cluster.claimants().length > 0,
    check: () => check(cluster, undefined),
  });

/** A server returns, and the leader sends it what it has missed. A former leader has entries that conflict. */
function repair(former: 'leader' | 'follower', missed: 'entries' | 'snapshot'): Episode {
  return async (cluster) => {
    const { draw } = cluster;
    // An empty log is a special case in many designs.
    if (missed === 'snapshot' && draw.chance(0.3)) await passSnapshot(cluster);
    const leader = await leaderOf(cluster);
    // The same follower each time has earlier requests that can arrive again.
    const server = former === 'leader' ? leader : (cluster.servers.find((node) => node !== leader) ?? leader);
    if (former === 'leader') {
      cluster.disconnect(server);
      for (let i = draw.integer(1, 3); i > 0; i--) await cluster.start(server, 'alone');
      await cluster.sleep(4 * WRITE_MS);
    }
    cluster.crash(server);
    let last = await (missed === 'snapshot' ? passSnapshot(cluster) : commit(cluster, 'missed'));
    if (draw.chance(0.3)) last = await commit(cluster, 'missed');
    return {
      roleOf: (node) => (node === server ? 'returning' : node === last.node ? 'leader' : undefined),
      begin: () => cluster.restart(server),
      isDone: () => hasApplied(cluster, server, last),
      check: () => check(cluster, last),
    };
  };
}

async function restartLeader(cluster: Cluster): Promise<void> {
  const leader = await leaderOf(cluster);
  cluster.crash(leader);
  cluster.restart(leader);
}

/** A repair must send only what is missing. That shows only if the rest of the log is large. */
async function repairLargeLog(cluster: Cluster): Promise<void> {
  for (let i = 0; i < 4; i++) await commit(cluster, 'x'.repeat(CATCH_UP_BYTES));
  for (const hasConflict of [false, true]) {
    // A leader may back up by a whole term, so the large entries must belong to an earlier one.
    if (hasConflict) await restartLeader(cluster);
    const server = await leaderOf(cluster);
    cluster.disconnect(server);
    if (hasConflict) await cluster.start(server, 'alone');
    await cluster.sleep(4 * WRITE_MS);
    cluster.crash(server);
    await commit(cluster, 'missed');
    // The next leader has to find out where the server's log ends.
    await restartLeader(cluster);
    const last = await commit(cluster, 'missed');
    const spent = stopwatch(cluster);
    cluster.restart(server);
    if (!(await appliedByAll(cluster, last))) continue;
    const { bytes, idle } = spent();
    cluster.world.bound('bytes to catch up', bytes, { atMost: CATCH_UP_BYTES + idle.bytes, of: 'bytes' });
  }
}

function singleFaultsTest(
  test: Pick<Test<Cluster>, 'id' | 'title' | 'about' | 'points' | 'settings'>,
  episodes: readonly (readonly [Episode, trials: number])[],
): Test<Cluster> {
  return defineGeneralTest<Cluster, undefined>({
    ...test,
    servers: 3,
    network: reliable,
    disk: () => disk({ writeMs: [WRITE_MS, WRITE_MS], survival: 0 }),
    situations: { [SINGLE_FAULT_SITUATION]: 'always' },
    async run(cluster) {
      await commit(cluster, 'first');
      const work = (): Promise<void> => moveOn(cluster);
      for (const [episode, trials] of episodes) {
        const hits = await aimFaults(cluster.world, {
          prepare: () => episode(cluster),
          groupOf: () => cluster.servers,
          // Old requests come before any crash, because an election would make them harmless.
          always: [oldRequests, overtaken(work), swapped(work, MAX_BLOCKING_CALL_MS), crash('sender')],
          faults: OTHER_FAULTS,
          trials,
          withinMs: 3 * ELECTION_MS,
          lingerMs: 3 * WRITE_MS,
        });
        if (hits > 0) cluster.reached(SINGLE_FAULT_SITUATION);
      }
      if (test.settings === undefined) await repairLargeLog(cluster);
    },
  });
}

const METHOD =
  'Each time, one fault hits one kind of message or disk write. Then nothing else happens: each server must ' +
  'catch up, and one more command must succeed. ';

/** Tests that aim one fault at one event. */
export const singleFaultWorlds = [
  singleFaultsTest(
    {
      id: 'raft/E/single-fault-worlds',
      title: 'One fault at one event',
      about:
        `The test repeats a command, an election and the repair of a log. ${METHOD}If this test fails, look for ` +
        'a reply that leaves before its write is durable (Raft §5.5; Figure 2).',
      points: 1,
    },
    [
      [replication('command'), 16],
      [election, 10],
      [repair('leader', 'entries'), 16],
    ],
  ),
  singleFaultsTest(
    {
      id: 'raft/E/snapshot-fault-worlds',
      title: 'One fault at one event, with snapshots',
      about:
        `A server repeatedly falls behind and gets a snapshot. ${METHOD}A leader never goes back behind what a ` +
        'follower has acknowledged, so the snapshot must be durable by then (Raft §7; Figure 13).',
      points: 0.5,
      settings: { snapshots: true, isStrict: true },
    },
    [
      [repair('follower', 'snapshot'), 32],
      [repair('leader', 'snapshot'), 10],
    ],
  ),
];
