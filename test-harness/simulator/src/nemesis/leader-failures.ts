import type { NodeId } from '@lockstep/api';
import { disk, promptDisk } from '../faults/disk.ts';
import type { Draw, ScriptWorld } from '../suite/types.ts';
import type { Replicas } from './bare-majority.ts';
import { cut, mend } from './cuts.ts';
import { drawEach } from '../draws/drawn.ts';
import type { Drawn } from '../draws/drawn.ts';

/**
 * Leaders fail one after another, each with entries that few or no followers have. Each time a leader fails, an
 * earlier one returns, so the logs keep diverging and merging (Raft, Figure 8).
 */
const SUCCESSIONS = {
  /** The number of leaders that fail. */
  falls: [0, 0, 0, 0, 3, 5, 8],
  /** The number of followers that receive a leader's last commands. */
  hears: [0, 0, 1],
  fall: ['cut', 'cut', 'crash'],
  /**
   * How many commands a leader accepts while it has a majority, how long it then remains the leader, and how many
   * final commands it gets.
   */
  words: [0, 0, 1, 2],
  peaceMs: [0, 5, 30, 200],
  lastWords: [1, 3, 12],
  /** How long the leader's disk takes to write its last commands. */
  lastWriteMs: [0.1, 20, 300],
  /** A returning server crashes again after this many effects, while its log is being repaired. 0 means never. */
  stumbles: [0, 0, 0, 0, 2, 3],
} as const;

/** See {@link SUCCESSIONS}. */
export type LeaderFailures = Drawn<typeof SUCCESSIONS>;

/** The possible values of each field. */
type SuccessionValues = { readonly [Name in keyof LeaderFailures]: readonly LeaderFailures[Name][] };

/** Draws successions. `narrower` restricts the values of some fields. */
export function drawLeaderFailures(draw: Draw, narrower: Partial<SuccessionValues> = {}): LeaderFailures {
  return drawEach(draw, { ...SUCCESSIONS, ...narrower }) as LeaderFailures;
}

/** Starts `commands` commands on a leader. */
type Propose = (leader: NodeId, commands: number) => void;

/** How long the script waits for the next leader. */
const ELECTED_MS = 2000;
/** The polling interval. */
const POLL_MS = 20;
/** Long enough for a leader's last commands to reach a fast disk and the remaining followers. */
const WRITTEN_MS = 5;

/**
 * Runs the series of leader failures. The cluster is healthy before and after.
 *
 * @param propose starts commands on a leader.
 */
export async function runLeaderFailures(
  world: ScriptWorld,
  replicas: Replicas,
  round: LeaderFailures,
  propose: Propose,
): Promise<void> {
  if (round.falls === 0) return;
  const { servers } = replicas;
  /** The failed leaders that haven't come back yet, oldest first. They are always a minority. */
  const away: NodeId[] = [];
  const room = Math.ceil(servers.length / 2) - 1;
  repair(world, servers);
  for (let fallen = 0; ; fallen++) {
    const leader = await nextLeader(world, replicas, away);
    if (leader !== undefined) propose(leader, round.words);
    await world.sleep(round.peaceMs);
    if (leader === undefined || fallen === round.falls) break;
    await fall(world, leader, servers, away, round, propose);
    away.push(leader);
    const back = away.length > room ? away.shift() : undefined;
    if (back === undefined) continue;
    const present = servers.filter((node) => node !== back && !away.includes(node));
    if (!world.isUp(back)) world.restart(back);
    world.useDisk(back, promptDisk());
    if (round.stumbles > 0) world.crashAfterEffects(back, round.stumbles);
    mend(world.network, [back], present);
  }
  repair(world, servers);
}

function repair(world: ScriptWorld, servers: readonly NodeId[]): void {
  world.network.heal();
  for (const node of servers) {
    if (world.isUp(node)) world.crashAfterEffects(node, Infinity);
    else world.restart(node);
    world.useDisk(node, promptDisk());
  }
}

/**
 * Gives a leader its last commands, which only a few followers receive, and then takes the leader out of the cluster.
 */
async function fall(
  world: ScriptWorld,
  leader: NodeId,
  servers: readonly NodeId[],
  away: readonly NodeId[],
  { hears, fall: how, lastWords, lastWriteMs }: LeaderFailures,
  propose: Propose,
): Promise<void> {
  const { network } = world;
  const others = servers.filter((node) => node !== leader);
  const followersReached = others.filter((node) => !away.includes(node)).slice(0, hears);
  cut(
    network,
    [leader],
    others.filter((node) => !followersReached.includes(node)),
  );
  world.useDisk(leader, disk({ writeMs: [lastWriteMs, lastWriteMs] }));
  propose(leader, lastWords);
  await world.sleep(WRITTEN_MS);
  cut(network, [leader], followersReached);
  if (how === 'crash' && world.isUp(leader)) world.crash(leader);
}

/** Waits briefly for the next leader, and restarts any servers that crash again in the meantime. */
async function nextLeader(
  world: ScriptWorld,
  replicas: Replicas,
  away: readonly NodeId[],
): Promise<NodeId | undefined> {
  const latest = world.now + ELECTED_MS;
  for (;;) {
    const leader = replicas.leader();
    if (leader !== undefined && !away.includes(leader)) return leader;
    if (world.now >= latest) return undefined;
    await world.sleep(POLL_MS);
    for (const node of replicas.servers) if (!away.includes(node) && !world.isUp(node)) world.restart(node);
  }
}
