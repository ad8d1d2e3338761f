/*
 * `agree` submits commands until one succeeds, and each command wakes every loop of the leader. So these tests end each
 * round with a quiet period instead. What a server forgets to do after the round's last event then stays undone.
 */
import type { NodeId } from '@lockstep/api';
import { defineGeneralTest } from '@lockstep/test-harness/suite';
import type { Test } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { SNAPSHOT_INTERVAL } from '../../src/service.ts';
import { MAX_HEARTBEAT_MS, MAX_TIMEOUT_MS } from '../shared/limits.ts';
import { losingLarge, reliable } from '../shared/networks.ts';
import { demandSnapshot, hasRestoredSnapshot, PADDING } from '../shared/snapshots.ts';
import { waitAtMost } from '../shared/staging.ts';
import { AWAY_MS, SLOW_WRITE_MS, STORED_MS, WRITTEN_MS } from '../shared/timing.ts';
import { playSuccessorRound } from './heirs.ts';
import { COMPACTION, drawQuietRounds, HARDEST, PERSISTENCE, REPLICATION } from './quiet-plan.ts';
import type { CatchUpRound, CommandsRound, Ending, QuietRound, PartFaults } from './quiet-plan.ts';

const CAUGHT_UP = 'a server that was behind caught up without a new command';

/** A request with a command of this size is larger than a heartbeat. */
const LARGE_BYTES = 300;

/** The servers of a round that can reach each other, and a function that gives the leader the round's commands. */
interface Scene {
  readonly cluster: Cluster;
  readonly leader: NodeId;
  readonly followers: readonly NodeId[];
  readonly submit: (node?: NodeId) => Promise<void>;
}

const ENDINGS: Readonly<Record<Ending, (scene: Scene) => Promise<void>>> = {
  nothing: ({ submit }) => submit(),
  async 'lost requests'({ cluster, leader, followers, submit }) {
    for (const node of followers) cluster.network.block(leader, node);
    await submit();
    await cluster.sleep(AWAY_MS);
  },
  async 'lost replies'({ cluster, leader, followers, submit }) {
    for (const node of followers) cluster.network.block(node, leader);
    await submit();
    await cluster.sleep(AWAY_MS);
  },
  async 'busy services'({ cluster, submit }) {
    for (const node of cluster.connected) cluster.world.driver(node)?.service.stall();
    await submit();
    await cluster.sleep(MAX_HEARTBEAT_MS);
    for (const node of cluster.connected) await hurry(cluster, node);
  },
  async 'no majority'({ cluster, followers, submit }) {
    cluster.disconnect(...followers);
    await submit();
    await cluster.sleep(MAX_TIMEOUT_MS);
  },
  async 'new leader'({ cluster, leader, followers: [rival = leader], submit }) {
    await depose(cluster, leader, rival);
    await submit(await cluster.waitForLeader());
  },
  async 'slow leader disk'({ cluster, leader, submit }) {
    cluster.slowDisk(leader, SLOW_WRITE_MS);
    await submit();
    await cluster.sleep(WRITTEN_MS);
  },
  async 'slow follower disks'({ cluster, followers, submit }) {
    for (const node of followers) cluster.slowDisk(node, SLOW_WRITE_MS);
    await submit();
    await cluster.sleep(WRITTEN_MS);
  },
  async 'followers restart'({ cluster, followers, submit }) {
    for (const node of followers) cluster.slowDisk(node, SLOW_WRITE_MS);
    await submit();
    // The crash comes before the first write has finished, or after it.
    await cluster.sleep(cluster.draw.pick([SLOW_WRITE_MS / 2, 3 * SLOW_WRITE_MS]));
    cluster.crash(...followers);
  },
  async 'leader restarts'({ cluster, leader, submit }) {
    await submit();
    cluster.crash(leader);
  },
  async 'all restart'({ cluster, leader, followers, submit }) {
    await restartAll(cluster, [leader, ...followers]);
    await submit(await cluster.waitForLeader());
  },
};

function hasSnapshots({ world }: Cluster): boolean {
  return world.settings['snapshots'] === true;
}

