import type { NodeId } from '@lockstep/api';
import {
  compose,
  duplication,
  labrpc,
  limitedBandwidth,
  reordering,
  silentLoss,
  slowDirection,
  uniformDelay,
} from '@lockstep/test-harness/faults';
import type { NetworkModel } from '@lockstep/test-harness/faults';
import { crashAtWork, drawEach } from '@lockstep/test-harness/services';
import type { Drawn } from '@lockstep/test-harness/services';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Draw, DrawnWorld, Test } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { FAILOVER_MS, REDUNDANT_MS } from '../src/numbers.ts';
import { Clients } from './asking.ts';
import { checkCosts, succeed } from './costs.ts';
import { events } from './events.ts';
import { drawOutage, strike, victimOf } from './outages.ts';
import type { Outage } from './outages.ts';
import { failOver, recover } from './redundancy.ts';
import { searchAtScale } from './scale/worlds.ts';
import { devices } from './devices.ts';

const WORLD = {
  servers: [2, 2, 3, 3, 4],
  guest: ['kv', 'disk', 'gauge'],
  clients: [1, 1, 2],
  /** A client's pause between two requests. */
  restMs: [0.1, 5, 40],
  /**
   * The clients' pause between requests during the final failovers. With 0, the key/value guest gets no load and only
   * reads its clock now and then.
   */
  quietMs: [0, 0, 5, 100],
  /** The minimum number of requests per client and round. */
  least: [4, 4, 9],
  maxLag: [200_000, 2_000_000],
  /** The offset of the first server's wall clock. The sign alternates from server to server. */
  clockOffMs: [900, -900],
  /** The value that the first server's random number generator keeps returning. */
  word: ['any', 'any', 0],
} as const;

/** The disk and the links between servers in one round. */
const SURROUNDINGS = {
  diskMs: [2, 50, 250],
  /** Every nth disk request fails. 0 means never. */
  diskFails: [0, 0, 3],
  loses: [0, 0, 0.05],
  againMs: [0, 0, 8, 1_500],
  lateMs: [0, 0, 20],
  /** The base one-way latency. */
  wireMs: [0, 5],
  bytesPerMs: [0, 0, 1_000, 250],
  /** The delay of another server's replies to the live one. */
  answerMs: [0, 0, 1, 10, 70, 900],
} as const;

/** In each round, servers lose connections in the middle of their work, and then one fails. */
const ROUND = {
  /** The factor by which the other servers' machines are slowed down until the failure. */
  slowness: [1, 20, 1_000],
  /**
   * The long outage starts once clients have worked for this long. The trigger is the nth event that reaches the
   * victim in the middle of a step.
   */
  sinceMs: [5, 20, 100, 300],
  overlap: [1, 2, 3, 5, 9, 33],
  /** The number of packets that the guest receives during each outage. */
  burst: [0, 400, 400],
  /** How long the live server can't send to clients before the long outage. */
  muteMs: [0, 0, 40],
  fault: ['crash', 'crash', 'pause', 'none'],
  /**
   * Which server fails: the outage's victim, or the live server. In the second case, the victim may have to take
   * over.
   */
  failing: ['it', 'live'],
  effects: [0, 0, 1, 2, 3, 5, 9, 17],
  downMs: [0, 50, 400, 900],
} as const;

type Surroundings = Drawn<typeof SURROUNDINGS>;

interface Round extends Drawn<typeof ROUND> {
  readonly around: Surroundings;
  readonly short: readonly Outage[];
  readonly long: Outage;
}

interface Plan {
  readonly world: Drawn<typeof WORLD>;
  /** The disk and network conditions after the last round. */
  readonly around: Surroundings;
  readonly rounds: readonly Round[];
  /**
   * The outages of the live server that precede its crashes. Each crash comes just after another server has received
   * a copy.
   */
  readonly successions: readonly Succession[];
}

interface Succession extends Outage {
  readonly aloneMs: number;
  /** If true, the outage starts before the machine is copied. */
  readonly isEarly?: boolean;
}

/** How long some machines run slowly before the first outage, in ms. */
const SLOW_MS = 100;

