import type { NodeId } from '@lockstep/api';
import { compose, disk, promptDisk, slowDirection } from '@lockstep/test-harness/faults';
import { drawEach, drawnNetwork, LINKS } from '@lockstep/test-harness/services';
import type { Drawn } from '@lockstep/test-harness/services';
import type { Draw } from '@lockstep/test-harness/suite';
import type { StartedTask, Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../shared/choices.ts';
import type { DrawnClients } from './drawn-clients.ts';
import type { KvSettings } from '../../src/settings.ts';
import { reliable } from '../shared/networks.ts';
import { delayApply } from '../shared/leaders.ts';

const HEARTBEATS_MS = 200;

/** A turn deposes the leader while all other servers are healthy. Over several turns, some servers lead again. */
const TURN = {
  /**
   * The server that should become the next leader, and so gets a fast clock. It's either a former leader or the
   * follower at this position.
   */
  heir: ['former', 'former', 0, 1, 2],
  /** The speed of the other followers' clocks. The leader's is always slow. */
  clocks: ['slow', 'fast'],
  diskMs: [0.1, 0.1, 30, 150],
  /** The servers whose disks are slow. */
  slow: ['all', 'all', 'heir'],
  /** The delay before committed entries reach the followers' services. */
  lagMs: [0, 0, 30, 700],
  /** If true, calls to unreachable servers fail quickly, and other links lose nothing. */
  isSound: [false, true, true, true],
  /** The delay of messages to the leader. They keep arriving after the leader can no longer send. */
  answersMs: [0, 0, 200],
  /** The client that crashes and restarts before the turn, so that its clerks are new. -1 means none. */
  victim: [-1, -1, 0, 1],
  /**
   * The turn starts at the nth event that reaches the leader in the middle of a step. With 0, it starts right after a
   * client gets an answer.
   */
  overlap: [0, 0, 0, 1, 3, 9],
  /** If true, the leader's replies are dropped, so clients retry applied requests at the next leader. */
  isMute: [false, false, true],
  /**
   * How many followers the leader can still reach at first. These followers can reach every server, and may restart.
   */
  friends: [0, 0, 1, 'enough', 4],
  friendsMs: [30, 300, 900],
  reboots: [false, false, true],
  /** What happens to the leader once it is fully partitioned. */
  fault: ['none', 'none', 'none', 'pause', 'crash', 'power failure'],
  /** How long the partition lasts after a new leader has been elected. */
  aloneMs: [10, 100, 400],
  /** The time that clients get to find the leader before the turn. */
  calmMs: [HEARTBEATS_MS, HEARTBEATS_MS, 500],
  /**
   * Starting at this index, every other client can reach only the old leader. The rest reach only the other servers.
   */
  faithful: [0, 0, 1],
} as const;

/** A turn whose only fault is a partitioned leader. */
const PLAIN_TURN = {
  ...TURN,
  lagMs: [0],
  isSound: [true],
  answersMs: [0],
  victim: [-1],
  overlap: [0],
  isMute: [false],
  fault: ['none'],
} as const;

/**
 * A turn that tests only clocks. The next leader is elected as early as possible. Its clients then write, while the
 * old leader's clients read the same keys. The old leader's followers may have restarted.
 */
const CLOCKS_TURN = {
  ...PLAIN_TURN,
  clocks: ['fast'],
  diskMs: [0.1],
  friends: [0, 'enough', 'enough'],
  friendsMs: [300, 900],
  reboots: [false, true, true],
  fault: ['none', 'none', 'none', 'pause'],
  aloneMs: [100, 400],
  faithful: [0],
} as const;

/** A turn that tests one case: a re-elected leader that hasn't committed anything in its new term. */
const RETURN_TURN = {
  ...PLAIN_TURN,
  heir: ['former'],
  clocks: ['slow'],
  diskMs: [150],
  slow: ['heir'],
  friends: [0],
} as const;

/** See {@link TURN}. */
export type Turn = Drawn<typeof TURN>;

/** Draws a turn. If reads bypass the log, many of the turns test reads. */
export function drawTurn(draw: Draw, reads: KvSettings['reads'] = 'log'): Turn {
  const tables = {
    log: [TURN],
    index: [TURN, TURN, RETURN_TURN],
    lease: [TURN, CLOCKS_TURN, CLOCKS_TURN, RETURN_TURN],
  };
  return drawEach(draw, draw.pick<typeof TURN | typeof CLOCKS_TURN | typeof RETURN_TURN>(tables[reads]));
}

/** The parts of the world that a turn uses. */
export type Links = Drawn<typeof LINKS> & { readonly drift: number };

/** The servers of a turn. `friends` are the followers that the leader can still reach for a while. */
export interface Roles {
  readonly leader: NodeId;
  readonly others: readonly NodeId[];
  readonly friends: readonly NodeId[];
}

/** Finds the leader, and sets up clocks, disks and links for the turn. */
export async function prepare(cluster: Cluster, turn: Turn, links: Links, led: Set<NodeId>): Promise<Roles> {
  const { world, servers, network } = cluster;
  // Replies that take longer than an election timeout could prevent any election.
  network.use(reliable());
  const leader = await cluster.waitForLeader();
  const others = servers.filter((server) => server !== leader);
  const successor = turn.heir === 'former' ? others.findLast((server) => led.has(server)) : others[turn.heir];
  led.add(leader);
  const late = turn.answersMs === 0 ? [] : others.map((one) => slowDirection(one, leader, turn.answersMs));
  network.use(compose(turn.isSound ? reliable() : drawnNetwork(links), ...late));
  for (const server of servers) {
    const isFast = server !== leader && (turn.clocks === 'fast' || server === successor);
    world.bendClock(server, { rate: isFast ? 1 + links.drift : 1 - links.drift });
    const isSlow = turn.slow === 'all' || server === successor;
    world.useDisk(server, isSlow ? disk({ writeMs: [turn.diskMs / 2, turn.diskMs] }) : promptDisk());
  }
  delayApply(cluster, others, turn.lagMs);
  // With `enough`, the leader can reach exactly a majority, counting itself.
  const friends = turn.friends === 'enough' ? Math.floor(servers.length / 2) : turn.friends;
  return { leader, others, friends: others.slice(0, friends) };
}

/** Deposes the leader and brings it back. Returns the client tasks that were started meanwhile. */
export async function takeTurn(
  cluster: Cluster,
  drawn: DrawnClients,
  turn: Turn,
  { leader, others, friends }: Roles,
): Promise<StartedTask[]> {
  const { world, clients, servers, network } = cluster;
  // The new clock rates take effect at the next heartbeat.
  await cluster.sleep(turn.calmMs);
  if (turn.isMute) for (const client of clients) network.block(leader, client);
  const started = turn.overlap === 0 ? await answeredWrite(cluster, drawn, turn) : [];
  if (turn.overlap > 0) await world.overlap([leader], { count: turn.overlap, withinMs: HEARTBEATS_MS });
  cluster.cut(everyOther(clients, turn.faithful), others);
  cluster.cut(everyOther(clients, 1 - turn.faithful), [leader]);
  cluster.cut([leader], others.slice(friends.length));
  if (friends.length > 0) await cluster.sleep(turn.friendsMs);
  cluster.cut([leader], friends);
  if (turn.answersMs > 0) for (const other of others) network.unblock(other, leader);
  if (turn.reboots) cluster.crash(...friends);
  if (turn.fault === 'crash') cluster.crash(leader);
  if (turn.fault === 'pause') world.pause(leader);
  if (turn.fault === 'power failure') cluster.crash(...servers);
  cluster.restart(...friends);
  const latest = world.now + 2 * ELECTION_MS;
  while (world.isUp(others[0] ?? '') && cluster.leader(others) === undefined && world.now < latest)
    await cluster.sleep(2);
  started.push(...(await compare(cluster, drawn, turn)));
  await cluster.sleep(turn.aloneMs);
  network.heal();
  world.resume(leader);
  cluster.restart(...servers);
  delayApply(cluster, servers, 0);
  return started;
}

/**
 * Checks for stale reads in both directions. First the new leader's clients read what the old leader wrote, and write
 * new values. Then a client of the old leader reads those keys.
 */
async function compare(
  cluster: Cluster,
  drawn: DrawnClients,
  { faithful, aloneMs }: Turn,
): Promise<StartedTask[]> {
  const reader = cluster.client(faithful);
  const writer = cluster.client(1 - faithful);
  const words = await cluster.begin(writer, 'the last words', drawn.meet);
  const news = await cluster.begin(writer, 'news', drawn.news);
  const latest = cluster.world.now + aloneMs;
  const before = cluster.returnedOf(writer);
  while (cluster.returnedOf(writer) === before && cluster.world.now < latest) await cluster.sleep(1);
  return [words, news, await cluster.begin(reader, 'a glance', drawn.glance)];
}

/** Waits until a client's write has been answered. */
async function answeredWrite(
  cluster: Cluster,
  drawn: DrawnClients,
  { diskMs }: Turn,
): Promise<StartedTask[]> {
  // Allow time for two disk writes, which is the most that a new clerk needs.
  const latest = cluster.world.now + HEARTBEATS_MS + 4 * diskMs;
  const words = await cluster.begin(cluster.client(1), 'last words', drawn.news);
  while (!cluster.hasEnded(words) && cluster.world.now < latest) await cluster.sleep(0.2);
  return [words];
}

function everyOther(nodes: readonly NodeId[], from: number): readonly NodeId[] {
  return nodes.filter((_, place) => place % 2 === from);
}