/** Ends a service's stall. */
function hurry(cluster: Cluster, node: NodeId): Promise<void> {
  return cluster.world.invoke(node, 'the service goes on', ({ service }) => service.hurry());
}

/** Makes a server time out, and waits until it or another one leads. A design with PreVote may keep its leader. */
async function depose(cluster: Cluster, leader: NodeId, rival: NodeId): Promise<void> {
  const term = cluster.termOf(leader);
  cluster.world.timeOut(rival);
  const hasSuccessor = (): boolean => cluster.claimants().some((node) => cluster.termOf(node) > term);
  await waitAtMost(cluster, hasSuccessor, MAX_HEARTBEAT_MS);
}

/** Each server must deliver its stored snapshot, although the next leader may have nothing to commit. */
async function restartAll(cluster: Cluster, nodes: readonly NodeId[]): Promise<void> {
  if (hasSnapshots(cluster)) await commitMissed(cluster, { missed: 1, snapshot: 'at the end' });
  await cluster.sleep(WRITTEN_MS);
  const stored = nodes.map((node) => [node, cluster.world.driver(node)?.service.snapshotIndex ?? 0] as const);
  cluster.crash(...nodes);
  cluster.restart(...nodes);
  for (const [node, index] of stored) if (index > 0) await cluster.untilApplied(node, index);
}

/** Picks some of the servers, apart from the given ones. */
function drawOthers(cluster: Cluster, count: number, ...apartFrom: NodeId[]): NodeId[] {
  const others = cluster.servers.filter((node) => !apartFrom.includes(node));
  return cluster.draw.sample(others, count);
}

/** Returns the servers that stay away. */
async function playCommands(cluster: Cluster, round: CommandsRound): Promise<NodeId[]> {
  await cluster.agree('together');
  const leader = await cluster.waitForLeader();
  const absent = drawOthers(cluster, round.isBare ? 2 : 0, leader);
  cluster.disconnect(...absent);
  const submit = async (node = leader): Promise<void> => {
    for (let i = 1; i <= round.commands; i++) {
      await cluster.start(node, `last ${i}`);
      await cluster.sleep(round.apartMs);
    }
  };
  const followers = cluster.connected.filter((node) => node !== leader);
  await ENDINGS[round.ending]({ cluster, leader, followers, submit });
  return absent;
}

/** Returns the servers that stay away. */
async function playCatchUp(cluster: Cluster, round: CatchUpRound): Promise<NodeId[]> {
  const server = await leave(cluster, round);
  await commitMissed(cluster, round);
  if (round.leader !== 'the same') await changeLeader(cluster, round);
  await cluster.sleep(round.awayMs);
  const leader = await cluster.waitForLeader();
  const absent = drawOthers(cluster, round.absent, leader, server);
  cluster.disconnect(...absent);
  for (let i = 0; i < round.pending; i++) await cluster.start(leader, 'pending');
  await comeBack(cluster, server, round);
  return absent;
}

/** Takes a server away, and returns it. */
async function leave(cluster: Cluster, { former, absence, obstacle }: CatchUpRound): Promise<NodeId> {
  await cluster.agree('together');
  const leader = await cluster.waitForLeader();
  const server = former === 'leader' ? leader : cluster.after(leader, cluster.draw.integer(1, 4));
  if (obstacle === 'busy service') {
    cluster.world.driver(server)?.service.stall();
    await cluster.agree('slow to apply');
  }
  cluster.disconnect(server);
  if (former === 'leader') await cluster.start(server, 'alone');
  await cluster.sleep(STORED_MS);
  if (absence === 'down') cluster.crash(server);
  return server;
}

/** Commits the round's commands. With snapshots, adds some until the leader has discarded the first one. */
async function commitMissed(
  cluster: Cluster,
  { missed, snapshot }: Pick<CatchUpRound, 'missed' | 'snapshot'>,
): Promise<void> {
  const first = await cluster.agree('missed'.padEnd(LARGE_BYTES, '.'));
  let last = first + missed - 1;
  if (snapshot !== 'none') {
    last = SNAPSHOT_INTERVAL * Math.ceil((last + 2) / SNAPSHOT_INTERVAL) - 1;
    if (snapshot === 'before the end') last += cluster.draw.integer(1, 3);
  }
  if (last === first) return;
  const leader = await cluster.waitForLeader();
  for (let index = first + 1; index < last; index++)
    await cluster.start(leader, `missed ${index}`.padEnd(PADDING, '.'));
  await cluster.agree('missed last');
}

