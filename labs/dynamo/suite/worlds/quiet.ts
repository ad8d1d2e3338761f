import type { DynamoUpdate, NodeId } from '@lockstep/api';
import { disk, silentLoss, uniformDelay } from '@lockstep/test-harness/faults';
import { drawEach, type Drawn } from '@lockstep/test-harness/services';
import type { Draw } from '@lockstep/test-harness/suite';
import type { DynamoSettings, ClientRead } from '../../src/boot.ts';
import type { Cluster } from '../../src/cluster.ts';
import { EMPTY_BYTES, SETTLE_MS } from '../shared/limits.ts';
import { below, forCluster, reboot } from '../shared/steps.ts';

/*
 * Each round creates some keys, may replace them, and removes them. Every one of those changes meets one event, and a
 * quiet period follows at once. So no later request or restart can finish the servers' work for them.
 */

/** The last thing that happens before a quiet period. */
type LastEvent = keyof typeof EVENTS;

type Kind = 'create' | 'replace' | 'remove';

/** What a part has taught. */
export interface Scope {
  /** What each round must have. `any` stands for one of `events`, and is the default for `create` and `remove`. */
  readonly aims: readonly Aim[];
  /** There are as many as the aims leave open, so every run has each of them. */
  readonly events: readonly LastEvent[];
  readonly deletesTombstones?: true;
  readonly usesData?: true;
}

type Aim = Partial<Pick<Round, 'keys' | 'type'> & Record<Kind, LastEvent | 'any'>>;

const ROUND = {
  /** The position of the member that accepts the writes. */
  writer: [0, 1, 2, 3],
  keys: [2, 2, 3, 4],
  type: ['counter', 'set', 'register'],
} as const;

const CHANGE = {
  /** Whether one server stays away for a first quiet period. */
  hasAbsent: [false, false, false, true],
  idleMs: [0, 1500, 6000],
  outageMs: [300, 2000],
  /** The time from a write to the next event. It's shorter than the slowest round trip. */
  gapMs: [10, 60, 130],
  /** The time from a write to a late restart. Tombstones are waiting to be deleted then. */
  lateMs: [2000, 4500],
} as const;

interface Change extends Drawn<typeof CHANGE> {
  readonly kind: Kind;
  readonly event: LastEvent;
}

interface Round extends Omit<Drawn<typeof ROUND>, 'keys'> {
  readonly keys: number;
  readonly changes: readonly Change[];
}

/** A whole run. */
export interface QuietPlan {
  readonly options: DynamoSettings;
  readonly rounds: readonly Round[];
}

/** Long enough to exhaust a limited number of retries, or to let their pauses grow beyond the deadline. */
const LONG_OUTAGE_MS = 40_000;
const HEAVY_LOSS = { chance: 0.6, ms: 40_000 };
const SPREAD_MS = 1000;
const SLOW_LINK_MS = 70;
const STALLED = disk({ writeMs: [3000, 3000], survival: 0 });
/** So many keys of a round have names that exceed the limit for an empty disk. Any of their tombstones shows. */
const MARKED = { keys: 2, bytes: 1500 };

/** Draws the rounds of a run, in a random order. */
export function drawQuietRounds(draw: Draw, { aims, events }: Scope): Round[] {
  const unused = draw.sample(events, events.length);
  const drawChange = (kind: Kind, event: LastEvent | 'any'): Change => ({
    ...drawEach(draw, CHANGE),
    kind,
    event: event === 'any' ? (unused.pop() ?? 'write') : event,
  });
  const rounds = aims.map(({ create = 'any', replace, remove = 'any', ...fixed }): Round => {
    const changes = [
      drawChange('create', create),
      ...(replace === undefined ? [] : [drawChange('replace', replace)]),
      drawChange('remove', remove),
    ];
    return { ...drawEach(draw, ROUND), ...fixed, changes };
  });
  return draw.sample(rounds, rounds.length);
}

/** One change to a round's keys, as an event sees it. */
interface Scene extends Change {
  readonly cluster: Cluster;
  readonly members: readonly NodeId[];
  /** The writer, and as many other members as it needs for a quorum. */
  readonly near: readonly NodeId[];
  /** All other servers, with the members first. */
  readonly far: readonly NodeId[];
  /** Changes all of the round's keys, or those from `from` up to `to`. */
  readonly write: (from?: number, to?: number) => Promise<void>;
  /** Tells one member that a spare server replaces `leaver`. Returns that member. */
  readonly dismiss: (leaver: NodeId) => Promise<NodeId>;
  /** Returns a server that has never been a member, and is about to join. */
  readonly takeSpare: () => NodeId;
}

