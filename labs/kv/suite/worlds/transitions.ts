import type { KvClerk, NodeId } from '@lockstep/api';
import { drawEach, drawEventFaults, injectEventFaults } from '@lockstep/test-harness/services';
import type { Drawn, EventFault } from '@lockstep/test-harness/services';
import type { Draw } from '@lockstep/test-harness/suite';
import type { Client, Task } from '../../src/client.ts';
import type { StartedTask, Cluster } from '../../src/cluster.ts';
import { readAll } from '../../src/load.ts';
import { ELECTION_MS } from '../shared/choices.ts';
import { succession } from '../shared/leaders.ts';
import { SEQUENCE_MS } from '../shared/limits.ts';

/*
 * A server falls behind and catches up from a snapshot. Soon afterward it restarts and becomes the leader, so clients
 * see whatever the snapshot left behind, in memory or on disk.
 */

const ROUND = {
  /** The role of the server when it leaves. Only a leader takes waiting requests with it. */
  role: ['leader', 'leader', 'follower'],
  absence: ['cut', 'cut', 'cut', 'paused', 'down'],
  /** The speed of its clock while it's away. With a slow one, a leader takes longer to notice that it's alone. */
  rate: [1, 0.4, 0.4, 0.4],
  /** What clients do for most of the round. Sticking to one kind keeps other kinds from repairing any damage. */
  usual: ['gets', 'gets', 'gets', 'appends', 'appends', 'appends', 'new clerks', 'rejected puts'],
  /** The writes that the server misses. */
  missed: ['appends', 'appends', 'new clerks'],
  /** Whether the log fills again between the server's return and its restart. */
  refills: [false, true, true, true],
  /** For this long after its return, the server hears the others but can't reach them. */
  muteMs: [0, 0, 0, 150],
  restart: ['none', 'server', 'server', 'server', 'all'],
  /** The change of roles during which faults hit single events. */
  struck: ['return', 'election'],
} as const;

type Round = Drawn<typeof ROUND> & { readonly strikes: readonly EventFault[] };
type Work = Round['usual'];

/** A whole run. */
export interface TransitionPlan {
  readonly maxLogBytes: number;
  readonly rounds: readonly Round[];
}

const ROUNDS = 6;
const STRIKES = 2;
const KEYS = 3;
/** Enough operations of any kind to fill the log. */
const OPERATIONS = 12;
/** Long enough for a request to reach a server that has just been cut off. */
const ARRIVAL_MS = 30;
const POLL_MS = 20;
const UNREACHED_VERSION = 1_000_000;

export const ELECTED_AFTER_SNAPSHOT = 'a server installed a snapshot, restarted and became the leader';

/** Draws a run. Faults hit only the receiver of a message, because the sender may be a client. */
export function drawTransitions(draw: Draw): TransitionPlan {
  return {
    maxLogBytes: draw.pick([200, 300]),
    rounds: Array.from({ length: ROUNDS }, () => ({
      ...drawEach(draw, ROUND),
      strikes: drawEventFaults(draw, STRIKES).map((strike): EventFault => ({ ...strike, whom: 'receiver' })),
    })),
  };
}

/** The operations of a run. Each machine keeps one clerk throughout. */
class Workload {
  readonly #cluster: Cluster;
  readonly #clerks = new Map<Client, KvClerk>();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** Runs operations of one kind in sequence, on the second client. */
  async run(work: Work, count = OPERATIONS): Promise<void> {
    const task: Task = async (machine) => {
      for (let i = 0; i < count; i++) await this.#operate(machine, work, i);
    };
    await this.#cluster.run(this.#cluster.client(1), work, task, SEQUENCE_MS);
  }

  /** Starts one operation for each key at once, on the first client. */
  begin(work: Work): Promise<StartedTask> {
    return this.#cluster.begin(this.#cluster.client(0), `${work} at once`, async (machine) => {
      await Promise.all(Array.from({ length: KEYS }, (_, i) => this.#operate(machine, work, i)));
    });
  }

  #operate(machine: Client, work: Work, number: number): Promise<unknown> {
    const clerk = work === 'new clerks' ? machine.makeClerk() : this.#clerk(machine);
    const key = `k${number % KEYS}`;
    if (work === 'gets') return clerk.get(key);
    if (work === 'rejected puts') return clerk.putIf(key, '', UNREACHED_VERSION);
    return clerk.append(key, this.#cluster.token());
  }

