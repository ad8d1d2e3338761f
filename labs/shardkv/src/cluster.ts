import { shardOf, type NodeId, type ShardClerk, type ShardConfiguration } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import { labrpc, type NetworkModel } from '@lockstep/test-harness/faults';
import { crashAtWork, mend, nodeAt, ScriptClerk, StoreCluster } from '@lockstep/test-harness/services';
import type {
  Begun as BegunOn,
  ClerkOptions,
  Milestone,
  ObservedRaft,
  Task as TaskOf,
} from '@lockstep/test-harness/services';
import type { ScriptWorld, PendingWork } from '@lockstep/test-harness/suite';
import { configurationsIn } from './configurations.ts';
import { Server } from './boot.ts';
import type { Driver } from './boot.ts';
import { Client } from './client.ts';
import { misplacedValue, type LargeValues } from './large-values.ts';
import * as N from './numbers.ts';
import type { RecordedAdministrator } from './recorded-administrator.ts';
import { topologyOf } from './settings.ts';
import type { Group, Topology } from './settings.ts';
import type { ShardSettings } from './settings.ts';
import { broken, say } from './words.ts';

/** A piece of work for a client machine. */
export type Task = TaskOf<Client>;

/** A task that has started on a client machine. */
export type StartedTask = BegunOn<Client>;

/**
 * Lets a test's script drive the controller, groups, clients and administrators. The judges check safety; this class
 * doesn't.
 */
export class Cluster extends StoreCluster<Driver, Client> {
  #topology: Topology | undefined;
  #leastWaitMs = 0;
  /** The latest join or leave. */
  #membershipChange: Promise<void> | undefined;
  /** A quiet period lasts until Raft's state is within this many bytes on every server. */
  quietLogLimit: number | undefined;
  /** If set, a quiet period lasts until only the owners of these shards store them. */
  largeValues: LargeValues | undefined;

  constructor(world: ScriptWorld<Driver>) {
    super(world, (driver) => driver instanceof Client);
    const { maxLogBytes = 0 }: ShardSettings = world.settings;
    if (maxLogBytes >= N.SMALLEST_JUDGED_LOG) this.quietLogLimit = N.LOG_FACTOR * maxLogBytes;
  }

  /** The machines by role, derived from their names. */
  get machines(): Topology {
    this.#topology ??= readTopology(this.world);
    return this.#topology;
  }

  get controllers(): readonly NodeId[] {
    return this.machines.controllers;
  }

  get groups(): readonly Group[] {
    return this.machines.groups;
  }

  get clients(): readonly NodeId[] {
    return this.machines.clients;
  }

  /** Returns a group by its number, starting at 1. */
  group(id: number): Group {
    const group = this.groups.find((one) => one.id === id);
    if (group === undefined) throw new RangeError(`there is no group ${id}`);
    return group;
  }

  administrator(position = 0): NodeId {
    return nodeAt(this.machines.administrators, position, 'administrator');
  }

  // Tasks of clients and administrators.

  /** Returns a new clerk on a client machine, by default `c1`. The script calls it like any other clerk. */
  clerk(client: NodeId = this.client(0), { withinMs = N.SETTLE_MS }: ClerkOptions = {}): ShardClerk {
    const clerk = new ScriptClerk<ShardClerk>(this.tasks, client, withinMs);
    const transact: ShardClerk['transact'] = (reads, writes) =>
      clerk.ask('transact', (own) => own.transact(reads, writes));
    return Object.assign(clerk, { transact });
  }

  returnedOf(client: NodeId): number | undefined {
    const driver = this.world.driver(client);
    return driver instanceof Client ? driver.returned : undefined;
  }

  /** Gives every later wait in {@link ended} at least this long. A script calls this if a fault never ends. */
  allowAtLeast(ms: number): void {
    this.#leastWaitMs = ms;
  }

  /** True if a task has ended, or its machine has crashed. */
  isOver(task: StartedTask): boolean {
    return this.tasks.isOver(task);
  }