/** The durations of outages in ms. The short ones end before most failure timeouts. */
const SHORT_MS = [20, 60, 120];
/** The pause between two outages, in ms. */
const APART_MS = 50;
/** The time that a server gets to replay its log, in ms. Its machine may be this far behind. */
const REPLAY_MS = 200;
const LONG_MS = [0, 5, 20, 60, 120, 900, 2_300];
const SUCCESSION_MS = [20, 40, 120];

/** The client that makes the guest read its clock just before each copy. */
const REMINDER = 9;

/** How long the live server runs without a backup before each copy, in ms. */
const ALONE_MS = [0, 250, 250, 250];

/** Outages that matter even when they are short. */
const SHORT = [
  { sends: 'lost' },
  { sends: 'lost' },
  { hears: 'lost' },
  { sends: 'late' },
  { clients: 'to send' },
] as const;

/** Outages that still allow another server to take over, unlike those in `LAST`. */
const HARMLESS = [
  { victim: 'live', loses: {} },
  { victim: 'live', loses: {} },
  { victim: 'live', loses: { sends: 'late' } },
  { victim: 'live', loses: { clients: 'to send' }, isEarly: true },
  { victim: 'other', loses: { sends: 'late' } },
] as const;
const LAST = [
  { victim: 'live', loses: { sends: 'lost' } },
  { victim: 'live', loses: { sends: 'lost' } },
  { victim: 'live', loses: { clients: 'to send' } },
] as const;

function drawSuccession(
  draw: Draw,
  kinds: readonly Pick<Succession, 'victim' | 'loses' | 'isEarly'>[],
): Succession {
  return { ...drawOutage(draw, SUCCESSION_MS), ...draw.pick(kinds), aloneMs: draw.pick(ALONE_MS) };
}

function drawPlan(draw: Draw, rounds: number): Plan {
  return {
    world: drawEach(draw, WORLD),
    around: drawEach(draw, SURROUNDINGS),
    rounds: Array.from({ length: rounds }, () => ({
      around: drawEach(draw, SURROUNDINGS),
      short: Array.from({ length: draw.integer(1, 3) }, () => ({
        ...drawOutage(draw, SHORT_MS),
        loses: draw.pick(SHORT),
      })),
      long: drawOutage(draw, LONG_MS),
      ...drawEach(draw, ROUND),
    })),
    successions: [
      ...Array.from({ length: 3 }, () => drawSuccession(draw, HARMLESS)),
      drawSuccession(draw, LAST),
    ],
  };
}

/** Links that lose nothing, and are fast enough to copy a machine in a second. */
function calmLinks({ wireMs, againMs, bytesPerMs }: Surroundings): NetworkModel {
  return compose(
    labrpc(),
    uniformDelay(wireMs, wireMs),
    ...(againMs === 0 ? [] : [duplication(0.3, againMs)]),
    ...(bytesPerMs === 0 ? [] : [limitedBandwidth(bytesPerMs)]),
  );
}

/** @param servers the servers, with the live one first. */
function linksOf(around: Surroundings, [live = '', other = '']: readonly NodeId[]): NetworkModel {
  const { loses, lateMs, answerMs } = around;
  return compose(
    calmLinks(around),
    ...(loses === 0 ? [] : [silentLoss(loses)]),
    ...(lateMs === 0 ? [] : [reordering(0.3, lateMs)]),
    ...(answerMs === 0 ? [] : [slowDirection(other, live, answerMs)]),
  );
}

function worldOf({ world }: Plan): DrawnWorld {
  const { servers, guest, maxLag, clockOffMs, word } = world;
  const off = Array.from({ length: servers }, (_, i) => [
    `n${i + 1}`,
    i % 2 === 0 ? clockOffMs : -clockOffMs,
  ]);
  const clocksOffMs = Object.fromEntries(off) as Readonly<Record<string, number>>;
  return {
    servers,
    settings: { guest, maxLag, clocksOffMs, words: word === 'any' ? {} : { n1: word } },
  };
}