/** No command follows the election, so only a reply can show the winner that a server is behind. */
async function changeLeader(cluster: Cluster, round: CatchUpRound): Promise<void> {
  const old = await cluster.waitForLeader();
  const others = cluster.connected.filter((node) => node !== old);
  await depose(cluster, old, cluster.draw.pick(others));
  if (round.leader === 'another') return;
  // The old leader's calls to the absent server are still in flight when it wins again.
  await cluster.sleep(STORED_MS);
  const successor = await cluster.waitForLeader();
  if (successor !== old) await depose(cluster, successor, old);
}

async function comeBack(cluster: Cluster, server: NodeId, { obstacle }: CatchUpRound): Promise<void> {
  const { world, network } = cluster;
  if (obstacle === 'lost requests') network.use(losingLarge(server, LARGE_BYTES));
  if (obstacle === 'slow disk' || obstacle === 'crash') cluster.slowDisk(server, SLOW_WRITE_MS);
  cluster.restart(server);
  if (obstacle === 'nothing') return;
  // A boot may send and write a little, so the crash can also come before the leader's first request.
  if (obstacle === 'crash') world.crashAfterEffects(server, cluster.draw.integer(1, 4));
  await waitAtMost(cluster, () => !world.isUp(server), MAX_HEARTBEAT_MS);
  if (obstacle === 'busy service') await hurry(cluster, server);
}

/** Returns the servers that stay away. */
function playRound(cluster: Cluster, round: QuietRound): Promise<NodeId[]> {
  if (round.kind === 'heir') return playSuccessorRound(cluster, round);
  return round.kind === 'catch up' ? playCatchUp(cluster, round) : playCommands(cluster, round);
}

async function play(cluster: Cluster, rounds: readonly QuietRound[]): Promise<void> {
  for (const round of rounds) {
    const without = await playRound(cluster, round);
    if (without.length > 0) await cluster.quiet({ without });
    await cluster.quiet();
    if (round.kind !== 'commands') cluster.reached(CAUGHT_UP);
  }
  await cluster.agree('last');
  // Code that ignores snapshots can't get them wrong, so it must show that it uses them.
  if (hasSnapshots(cluster) && !hasRestoredSnapshot(cluster)) await demandSnapshot(cluster);
}

/** How each `about` ends. */
const DEMAND =
  'Then no more commands arrive, and a minority may stay away. The leader must still commit what it has ' +
  'accepted, and every connected server must apply as much as the leader (Raft §5.3; Figure 2).';

function quietTest(part: string, partFaults: PartFaults, title: string, events: string): Test<Cluster> {
  return defineGeneralTest<Cluster, QuietRound[]>({
    id: `raft/${part}/quiet-worlds`,
    title,
    about: `${events} ${DEMAND}`,
    points: 1,
    servers: 5,
    network: reliable,
    settings: { snapshots: !partFaults.snapshots.includes('none'), changesData: true },
    situations: { [CAUGHT_UP]: 'always' },
    plan: (draw) => drawQuietRounds(draw, partFaults),
    run: play,
  });
}

/** One test for each part that teaches progress. */
export const quietWorlds = {
  B: quietTest(
    'B',
    REPLICATION,
    'Servers catch up without a new command',
    'In each round, messages get lost, a service is busy, or a server returns after the leader has changed.',
  ),
  C: quietTest(
    'C',
    PERSISTENCE,
    'Servers recover from restarts without a new command',
    'In each round, a write finishes late, or servers restart while they store commands or catch up.',
  ),
  D: quietTest(
    'D',
    COMPACTION,
    'Snapshots arrive without a new command',
    'In most rounds, a server returns and needs a snapshot, which may cover the whole log.',
  ),
  E: {
    ...quietTest(
      'E',
      HARDEST,
      'The only server that can win stands again',
      'In each round, only one server of the majority has the whole log, and its term ends while it writes ' +
        'or is paused.',
    ),
    points: 0,
  },
};
