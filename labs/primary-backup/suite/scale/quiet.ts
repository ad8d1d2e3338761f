/*
 * The tests `quiet-worlds`. In each round, clients send a few packets that they never repeat, something goes wrong,
 * and a quiet period follows. Every run has each kind of trouble that its part has taught. Before part D, no server
 * can be replaced, so only the last round has a failure.
 */
import type { NodeId } from '@lockstep/api';
import { compose, labrpc, limitedBandwidth, reordering } from '@lockstep/test-harness/faults';
import { drawEach } from '@lockstep/test-harness/services';
import type { Drawn } from '@lockstep/test-harness/services';
import { defineGeneralTest } from '@lockstep/test-harness/suite';
import type { Draw, Test } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { MAX_WAITING_PACKETS } from '../../src/numbers.ts';
import { say } from '../../src/words.ts';
import { devices } from '../shared/devices.ts';
import { REDUNDANT_MS } from '../shared/limits.ts';
import { LINK_BYTES_PER_MS } from '../shared/networks.ts';
import { SMALL } from './requests.ts';
import type { Guest } from './requests.ts';
import { Stage } from './stage.ts';
import { restartOthers } from './steps/transitions.ts';

/** A trouble delays work, but is no reason for a failover. */
type Trouble =
  | 'lost entries'
  | 'lost replies'
  | 'late messages'
  | 'slow backup'
  | 'full inbox'
  | 'failed disk requests'
  | 'no switch'
  | 'no storage';

/** A failure takes the primary or the backup away. `copy` takes the spares away while one of them gets its copy. */
interface Failure {
  readonly victim: 'primary' | 'backup' | 'copy';
  readonly how: 'crash' | 'isolation' | 'reboot';
}

const SIZES = {
  /** The instructions that the last request takes, if the guest lets its clients choose. */
  work: [100, 60_000, 150_000],
  /** The pause after each request. */
  gapMs: [0, 1, 4],
  /** How long the troubles last after the last request. The other server's silence must not look like a failure. */
  lastsMs: [0, 10, 45],
  /** How long the survivor of a failure can't reach the devices that its troubles name. */
  outageMs: [0, 600, 1_500],
  /** If true, a crashed server stays down for the first of two quiet periods. */
  staysDown: [false, true],
} as const;

interface Round extends Drawn<typeof SIZES> {
  readonly requests: number;
  readonly troubles: readonly Trouble[];
  /** If true, the troubles begin only after the last request has arrived, so they hit the end of the guest's work. */
  readonly isLate: boolean;
  /** If true, the guest ignores the packets. So no entry follows theirs, such as a timer's, to make up for a loss. */
  readonly isJunk?: boolean;
  readonly failure?: Failure;
}

/** The part of a round that comes before its failure. */
type Load = Pick<Round, 'requests' | 'work' | 'gapMs' | 'troubles' | 'isLate' | 'isJunk' | 'lastsMs'>;

interface Plan {
  readonly guest: Guest;
  readonly servers: number;
  readonly rounds: readonly Round[];
}

/** What the handout has taught by the end of a part. */
interface Syllabus {
  readonly guests: readonly Guest[];
  readonly maxLag: number;
  /** Each list gets three rounds without a failure. */
  readonly troubles: readonly (readonly Trouble[])[];
  /** Without spares, a run has only one of these. */
  readonly failures: readonly Failure[];
  /** The troubles that may go with a failure. */
  readonly complications: readonly Trouble[];
  readonly hasSpares: boolean;
}

/** The pause before each round, in ms. Without it, the silences of several rounds would add up. */
const APART_MS = 100;

/** A lag limit that a few requests reach. */
const SHORT_LAG = 50_000;

/** One of these guests has a timer, and the other uses the disk. */
const WITH_DEVICES = ['kv', 'disk'] as const;

const CHANNEL = [['lost entries'], ['lost replies'], ['late messages']] as const;
const FLOW = [['slow backup'], ['slow backup', 'lost replies'], ['full inbox', 'lost replies']] as const;
const DEVICES = [['failed disk requests'], ['no switch'], ['no storage']] as const;
const BACKLOG = ['slow backup', 'full inbox'] as const;

/** Comes just before a run's only failure. It leaves an output held, and the guest in the middle of its work. */
const UNACKNOWLEDGED: Load = {
  requests: 2,
  work: 150_000,
  gapMs: 1,
  troubles: ['lost replies'],
  isLate: false,
  lastsMs: 10,
};

