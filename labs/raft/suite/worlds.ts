import {
  bareMajority,
  drawEach,
  drawMajorityRound,
  drawnNetwork,
  drawSuccessions,
  LINKS,
  succeed,
} from '@lockstep/test-harness/services';
import type { Drawn, MajorityRound, MajorityRounds, Successions } from '@lockstep/test-harness/services';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Draw, DrawnWorld, Test } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { AGREE_MS, ELECTION_MS } from '../src/numbers.ts';
import { waitShortly } from '../src/wait-shortly.ts';
import { events } from './events.ts';
import { recover } from './faults.ts';
import { PLAIN } from './part-e-boot.ts';
import { reliable } from './networks.ts';
import { comeBack } from './one-way.ts';
import type { ComesBack } from './one-way.ts';
import { BURST } from './bursts.ts';
import type { Burst } from './bursts.ts';
import { checkRepaired, idleSecond } from './repaired.ts';

/** The habits of the service above: see `ServiceSettings`. */
const SERVICE = {
  applyMs: [0, 0, 0, 1, 30],
  changesData: [false, true],
  startsNoOps: [false, false, false, true],
  repeatsSnapshots: [false, true],
  snapshotLag: [0, 0, 1, 6],
};

/** The world of a run. */
const WORLD = { ...LINKS, ...SERVICE, servers: [3, 3, 3, 4, 5] };

/** The work of clients in a round, and its end. */
const LOAD = {
  /** Commands at its beginning, all at once; 0: all have the same log. */
  commands: [1, 1, 2, 9, 33],
  /** From then on, a leader takes one so often; 0: none. */
  everyMs: [0, 1, 10, 70, 300],
  /** How those come back that were not in the majority, if all is repaired. */
  comesBack: ['to followers', 'to followers', 'deaf', 'mute'] as readonly ComesBack[],
};

/** Time for a heartbeat between two commands. */
const SPARSE_LOAD = { ...LOAD, commands: [1, 1, 1, 9], everyMs: [0, 0, 300] };

/** A world whose network and service are never in the way. */
const SOUND_WORLD = {
  ...SERVICE,
  loses: [false],
  reorders: [false],
  strays: [0],
  againMs: [0],
  bytesPerMs: [0],
  servers: [3, 3, 5],
  applyMs: [0],
};

/** A world in which answers often come when their leader has fallen, and leads again. */
const LATE_WORLD = { ...WORLD, reorders: [false, true, true] };

/** Rounds in which nothing is drawn but what decides whether only that counts which is on a disk. */
const SLOW_DISKS: Partial<MajorityRounds> = {
  diskMs: [400, 400, 1200],
  readMs: [0.1],
  survival: [0],
  elects: [false, false, false, true],
  absence: ['cut'],
  when: ['overlap'],
  overlap: [1, 1, 2, 3],
  heir: [0, 1, 1, 1],
  afterMs: [0, 0.2, 1, 5],
  fault: ['crash'],
  downMs: [1, 30],
  isSlowAfter: [false],
  heals: [true],
};

/** Rounds in which snapshots are taken all the time, and servers crash at them. */
const SNAPSHOTS: Partial<MajorityRounds> = {
  diskMs: [2, 15, 15, 60, 400],
  when: ['overlap', 'next write', 'next write', 'effect'],
  afterMs: [0, 0, 0.2],
};
const STEADY_LOAD = { ...LOAD, commands: [9, 33, 33], everyMs: [1, 10, 10, 70] };

/**
 * Rounds about nothing but votes: no log is better than another, and those who were away stand in the very terms in
 * which the majority has voted.
 */
const VOTES: Partial<MajorityRounds> = {
  diskMs: [2, 15, 60],
  readMs: [0.1],
  survival: [0, 0, 0.5],
  elects: [true],
  absence: ['down'],
  when: ['next write', 'effect', 'alone', 'alone'],
  overlap: [1, 2, 2, 3, 5],
  afterMs: [0, 0, 0.2, 5],
  fault: ['crash'],
  downMs: [1],
  isSlowAfter: [false],
  heals: [true],
};
const SILENCE = { ...LOAD, commands: [0], everyMs: [0] };

