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
import { drawBlow, strike, victimOf } from './blows.ts';
import type { Blow } from './blows.ts';
import { failOver, recover } from './redundancy.ts';
import { devices } from './rooms.ts';

/** The world of a run. */
const WORLD = {
  servers: [2, 2, 3, 3, 4],
  guest: ['kv', 'disk', 'gauge'],
  clients: [1, 1, 2],
  /** A client's rest between two requests. */
  restMs: [0.1, 5, 40],
  /** The same while servers succeed each other; 0: a guest that only looks at its clock now and then. */
  quietMs: [0, 0, 5, 100],
  /** Each client asks at least so often in a round. */
  least: [4, 4, 9],
  maxLag: [200_000, 2_000_000],
  /** The first server's wall clock is so far off, the next one's as far off the other way, and so on. */
  clockOffMs: [900, -900],
  /** The first server draws this random word again and again. */
  word: ['any', 'any', 0],
} as const;

/** What a round finds: the disk, and links between the servers. */
const SURROUNDINGS = {
  diskMs: [2, 50, 250],
  /** Each so many requests the disk fails; 0: never. */
  diskFails: [0, 0, 3],
  loses: [0, 0, 0.05],
  againMs: [0, 0, 8, 1_500],
  lateMs: [0, 0, 20],
  /** Each way, whatever happens. */
  wireMs: [0, 5],
  bytesPerMs: [0, 0, 1_000, 250],
  /** Answers of another server to the live one take so long. */
  answerMs: [0, 0, 1, 10, 70, 900],
} as const;

/** One round: servers are disturbed in the middle of their work, and then one fails. */
const ROUND = {
  /** The machine of the others is so many times as slow until then. */
  slowness: [1, 20, 1_000],
  /** It comes when clients have worked for so long, with this overlap at the victim. */
  sinceMs: [5, 20, 100, 300],
  overlap: [1, 2, 3, 5, 9, 33],
  /** Packets that come for the guest during each short disturbance before. */
  burst: [0, 400, 400],
  /** The live server cannot send anything to clients for so long before. */
  muteMs: [0, 0, 40],
  fault: ['crash', 'crash', 'pause', 'none'],
  /** Which server fails: the one that has lost something, or the live one, so that another takes over in trouble. */
  failing: ['it', 'live'],
  effects: [0, 0, 1, 2, 3, 5, 9, 17],
  downMs: [0, 50, 400, 900],
} as const;

type Surroundings = Drawn<typeof SURROUNDINGS>;

interface Round extends Drawn<typeof ROUND> {
  readonly around: Surroundings;
  /** Disturbances that are over soon. */
  readonly short: readonly Blow[];
  readonly long: Blow;
}

interface Plan {
  readonly world: Drawn<typeof WORLD>;
  /** When all rounds are over. */
  readonly around: Surroundings;
  readonly rounds: readonly Round[];
  /** What the live server loses before it crashes, each time when another one has just got its machine. */
  readonly successions: readonly Succession[];
}

interface Succession extends Blow {
  readonly aloneMs: number;
  /** It is so before the machine is copied, too. */
  readonly isEarly?: boolean;
}

/** How long some machines are slow before anything else is wrong, in ms. */
const SLOW_MS = 100;

/** How long a server loses what it does, in ms: before most take it for dead, or until it may be. */
const SHORT_MS = [20, 60, 120];
/** Between two of them, in ms. */
const APART_MS = 50;
/** How long a server may have to replay its log, in ms: so far its machine may be behind. */
const REPLAY_MS = 200;
const LONG_MS = [0, 5, 20, 60, 120, 900, 2_300];
const SUCCESSION_MS = [20, 40, 120];

/** The client that has each live server's guest look at its clock just before the machine is copied. */
const REMINDER = 9;

/** How long the live server is alone before, in ms. */
const ALONE_MS = [0, 250, 250, 250];

/** What is missed even when it is lost for a moment. */
const SHORT = [
  { sends: 'lost' },
  { sends: 'lost' },
  { hears: 'lost' },
  { sends: 'late' },
  { clients: 'to send' },
] as const;

/** What a server loses with which another one goes on, and before the last failure, when none may be able to. */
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
  return { ...drawBlow(draw, SUCCESSION_MS), ...draw.pick(kinds), aloneMs: draw.pick(ALONE_MS) };
}

function drawPlan(draw: Draw, rounds: number): Plan {
  return {
    world: drawEach(draw, WORLD),
    around: drawEach(draw, SURROUNDINGS),
    rounds: Array.from({ length: rounds }, () => ({
      around: drawEach(draw, SURROUNDINGS),
      short: Array.from({ length: draw.integer(1, 3) }, () => ({
        ...drawBlow(draw, SHORT_MS),
        loses: draw.pick(SHORT),
      })),
      long: drawBlow(draw, LONG_MS),
      ...drawEach(draw, ROUND),
    })),
    successions: [
      ...Array.from({ length: 3 }, () => drawSuccession(draw, HARMLESS)),
      drawSuccession(draw, LAST),
    ],
  };
}