const SYLLABUS: Readonly<Record<'A' | 'B' | 'C' | 'D', Syllabus>> = {
  A: {
    guests: WITH_DEVICES,
    maxLag: 4_000_000_000,
    troubles: [[], ...CHANNEL],
    failures: [],
    complications: [],
    hasSpares: false,
  },
  B: {
    // The other guests use the disk and a timer, which survive a failover only after step 9b.
    guests: ['gauge'],
    maxLag: SHORT_LAG,
    troubles: [[], ...CHANNEL, ...FLOW],
    failures: [{ victim: 'primary', how: 'crash' }],
    complications: BACKLOG,
    hasSpares: false,
  },
  C: {
    guests: WITH_DEVICES,
    maxLag: SHORT_LAG,
    troubles: DEVICES,
    // To the survivor, isolation looks like a crash. But the victim can return, and must then do no harm.
    failures: failuresOf(['primary', 'backup'], ['isolation']),
    complications: [...BACKLOG, 'no switch', 'no storage'],
    hasSpares: false,
  },
  D: {
    guests: WITH_DEVICES,
    maxLag: SHORT_LAG,
    troubles: [],
    failures: failuresOf(['primary', 'backup', 'copy'], ['crash', 'isolation', 'reboot']),
    complications: ['lost entries', 'lost replies', ...BACKLOG, 'no switch', 'no storage'],
    hasSpares: true,
  },
};

function failuresOf(victims: readonly Failure['victim'][], ways: readonly Failure['how'][]): Failure[] {
  return victims.flatMap((victim) => ways.map((how) => ({ victim, how })));
}

function drawPlan(draw: Draw, { guests, troubles, failures, complications, hasSpares }: Syllabus): Plan {
  const round = (hit: readonly Trouble[], isLate: boolean): Round => ({
    ...drawEach(draw, SIZES),
    requests: draw.integer(1, 3),
    troubles: hit,
    isLate,
  });
  const troubled = troubles.flatMap((hit) => [
    round(hit, false),
    round(hit, true),
    { ...round(hit, false), requests: 1, isJunk: true },
  ]);
  const chosen = draw.sample(failures, hasSpares ? failures.length : Math.min(1, failures.length));
  const failing = chosen.map((failure) => ({
    ...round(
      draw.sample(complications, draw.integer(1, Math.min(3, complications.length))),
      draw.chance(0.3),
    ),
    ...(!hasSpares && { work: SIZES.work[0] }),
    failure,
  }));
  // Only a takeover proves that a copy has become the backup. A request before it could finish that work.
  const proof: Round = { ...round([], false), requests: 0, failure: { victim: 'primary', how: 'reboot' } };
  const proven = failing.flatMap((one, i) => (hasSpares && i % 3 === 2 ? [one, proof] : [one]));
  return {
    guest: draw.pick(guests),
    servers: hasSpares ? draw.pick([2, 3]) : 2,
    rounds: [...draw.sample(troubled, troubled.length), ...proven],
  };
}

function beginTrouble(stage: Stage, trouble: Trouble): void {
  const { world, network, storage, live } = stage.cluster;
  world.note(say(`trouble/${trouble}`, {}));
  switch (trouble) {
    case 'lost entries':
      return stage.others.forEach((other) => world.network.block(live, other));
    case 'lost replies':
      return stage.others.forEach((other) => world.network.block(other, live));
    case 'late messages':
      return world.network.use(compose(labrpc(), reordering(0.5, 20)));
    case 'slow backup':
      return stage.slow(stage.others, 1_000);
    case 'full inbox':
      // The guest ignores these packets.
      for (let i = 0; i < 2 * MAX_WAITING_PACKETS; i++) stage.send({ kind: 'junk', bytes: 4, work: 0 });
      return;
    case 'failed disk requests':
      storage.failsEvery = 2;
      return;
    case 'no switch':
      return world.servers.forEach((server) => network.cut(server, 'to send'));
    case 'no storage':
      return world.servers.forEach((server) => storage.cut(server));
  }
}

/** Sends the round's requests amid its troubles. */
async function disturb(
  stage: Stage,
  { requests, work, gapMs, troubles, isLate, isJunk = false, lastsMs }: Load,
): Promise<void> {
  const { world } = stage.cluster;
  const begin = (): void => troubles.forEach((trouble) => beginTrouble(stage, trouble));
  if (!isLate) begin();
  for (let i = 1; i <= requests; i++) {
    // The key/value guest arms its timer for a `create`.
    stage.send({ ...SMALL, kind: isJunk ? 'junk' : 'create', work: i === requests ? work : SMALL.work });
    await world.sleep(gapMs + 0.2);
  }
  if (isLate) begin();
  await world.sleep(lastsMs);
}

