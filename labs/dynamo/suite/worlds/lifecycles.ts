import { MESSAGE_LIFETIME_MS, type DynamoUpdate, type NodeId } from '@lockstep/api';
import { compose, disk, duplication, labrpc } from '@lockstep/test-harness/faults';
import { drawEach, type Drawn } from '@lockstep/test-harness/services';
import type { Draw } from '@lockstep/test-harness/suite';
import type { DynamoSettings, ClientRead } from '../../src/boot.ts';
import type { Cluster } from '../../src/cluster.ts';
import { SETTLE_MS } from '../shared/limits.ts';
import { below, isolateAll, keyNames } from '../shared/steps.ts';

/*
 * Many keys are written, removed, forgotten and written again, each at its own pace. In each round, one server takes
 * part in some writes, stays away for longer than a cleanup takes, and returns. So every fault and every change of
 * members meets keys in every state.
 */

const ROUND = {
  /** The position of the absent server, counted from the last. The last one isn't a member until it joins. */
  absent: [0, 1, 2, 3],
  absence: ['cut off', 'cut off', 'down', 'unheard', 'none'],
  /** A join can happen during the absence. A server leaves only when it can reach the others. */
  join: ['never', 'away', 'back'],
  leaver: ['nobody', 'the absent server', 'any member'],
  /** The phase in which disks stall, and the one after which servers restart. */
  stall: ['before', 'away', 'back'],
  restart: ['before', 'away', 'late', 'back'],
  duplicates: [0, 0.3],
} as const;
type Round = Drawn<typeof ROUND>;

/** A whole run. */
export interface LifecyclePlan {
  readonly options: DynamoSettings;
  readonly rounds: readonly Round[];
}

const KEYS = keyNames(24);
/** The share of the keys that are used in one phase. */
const BUSY = 0.6;
const WRITE = {
  does: ['put', 'remove'],
  /** The second request may find nothing left to change, but must still wait for the disk. */
  atOnce: [1, 1, 1, 2],
} as const;
/** The phases' lengths in ms. The handout's servers delete a tombstone after 10 s, which falls into the late phase. */
const SPANS = { before: 500, away: 2000, late: 6000, back: 500 };
const REST_MS = 8000;
const SPREAD_MS = 1000;
const MIN_MEMBERS = 3;
const STALLED = disk({ writeMs: [300, 1500], survival: 0 });

/** Draws a run of up to three rounds. */
export function drawLifecyclePlan(
  draw: Draw,
  options: readonly DynamoSettings[],
  rounds: number,
): LifecyclePlan {
  const aims: Partial<Round>[] = [
    { absent: 0, absence: 'cut off', join: draw.pick(['never', 'back']), leaver: 'nobody' },
    { absence: 'none' },
    { leaver: draw.pick(['the absent server', 'any member']) },
  ];
  return {
    options: draw.pick(options),
    rounds: aims.slice(-rounds).map((aim) => ({ ...drawEach(draw, ROUND), ...aim })),
  };
}

/** Draws an update for a key's type. Counters often return to zero, and sets often become empty. */
function drawUpdate({ draw, world }: Cluster, key: string, isCalm: boolean): DynamoUpdate {
  const type = KEYS.indexOf(key) % 4;
  if (type === 0) return { kind: 'assign', value: world.nonce() };
  if (type === 1) return { kind: 'add', amount: draw.pick([-2, -1, 1, 2]) };
  return { kind: draw.chance(isCalm ? 0.8 : 0.6) ? 'erase' : 'insert', member: `m${draw.integer(2, type)}` };
}

/** Plays the rounds of a run. */
export class Keys {
  readonly #cluster: Cluster;
  readonly #options: DynamoSettings;
  readonly #isData: boolean;
  /** Every read of each key that returned a value. */
  readonly #reads = new Map(KEYS.map((key): [string, ClientRead[]] => [key, []]));
  #members: readonly NodeId[];

  constructor(cluster: Cluster, options: DynamoSettings, isData: boolean) {
    this.#cluster = cluster;
    this.#options = options;
    this.#isData = isData;
    this.#members = options.members ?? cluster.servers;
  }