/** Each event makes the change under its own faults. It may return the servers that must stay away at first. */
const EVENTS = {
  async write({ cluster, idleMs, write }: Scene) {
    await cluster.sleep(idleMs);
    await write();
  },
  async 'write during a send'({ cluster, gapMs, write }: Scene) {
    cluster.network.use(uniformDelay(SLOW_LINK_MS, SLOW_LINK_MS));
    const second = cluster.sleep(gapMs).then(() => write(1));
    await Promise.all([write(0, 1), second]);
  },
  async heal({ cluster, outageMs, near, write }: Scene) {
    cluster.split(near);
    await write();
    await cluster.sleep(outageMs);
  },
  async 'long outage'({ cluster, near, write }: Scene) {
    cluster.split(near);
    await write();
    await cluster.sleep(LONG_OUTAGE_MS);
  },
  async 'lost replies'({ cluster, outageMs, near, far, write }: Scene) {
    for (const from of far) for (const to of near) cluster.network.block(from, to);
    await write();
    await cluster.sleep(outageMs);
  },
  /** Many exchanges begin, and hardly any of those with several calls gets to its end. */
  async 'heavy loss'({ cluster, near, write }: Scene) {
    cluster.split(near);
    await write();
    cluster.network.use(silentLoss(HEAVY_LOSS.chance));
    cluster.network.heal();
    await cluster.sleep(HEAVY_LOSS.ms);
  },
  async 'interrupted spread'({ cluster, gapMs, outageMs, write }: Scene) {
    cluster.network.use(uniformDelay(0, SLOW_LINK_MS));
    await write();
    await cluster.sleep(2 * gapMs);
    cluster.network.partition();
    await cluster.sleep(outageMs);
  },
  async 'sender restarts'({ cluster, outageMs, near, write }: Scene) {
    cluster.split(near);
    await write();
    await reboot(cluster, near);
    await cluster.sleep(outageMs);
  },
  async 'receivers crash'({ cluster, outageMs, far, write }: Scene) {
    for (const server of far) cluster.world.useDisk(server, STALLED);
    await write();
    await cluster.sleep(outageMs);
    cluster.crash(...far);
  },
  async 'power failure'({ cluster, gapMs, write }: Scene) {
    await write();
    await cluster.sleep(gapMs);
    cluster.crash(...cluster.servers);
  },
  async 'late restart'({ cluster, lateMs, write }: Scene) {
    await write();
    await cluster.sleep(lateMs);
    cluster.crash(...cluster.servers);
  },
  async 'sender stays down'({ cluster, near, far, write }: Scene) {
    const late = far.slice(1);
    cluster.split(late);
    await write();
    await cluster.quiet({ without: late });
    cluster.crash(...near);
    return near;
  },
  async 'member leaves'({ cluster, members, write, dismiss }: Scene) {
    await write();
    await cluster.quiet();
    await dismiss(byDiskUse(cluster, members).at(-1) ?? '');
  },
  async 'absent member leaves'({ cluster, outageMs, far, write, dismiss }: Scene) {
    const leaver = far[0] ?? '';
    cluster.split([leaver]);
    await write();
    // By then, the tombstones wait only for the leaver.
    await cluster.sleep(SPREAD_MS);
    await reboot(cluster, [await dismiss(leaver)]);
    await cluster.sleep(outageMs);
  },
  async 'visitor leaves'({ cluster, members, write, takeSpare }: Scene) {
    await write();
    // Most servers get the change in which the visitor leaves before the one in which it joins.
    const [first = '', second = ''] = members;
    cluster.split([first]);
    await cluster.world.uncut(async () => {
      await cluster.setMembers(first, [...members, takeSpare()], cluster.changes.length + 1);
      await cluster.setMembers(second, members, cluster.changes.length + 1);
    });
    await cluster.sleep(SPREAD_MS);
  },
} satisfies Record<string, (scene: Scene) => Promise<readonly NodeId[] | void>>;

/** Sorts servers from the emptiest disk to the fullest. */
function byDiskUse({ world }: Cluster, servers: readonly NodeId[]): NodeId[] {
  return servers.toSorted((a, b) => world.diskBytes(a) - world.diskBytes(b));
}

/** Plays the rounds of a run. */
export class QuietRounds {
  readonly #cluster: Cluster;
  readonly #scope: Scope;
  readonly #settings: DynamoSettings;
  /** The servers that have never been members. */
  readonly #spare: NodeId[];
  /** The last read of each key. */
  readonly #reads = new Map<string, ClientRead | undefined>();
  #members: readonly NodeId[];

  constructor(cluster: Cluster, scope: Scope) {
    this.#cluster = cluster;
    this.#scope = scope;
    this.#settings = cluster.world.settings;
    this.#members = this.#settings.members ?? cluster.servers;
    this.#spare = cluster.servers.filter((server) => !this.#members.includes(server));
  }

