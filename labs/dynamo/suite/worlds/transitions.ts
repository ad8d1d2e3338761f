import type { NodeId } from '@lockstep/api';
import { compose, disk, labrpc } from '@lockstep/test-harness/faults';
import { drawEach, LinkTrap } from '@lockstep/test-harness/services';
import type { Drawn, TrappedMessage } from '@lockstep/test-harness/services';
import type { Draw, DrawnWorld } from '@lockstep/test-harness/suite';
import type { ClientRead } from '../../src/boot.ts';
import type { Cluster } from '../../src/cluster.ts';
import { ANSWER_MS, SETTLE_MS } from '../shared/limits.ts';
import { below, keyNames, ONE_COPY } from '../shared/steps.ts';

/*
 * Keys move, because stand-ins hand them back or the members change. Meanwhile a fault hits one particular message on
 * each link, or servers crash right after that message. There are few copies, so no other server repairs the damage.
 */

const OPTIONS = [
  { copies: 1, quorum: 1 },
  { copies: 1, quorum: 1 },
  { copies: 2, quorum: 1 },
  { copies: 2, quorum: 2 },
  { copies: 3, quorum: 2 },
] as const;

/** Why keys move. With `return`, an outage ends. With `replace`, all members leave at once. */
const TRANSITIONS = ['return', 'return', 'return', 'join', 'leave', 'replace'] as const;

const ROUND = {
  /** The messages that count: those that carry a value, the next one in the other direction, or all. */
  counted: ['values', 'values', 'values', 'answers', 'answers', 'all'],
  nth: [1, 1, 1, 1, 2, 3],
  fault: ['lost', 'lost', 'lost', 'late', 'again', 'none', 'none', 'none'],
  lateMs: [400, 3000],
  /** If the message is left alone, these servers crash `afterMs` later. The delays span a few disk writes. */
  victim: ['receiver', 'receiver', 'sender', 'all'],
  afterMs: [0, 0, 10, 35, 100],
  /** The position of the member that learns of a change, and of the first one that stays up during an outage. */
  first: [0, 0, 0, 1, 2],
  /** Whether clients write while the keys move. */
  isBusy: [false, false, true],
  /** If not 0, all servers also restart this long after the transition has begun. */
  interruptedMs: [0, 0, 0, 1, 250],
  /** Whether all servers restart once the keys have moved. */
  restarts: [false, true, true],
} as const;

/** Every run has these faults, each in a random transition. The other rounds draw theirs. */
const AIMS: readonly Partial<Drawn<typeof ROUND>>[] = [
  { counted: 'values', nth: 1, fault: 'lost', interruptedMs: 0 },
  { counted: 'values', nth: 1, fault: 'none', victim: 'receiver' },
  { counted: 'answers', nth: 1 },
];

const REWRITE = {
  counted: 'answers',
  nth: 1,
  fault: 'late',
  isBusy: false,
  interruptedMs: 0,
  rewrites: true,
} as const;

interface Round extends Omit<Drawn<typeof ROUND>, 'lateMs'> {
  readonly transition: (typeof TRANSITIONS)[number];
  readonly lateMs: number;
  /** Whether clients write on the server that waits for a late message. */
  readonly rewrites?: true;
}

/** A whole run. */
export interface TransitionPlan {
  readonly options: (typeof OPTIONS)[number];
  readonly rounds: readonly Round[];
}

/** The number of members at the start. */
export const MEMBERS = 4;
/** Enough for one server to join, and for all members to be replaced. */
export const SERVERS = 2 * MEMBERS + 1;
const KEYS = keyNames(12);
/** Longer than a message without values, in a store with so few keys. */
const VALUE_BYTES = 1500;
const WRITE_MS = 30;
const POLL_MS = 5;
/** The most crashes in one round. */
const CRASHES = 3;

/** The situation that a run should reach. */
export const FAULT_DURING_MOVE = 'a fault hit a message with a value while keys moved';

