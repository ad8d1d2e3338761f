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
import { crashAtWork } from '@lockstep/test-harness/services';
import { OVERLAP } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { FAILOVER_MS, REDUNDANT_MS } from '../shared/limits.ts';
import { quietWithSurvivors } from '../shared/quiet.ts';
import { failOver, recover } from '../shared/redundancy.ts';
import { checkCaughtUp, checkCosts, succeed } from './checks.ts';
import { Clients } from './clients.ts';
import { strike, victimOf } from './outages.ts';
import type { Outage } from './outages.ts';
import type { Plan, Round, Environment } from './plan.ts';

/** How long some machines run slowly before the first outage, in ms. */
const SLOW_MS = 100;
/** The pause between two outages, in ms. */
const APART_MS = 50;
/** The time that a server gets to replay its log, in ms. Its machine may be this far behind. */
const REPLAY_MS = 200;

/** The client that makes the guest read its clock just before each copy. */
const REMINDER = 9;

/** Links that lose nothing, and are fast enough to copy a machine in a second. */
function calmLinks({ wireMs, againMs, bytesPerMs }: Environment): NetworkModel {
  return compose(
    labrpc(),
    uniformDelay(wireMs, wireMs),
    ...(againMs === 0 ? [] : [duplication(0.3, againMs)]),
    ...(bytesPerMs === 0 ? [] : [limitedBandwidth(bytesPerMs)]),
  );
}

/** @param servers the servers, with the live one first. */
function linksOf(around: Environment, [live = '', other = '']: readonly NodeId[]): NetworkModel {
  const { loses, lateMs, answerMs } = around;
  return compose(
    calmLinks(around),
    ...(loses === 0 ? [] : [silentLoss(loses)]),
    ...(lateMs === 0 ? [] : [reordering(0.3, lateMs)]),
    ...(answerMs === 0 ? [] : [slowDirection(other, live, answerMs)]),
  );
}

function useDisk({ storage }: Cluster, { diskMs, diskFails }: Environment): void {
  storage.times = [diskMs / 2, diskMs];
  storage.failsEvery = diskFails === 0 ? undefined : diskFails;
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

/** Waits until a restarted server, if there is one, has a copy of the machine. */
async function untilCopied(cluster: Cluster): Promise<void> {
  const { world } = cluster;
  const spares = world.servers.filter((server) => cluster.countOf(server) <= 0);
  const latest = world.now + REDUNDANT_MS;
  while (spares.length > 0 && spares.every((server) => cluster.countOf(server) <= 0) && world.now < latest)
    await world.sleep(2);
}

/** Stops the clients and waits for a new backup. Returns false if the service is lost. */
async function calmDown(pair: Pair, clients: Clients, around: Environment): Promise<boolean> {
  pair.useLinks(calmLinks(around));
  const isServed = await clients.end();
  await pair.recover();
  return isServed;
}

async function disturb(cluster: Cluster, pair: Pair, clients: Clients, round: Round): Promise<void> {
  const { world } = cluster;
  const begin = (): void => {
    const others = world.servers.filter((server) => server !== cluster.live);
    pair.useLinks(linksOf(round.around, [cluster.live, ...others]));
    clients.begin();
  };
  useDisk(cluster, round.around);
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
}

/** Plays the first round, and restarts no server, so it needs nothing from part D. */
export async function playFirstPair(cluster: Cluster, { world: drawn, rounds }: Plan): Promise<void> {
  const [round] = rounds;
  if (round === undefined) return;
  const clients = new Clients(cluster, drawn);
  const pair = new Pair(cluster, clients);
  await disturb(cluster, pair, clients, round);
  await quietWithSurvivors(cluster, { links: calmLinks(round.around) });
  if (!(await clients.end())) return;
  await cluster.settle();
  if (pair.isRedundant) checkCaughtUp(cluster);
}

export async function playRounds(cluster: Cluster, plan: Plan, isMeasured: boolean): Promise<void> {
  const { world, storage } = cluster;
  const { world: drawn, around, rounds, successions } = plan;
  const clients = new Clients(cluster, drawn);
  const pair = new Pair(cluster, clients);
  for (const round of rounds) {
    await disturb(cluster, pair, clients, round);
    await cluster.quietInStages({ links: calmLinks(round.around) });
    useDisk(cluster, round.around);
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
  await cluster.quietInStages({ links: calmLinks(around) });
  if (isQuiet) clients.begin(drawn.restMs, soundUntilMs);
  await clients.end();
  await cluster.settle();
}