/** Tracks whether a server can fail without the service being lost. */
class Pair {
  readonly #cluster: Cluster;
  readonly #clients: Clients;
  /**
   * The last epoch in which the live server was known to have a backup. If this is undefined, the live server may
   * have no backup.
   */
  #redundantIn: number | undefined = 1;
  #links: NetworkModel = labrpc();

  constructor(cluster: Cluster, clients: Clients) {
    this.#cluster = cluster;
    this.#clients = clients;
  }

  /** True if the live server is known to have a backup. The winner of a new epoch needs time to make one. */
  get isRedundant(): boolean {
    return this.#redundantIn === this.#cluster.storage.epoch;
  }

  /** Crashes a server after `effects` more of its effects. */
  async crash(server: NodeId, effects: number): Promise<void> {
    const { world } = this.#cluster;
    if (!world.isUp(server)) return;
    if (this.#cluster.live === server && !this.isRedundant) await this.#letReplay(server);
    if (effects === 0) world.crash(server);
    else await crashAtWork(world, server, effects, 100);
    // Let its last calls reach the storage.
    await world.sleep(0.2);
    if (!this.isRedundant && this.#cluster.live === server) this.#clients.mayBeLost(true);
    this.#redundantIn = undefined;
  }

  /**
   * Lets a server that may have just gone live replay its log. Until it has, we can't tell which packets it's going
   * to send.
   */
  async #letReplay(server: NodeId): Promise<void> {
    const { world } = this.#cluster;
    const machine = world.driver(server)?.machine;
    if (machine !== undefined) machine.slowness = 1;
    await world.sleep(REPLAY_MS);
  }

  /** Sets the network model for times without outages. */
  useLinks(links: NetworkModel): void {
    this.#links = links;
    this.#cluster.world.network.use(links);
  }

  /** Slows down every machine except the live one until the next `heal`. */
  slowOthers(slowness: number): void {
    const { world, live } = this.#cluster;
    for (const server of world.servers) {
      const machine = world.driver(server)?.machine;
      if (machine !== undefined && server !== live) machine.slowness = slowness;
    }
  }

  strike(server: NodeId, outage: Outage): void {
    strike(this.#cluster, server, outage, this.#links);
  }

  /** Ends all faults. */
  heal(): void {
    const { world } = this.#cluster;
    this.#cluster.heal();
    world.network.use(this.#links);
    for (const server of world.servers) {
      const machine = world.driver(server)?.machine;
      if (machine !== undefined) machine.slowness = 1;
      world.resume(server);
      world.restart(server);
    }
  }

  /** Gives the live server time to make a new backup. */
  async recover(): Promise<void> {
    await recover(this.#cluster);
    this.#redundantIn = this.#cluster.storage.epoch;
  }
}

const OVERLAP = 'a server was disturbed in the middle of a step';

/** Waits until a restarted server, if there is one, has a copy of the machine. */
async function untilCopied(cluster: Cluster): Promise<void> {
  const { world } = cluster;
  const spares = world.servers.filter((server) => cluster.countOf(server) <= 0);
  const latest = world.now + REDUNDANT_MS;
  while (spares.length > 0 && spares.every((server) => cluster.countOf(server) <= 0) && world.now < latest)
    await world.sleep(2);
}

/** Stops the clients and waits for a new backup. Returns false if the service is lost. */
async function calmDown(pair: Pair, clients: Clients, around: Surroundings): Promise<boolean> {
  pair.useLinks(calmLinks(around));
  const isServed = await clients.end();
  await pair.recover();
  return isServed;
}

async function disturb(cluster: Cluster, pair: Pair, clients: Clients, round: Round): Promise<void> {
  const { world, storage } = cluster;
  const { diskMs, diskFails } = round.around;
  const begin = (): void => {
    const others = world.servers.filter((server) => server !== cluster.live);
    pair.useLinks(linksOf(round.around, [cluster.live, ...others]));
    clients.begin();
  };
  storage.times = [diskMs / 2, diskMs];
  storage.failsEvery = diskFails === 0 ? undefined : diskFails;
  begin();
  pair.slowOthers(round.slowness);
  await world.sleep(SLOW_MS);
  for (const outage of round.short) {
    pair.strike(victimOf(cluster, outage), outage);
    await clients.burst(round.burst, outage.lastsMs);
    pair.heal();
    await world.sleep(APART_MS);
  }
  if (!pair.isRedundant) {
    await calmDown(pair, clients, round.around);
    begin();
  }
  const victim = victimOf(cluster, round.long);
  pair.slowOthers(round.slowness);
  await world.sleep(round.sinceMs);
  const it = await world.overlap([victim], { count: round.overlap, withinMs: 300 });
  if (it !== undefined) world.reached(OVERLAP);
  if (round.muteMs > 0) {
    pair.strike(cluster.live, { ...round.long, loses: { clients: 'to send' } });
    await world.sleep(round.muteMs);
  }
  pair.strike(victim, round.long);
  await clients.burst(round.burst, round.long.lastsMs);
  const failing = round.failing === 'live' ? cluster.live : victim;
  if (round.fault === 'crash') await pair.crash(failing, round.effects);
  if (round.fault === 'pause') world.pause(failing);
  await world.sleep(round.downMs);
  pair.heal();
}

async function play(cluster: Cluster, plan: Plan, isMeasured: boolean): Promise<void> {
  const { world, storage } = cluster;
  const { world: drawn, around, rounds, successions } = plan;
  const clients = new Clients(cluster, drawn);
  const pair = new Pair(cluster, clients);
  storage.tellsWrites = true;
  for (const round of rounds) {
    await disturb(cluster, pair, clients, round);
    const isServed = await calmDown(pair, clients, round.around);
    // No server has the machine any more, and none may go live with an empty one.
    if (!isServed) return;
  }
  if (isMeasured) await checkCosts(cluster, clients, drawn.guest);
  await succeed(cluster, clients, drawn.guest, () => pair.heal());
  pair.useLinks(calmLinks(around));
  await pair.recover();
  const isQuiet = drawn.guest === 'kv' && drawn.quietMs === 0;
  const soundUntilMs = world.now;
  if (!isQuiet) clients.begin(drawn.quietMs, soundUntilMs);
  await world.sleep(20);
  await failOver(cluster);
  for (const outage of successions) {
    await world.sleep(outage.aloneMs);
    if (drawn.guest === 'kv') cluster.kv.remind(REMINDER);
    pair.heal();
    if (outage.isEarly === true) pair.strike(cluster.live, outage);
    await untilCopied(cluster);
    const { epoch } = storage;
    const victim = victimOf(cluster, outage);
    pair.strike(victim, outage);
    await world.sleep(outage.lastsMs);
    await pair.crash(victim, 0);
    const latest = world.now + FAILOVER_MS;
    while (storage.epoch === epoch && world.now < latest) await world.sleep(2);
  }
  pair.heal();
  if (isQuiet) clients.begin(drawn.restMs, soundUntilMs);
  await clients.end();
  await cluster.settle();
}

function worldsTest(id: string, rounds: number, isMeasured: boolean, points = 0): Test<Cluster> {
  return defineTest<Cluster, Plan>({
    id,
    title: 'One machine under random faults',
    about:
      'The seed picks the servers, guest, clients, clocks, disks and links. In each round, a server loses ' +
      'some of its connections in the middle of its work, and may then fail. Sometimes the server that ' +
      'takes over fails too. To the clients and the disk, the service must look like a single machine ' +
      '(§2.2). The service must keep running as long as any server has a copy.',
    points,
    general: true,
    servers: 4,
    network: () => labrpc(),
    devices,
    settings: { guest: 'kv' },
    situations: { [OVERLAP]: { atLeast: 1, of: 5 } },
    avoidable: true,
    plan: (draw) => drawPlan(draw, rounds),
    world: worldOf,
    run: (cluster, plan) => play(cluster, plan, isMeasured),
  });
}

/** Tests whose seeds pick the cluster as well as the faults. */
export const drawnWorlds = [worldsTest('primary-backup/D/worlds', 2, true, 4)];

/** See `Lab.searched`. */
export const searched = [worldsTest('primary-backup/search/worlds', 1, false), events, searchAtScale];