/** Draws a run, which has every transition in a random order. */
export function drawTransitions(draw: Draw): TransitionPlan {
  const rounds = draw
    .sample(TRANSITIONS, TRANSITIONS.length)
    .map((transition, i) => ({ transition, ...drawEach(draw, ROUND), ...AIMS[i] }));
  return { options: draw.pick(OPTIONS), rounds: draw.sample(rounds, rounds.length) };
}

/** Draws a run in which keys change while their acknowledgement is late. It needs only one spare server. */
export function drawRewrites(draw: Draw): TransitionPlan {
  const rounds = draw.sample(['return', 'join'] as const, 2).map((transition): Round => ({
    ...drawEach(draw, ROUND),
    ...REWRITE,
    transition,
    // A later reply would find that its call has timed out.
    lateMs: draw.pick([50, 150]),
  }));
  return { options: ONE_COPY, rounds };
}

/** Returns the settings that a plan chose. */
export function worldOf({ options }: TransitionPlan): DrawnWorld {
  const members = below(MEMBERS).map((i) => `n${i + 1}`);
  return { settings: { ...options, members, valueBytes: VALUE_BYTES } };
}

/** The members, and what clients last read from them. */
class Store {
  members: readonly NodeId[];
  readonly #cluster: Cluster;
  readonly #spare: NodeId[];
  readonly #reads = new Map<string, ClientRead | undefined>();
  #changes = 0;
  #turn = 0;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.members = cluster.servers.slice(0, MEMBERS);
    this.#spare = cluster.servers.slice(MEMBERS);
  }

  /** Picks the members after a transition, and returns a function that announces them to one of the present ones. */
  change({ transition, first }: Round): () => Promise<void> {
    const before = this.members;
    if (transition === 'return') return () => Promise.resolve();
    if (transition === 'join') this.members = [...before, ...this.#spare.splice(0, 1)];
    if (transition === 'leave') this.members = before.slice(1);
    if (transition === 'replace') this.members = this.#spare.splice(0, MEMBERS);
    const change = ++this.#changes;
    return () => this.#cluster.setMembers(before[first] ?? '', this.members, change);
  }

  /** Replaces most keys, removes some, and adds a concurrent version to others. Each key keeps its server. */
  async write(servers: readonly NodeId[], keys = KEYS): Promise<void> {
    const turn = this.#turn++;
    const writes = keys.map((key, i) => {
      const [server = '', read] = [servers[i % servers.length], this.#reads.get(key)];
      if ((i + turn) % 4 === 0) return this.#cluster.remove(server, key, read);
      return this.#cluster.put(server, key, (i + turn) % 4 === 2 ? undefined : read);
    });
    await Promise.all(writes);
  }

  /** Reads every key on every member, when they must agree. */
  async readKeys(): Promise<void> {
    const settled = this.#cluster.nextSettled();
    for (const key of KEYS) {
      const reads = this.members.map((server) => this.#cluster.read(server, key, settled));
      this.#reads.set(key, (await Promise.all(reads))[0]);
    }
  }
}

/** Plays the rounds. The deadlines start after the last fault. */
export async function playTransitions(cluster: Cluster, { options, rounds }: TransitionPlan): Promise<void> {
  const store = new Store(cluster);
  // Servers are always catching up after a fault here, so they have the longer time to reply.
  cluster.waitLimits = { withinMs: SETTLE_MS, everyMs: POLL_MS };
  await cluster.ready();
  for (const round of rounds) {
    const before = store.members;
    const present = below(options.quorum).map((i) => before[(round.first + i) % before.length] ?? '');
    if (round.transition === 'return') cluster.crash(...before.filter((one) => !present.includes(one)));
    await store.write(round.transition === 'return' ? present : before);
    await moveKeys(cluster, store, round);
    for (const server of before) if (!store.members.includes(server)) cluster.retire(server);
    if (round.restarts) cluster.crash(...cluster.servers);
    await cluster.settle([]);
    await store.readKeys();
  }
}

/** Starts a transition under the round's fault, and waits until the keys must have moved. */
async function moveKeys(cluster: Cluster, store: Store, round: Round): Promise<void> {
  const { world, network, servers } = cluster;
  const trap = new LinkTrap(round, selector(round));
  const before = store.members;
  const announce = store.change(round);
  const staying = before.filter((server) => store.members.includes(server));
  const slow = disk({ writeMs: [WRITE_MS, WRITE_MS], survival: 0 });
  cluster.expectAnswers([]);
  for (const server of servers) world.useDisk(server, slow);
  network.use(compose(labrpc(), trap.model));
  cluster.restart(...servers);
  const faults = world.spawn(() =>
    round.rewrites ? rewriteAtHit(cluster, trap, store, staying) : crashAtHits(cluster, trap, round),
  );
  const isConfirmed = await confirms(cluster, announce);
  if (round.interruptedMs > 0) {
    await world.sleep(round.interruptedMs);
    cluster.crash(...servers);
    cluster.restart(...servers);
  }
  if (round.isBusy && staying.length > 0) await store.write(staying, KEYS.slice(0, 4));
  await faults;
  if (trap.hits.length > 0 && round.counted !== 'all') world.reached(FAULT_DURING_MOVE);
  await world.uncut(async () => {
    await cluster.repair();
    if (!isConfirmed) await announce();
    const lateMs = round.fault === 'late' || round.fault === 'again' ? round.lateMs : 0;
    await cluster.converge({ withinMs: SETTLE_MS + lateMs });
  });
}

/** Returns whether a call returned before any crash. If not, an administrator would repeat it. */
async function confirms({ world, servers }: Cluster, call: () => Promise<void>): Promise<boolean> {
  const [from, boots] = [world.now, servers.map((server) => world.driver(server))];
  await world.uncut(call);
  return world.now < from + ANSWER_MS / 2 && servers.every((server, i) => world.driver(server) === boots[i]);
}

function selector({ counted }: Round): (message: TrappedMessage) => boolean {
  const unanswered = new Set<string>();
  return ({ from, to, bytes }) => {
    if (counted !== 'answers') return counted === 'all' || bytes >= VALUE_BYTES;
    if (bytes >= VALUE_BYTES) unanswered.add(`${from} ${to}`);
    return unanswered.delete(`${to} ${from}`);
  };
}

/** Writes on the first of `writers` that a late message is for. That server can't send, so it has the only copy. */
async function rewriteAtHit(
  cluster: Cluster,
  { hits }: LinkTrap,
  store: Store,
  writers: readonly NodeId[],
): Promise<void> {
  for (let waited = 0; waited < SETTLE_MS; waited += POLL_MS) {
    await cluster.sleep(POLL_MS);
    const writer = hits.find(({ to }) => writers.includes(to))?.to;
    if (writer === undefined) continue;
    for (const peer of cluster.servers) if (peer !== writer) cluster.network.block(writer, peer);
    await store.write([writer]);
    return cluster.sleep(ANSWER_MS);
  }
}

/** Gives the keys time to move. If the trap leaves messages alone, servers crash soon after each of the first hits. */
async function crashAtHits(cluster: Cluster, { hits }: LinkTrap, round: Round): Promise<void> {
  const { world } = cluster;
  const end = world.now + SETTLE_MS;
  for (let crashes = 0, seen = 0; round.fault === 'none' && crashes < CRASHES && world.now < end;) {
    await world.sleep(POLL_MS);
    const hit = hits[seen];
    if (hit === undefined) continue;
    await world.sleep(round.afterMs);
    const victims = { receiver: [hit.to], sender: [hit.from], all: cluster.servers }[round.victim];
    // Servers still send to those that have left, which must stay down.
    const running = cluster.servers.filter((server) => victims.includes(server));
    cluster.crash(...running);
    cluster.restart(...running);
    [crashes, seen] = [crashes + 1, hits.length];
  }
  await world.sleep(Math.max(0, end - world.now));
}
