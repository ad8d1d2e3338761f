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

/** How the service above Raft behaves. See `ServiceSettings`. */
const SERVICE = {
  applyMs: [0, 0, 0, 1, 30],
  changesData: [false, true],
  startsNoOps: [false, false, false, true],
  repeatsSnapshots: [false, true],
  snapshotLag: [0, 0, 1, 6],
};

const WORLD = { ...LINKS, ...SERVICE, servers: [3, 3, 3, 4, 5] };

/** The client load in a round, and how the round ends. */
const LOAD = {
  /** The burst of commands that starts the round. With 0, all servers start with the same log. */
  commands: [1, 1, 2, 9, 33],
  /** The interval between further commands, or 0 for none. */
  everyMs: [0, 1, 10, 70, 300],
  /** How the servers outside the majority rejoin when the round heals. */
  comesBack: ['to followers', 'to followers', 'deaf', 'mute'] as readonly ComesBack[],
};

/** Leaves time for a heartbeat between two commands. */
const SPARSE_LOAD = { ...LOAD, commands: [1, 1, 1, 9], everyMs: [0, 0, 300] };

/** A world with a reliable network and a fast service. */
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

/** A world where replies often arrive after their leader has been deposed and re-elected. */
const LATE_WORLD = { ...WORLD, reorders: [false, true, true] };

/** Rounds that check just one thing: that servers wait for their disk writes. */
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

/** Rounds in which servers take many snapshots and crash while doing so. */
const SNAPSHOTS: Partial<MajorityRounds> = {
  diskMs: [2, 15, 15, 60, 400],
  when: ['overlap', 'next write', 'next write', 'effect'],
  afterMs: [0, 0, 0.2],
};
const STEADY_LOAD = { ...LOAD, commands: [9, 33, 33], everyMs: [1, 10, 10, 70] };

/**
 * Rounds that test only voting. All logs are equal. The absent servers run for election in terms in which the
 * majority has already voted.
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
  /** Whether to measure costs after the repair, using `bursts` as the load. */
  readonly isMeasured: boolean;
  readonly bursts: readonly Burst[];
}

function drawPlan(
  draw: Draw,
  { id, rounds, snapshots, slowDisks, successions, isSearched }: WorldsTest,
): Plan {
  // Discard a few random numbers, so that each test gets a different world from the same seed.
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

/** Gives commands to leaders until `end`, at a lower rate after the first fifty. */
async function load(cluster: Cluster, end: Promise<unknown>, everyMs: number): Promise<void> {
  if (everyMs === 0) return void (await end);
  let isOver = false;
  void end.then(() => (isOver = true));
  for (let n = 0; !isOver; n++) {
    await Promise.race([cluster.sleep(n < 50 ? everyMs : 200), end]);
    if (!isOver) startMany(cluster, 1);
  }
}

/** Doesn't wait for the results, because a paused server doesn't answer until it resumes. */
function startMany(cluster: Cluster, commands: number): void {
  for (const node of cluster.claimants()) for (let i = 0; i < commands; i++) void cluster.start(node, `${i}`);
}

/** An upper bound on the length of the log. A restarted server applies all of it again. */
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
    // The absent servers also have to catch up over the faulty links.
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
  /** Makes disk writes slower than heartbeats, and loses unconfirmed writes in a crash. */
  readonly slowDisks?: true;
  /** Makes several leaders fail in a row in each round. */
  readonly successions?: true;
  /** Keeps runs short, and measures costs in only a few of them. */
  readonly isSearched?: true;
}

function aboutOf({ slowDisks, snapshots, successions }: WorldsTest): string {
  const slow = slowDisks === true ? 'Disk writes are slower than heartbeats. ' : '';
  const falls =
    successions === true
      ? 'Leaders fail one after another with entries that few followers have, and return later. '
      : '';
  return (
    `The seed picks the number of servers and the behavior of disks and links. ${slow}${falls}In each round, a ` +
    'bare majority commits some commands. One of these servers then crashes, pauses or is disconnected ' +
    'in the middle of its work. It later forms a majority with the servers that missed those commands, ' +
    'so it must have persisted its votes and entries. After the faults end, the usual cost limits apply ' +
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

const TITLES = ['Random faults', 'Random faults, with snapshots'] as const;
const FALLS = 'Random faults, with one leader failing after another';
const SLOW = 'Random faults on slow disks';

/** Tests whose seeds pick the cluster as well as the faults. */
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