/** Links on which everything arrives, and soon: a machine is copied over them in a second. */
function calmLinks({ wireMs, againMs, bytesPerMs }: Surroundings): NetworkModel {
  return compose(
    labrpc(),
    uniformDelay(wireMs, wireMs),
    ...(againMs === 0 ? [] : [duplication(0.3, againMs)]),
    ...(bytesPerMs === 0 ? [] : [limitedBandwidth(bytesPerMs)]),
  );
}

/** @param servers the live one first. */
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

/** The servers of a run, and whether one of them may fail without the service being lost. */
class Pair {
  readonly #cluster: Cluster;
  readonly #clients: Clients;
  /** The epoch in which the live server was last known to have a backup; undefined: it may have none. */
  #redundantIn: number | undefined = 1;
  #links: NetworkModel = labrpc();

  constructor(cluster: Cluster, clients: Clients) {
    this.#cluster = cluster;
    this.#clients = clients;
  }

  /** Who wins an epoch and stays live, or has just gone live, is alone until there is time for a copy. */
  get isRedundant(): boolean {
    return this.#redundantIn === this.#cluster.storage.epoch;
  }

  /** Crashes a server after so many of its effects. */
  async crash(server: NodeId, effects: number): Promise<void> {
    const { world } = this.#cluster;
    if (!world.isUp(server)) return;
    if (this.#cluster.live === server && !this.isRedundant) await this.#letReplay(server);
    if (effects === 0) world.crash(server);
    else await crashAtWork(world, server, effects, 100);
    // What it has sent to the storage before arrives there.
    await world.sleep(0.2);
    if (!this.isRedundant && this.#cluster.live === server) this.#clients.mayBeLost(true);
    this.#redundantIn = undefined;
  }

  /** Has a server that may just have gone live replay its log: else there is no telling what it would have sent. */
  async #letReplay(server: NodeId): Promise<void> {
    const { world } = this.#cluster;
    const machine = world.driver(server)?.machine;
    if (machine !== undefined) machine.slowness = 1;
    await world.sleep(REPLAY_MS);
  }

  /** What links are like when nothing is broken. */
  useLinks(links: NetworkModel): void {
    this.#links = links;
    this.#cluster.world.network.use(links);
  }

  /** The machines of all but the live server are so many times as slow until all is healed. */
  slowOthers(slowness: number): void {
    const { world, live } = this.#cluster;
    for (const server of world.servers) {
      const machine = world.driver(server)?.machine;
      if (machine !== undefined && server !== live) machine.slowness = slowness;
    }
  }

  strike(server: NodeId, blow: Blow): void {
    strike(this.#cluster, server, blow, this.#links);
  }

  /** Has everything work again. */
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

  /** Gives the live server time to have a backup again. */
  async recover(): Promise<void> {
    await recover(this.#cluster);
    this.#redundantIn = this.#cluster.storage.epoch;
  }
}

const OVERLAP = 'a server was disturbed in the middle of a step';

/** Waits until a server that has just booted has a machine of the service, if there is one. */
async function untilCopied(cluster: Cluster): Promise<void> {
  const { world } = cluster;
  const spares = world.servers.filter((server) => cluster.countOf(server) <= 0);
  const latest = world.now + REDUNDANT_MS;
  while (spares.length > 0 && spares.every((server) => cluster.countOf(server) <= 0) && world.now < latest)
    await world.sleep(2);
}

/** Lets clients come to an end, and the live server have a backup again; false if the service is lost. */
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
  for (const blow of round.short) {
    pair.strike(victimOf(cluster, blow), blow);
    await clients.burst(round.burst, blow.lastsMs);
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
    // No server is left that has the machine: none may go live with another.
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
  for (const blow of successions) {
    await world.sleep(blow.aloneMs);
    if (drawn.guest === 'kv') cluster.kv.remind(REMINDER);
    pair.heal();
    if (blow.isEarly === true) pair.strike(cluster.live, blow);
    await untilCopied(cluster);
    const { epoch } = storage;
    const victim = victimOf(cluster, blow);
    pair.strike(victim, blow);
    await world.sleep(blow.lastsMs);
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
    title: 'One machine in any world',
    about:
      'The seed draws the world: servers, guest, clients, clocks, disks and links. In each round a server loses some ' +
      'of its connections while it is at something, and then perhaps fails; sometimes its successor does, too. What ' +
      'clients and disk see is one machine (§2.2), and as long as a server is left that has it, it goes on.',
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

/** Tests whose seeds draw the world as well as its faults. */
export const drawnWorlds = [worldsTest('primary-backup/D/worlds', 2, true, 4)];

/** See `Lab.searched`. */
export const searched = [worldsTest('primary-backup/search/worlds', 1, false), events];
