import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import { RAFT_SCOPE, type ObservedRaft } from '../boot/raft-below.ts';
import type { ClientMachine, Task } from '../clients/client-machine.ts';
import { ClientTasks, type Begun } from '../clients/client-tasks.ts';
import { tokenOf } from '../judges/exactly-once.ts';
import { cut } from '../nemesis/cuts.ts';
import type { Call } from '../picture/parts.ts';
import type { PendingWork } from '../suite/quiet.ts';
import type { ScriptWorld } from '../suite/types.ts';
import { broken, say } from '../suite/words.ts';
import { CommittedWrites } from './committed-writes.ts';
import { PATIENCE_MS, type Scenario } from './scenario.ts';
import { nodeAt, ServerCluster } from './server-cluster.ts';

/** A cluster of servers that run on Raft, and the client machines that use them. */
export abstract class StoreCluster<
  Driver,
  Client extends ClientMachine & Driver,
> extends ServerCluster<Driver> {
  abstract readonly clients: readonly NodeId[];
  protected readonly tasks: ClientTasks<Driver, Client>;
  readonly #isClient: (driver: Driver) => driver is Client;
  readonly #committed = new CommittedWrites();

  constructor(world: ScriptWorld<Driver>, isClient: (driver: Driver) => driver is Client) {
    super(world);
    this.tasks = new ClientTasks(world, isClient);
    this.#isClient = isClient;
  }

  /** Returns a server's Raft, or `undefined` while the server is down or booting. */
  abstract below(node: NodeId): ObservedRaft | undefined;

  /** How many operations have returned since a client booted, or `undefined` while it's down. */
  abstract returnedOf(client: NodeId): number | undefined;

  /** Returns the client at a position, wrapping around. */
  client(position: number): NodeId {
    return nodeAt(this.clients, position, 'client');
  }

  /** Returns a unique token that can't be guessed, padded to `length`. */
  token(length = 0): string {
    return tokenOf(this.world.nonce().padEnd(length, '.'));
  }

  /** The number of operations that have returned, over all clients. */
  get answers(): number {
    return this.clients.reduce((sum, client) => sum + (this.returnedOf(client) ?? 0), 0);
  }

  begin(client: NodeId, what: string, task: Task<Client>): Promise<Begun<Client>> {
    return this.tasks.begin(client, what, task);
  }

  hasEnded({ driver, number }: Begun<Client>): boolean {
    return driver.hasEnded(number);
  }

  /** Sets how often a wait checks whether its tasks have ended. */
  pollEvery(ms: number): void {
    this.tasks.pollMs = ms;
  }

  /** Stops the endless tasks of all clients. */
  stop(): Promise<void> {
    return this.tasks.stop(this.clients);
  }

  override beginScenario(): Scenario {
    this.tasks.scenario = super.beginScenario();
    return this.tasks.scenario;
  }

  /** Refuses a client's calls until it asks this server, which must still claim to be leader. */
  async steer(client: NodeId, server: NodeId): Promise<void> {
    const scenario = this.runningScenario;
    const endMs = scenario === undefined ? Infinity : this.world.now + PATIENCE_MS;
    while (this.leader([server]) !== undefined && this.world.now < endMs) {
      const message = await (scenario ?? this).hold({ from: client });
      if (message === undefined) return;
      if (message.to !== server) message.drop(1);
      else if (this.leader([server]) !== undefined) return message.deliver();
    }
    if (scenario !== undefined) return;
    this.world.fail(broken('not reached/stepped down', { server, client }, { kind: 'liveness' }));
  }

  /** Cuts all links between two sets of machines, in both directions. Other links don't change. */
  cut(some: readonly NodeId[], others: readonly NodeId[]): void {
    cut(this.network, some, others);
  }

  /** Returns the server in `among` that claims to be leader with the highest term. */
  leader(among: readonly NodeId[] = this.servers): NodeId | undefined {
    let best: { node: NodeId; term: number } | undefined;
    for (const node of among) {
      const status = this.below(node)?.status;
      if (status?.isLeader === true && (best === undefined || status.term > best.term))
        best = { node, term: status.term };
    }
    return best?.node;
  }

  override milestones(): Call[] {
    const { observed } = this.world;
    // The playground has no record, but it looks often enough to see each command.
    if (observed === undefined)
      this.#committed.addCommand(this.servers.map((node) => this.below(node)?.recent));
    else this.#committed.catchUp(observed);
    return this.#committed.values.map((value) => ['committed', value]);
  }

  /** The size of the latest snapshot that the service passed to Raft or got from it. */
  snapshotBytes(node: NodeId): number {
    return this.below(node)?.snapshotBytes ?? 0;
  }

  /** The bytes that Raft has on a server's disk, excluding the snapshot. */
  logBytes(node: NodeId): number {
    return this.world.diskBytes(node, RAFT_SCOPE) - this.snapshotBytes(node);
  }

  // What a store owes in a quiet period. Each lab combines these in its `undone`.

  /**
   * An operation that began before a quiet period must return in it. The clerk's retries are part of the system.
   *
   * @param awaitedBy describes an operation that a client machine still waits for; see `Recorder.awaited`.
   */
  protected unansweredOperation(
    present: readonly NodeId[],
    awaitedBy: (machine: Client) => string | Sentence | undefined,
  ): PendingWork | undefined {
    for (const client of this.world.nodes) {
      const driver = this.world.driver(client);
      if (driver === undefined || !this.#isClient(driver) || !this.network.isConnected(client)) continue;
      const operation = awaitedBy(driver);
      if (operation === undefined) continue;
      // A server without Raft has no status, and answers by itself.
      const answering = present.filter((node) => present.length === 1 || this.below(node)?.status.isLeader);
      return {
        what: say('undone/operation', { client, operation }),
        actors: [client, ...answering],
        lead: { waiting: [client] },
      };
    }
    return undefined;
  }

  /**
   * Each server must compact its log, but it can discard only what it has applied. A leader that has submitted nothing
   * in its term can't commit older entries (Raft §5.4.2), or replace a follower's stale ones. Then any log may
   * stay long.
   *
   * @param group the servers of one Raft group that take part in the quiet period.
   * @param limit the most that {@link logBytes} may be.
   */
  protected oversizedLog(group: readonly NodeId[], limit: number): PendingWork | undefined {
    const leader = this.leader(group);
    const raft = leader === undefined ? undefined : this.below(leader);
    if (raft !== undefined && raft.startedTerm !== raft.status.term) return undefined;
    const server = group.find((node) => this.logBytes(node) > limit);
    if (server === undefined) return undefined;
    return { what: say('undone/log', { server, bytes: this.logBytes(server), limit }), actors: [server] };
  }
}