  async play(round: Round): Promise<void> {
    const cluster = this.#cluster;
    const { draw, network, servers } = cluster;
    const absent = servers.at(-1 - (round.absent % servers.length)) ?? '';
    const before = this.#members;
    const present = before.filter((server) => server !== absent);
    const partner = draw.pick(present);
    await cluster.ready();
    await Promise.all(KEYS.map((key) => this.#step(draw.pick(before), key, true)));
    await this.#sweep(before);
    await cluster.sleep(SPREAD_MS);
    cluster.expectAnswers([]);
    network.use(compose(labrpc(), duplication(round.duplicates, MESSAGE_LIFETIME_MS - 100)));
    cluster.split([absent, partner]);
    await this.#phase(
      round,
      'before',
      before.flatMap((server) => [server, partner]),
    );
    cluster.split(round.absence === 'cut off' ? [absent] : []);
    if (round.absence === 'down') cluster.crash(absent);
    if (round.absence === 'unheard') for (const server of servers) network.block(absent, server);
    await cluster.sleep(SPREAD_MS);
    const grown = [...before, ...servers.filter((server) => !before.includes(server)).slice(-1)];
    if (round.join === 'away') await this.#change(draw.pick(present), grown);
    await this.#phase(round, 'away', present);
    await this.#sweep(present);
    // A later write could hide a loss or a resurrection, so half of the keys are done for this round.
    const busy = draw.sample(KEYS, KEYS.length / 2);
    network.use(labrpc());
    await cluster.sleep(REST_MS);
    await this.#phase(round, 'late', present, busy);
    await cluster.repair();
    if (round.join === 'back') await this.#change(draw.pick(before), grown);
    const most = this.#members;
    const leaver = round.leaver === 'the absent server' && most.includes(absent) ? absent : draw.pick(most);
    if (round.leaver !== 'nobody')
      await this.#change(
        draw.pick(before),
        most.filter((server) => server !== leaver),
      );
    cluster.expectAnswers([]);
    await this.#phase(
      round,
      'back',
      before.filter((server) => this.#members.includes(server)),
      busy,
    );
    // Waiting requests get one deadline, and their writes get another to converge.
    await cluster.repair();
    await cluster.world.uncut(() => cluster.sleep(SETTLE_MS));
    await cluster.quiet();
    if (!this.#members.includes(leaver)) cluster.retire(leaver);
    await this.#readKeys();
  }

  /** Has clients use some of the keys on these servers. */
  async #phase(
    round: Round,
    phase: Round['restart'],
    open: readonly NodeId[],
    keys: readonly string[] = KEYS,
  ): Promise<void> {
    const { draw, world, servers } = this.#cluster;
    const up = servers.filter((server) => world.driver(server) !== undefined);
    await Promise.all(
      keys
        .filter(() => draw.chance(BUSY))
        .map(async (key) => {
          const pair = [draw.pick(open), draw.pick(open)];
          await world.sleep(draw.uniform() * SPANS[phase]);
          for (const _ of below(draw.pick([1, 1, 2, 3]))) await this.#step(draw.pick(pair), key, false);
        }),
    );
    if (round.stall === phase) await this.#stall(draw.sample(up, up.length - 1), open);
    if (round.restart === phase) await this.#reboot(up.filter(() => draw.chance(0.7)));
  }

  /** Removes all versions of half of the keys. */
  async #sweep(open: readonly NodeId[]): Promise<void> {
    const cluster = this.#cluster;
    const { draw } = cluster;
    const remove = async (key: string): Promise<void> =>
      cluster.remove(draw.pick(open), key, await this.#read(draw.pick(open), key));
    if (!this.#isData) await Promise.all(draw.sample(KEYS, KEYS.length / 2).map(remove));
  }

  /** Crashes servers whose disks are stalled. Whatever a client has seen by then must not cover a later write. */
  async #stall(stalled: readonly NodeId[], open: readonly NodeId[]): Promise<void> {
    const { draw, world } = this.#cluster;
    const uses = draw.sample(KEYS, KEYS.length / 3).map((key) => ({ key, server: draw.pick(open) }));
    for (const server of stalled) world.useDisk(server, STALLED);
    const writes = uses.map(({ server, key }) =>
      this.#write(server, key, this.#reads.get(key)?.at(-1), false),
    );
    await world.sleep(50);
    const reads = await Promise.all(uses.map(({ key }) => this.#read(draw.pick(open), key)));
    await Promise.all(writes);
    await this.#reboot(stalled);
    await Promise.all(
      uses.map(async ({ server, key }, i) => {
        if (draw.chance(0.3)) return;
        for (const read of [undefined, reads[i]]) await this.#write(server, key, read, false);
      }),
    );
  }

  async #reboot(servers: readonly NodeId[]): Promise<void> {
    const cluster = this.#cluster;
    cluster.crash(...servers);
    for (const server of servers) cluster.world.useDisk(server, disk());
    cluster.restart(...servers);
    await cluster.ready(servers);
  }

  /** Writes a key with a fresh context, one of any age, or none. */
  async #step(server: NodeId, key: string, isCalm: boolean): Promise<void> {
    const { draw } = this.#cluster;
    const old = draw.chance(0.5) ? draw.pick([undefined, ...(this.#reads.get(key) ?? [])]) : undefined;
    await this.#write(
      server,
      key,
      !this.#isData && draw.chance(0.6) ? await this.#read(server, key) : old,
      isCalm,
    );
  }

  async #write(server: NodeId, key: string, read: ClientRead | undefined, isCalm: boolean): Promise<void> {
    const cluster = this.#cluster;
    const { does, atOnce } = drawEach(cluster.draw, WRITE);
    const write = async (): Promise<void> => {
      if (!this.#isData) return cluster[read === undefined ? 'put' : does](server, key, read);
      const update = drawUpdate(cluster, key, isCalm);
      // During a fault, a server that doesn't own a key may not see what an erase or an assignment should replace.
      const seesAll = isCalm || this.#options.copies === undefined;
      if (seesAll || update.kind === 'add' || update.kind === 'insert')
        await cluster.update(server, key, update);
    };
    await Promise.all(below(atOnce).map(write));
  }

  async #read(server: NodeId, key: string, settled?: number): Promise<ClientRead | undefined> {
    if (this.#isData) return void (await this.#cluster.readData(server, key, settled));
    const read = await this.#cluster.read(server, key, settled);
    if (read !== undefined && read.values.length > 0) this.#reads.get(key)?.push(read);
    return read;
  }

  async #change(informed: NodeId, members: readonly NodeId[]): Promise<void> {
    const cluster = this.#cluster;
    if (this.#options.members === undefined || members.length < MIN_MEMBERS) return;
    // Part D doesn't depend on part C.
    if (this.#isData && cluster.world.driver(informed)?.hasSetMembers !== true) return;
    this.#members = members;
    await cluster.world.uncut(() => cluster.setMembers(informed, members, cluster.changes.length + 1));
  }

  async #readKeys(): Promise<void> {
    const cluster = this.#cluster;
    const settled = cluster.nextSettled();
    if (this.#options.members === undefined) isolateAll(cluster);
    for (const key of KEYS)
      await Promise.all(this.#members.map((server) => this.#read(server, key, settled)));
    cluster.network.heal();
  }
}