  async play(rounds: readonly Round[]): Promise<void> {
    // Other tests check how fast a server replies.
    this.#cluster.waitLimits = { withinMs: SETTLE_MS, everyMs: 5 };
    await this.#cluster.ready();
    for (const [number, round] of rounds.entries()) {
      const keys = below(round.keys).map((i) => this.#nameOf(number, i));
      for (const change of round.changes) await this.#change(round, keys, change);
    }
  }

  #nameOf(round: number, position: number): string {
    const isMarked = this.#scope.deletesTombstones && position < MARKED.keys;
    return `k${round}.${position}`.padEnd(isMarked ? MARKED.bytes : 0, '-');
  }

  async #change(round: Round, keys: readonly string[], change: Change): Promise<void> {
    const cluster = this.#cluster;
    const { quorum = 1, copies } = this.#settings;
    const near = below(quorum).map((i) => this.#members[(round.writer + i) % this.#members.length] ?? '');
    const [writer = ''] = near;
    const far = [...this.#members, ...this.#spare].filter((server) => !near.includes(server));
    const write = async (from?: number, to?: number): Promise<void> => {
      await Promise.all(keys.slice(from, to).map((key) => this.#write(writer, key, change.kind, round)));
    };
    const changes = cluster.changes.length;
    const away = await EVENTS[change.event]({
      ...change,
      cluster,
      members: this.#members,
      near,
      far,
      write,
      dismiss: (leaver) => this.#dismiss(leaver),
      takeSpare: () => this.#spare.shift() ?? '',
    });
    // A server that leaves must be able to reach all others.
    const mayBeAbsent = change.hasAbsent && cluster.changes.length === changes;
    const without = away ?? (mayBeAbsent ? cluster.draw.sample(far, 1) : []);
    if (without.length > 0) {
      await cluster.quiet({ without });
      // With part C's options, a key may wait for an owner that is away.
      const others = far.filter((server) => !without.includes(server));
      if (copies === undefined) await this.#probe(others.at(-1) ?? '', keys);
    }
    await this.#finish(change.kind);
    const lagging = without.length > 0 && away === undefined ? without : far;
    const askable = lagging.filter((server) => this.#members.includes(server));
    await this.#probe(cluster.draw.pick(askable.length > 0 ? askable : this.#members), keys);
  }

  /** Has the quiet period in which all servers take part, and must finish all their work. */
  async #finish(kind: Kind): Promise<void> {
    const cluster = this.#cluster;
    await cluster.quiet();
    for (const server of cluster.servers)
      if (!this.#members.includes(server) && !this.#spare.includes(server)) cluster.retire(server);
    if (this.#scope.usesData) return;
    await cluster.dropExtraCopies();
    if (kind === 'remove' && this.#scope.deletesTombstones)
      await cluster.dropTombstones(forCluster(cluster, EMPTY_BYTES));
  }

  #write(server: NodeId, key: string, kind: Kind, { type }: Round): Promise<void> {
    const cluster = this.#cluster;
    if (this.#scope.usesData) return cluster.update(server, key, updateOf(type, kind));
    return cluster[kind === 'remove' ? 'remove' : 'put'](server, key, this.#reads.get(key));
  }

  /** Reads the keys on one server. If it should have all keys itself, it's cut off first. */
  async #probe(server: NodeId, keys: readonly string[]): Promise<void> {
    const cluster = this.#cluster;
    const settled = cluster.nextSettled();
    const read = async (key: string): Promise<void> => {
      if (this.#scope.usesData) await cluster.readData(server, key, settled);
      else this.#reads.set(key, await cluster.read(server, key, settled));
    };
    if (this.#settings.copies === undefined) cluster.network.disconnect(server);
    await Promise.all(keys.map(read));
    cluster.network.connect(server);
  }

  /** The member with the emptiest disk gets the change, because it has the fewest other reasons to send messages. */
  async #dismiss(leaver: NodeId): Promise<NodeId> {
    const cluster = this.#cluster;
    const staying = this.#members.filter((server) => server !== leaver);
    const [informed = ''] = byDiskUse(cluster, staying);
    this.#members = [...staying, ...this.#spare.splice(0, 1)];
    await cluster.world.uncut(() => cluster.setMembers(informed, this.#members, cluster.changes.length + 1));
    return informed;
  }
}

function updateOf(type: Round['type'], change: Kind): DynamoUpdate {
  if (type === 'register') return { kind: 'assign', value: change };
  if (type === 'set') return { kind: change === 'remove' ? 'erase' : 'insert', member: 'lamp' };
  return { kind: 'add', amount: change === 'remove' ? -3 : 3 };
}