  #clerk(machine: Client): KvClerk {
    return this.#clerks.getOrInsertComputed(machine, () => machine.makeClerk());
  }
}

/** Plays the rounds on three servers. */
export async function playTransitions(cluster: Cluster, { rounds }: TransitionPlan): Promise<void> {
  const workload = new Workload(cluster);
  await settle(cluster, await workload.begin('appends'));
  for (const round of rounds) {
    await workload.run(round.usual);
    const leader = await cluster.waitForLeader();
    const server = round.role === 'leader' ? leader : cluster.at(cluster.servers.indexOf(leader) + 1);
    const hasInstalled = await leaveAndReturn(cluster, workload, server, round);
    if (round.refills) await workload.run(round.usual);
    await cluster.sleep(ELECTION_MS / 5);
    const restarted = { none: [], server: [server], all: cluster.servers }[round.restart];
    cluster.crash(...restarted);
    cluster.restart(...restarted);
    const leads = await elect(cluster, workload, server, round);
    if (hasInstalled && restarted.length > 0 && leads) cluster.reached(ELECTED_AFTER_SNAPSHOT);
    await cluster.run(cluster.client(1), 'a look', readAll(KEYS), SEQUENCE_MS);
  }
}

/** Keeps a server away while the others compact their logs. Returns whether it then installed a snapshot. */
async function leaveAndReturn(
  cluster: Cluster,
  workload: Workload,
  server: NodeId,
  round: Round,
): Promise<boolean> {
  const { world, network } = cluster;
  const others = cluster.servers.filter((one) => one !== server);
  const installed = (): number => cluster.below(server)?.installed ?? 0;
  const before = round.absence === 'down' ? 0 : installed();
  world.bendClock(server, { rate: round.rate });
  cluster.cut([server, cluster.client(0)], others);
  cluster.cut([server], [cluster.client(1)]);
  const waiting = await workload.begin(round.usual);
  await cluster.sleep(ARRIVAL_MS);
  if (round.absence === 'paused') world.pause(server);
  if (round.absence === 'down') cluster.crash(server);
  await workload.run(round.missed, KEYS);
  await workload.run(round.usual);
  // The first calls have probably timed out by now.
  const late = await workload.begin(round.usual);
  await cluster.sleep(ARRIVAL_MS);
  for (const other of others) network.unblock(other, server);
  world.resume(server);
  cluster.restart(server);
  await cluster.sleep(round.muteMs);
  for (const other of others) network.unblock(server, other);
  if (round.struck === 'return') await injectEventFaults(world, [server], round.strikes);
  // Until the snapshot arrives, the waiting client can reach only this server.
  await waitBriefly(cluster, () => installed() > before, ELECTION_MS / 2);
  world.bendClock(server, { rate: 1 });
  await settle(cluster, waiting, late);
  return installed() > before;
}

/** Deposes the leader in favor of this server while operations are in flight. Returns whether the server leads. */
async function elect(cluster: Cluster, workload: Workload, server: NodeId, round: Round): Promise<boolean> {
  const { servers, network, world } = cluster;
  const present = await cluster.waitForLeader();
  if (present === server) return true;
  const place = (servers.indexOf(server) - servers.indexOf(present) + servers.length) % servers.length;
  const change = await succession(cluster, place);
  network.disconnect(change.leader);
  const waiting = await workload.begin(round.usual);
  await waitBriefly(cluster, () => cluster.leader(change.others) !== undefined, 3 * ELECTION_MS);
  change.restore();
  if (round.struck === 'election') await injectEventFaults(world, change.others, round.strikes);
  network.connect(change.leader);
  await settle(cluster, waiting);
  return cluster.leader() === server;
}

/** Heals the network. The deadline starts once Raft has a leader, because a slowed timer may still be running. */
async function settle(cluster: Cluster, ...waiting: StartedTask[]): Promise<void> {
  cluster.network.heal();
  await cluster.waitForLeader();
  await cluster.recover(waiting);
}

/** Waits for something that a correct solution doesn't have to do. */
async function waitBriefly(cluster: Cluster, isDone: () => boolean, withinMs: number): Promise<void> {
  const latest = cluster.world.now + withinMs;
  while (!isDone() && cluster.world.now < latest) await cluster.sleep(POLL_MS);
}