  ended(
    tasks: readonly StartedTask[],
    why?: string | Sentence,
    withinMs: number = N.SETTLE_MS,
  ): Promise<void> {
    return this.tasks.ended(tasks, Math.max(withinMs, this.#leastWaitMs), why);
  }

  /** Runs one task, with the time limit of an ordinary operation. */
  async run(client: NodeId, what: string, task: Task, withinMs: number = N.SETTLE_MS): Promise<void> {
    const begun = await this.begin(client, what, task);
    await this.ended([begun], say('must be served', {}), withinMs);
  }

  stopAdministrators(): Promise<void> {
    return this.tasks.stop(this.machines.administrators);
  }

  /** Runs a task on an administrator. */
  administer(what: string, task: (administrator: RecordedAdministrator) => Promise<unknown>): Promise<void> {
    return this.run(this.administrator(), what, async (machine) => {
      await task(machine.makeAdministrator());
    });
  }

  /** Adds groups in one change. */
  join(...ids: readonly number[]): Promise<void> {
    const what = `groups ${ids.join(', ')} join`;
    this.#membershipChange = this.administer(what, (one) => one.join(this.serversOf(ids)));
    return this.#membershipChange;
  }

  /** Removes groups in one change. */
  leave(...ids: readonly number[]): Promise<void> {
    this.#membershipChange = this.administer(`groups ${ids.join(', ')} leave`, (one) => one.leave(ids));
    return this.#membershipChange;
  }

  move(shard: number, group: number): Promise<void> {
    return this.administer(`shard ${shard} moves to ${group}`, (one) => one.move(shard, group));
  }

  /**
   * Assigns keys to groups, as in `place({ x: 1 })`, because each controller balances shards in its own way. If a shard
   * has to move, it gets a second for that.
   */
  place(owners: Readonly<Record<string, number>>): Promise<void> {
    return this.runningScenario?.run(() => this.#placeAfterChange(owners)) ?? this.#place(owners);
  }

  /** A shard may move only to a group that has joined. */
  async #placeAfterChange(owners: Readonly<Record<string, number>>): Promise<void> {
    await this.#membershipChange;
    await this.#place(owners);
  }

  async #place(owners: Readonly<Record<string, number>>): Promise<void> {
    const { shards } = await this.configuration();
    const misplaced = Object.entries(owners).filter(([key, group]) => shards[shardOf(key)] !== group);
    for (const [key, group] of misplaced) await this.move(shardOf(key), group);
    if (misplaced.length > 0) await this.sleep(1_000);
  }

  override milestones(moves?: readonly Milestone[]): Milestone[] {
    // A saved test can name the roles of only one group's servers, so it doesn't wait for leaders here.
    return [...(moves === undefined ? this.#leaders() : this.#placement(moves)), ...super.milestones()];
  }

  #leaders(): Milestone[] {
    return [this.controllers, ...this.groups.map(({ servers }) => servers)].flatMap((servers, group) =>
      servers.flatMap((node): Milestone[] => {
        const status = this.below(node)?.status;
        return status?.isLeader === true ? [['elected', node, status.term, group]] : [];
      }),
    );
  }

  /** Returns the call that gives the player's keys to their present groups. */
  #placement(moves: readonly Milestone[]): Milestone[] {
    const keys = moves.flatMap(keysOf);
    const [latest, ...earlier] = configurationsIn(this.servers.map((node) => this.below(node)?.recent)).sort(
      (a, b) => b.number - a.number,
    );
    const count = ({ groups }: ShardConfiguration): number => Object.keys(groups).length;
    const before = earlier.find(({ number }) => number + 1 === latest?.number);
    // Only a join or a leave lets the controller choose.
    if (
      latest === undefined ||
      count(latest) < 2 ||
      (before !== undefined && count(before) === count(latest))
    )
      return [];
    const owners = Object.fromEntries(keys.map((key) => [key, latest.shards[shardOf(key)]]));
    return keys.length === 0 ? [] : [['place', owners]];
  }

  /** Returns the groups' servers in the form that `join` takes. */
  serversOf(ids: readonly number[]): Record<string, readonly NodeId[]> {
    return Object.fromEntries(ids.map((id) => [id, [...this.group(id).servers]]));
  }

  /** Queries the latest configuration. */
  async configuration(): Promise<ShardConfiguration> {
    const found: ShardConfiguration[] = [];
    await this.administer('a look at the configuration', async (one) => found.push(await one.query()));
    const [configuration] = found;
    if (configuration === undefined) throw new Error('the query returned no configuration');
    return configuration;
  }

  // Faults.

  /** Nobody serves a key while the configuration has no group. */
  protected override async endAllFaults(): Promise<void> {
    await super.endAllFaults();
    await Promise.allSettled([this.#membershipChange]);
    const { groups } = await this.configuration();
    if (Object.keys(groups).length === 0 && this.groups.length > 0) await this.join(1);
  }

  /** Crashes a server after `effects` more effects, or after `withinMs` if it's too idle. */
  async crashAtWork(server: NodeId, effects: number, withinMs: number = N.SETTLE_MS): Promise<void> {
    await crashAtWork(this.world, server, effects, withinMs);
  }

  mend(some: readonly NodeId[], others: readonly NodeId[]): void {
    mend(this.network, some, others);
  }

  /** All servers of the controllers and the groups. */
  get servers(): readonly NodeId[] {
    const { controllers, otherControllers, groups } = this.machines;
    return [...controllers, ...otherControllers, ...groups.flatMap(({ servers }) => servers)];
  }

  // Quiet periods.

  /** Picks a minority of each group, and of the controller. */
  override drawMinority(among?: readonly NodeId[]): NodeId[] {
    if (among !== undefined) return super.drawMinority(among);
    return this.#raftGroups.flatMap((servers) => super.drawMinority(servers));
  }

  /** Locks and small shards don't show from outside. A script finds those with a read after the quiet period. */
  protected override undone(present: readonly NodeId[]): PendingWork | undefined {
    const { quietLogLimit, largeValues } = this;
    for (const all of this.#raftGroups) {
      const servers = all.filter((server) => present.includes(server));
      if (2 * servers.length <= all.length) continue;
      if (this.leader(servers) === undefined)
        return { what: say('undone/leader', { servers }), actors: servers };
      const log = quietLogLimit === undefined ? undefined : this.oversizedLog(servers, quietLogLimit);
      if (log !== undefined) return log;
    }
    const operation = this.unansweredOperation(present, (machine) => machine.awaited);
    return operation ?? (largeValues && misplacedValue(this, present, largeValues));
  }

  protected override get recoveryMs(): number {
    return N.BACKLOG_MS;
  }

  /** Only part D demands progress while calls to a server hang. */
  protected override quietNetwork(): NetworkModel {
    return labrpc();
  }

  /** The servers of each controller and each group. */
  get #raftGroups(): (readonly NodeId[])[] {
    const { controllers, otherControllers, groups } = this.machines;
    return [controllers, otherControllers, ...groups.map(({ servers }) => servers)];
  }

  // Leaders.

  below(node: NodeId): ObservedRaft | undefined {
    const driver = this.world.driver(node);
    return driver instanceof Server ? driver.below : undefined;
  }

  /** Returns a text that changes whenever a server's term or role does. */
  roleOf(server: NodeId): string {
    const driver = this.world.driver(server);
    if (!(driver instanceof Server)) return 'down';
    const { term, isLeader } = driver.below.status;
    return `${isLeader ? 'leader' : 'follower'} in term ${term}`;
  }

  /** Waits for a leader among these servers, such as `group(1).servers`. The default is the controller. */
  async waitForLeader(among: readonly NodeId[] = this.controllers): Promise<NodeId> {
    return this.world.until(() => this.leader(among), {
      withinMs: N.LEADER_MS,
      violation: () =>
        broken('leader election/none', { servers: among, limit: N.LEADER_MS / 1000 }, { kind: 'liveness' }),
    });
  }

  // Measurements.

  /** The largest {@link logBytes} of any server in the controller or in a group. */
  get largestLog(): number {
    const nodes = [...this.controllers, ...this.groups.flatMap(({ servers }) => servers)];
    return Math.max(...nodes.map((node) => this.logBytes(node)));
  }

  /** How many snapshots a server has taken since it booted. */
  snapshots(node: NodeId): number {
    return this.below(node)?.taken ?? 0;
  }

  /** The total bytes on the disks of all groups. */
  groupBytes(): number {
    const nodes = this.groups.flatMap(({ servers }) => servers);
    return nodes.reduce((sum, node) => sum + this.world.diskBytes(node), 0);
  }

  /**
   * Checks that Raft's log stays below a multiple of the compaction size on every server, including the controller's.
   */
  boundLogs(maxLogBytes = N.LOG_BYTES): void {
    this.world.bound('bytes of Raft state on disk', this.largestLog, {
      atMost: N.LOG_FACTOR * maxLogBytes,
      of: 'disk',
    });
  }
}

/** Reconstructs the topology from the machines' names. */
function readTopology({ nodes, servers }: ScriptWorld<Driver>): Topology {
  const count = (pattern: RegExp): number => nodes.filter((node) => pattern.test(node)).length;
  const groups = new Set(nodes.flatMap((node) => /^g(\d+)/.exec(node)?.[1] ?? [])).size;
  const settings: ShardSettings = {
    groups,
    groupSize: groups === 0 ? 0 : count(/^g1[a-z]$/),
    clients: count(/^c\d/),
    administrators: count(/^admin/),
    otherControllers: count(/^m\d/),
  };
  return topologyOf(servers, settings);
}

/** Returns the keys of a clerk's call. */
function keysOf([method, first, writes]: Milestone): string[] {
  if (method === 'transact')
    return [...(first as string[]), ...(writes as { key: string }[]).map(({ key }) => key)];
  return ['get', 'put', 'append', 'putIf'].includes(method) ? [first as string] : [];
}