/** Lets the primary begin a copy over a slow link, and waits until a spare is receiving it. */
async function beginCopy(stage: Stage): Promise<void> {
  const { cluster } = stage;
  const { world, storage } = cluster;
  await restartOthers(stage);
  stage.speedUp();
  cluster.heal();
  world.network.use(compose(labrpc(), limitedBandwidth(LINK_BYTES_PER_MS)));
  const { epoch } = storage;
  await stage.within(REDUNDANT_MS, () => storage.epoch > epoch);
  const sent = cluster.channelBytes + world.draw.pick([10_000, 50_000, 90_000]);
  await stage.within(REDUNDANT_MS, () => cluster.channelBytes > sent);
}

/** Causes a failure, and returns its victims. */
async function cause(stage: Stage, { victim, how }: Failure): Promise<readonly NodeId[]> {
  const { cluster } = stage;
  stage.forgetBackup();
  if (victim === 'copy') await beginCopy(stage);
  const victims = { primary: [cluster.live], backup: cluster.storage.backups, copy: stage.others }[victim];
  for (const server of victims) {
    if (how === 'isolation') cluster.isolate(server, 'peers', 'clients', 'storage');
    else cluster.crash(server);
    if (how === 'reboot') cluster.restart(server);
  }
  return victims;
}

async function playRound(stage: Stage, round: Round, hasSpares: boolean): Promise<void> {
  const { cluster } = stage;
  const { world, network, storage } = cluster;
  const { troubles, failure } = round;
  const { epoch } = storage;
  await world.sleep(APART_MS);
  await disturb(stage, round);
  if (failure !== undefined && !hasSpares) await disturb(stage, UNACKNOWLEDGED);
  cluster.checkNobodyWentLive(epoch);
  if (failure === undefined) return cluster.quiet();

  // These tests leave it to others to check which packets a new primary may resend.
  network.observe({ kind: 'takeover-delayed', ms: Math.ceil(world.now) + round.outageMs });
  const victims = await cause(stage, failure);
  const isCutOff = troubles.includes('no switch') || troubles.includes('no storage');
  if (isCutOff) await world.sleep(round.outageMs);
  const staysAway = !hasSpares || failure.how === 'isolation' || (failure.how === 'crash' && round.staysDown);
  if (staysAway) await cluster.quiet({ without: victims });
  if (hasSpares || failure.how === 'isolation') await cluster.quiet({ needsBackup: hasSpares });
}

function quietTest(part: keyof typeof SYLLABUS, about: string): Test<Cluster> {
  const syllabus = SYLLABUS[part];
  const { maxLag, hasSpares } = syllabus;
  return defineGeneralTest<Cluster, Plan>({
    id: `primary-backup/${part}/quiet-worlds`,
    title: 'The servers finish their work without new requests',
    about,
    points: 1,
    servers: 2,
    network: () => labrpc(),
    devices,
    settings: { guest: 'kv' },
    timeLimitMs: 600_000,
    plan: (draw) => drawPlan(draw, syllabus),
    world: ({ guest, servers }) => ({ servers, settings: { guest, maxLag } }),
    async run(cluster, { guest, rounds }) {
      const stage = new Stage(cluster, { guest, maxLag, maxWaiting: MAX_WAITING_PACKETS });
      for (const round of rounds) await playRound(stage, round, hasSpares);
      await stage.serves();
      await cluster.settle();
    },
  });
}

/** Each part's test of progress without requests. */
export const quietWorlds = {
  A: quietTest(
    'A',
    'In each round, clients send a few packets while messages between the servers are lost or late. Then they ' +
      'send nothing more. The guest must still finish its work, and the backup must catch up (§2.1).',
  ),
  B: quietTest(
    'B',
    'In each round, clients send a few packets while messages are lost or the backup is slow. Then they send ' +
      'nothing more. The guest must still run, and its held outputs must go out (§2.2, §3.2). In the last ' +
      'round the primary crashes, and the backup must finish its work (§2.3).',
  ),
  C: quietTest(
    'C',
    'In each round, clients send a few packets while a device fails. Then they send nothing more. In the last ' +
      "round one server fails too. The other must continue, finish the guest's disk requests, fire its timer " +
      'and send its packets, all without a new request (§2.3, §3.4).',
  ),
  D: quietTest(
    'D',
    'In each round, the primary, the backup or a spare that is getting a copy crashes or is cut off. Then ' +
      "clients send nothing more. One server must finish the guest's work, and make a backup that can take " +
      'over in the next round (§3.1).',
  ),
};
