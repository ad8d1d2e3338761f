import type { NodeId } from '@lockstep/api';
import { disk, labrpc } from '@lockstep/test-harness/faults';
import { drawEach, drawShortRounds, playShortRounds, ROUND_FAULTS } from '@lockstep/test-harness/services';
import type { ShortRound } from '@lockstep/test-harness/services';
import { defineGeneralTest } from '@lockstep/test-harness/suite';
import type { Draw, Test } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { LEADER_MS, PATIENCE_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { demandSnapshot, hasRestoredSnapshot } from '../shared/snapshots.ts';

const COMMITTED = 'commands were committed in several short rounds';
/** The situation of rounds without commands. */
export const NEW_TERM = 'the short rounds led to a new term';
/** A run in which fewer rounds commit a command has shown too little. */
const PRODUCTIVE_ROUNDS = 3;

const DISK = disk({ order: 'reordered', survival: 0.3 });

/** A whole run. */
export interface Plan {
  readonly shortRounds: readonly ShortRound[];
}

interface RoundsTest extends Pick<Test<Cluster>, 'id' | 'title' | 'servers'> {
  readonly rounds: number;
  readonly snapshots?: true;
}

function roundsTest({ rounds, snapshots, ...test }: RoundsTest): Test<Cluster> {
  return defineGeneralTest<Cluster, Plan>({
    ...test,
    about:
      'In each round, a bare majority is cut off from the other servers. A round lasts only a few messages, ' +
      'so it often ends in the middle of an election or a write. Servers also crash, pause and time out ' +
      'early, disks stall, and old messages arrive late. The cluster gets no time to recover, and must ' +
      'never lose a committed command (Raft §5.4).',
    points: 0.5,
    network: reliable,
    disk: () => DISK,
    settings: { snapshots: snapshots === true },
    situations: { [COMMITTED]: 'always' },
    plan: (draw) => {
      // Discard a few random numbers, so that each test gets different rounds from the same seed.
      for (let i = 0; i < test.id.length; i++) draw.integer(0, 0);
      return { shortRounds: drawShortRounds(draw, rounds, ROUND_FAULTS) };
    },
    run: (cluster, plan) => play(cluster, plan, snapshots === true),
  });
}

async function play(cluster: Cluster, { shortRounds }: Plan, snapshots: boolean): Promise<void> {
  await cluster.agree('first');
  let commands = 0;
  const productive = await playRounds(cluster, await cluster.waitForLeader(), shortRounds, () => {
    for (const node of cluster.claimants())
      for (let i = 0; i < (snapshots ? 2 : 1); i++) void cluster.start(node, `${++commands}`);
  });
  if (productive >= PRODUCTIVE_ROUNDS) cluster.reached(COMMITTED);
  await cluster.quietInStages({ withinMs: PATIENCE_MS });
  await cluster.agree('repaired', cluster.size, { withinMs: PATIENCE_MS });
  if (snapshots && !hasRestoredSnapshot(cluster)) await demandSnapshot(cluster);
}

/** Returns the number of rounds that committed a command. The leader counts as the server that acted last. */
async function playRounds(
  cluster: Cluster,
  leader: NodeId,
  rounds: readonly ShortRound[],
  request: () => void,
): Promise<number> {
  const { world } = cluster;
  const servers = cluster.servers.map((_, i) => cluster.after(leader, i));
  // If calls to the minority took seconds to fail, some designs would sit out the next rounds.
  cluster.network.use(labrpc());
  // A crash resets what a server reports, so `applied` keeps the highest index so far.
  let applied = 0;
  return playShortRounds(world, rounds, {
    servers,
    disk: DISK,
    progress: () =>
      (applied = Math.max(applied, ...servers.map((node) => world.driver(node)?.service.lastApplied ?? 0))),
    statusOf: (node) => world.driver(node)?.status,
    request,
  });
}

/** Plays rounds without commands, for code that has no log yet. */
export async function playElections(cluster: Cluster, rounds: readonly ShortRound[]): Promise<void> {
  const first = await cluster.waitForLeader();
  const firstTerm = cluster.termOf(first);
  await playRounds(cluster, first, rounds, () => undefined);
  await cluster.quietInStages({ withinMs: LEADER_MS });
  const last = await cluster.waitForLeader();
  if (cluster.termOf(last) > firstTerm) cluster.reached(NEW_TERM);
}

/** Short rounds without snapshots. */
export const shortRoundWorlds = roundsTest({
  id: 'raft/E/round-worlds',
  title: 'Short rounds of bare majorities',
  servers: 5,
  rounds: 45,
});

/** Tests in which the cluster never recovers between faults. */
export const roundWorlds = [
  shortRoundWorlds,
  roundsTest({
    id: 'raft/E/snapshot-round-worlds',
    title: 'Short rounds, with snapshots',
    servers: 3,
    rounds: 144,
    snapshots: true,
  }),
];

/** A round without new commands. It ends at a win, or when a server applies an old command. */
const TAKEOVER = {
  majority: ['without last'],
  pick: [0, 1],
  faults: [[{ kind: 'timeout', role: 'joined' }]],
  requests: [0],
  requestsAfterMs: [[]],
  awaits: ['election', 'progress', 'progress'],
  arrivals: [0, 0, 0, 0, 1, 3],
  withinMs: [600],
} as const;
/** The number of takeovers in each series, besides the first and the last. */
const SERIES = [1, 1, 1, 1, 2, 3];

/** Only the first and the last leader get commands. A third one could cause Figure 8, which part B hasn't taught. */
function drawSeries(draw: Draw, takeovers: number): ShortRound[] {
  const round = (): ShortRound => drawEach(draw, TAKEOVER);
  // In some designs, a finished takeover already overrules the first leader's commands.
  const first = draw.pick<Partial<ShortRound>>([
    { awaits: 'election' },
    { awaits: 'nothing', arrivals: draw.integer(2, 5) },
  ]);
  return [
    { ...round(), ...first, requests: draw.integer(1, 3) },
    ...Array.from({ length: takeovers }, round),
    { ...round(), awaits: 'progress', requestsAfterMs: [0], withinMs: 3000 },
  ];
}

/** Short rounds for code that persists nothing yet. */
export const partitionWorlds = defineGeneralTest<Cluster, ShortRound[][]>({
  id: 'raft/B/partition-worlds',
  title: 'Leaders are cut off as soon as they win',
  about:
    'A leader is cut off with commands that no other server has. The partition then changes after each ' +
    'election, so that server may lead again for a moment. Winning an election commits nothing: a later ' +
    'leader can still replace those commands (Raft §5.3).',
  points: 0,
  servers: 3,
  network: reliable,
  situations: { [COMMITTED]: 'always' },
  plan: (draw) => SERIES.map((takeovers) => drawSeries(draw, takeovers)),
  run: playSeries,
});

/** A round that ends as soon as its leader commits a command, so no follower knows of that commit. */
function drawCommit(draw: Draw, candidate: 'joined' | 'kept'): ShortRound {
  return {
    ...drawEach(draw, TAKEOVER),
    faults: [{ kind: 'timeout', role: candidate }],
    requestsAfterMs: [0],
    awaits: 'progress',
    arrivals: 0,
    withinMs: 3000,
  };
}

/** Who commits first decides how the logs differ in the election after that. */
const FIRST_COMMITS: readonly Partial<ShortRound>[] = [
  // The present leader: the logs end in the same term.
  { majority: 'same' },
  // A new leader: they end in different terms.
  {},
  // A new leader, while the old one accepts another command: they have the same length.
  { requests: 1 },
];

/** After each first commit, the follower joins the server that missed it. Either of them may time out first. */
function drawCommitSeries(draw: Draw): ShortRound[][] {
  const series = FIRST_COMMITS.flatMap((first) =>
    (['joined', 'kept'] as const).map((candidate) => [
      { ...drawCommit(draw, 'joined'), ...first },
      drawCommit(draw, candidate),
    ]),
  );
  return draw.sample(series, series.length);
}

/** In `partition-worlds`, the network heals after each commit, so all servers learn of it before an election. */
export const commitWorlds = defineGeneralTest<Cluster, ShortRound[][]>({
  id: 'raft/B/commit-worlds',
  title: 'Leaders are cut off as soon as they commit',
  about:
    'A leader commits a command with one follower, and is cut off before it can announce that. The follower ' +
    "doesn't know that the command is committed, and the third server doesn't have it. These two must " +
    'elect a leader that keeps the command (Raft §5.4.1).',
  points: 0,
  servers: 3,
  network: reliable,
  situations: { [COMMITTED]: 'always' },
  plan: drawCommitSeries,
  run: playSeries,
});

/** Lets the cluster recover after each series of rounds. */
export async function playSeries(cluster: Cluster, series: readonly ShortRound[][]): Promise<void> {
  let [productive, commands] = [0, 0];
  await cluster.agree('first');
  for (const rounds of series) {
    productive += await playRounds(cluster, await cluster.waitForLeader(), rounds, () => {
      const [latest] = cluster.claimants();
      if (latest !== undefined) void cluster.start(latest, `${++commands}`);
    });
    // This also lets a deposed leader step down before the next command, or it would be that third leader. No server
    // stays away, because before step 5b it could return and win with an old log.
    await cluster.quiet({ withinMs: PATIENCE_MS });
    await cluster.agree('repaired', cluster.size, { withinMs: PATIENCE_MS });
  }
  if (productive >= PRODUCTIVE_ROUNDS) cluster.reached(COMMITTED);
}
