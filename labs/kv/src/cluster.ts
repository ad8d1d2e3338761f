import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/linearizability';
import type { Draw, NetworkControl, ScriptWorld } from '@lockstep/test-harness/suite';
import { tokenOf } from '@lockstep/test-harness/judges';
import { ClientTasks, cut, RAFT_SCOPE } from '@lockstep/test-harness/services';
import type { Begun as BegunOn, RaftBelow } from '@lockstep/test-harness/services';
import { LEADER_MS, SETTLE_MS } from '../suite/shared/limits.ts';
import { SAVED, Server } from './boot.ts';
import type { Driver } from './boot.ts';
import { Client } from './client.ts';
import type { Task } from './client.ts';
import { broken, say } from './words.ts';

/** A task that has started on a client machine. */
export type Begun = BegunOn<Client>;

/** Lets a test's script drive the servers and clients. The judges check safety; this class doesn't. */
export class Cluster {
  readonly servers: readonly NodeId[];
  readonly clients: readonly NodeId[];
  readonly world: ScriptWorld<Driver>;
  readonly #tasks: ClientTasks<Driver, Client>;

  constructor(world: ScriptWorld<Driver>) {
    this.world = world;
    this.#tasks = new ClientTasks(world, (driver) => driver instanceof Client);
    this.servers = world.servers;
    this.clients = world.nodes.filter((node) => !world.servers.includes(node));
  }

  get draw(): Draw {
    return this.world.draw;
  }

  get network(): NetworkControl {
    return this.world.network;
  }

  /** Returns the server at a position, wrapping around. */
  at(position: number): NodeId {
    const node = this.servers[position % this.servers.length];
    if (node === undefined) throw new RangeError(`there is no server ${position}`);
    return node;
  }

  client(position: number): NodeId {
    const node = this.clients[position % this.clients.length];
    if (node === undefined) throw new RangeError(`there is no client ${position}`);
    return node;
  }

  sleep(ms: number): Promise<void> {
    return this.world.sleep(ms);
  }

  reached(situation: string): void {
    this.world.reached(situation);
  }

  /** Returns a unique token that can't be guessed. */
  token(): string {
    return tokenOf(this.world.nonce());
  }

  // Client tasks.

  /** The number of operations that have returned, over all clients. */
  get answers(): number {
    return this.clients.reduce((sum, client) => sum + (this.returnedOf(client) ?? 0), 0);
  }

  /** How many operations have returned since a client booted, or `undefined` while it's down. */
  returnedOf(client: NodeId): number | undefined {
    const driver = this.world.driver(client);
    return driver instanceof Client ? driver.returned : undefined;
  }

  begin(client: NodeId, what: string, task: Task): Promise<Begun> {
    return this.#tasks.begin(client, what, task);
  }

  hasEnded({ driver, number }: Begun): boolean {
    return driver.hasEnded(number);
  }

  /** Waits for tasks to end. A task also ends when its machine crashes. */
  ended(tasks: readonly Begun[], withinMs: number, why: string | Sentence): Promise<void> {
    return this.#tasks.ended(tasks, withinMs, why);
  }

  /** Runs one task, with the time limit of an ordinary operation. */
  async run(client: NodeId, what: string, task: Task, withinMs: number = SETTLE_MS): Promise<void> {
    const begun = await this.begin(client, what, task);
    await this.ended([begun], withinMs, say('a majority in reach', {}));
  }

  /** Stops the endless tasks of all clients. */
  stop(): Promise<void> {
    return this.#tasks.stop(this.clients);
  }

  // Faults.

  crash(...nodes: readonly NodeId[]): void {
    for (const node of nodes) if (this.world.isUp(node)) this.world.crash(node);
  }

  restart(...nodes: readonly NodeId[]): void {
    for (const node of nodes) if (!this.world.isUp(node)) this.world.restart(node);
  }

  /** Cuts all links between two sets of machines, in both directions. Other links don't change. */
  cut(some: readonly NodeId[], others: readonly NodeId[]): void {
    cut(this.network, some, others);
  }

  /** Partitions the servers into two sides. Clients can reach both. */
  splitServers(isLeft: (server: NodeId, place: number) => boolean): void {
    this.network.heal();
    const left = this.servers.filter(isLeft);
    this.cut(
      left,
      this.servers.filter((server) => !left.includes(server)),
    );
  }

  // Leaders.

  /** Returns the server that claims to be leader with the highest term. */
  leader(among: readonly NodeId[] = this.servers): NodeId | undefined {
    let best: { node: NodeId; term: number } | undefined;
    for (const node of among) {
      const driver = this.world.driver(node);
      if (!(driver instanceof Server) || !driver.below.status.isLeader) continue;
      const { term } = driver.below.status;
      if (best === undefined || term > best.term) best = { node, term };
    }
    return best?.node;
  }

  /** Waits for a leader. */
  async waitForLeader(among: readonly NodeId[] = this.servers): Promise<NodeId> {
    return this.world.until(() => this.leader(among), {
      withinMs: LEADER_MS,
      violation: () =>
        broken('leader election/none', { servers: among, limit: LEADER_MS / 1000 }, { kind: 'liveness' }),
    });
  }

  // Measurements.

  /** The bytes that Raft has on a server's disk, excluding the snapshot. */
  logBytes(node: NodeId): number {
    return this.world.diskBytes(node, RAFT_SCOPE) - this.snapshotBytes(node);
  }

  /** The size of the latest snapshot that the service passed to Raft or got from it. */
  snapshotBytes(node: NodeId): number {
    return this.below(node)?.snapshotBytes ?? 0;
  }

  /** The size of the largest snapshot on any server. */
  get largestSnapshot(): number {
    return Math.max(...this.servers.map((server) => this.snapshotBytes(server)));
  }

  /** Returns a server's Raft, or `undefined` while the server is down or booting. */
  below(node: NodeId): RaftBelow | undefined {
    const driver = this.world.driver(node);
    return driver instanceof Server ? driver.below : undefined;
  }

  /** The bytes that a server without Raft saves for a planned restart. */
  savedBytes(node: NodeId): number {
    return this.world.diskBytes(node, SAVED);
  }

  /**
   * Saves the state of a server without Raft, and restarts it. The server is disconnected first, because anything it
   * executed after saving would be lost.
   */
  async plannedRestart(node: NodeId): Promise<void> {
    this.network.disconnect(node);
    await this.world.invoke(node, 'save', (driver) => {
      if (driver instanceof Server) driver.save();
    });
    await this.world.until(
      () => {
        const driver = this.world.driver(node);
        return driver instanceof Server && driver.isSaved;
      },
      {
        withinMs: SETTLE_MS,
        everyMs: 1,
        violation: () => broken('progress/not saved', { server: node }, { kind: 'liveness' }),
      },
    );
    this.crash(node);
    this.restart(node);
    this.network.connect(node);
  }
}