interface Plan {
  /** True if each server's service takes snapshots. */
  readonly snapshots: boolean;
  readonly world: Drawn<typeof WORLD>;
  readonly rounds: readonly (MajorityRound & Successions & Drawn<typeof LOAD>)[];
  /** True if all is measured when it is well again, and what clients do then. */
  readonly isMeasured: boolean;
  readonly bursts: readonly Burst[];
}

function drawPlan(
  draw: Draw,
  { id, rounds, snapshots, slowDisks, successions, isSearched }: WorldsTest,
): Plan {
  // What a seed draws first differs from test to test, so all that follows does.
  for (let i = 0; i < id.length; i++) draw.integer(0, 0);
  const narrower = slowDisks === true ? SLOW_DISKS : snapshots === true ? SNAPSHOTS : {};
  const drawRound = (): Plan['rounds'][number] => {
    if (draw.pick([false, false, true]))
      return {
        ...drawMajorityRound(draw, VOTES),
        ...drawSuccessions(draw, { falls: [0] }),
        ...drawEach(draw, SILENCE),
      };
    return {
      ...drawMajorityRound(draw, narrower),
      ...drawSuccessions(draw, { falls: successions === true ? [3, 5, 8] : [0, 0, 0, 0, 3] }),
      ...drawEach(draw, slowDisks === true ? SPARSE_LOAD : snapshots === true ? STEADY_LOAD : LOAD),
    };
  };
  return {
    snapshots: snapshots === true,
    world: drawEach(draw, slowDisks === true ? SOUND_WORLD : successions === true ? LATE_WORLD : WORLD),
    rounds: Array.from({ length: rounds }, drawRound),
    isMeasured: isSearched !== true || draw.pick([false, false, false, true]),
    bursts: [drawEach(draw, BURST), drawEach(draw, BURST)],
  };
}

function worldOf({ world, snapshots }: Plan): DrawnWorld {
  const { servers, applyMs, changesData, startsNoOps, repeatsSnapshots, snapshotLag } = world;
  const settings = { snapshots, applyMs, changesData, startsNoOps, repeatsSnapshots, snapshotLag };
  return { servers, network: () => drawnNetwork(world), settings };
}

/** Has leaders take commands until `end`; more slowly after the first fifty. */
async function load(cluster: Cluster, end: Promise<unknown>, everyMs: number): Promise<void> {
  if (everyMs === 0) return void (await end);
  let isOver = false;
  void end.then(() => (isOver = true));
  for (let n = 0; !isOver; n++) {
    await Promise.race([cluster.sleep(n < 50 ? everyMs : 200), end]);
    if (!isOver) startMany(cluster, 1);
  }
}

/** Not awaited: a server that is paused answers when it wakes up. */
function startMany(cluster: Cluster, commands: number): void {
  for (const node of cluster.claimants()) for (let i = 0; i < commands; i++) void cluster.start(node, `${i}`);
}

/** Logs of a run have fewer entries than these; a server that has booted applies all of them again. */
const ENTRIES = 1_000;

function patienceFor({ world }: Plan): { readonly retry: true; readonly withinMs: number } {
  return { retry: true, withinMs: AGREE_MS + ENTRIES * world.applyMs };
}

const OVERLAP = 'a server was disturbed in the middle of a step';

async function play(cluster: Cluster, plan: Plan): Promise<void> {
  const { world, network, servers } = cluster;
  network.use(reliable());
  await cluster.agree('first', cluster.size, { retry: true });
  for (const value of PLAIN) await cluster.startPlain(await cluster.waitForLeader(), value);
  const idleAtFirst = plan.isMeasured ? (await idleSecond(cluster)).calls : 0;
  network.use(drawnNetwork(plan.world));
  const replicas = { servers, leader: () => cluster.claimants()[0] };
  for (const round of plan.rounds) {
    await succeed(world, replicas, round, (leader, commands) => {
      for (let i = 0; i < commands; i++) void cluster.start(leader, `in succession ${i}`);
    });
    if (round.commands > 0) startMany(cluster, round.commands);
    else await makeEqual(cluster, plan);
    const { present, isOverlap } = await bareMajority(world, replicas, round, (end) =>
      load(cluster, end, round.everyMs),
    );
    if (isOverlap) cluster.reached(OVERLAP);
    if (!round.isSlowAfter) {
      network.use(reliable());
      await cluster.agree('taken over', present.length, patienceFor(plan));
    }
    if (round.heals) {
      await comeBack(cluster, present, round.isSlowAfter ? 'to followers' : round.comesBack);
      recover(cluster);
    }
    network.use(drawnNetwork(plan.world));
    // Those that were away are brought up to date on such links, too.
    if (round.heals) await waitShortly(cluster, () => cluster.claimants().length > 0, ELECTION_MS);
  }
  recover(cluster);
  await cluster.agree('repaired', cluster.size, patienceFor(plan));
  if (plan.isMeasured) await checkRepaired(cluster, { ...plan, patience: patienceFor(plan) }, idleAtFirst);
}

