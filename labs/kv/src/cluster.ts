import type { KvClerk, NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import { labrpc } from '@lockstep/test-harness/faults';
import type { NetworkModel } from '@lockstep/test-harness/faults';
import type { ScriptWorld, PendingWork } from '@lockstep/test-harness/suite';
import { invokeWhenBooted, ScriptClerk, StoreCluster } from '@lockstep/test-harness/services';
import type {
  Begun as BegunOn,
  ClerkOptions,
  Milestone,
  QuietOptions,
  ObservedRaft,
} from '@lockstep/test-harness/services';
import { LEADER_MS, LOG_BASE_BYTES, LOG_FACTOR, SETTLE_MS } from '../suite/shared/limits.ts';
import { SAVED, Server } from './boot.ts';
import type { Driver } from './boot.ts';
import { Client } from './client.ts';
import type { Task } from './client.ts';
import type { KvSettings } from './settings.ts';
import { stuckLock } from './stuck-locks.ts';
import { broken, say } from './words.ts';

/** A task that has started on a client machine. */
export type StartedTask = BegunOn<Client>;

/** Lets a test's script drive the servers and clients. The judges check safety; this class doesn't. */
export class Cluster extends StoreCluster<Driver, Client> {
  readonly servers: readonly NodeId[];
  readonly clients: readonly NodeId[];
  /** Each boot of a client that has run a task. A lock outlives the boot that holds it. */
  readonly #boots = new Map<Client, NodeId>();

  constructor(world: ScriptWorld<Driver>) {
    super(world, (driver) => driver instanceof Client);
    this.servers = world.servers;
    this.clients = world.nodes.filter((node) => !world.servers.includes(node));
  }

  // Client tasks.

  /** Returns a new clerk on a client machine, by default `c1`. The script calls it like any other clerk. */
  clerk(client: NodeId = this.client(0), { withinMs = SETTLE_MS }: ClerkOptions = {}): KvClerk {
    return new ScriptClerk(this.tasks, client, withinMs);
  }

  returnedOf(client: NodeId): number | undefined {
    const driver = this.world.driver(client);
    return driver instanceof Client ? driver.returned : undefined;
  }

  override begin(client: NodeId, what: string, task: Task): Promise<StartedTask> {
    return super.begin(client, what, (machine) => {
      this.#boots.set(machine, client);
      return task(machine);
    });
  }

  /** Waits for tasks to end. A task also ends when its machine crashes. */
  ended(tasks: readonly StartedTask[], withinMs: number = SETTLE_MS, why?: string | Sentence): Promise<void> {
    return this.tasks.ended(tasks, withinMs, why);
  }

  /** Runs one task, with the time limit of an ordinary operation. */
  async run(client: NodeId, what: string, task: Task, withinMs: number = SETTLE_MS): Promise<void> {
    const started = await this.begin(client, what, task);
    const why = say(this.servers.length > 1 ? 'a majority in reach' : 'the server in reach', {});
    await this.ended([started], withinMs, why);
  }

  // Quiet periods.

  /**
   * Has a quiet period in which these tasks must also end. Any absent servers then return, for a second one.
   *
   * @param tasks tasks that are down to their last operations.
   */
  async recover(tasks: readonly StartedTask[], options: QuietOptions = {}): Promise<void> {
    await this.keepQuiet(options, (present) => {
      const client = tasks.find((task) => !this.tasks.isOver(task))?.client;
      const left = this.undone(present);
      if (left !== undefined || client === undefined) return left;
      return { what: say('undone/task', { client }), actors: [client] };
    });
    if (options.without !== undefined && options.without.length > 0) await this.quiet();
  }

  /** In half of the seeds, picks a minority that stays away in a quiet period. It leaves out `needed`. */
  drawAbsent(needed?: NodeId): NodeId[] {
    return this.draw.chance(0.5) ? this.drawMinority().filter((server) => server !== needed) : [];
  }

  protected override readonly needsMajority = true;

  protected override undone(present: readonly NodeId[]): PendingWork | undefined {
    const handles = [...this.#boots].flatMap(([machine, client]) => {
      const hasCrashed = this.world.driver(client) !== machine;
      return machine.lockers.map((locker) => ({ locker, client, hasCrashed }));
    });
    return (
      this.unansweredOperation(present, (machine) => machine.awaited) ??
      stuckLock(handles) ??
      this.#uncompactedLog(present)
    );
  }

  #uncompactedLog(present: readonly NodeId[]): PendingWork | undefined {
    const { maxLogBytes, isAlone, reads = 'log' }: KvSettings = this.world.settings;
    if (maxLogBytes === undefined || isAlone === true) return undefined;
    // Part D doesn't depend on part C, so its tests accept a store that takes no snapshots.
    if (reads !== 'log' && this.largestSnapshot === 0) return undefined;
    const left = this.oversizedLog(present, LOG_FACTOR * maxLogBytes + LOG_BASE_BYTES);
    const [server] = left?.actors ?? [];
    if (left === undefined || server === undefined) return undefined;
    const taken = this.below(server)?.taken ?? 0;
    return {
      ...left,
      what: say(taken === 0 ? 'undone/no snapshot' : 'undone/snapshot', { log: left.what, server }),
    };
  }

  protected override get recoveryMs(): number {
    return SETTLE_MS;
  }

  /** A clerk may try every absent server before it finds the leader, so those calls have to fail quickly. */
  protected override quietNetwork(): NetworkModel {
    return labrpc();
  }

  // Faults.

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

  /** Waits for a leader. */
  async waitForLeader(among: readonly NodeId[] = this.servers): Promise<NodeId> {
    return this.world.until(() => this.leader(among), {
      withinMs: LEADER_MS,
      violation: () =>
        broken('leader election/none', { servers: among, limit: LEADER_MS / 1000 }, { kind: 'liveness' }),
    });
  }

  override milestones(): Milestone[] {
    const leaders = this.servers.filter((node) => this.below(node)?.status.isLeader === true);
    return [
      ...leaders.map((node) => ['elected', node, this.below(node)?.status.term] as const),
      ...super.milestones(),
    ];
  }

  // Measurements.

  /** The size of the largest snapshot on any server. */
  get largestSnapshot(): number {
    return Math.max(...this.servers.map((server) => this.snapshotBytes(server)));
  }

  below(node: NodeId): ObservedRaft | undefined {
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
    await invokeWhenBooted(this.world, node, 'save', (driver) => {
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
