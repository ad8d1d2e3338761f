import { OutcomeUnknown } from '@lockstep/api';
import type { KvClerk, NodeId } from '@lockstep/api';
import { compose, labrpc, repetition, slowDirection } from '@lockstep/test-harness/faults';
import type { Client, Task } from '../../src/client.ts';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../shared/choices.ts';
import { checkCosts, MEASURED_BYTES } from './costs.ts';
import type { DrawnClients } from './drawn-clients.ts';
import { ignoreUnknownOutcome } from '../../src/load.ts';
import type { KvSettings } from '../../src/settings.ts';
import { SEQUENCE_MS } from '../shared/limits.ts';
import { boundLog } from '../shared/storm.ts';
import { say } from '../../src/words.ts';

/*
 * Checks what the contract promises while nothing fails: the cost of operations, the size of the servers' state, and
 * which clerks they remember.
 */

/** The delay of each message's duplicate, and the pause between one client's write and the next one's. */
const AGAIN_MS = 3;
const APART_MS = 8;
/** Enough commands to exceed the log's size limit. */
const PUTS = 40;

/** With the maximum clock drift, replies that take this long arrive after the leader's lease has expired. */
const LATE_MS = 150;

/**
 * Tracks the clerks that the servers must remember. In each round the least recent clerk writes, and then a new one.
 */
class Recent {
  readonly #clients: DrawnClients;
  readonly #count: number;
  /** The clerks that must be remembered, least recent writer first. */
  readonly #clerks: KvClerk[] = [];
  /** The first clerk that may be forgotten. */
  #gone: KvClerk | undefined;

  /** @param count how many clerks the servers must remember. */
  constructor(clients: DrawnClients, count: number) {
    this.#clients = clients;
    this.#count = count;
  }

  /** Repeats `count` times: the least recently used clerk writes, and then a new clerk writes. */
  readonly write: Task = async (machine) => {
    for (let i = 0; i < this.#count; i++) {
      const oldest = this.#clerks.shift();
      if (oldest !== undefined) await this.#append(machine, oldest);
      await this.#append(machine, this.#clients.make(machine));
    }
  };

  /** Makes the most recent clerk write enough to trigger new snapshots. */
  readonly fill: Task = async () => {
    const clerk = this.#clerks.at(-1);
    if (clerk === undefined) return;
    await Promise.all(Array.from({ length: PUTS }, (_, i) => clerk.put('filled', `${i}`)));
  };

  /** Once a clerk learns that the servers have forgotten it, it counts as a new clerk. */
  readonly comeBack: Task = async (machine) => {
    const clerk = this.#gone ?? this.#clients.make(machine);
    await ignoreUnknownOutcome(() => this.#clients.append(clerk));
    await this.#append(machine, clerk);
  };

  async #append(machine: Client, clerk: KvClerk): Promise<void> {
    try {
      await this.#clients.append(clerk);
      this.#clerks.push(clerk);
      if (this.#clerks.length > this.#count) this.#forget();
      await machine.sleep(APART_MS);
    } catch (error) {
      if (!(error instanceof OutcomeUnknown)) throw error;
      machine.misused(say('not remembered', { count: this.#count }));
    }
  }

  #forget(): void {
    const forgotten = this.#clerks.shift();
    this.#gone ??= forgotten;
  }
}

/** Checks the contract's promises on a repaired cluster, under different leaders and after a power failure. */
export async function checkRepaired(cluster: Cluster, clients: DrawnClients): Promise<void> {
  const { maxClerks = 2, ...settings }: KvSettings = cluster.world.settings;
  const one = cluster.client(0);
  await cluster.run(one, 'a look', clients.readKeys);
  // Wait for the last duplicate to arrive.
  await cluster.sleep(3 * ELECTION_MS);
  await checkCosts(cluster, settings);
  boundState(cluster, clients);
  if (settings.reads === 'lease') await readWithoutLease(cluster, clients);
  const recent = new Recent(clients, maxClerks);
  // Each new clerk may wait for a server that is down, so one operation's time limit isn't enough.
  const writeInTurn = (): Promise<void> =>
    cluster.run(one, 'clients that write in turn', recent.write, SEQUENCE_MS);
  cluster.network.use(compose(labrpc(), repetition(AGAIN_MS)));
  await writeInTurn();
  cluster.network.use(labrpc());
  let last: NodeId | undefined;
  for (const fault of ['pause', 'crash'] as const) {
    const leader = await succeed(cluster, fault, last, settings.clockDriftBound);
    await writeInTurn();
    // The paused server catches up from a snapshot, and then becomes the leader.
    if (settings.maxLogBytes !== undefined && last === undefined)
      await cluster.run(one, 'enough for a snapshot', recent.fill);
    await cluster.run(one, 'a look at what the next leader has', clients.readKeys);
    cluster.world.resume(leader);
    cluster.restart(leader);
    last = leader;
  }
  cluster.crash(...cluster.servers);
  cluster.restart(...cluster.servers);
  await writeInTurn();
  await cluster.run(one, 'a client that was away', recent.comeBack);
  await cluster.run(one, 'a look after a power failure', clients.readKeys);
  boundState(cluster, clients);
}

/** Without a valid lease, reads must contact the other servers. */
async function readWithoutLease(cluster: Cluster, clients: DrawnClients): Promise<void> {
  const leader = await cluster.waitForLeader();
  const late = cluster.servers.map((server) => slowDirection(server, leader, LATE_MS));
  cluster.network.use(compose(labrpc(), ...late));
  await cluster.run(cluster.client(0), 'a look while answers are late', clients.readKeys);
  cluster.network.use(labrpc());
}

/**
 * Forces a new leader, usually `favourite`, whose clock runs fast. Returns the old leader, which is left unavailable.
 */
async function succeed(
  cluster: Cluster,
  fault: 'pause' | 'crash',
  favourite: NodeId | undefined,
  drift = 0.4,
): Promise<NodeId> {
  const { world, servers } = cluster;
  const leader = await cluster.waitForLeader();
  for (const server of servers)
    world.bendClock(server, { rate: server === favourite ? 1 + drift : 1 - drift });
  await cluster.sleep(ELECTION_MS / 5);
  if (fault === 'pause') world.pause(leader);
  else cluster.crash(leader);
  await cluster.waitForLeader(servers.filter((server) => server !== leader));
  for (const server of servers) world.bendClock(server, { rate: 1 });
  return leader;
}

/**
 * Checks the size of Raft's log and snapshot. Tests of other read modes also accept stores that take no snapshots
 * yet.
 */
function boundState(cluster: Cluster, clients: DrawnClients): void {
  const { maxLogBytes, reads = 'log' }: KvSettings = cluster.world.settings;
  if (maxLogBytes === undefined || reads !== 'log') return;
  boundLog(cluster);
  const atMost = clients.stateBytes + MEASURED_BYTES;
  cluster.world.bound('bytes in the snapshot', cluster.largestSnapshot, { atMost, of: 'disk' });
}