async function makeEqual(cluster: Cluster, plan: Plan): Promise<void> {
  recover(cluster);
  await cluster.agree('equal logs', cluster.size, patienceFor(plan));
  cluster.network.use(drawnNetwork(plan.world));
}

interface WorldsTest {
  readonly id: string;
  readonly title: string;
  readonly rounds: number;
  readonly points?: number;
  readonly snapshots?: true;
  /** True if all disks are slower than heartbeats, and lose what they have not confirmed. */
  readonly slowDisks?: true;
  /** True if leaders fall one after the other in each round. */
  readonly successions?: true;
  /** True if runs have to be short, and few need measure anything. */
  readonly isSearched?: true;
}

function aboutOf({ slowDisks, snapshots, successions }: WorldsTest): string {
  const slow = slowDisks === true ? ', in which disks are slower than heartbeats' : '';
  const falls =
    successions === true
      ? 'Leaders fall one after the other, each with commands that few others have, and come back later. '
      : '';
  return (
    `The seed draws the world${slow}: how many servers, and what their disks and links are like. ${falls}In each ` +
    'round a bare majority agrees on commands, and one of its servers crashes, stops or is cut off while it is at ' +
    'something. It alone then joins the servers that were away: what the majority had agreed on, and whom it had ' +
    'elected, must have been on its disk. When all is whole again, costs are as low as ever ' +
    `(Raft §5.4${snapshots === true ? ', §7' : ''}).`
  );
}

function worldsTest(options: WorldsTest): Test<Cluster> {
  const { id, title, points = 0 } = options;
  return defineTest<Cluster, Plan>({
    id,
    title,
    about: aboutOf(options),
    points,
    general: true,
    servers: 5,
    network: reliable,
    settings: { isDurable: true },
    situations: { [OVERLAP]: { atLeast: 3, of: 5 } },
    avoidable: true,
    plan: (draw) => drawPlan(draw, options),
    world: worldOf,
    run: play,
  });
}

const TITLES = ['One server remembers for all', 'One server remembers for all, with snapshots'] as const;
const FALLS = 'Leaders that fall one after the other';
const SLOW = 'One server remembers for all, on slow disks';

/** Tests whose seeds draw the world as well as its faults. */
export const drawnWorlds = [
  worldsTest({ id: 'raft/E/worlds', title: TITLES[0], rounds: 6, points: 0.5 }),
  worldsTest({ id: 'raft/E/snapshot-worlds', title: TITLES[1], rounds: 7, points: 0.5, snapshots: true }),
  worldsTest({ id: 'raft/E/succession-worlds', title: FALLS, rounds: 4, points: 0.25, successions: true }),
  worldsTest({ id: 'raft/E/disk-worlds', title: SLOW, rounds: 10, points: 0.25, slowDisks: true }),
];

/** See `Lab.searched`. */
export const searched = [
  worldsTest({ id: 'raft/search/worlds', title: TITLES[0], rounds: 2, isSearched: true }),
  worldsTest({
    id: 'raft/search/snapshot-worlds',
    title: TITLES[1],
    rounds: 2,
    snapshots: true,
    isSearched: true,
  }),
  worldsTest({
    id: 'raft/search/succession-worlds',
    title: FALLS,
    rounds: 1,
    successions: true,
    isSearched: true,
  }),
  worldsTest({ id: 'raft/search/disk-worlds', title: SLOW, rounds: 2, slowDisks: true, isSearched: true }),
  events,
];
