import type { NodeId, StartResult } from '@lockstep/api';
import { sizeOf } from '@lockstep/api';
import type { Sentence, Value } from '@lockstep/sentences';
import { ServerCluster, type Milestone } from '@lockstep/test-harness/services';
import { Interrupted, noteHeadroom } from '@lockstep/test-harness/suite';
import type { ScriptWorld, PendingWork, Violation } from '@lockstep/test-harness/suite';
import { RAFT_SCOPE } from './boot.ts';
import { asCommand, makeCommand, operationOf, show } from './commands.ts';
import type { Command } from './commands.ts';
import type { Driver } from './driver.ts';
import type { ServerProgress } from './lag.ts';
import * as N from './numbers.ts';
import { describeNextTerm, describeServers, leadToNextTerm } from './report.ts';
import type { ServerChange, ServerReport } from './report.ts';
import type { RaftObservation } from './seen.ts';
import { commandRejected, notApplied, timedOut } from './timeouts.ts';
import { findUndone } from './undone.ts';
import { broken, say } from './words.ts';

/** How many leaders `startAtLeader` tries. */
const START_ATTEMPTS = 5;

/** A command that a server has accepted, with the index and term that it returned. */
export interface Start extends StartResult {
  readonly node: NodeId;
  readonly command: Command;
}

/**
 * Lets a test's script drive the servers, with the course's helpers and time limits. A helper that times out ends the
 * run with a liveness violation. The judges check safety; this class doesn't.
 */
export class Cluster extends ServerCluster<Driver> {
  readonly servers: readonly NodeId[];
  /** How often the script has called `readIndex` on a leader. The cost limits allow for these calls. */
  leaderReads = 0;
  /** The size of the latest snapshot on each server that has crashed. */
  readonly #snapshotBytes = new Map<NodeId, number>();
  /** For each server's latest scripted crash: the boot number, and the last index applied before the crash. */
  readonly #crashes = new Map<NodeId, { readonly boot: number; readonly applied: number }>();
  readonly #reconnectedMs = new Map<NodeId, number>();

  constructor(world: ScriptWorld<Driver>) {
    super(world);
    // The world's array is frozen, which makes `filter` slow.
    this.servers = [...world.servers];
  }

  get size(): number {
    return this.servers.length;
  }

  /** Returns the server `steps` places after `node`, wrapping around. */
  after(node: NodeId, steps: number): NodeId {
    return this.at(this.servers.indexOf(node) + steps);
  }

  /** The servers that are up and connected. */
  get connected(): NodeId[] {
    return this.servers.filter((node) => this.isConnected(node));
  }

  isConnected(node: NodeId): boolean {
    return this.world.isUp(node) && this.network.isConnected(node);
  }

  /** Runs threads of the script concurrently, and waits for all of them. */
  async together(bodies: readonly (() => Promise<void>)[]): Promise<void> {
    await Promise.all(bodies.map((body) => this.world.spawn(body)));
  }

  // Faults.

  disconnect(...nodes: NodeId[]): void {
    for (const node of nodes) this.network.disconnect(node);
  }

  connect(...nodes: NodeId[]): void {
    for (const node of nodes) {
      if (!this.network.isConnected(node)) this.#reconnectedMs.set(node, this.world.now);
      this.network.connect(node);
    }
  }

  /** Crashes servers at the same instant. */
  override crash(...nodes: readonly NodeId[]): void {
    for (const node of nodes) {
      this.#snapshotBytes.set(node, this.#snapshotBytesOf(node));
      const service = this.world.driver(node)?.service;
      if (service !== undefined)
        this.#crashes.set(node, { boot: service.boot.number, applied: service.lastApplied });
      super.crash(node);
    }
  }

  /** Restarts servers that are down, and reconnects them. */
  override restart(...nodes: readonly NodeId[]): void {
    for (const node of nodes) {
      super.restart(node);
      this.connect(node);
    }
  }

  // Leaders and terms.

  /** Returns the latest term that a server has reported in this boot, or 0. */
  termOf(node: NodeId): number {
    return this.world.driver(node)?.status.term ?? 0;
  }

  /** Returns the connected servers that claim to be leader, highest term first. */
  claimants(): NodeId[] {
    const leading = this.connected.filter((node) => this.world.driver(node)?.status.isLeader === true);
    return leading.sort((a, b) => this.termOf(b) - this.termOf(a));
  }

  override milestones(): Milestone[] {
    // A server forgets its commands in a crash, but they stay committed.
    const observed = this.world.observed as readonly RaftObservation[] | undefined;
    const commands =
      observed?.flatMap((seen) => (seen.kind === 'applied' ? seen.command : [])) ??
      this.servers.flatMap((node) => this.world.driver(node)?.service.commands ?? []);
    return [
      ...this.claimants().map((node) => ['elected', node, this.termOf(node)] as const),
      ...[...new Set(commands)].map((command) => ['committed', operationOf(command)] as const),
    ];
  }

  /** Explains which server ended a term although nothing had failed. */
  whyTermEnded(term: number): Value {
    return describeNextTerm(this.#changesAfter(term));
  }

  /** Returns the event at which a server ended a term, for a violation to refer to. */
  leadToEndOf(term: number): Pick<Violation, 'lead'> {
    return leadToNextTerm(this.#changesAfter(term));
  }

  /**
   * Fails if any server is in a later term.
   *
   * @param why the reason why the term should have lasted.
   */
  checkTermLasts(term: number, why: Sentence = say('nothing failed', {})): void {
    if (this.servers.every((node) => this.termOf(node) <= term)) return;
    const values = { term, why, culprit: this.whyTermEnded(term) };
    this.world.fail(
      broken('leader stability/ended', values, { kind: 'liveness', ...this.leadToEndOf(term) }),
    );
  }

  #changesAfter(term: number): ServerChange[] {
    return this.servers.flatMap((node) => {
      const change = this.world.driver(node)?.leftTerm(term);
      return change === undefined ? [] : [{ node, ...change }];
    });
  }

  /** Waits up to about five seconds for a connected leader, and returns the one with the highest term. */
  async checkOneLeader(): Promise<NodeId> {
    const from = this.world.now;
    for (let round = 0; round < N.LEADER_ROUNDS; round++) {
      await this.sleep(this.draw.integer(N.LEADER_ROUND_MIN_MS, N.LEADER_ROUND_MAX_MS));
      noteHeadroom('checks for a leader', round + 1, N.LEADER_ROUNDS);
      const [leader] = this.claimants();
      if (leader !== undefined) return leader;
    }
    const { size, connected } = this;
    const count = connected.length;
    const awaited =
      count === 1 ? say('a leader among one', { size }) : say('a leader among', { count, size });
    return this.notLive('leader election', awaited, from);
  }

  /** Waits up to about five seconds, and returns as soon as a connected server claims to be leader. */
  waitForLeader(): Promise<NodeId> {
    const from = this.world.now;
    const withinMs = N.LEADER_ROUNDS * N.LEADER_ROUND_MAX_MS;
    return this.world.until(() => this.claimants()[0], {
      withinMs,
      everyMs: 1,
      violation: () => this.liveness('leader election', 'a leader', from),
    });
  }

  /** Waits up to one election time for all connected servers to be in the same term, and returns that term. */
  checkTerms(): Promise<number> {
    const from = this.world.now;
    return this.world.until(
      () => {
        const terms = new Set(this.connected.map((node) => this.termOf(node)));
        const [term] = terms;
        return terms.size === 1 ? term : undefined;
      },
      {
        withinMs: N.ELECTION_MS,
        violation: () =>
          this.liveness('agreement on the term', 'all connected servers to be in one term', from),
      },
    );
  }

  /** Fails if a leader hasn't called `onLeader`. */
  checkOnLeaderCalled(leader: NodeId): void {
    const driver = this.world.driver(leader);
    if (driver === undefined || !driver.status.isLeader || driver.service.ledTerm === driver.status.term)
      return;
    this.world.fail(broken('contract/no onLeader', { node: leader, term: driver.status.term }));
  }

  /** Fails if a connected server claims to be leader. Call it when no majority is connected. */
  checkNoLeader(): void {
    const [leader] = this.claimants();
    if (leader === undefined) return;
    const servers = { size: this.size, count: this.connected.length, servers: this.reports() };
    const values = { node: leader, term: this.termOf(leader), ...servers };
    this.world.fail(broken('election needs a majority/claims', values));
  }

  // Agreement.

  /** Fails unless a command got one of these indexes. A leader must append right after its last entry. */
  checkNextIndex({ node, command, index }: Start, ...expected: readonly number[]): void {
    if (expected.includes(index)) return;
    this.world.fail(broken('log indexes/elsewhere', { node, command: show(command), index, expected }));
  }

  /**
   * Calls `start` on one server with a new command. Returns `undefined` if the server is down or isn't the leader.
   */
  start(node: NodeId, operation: string): Promise<Start | undefined> {
    return this.#propose(node, makeCommand(operation, this.world.nonce()));
  }

  /** Calls `start` on one server with an arbitrary value. Use each value only once per run. */
  startPlain(node: NodeId, value: unknown): Promise<Start | undefined> {
    return this.#propose(node, asCommand(value), value);
  }

  async #propose(node: NodeId, command: Command, value: unknown = command): Promise<Start | undefined> {
    try {
      const name = `start(${show(command)})`;
      const result = await this.world.invoke(node, name, (driver) => driver.propose(command, value));
      return result === undefined ? undefined : { index: result.index, term: result.term, node, command };
    } catch (error) {
      if (error instanceof Interrupted) return undefined;
      throw error;
    }
  }

  /**
   * Calls `start` on every running server in turn, and returns the last acceptance. Connected servers take priority,
   * because a leader that is cut off may still believe that it leads.
   */
  async startEverywhere(operation: string): Promise<Start | undefined> {
    // Append the server's name to a single nonce, so that each call gets a unique command.
    const nonce = this.world.nonce();
    let connected: Start | undefined;
    let cutOff: Start | undefined;
    for (const node of this.servers) {
      if (!this.world.isUp(node)) continue;
      const accepted = await this.#propose(node, makeCommand(operation, `${nonce}.${node}`));
      if (accepted === undefined) continue;
      if (this.isConnected(node)) connected = accepted;
      else cutOff = accepted;
    }
    return connected ?? cutOff;
  }

  /** Waits for a leader and submits a command to it. Retries a few times if an election interferes. */
  async startAtLeader(operation: string): Promise<Start> {
    for (let attempt = 1; ; attempt++) {
      const leader = await this.checkOneLeader();
      const accepted = await this.start(leader, operation);
      if (accepted !== undefined) return accepted;
      if (attempt === START_ATTEMPTS)
        return this.world.fail(commandRejected(this, leader, say('rejected often', { count: attempt })));
    }
  }

  /** Returns the servers that have applied `index` in their current boot. */
  appliedBy(index: number): NodeId[] {
    return this.servers.filter((node) => this.world.driver(node)?.appliedAt(index) !== undefined);
  }

  /** Waits, with a time limit, until one server has applied `index`. */
  untilApplied(
    node: NodeId,
    index: number,
    options: { readonly withinMs: number; readonly everyMs?: number } = { withinMs: N.AGREE_MS },
  ): Promise<boolean> {
    const from = this.world.now;
    return this.world.until(() => this.world.driver(node)?.appliedAt(index) !== undefined, {
      ...options,
      violation: () => notApplied(this, { index, needed: [node] }, from),
    });
  }

  /** Fails if any server has applied `index`. Call it when no majority can have stored the entry. */
  checkNotCommitted(index: number): void {
    const [node] = this.appliedBy(index);
    if (node === undefined) return;
    this.world.fail(broken('commitment needs a majority/applied', { node, index, servers: this.reports() }));
  }

  /**
   * Submits commands until `expected` servers have applied one of them, and returns its index. By default, all
   * connected servers must, within ten seconds. With `retry: false`, the first accepted command must succeed
   * within two seconds.
   */
  async agree(
    operation: string,
    expected: number = this.connected.length,
    { retry = true, withinMs = N.AGREE_MS }: { readonly retry?: boolean; readonly withinMs?: number } = {},
  ): Promise<number> {
    const from = this.world.now;
    let next = 0;
    let index: number | undefined;
    while (this.world.now - from < withinMs) {
      noteHeadroom('ms to agree', this.world.now - from, withinMs);
      let accepted: Start | undefined;
      for (let tries = 0; tries < this.size && accepted === undefined; tries++) {
        const node = this.at(next++);
        if (this.isConnected(node)) accepted = await this.start(node, operation);
      }
      index = accepted?.index ?? index;
      if (accepted === undefined) await this.sleep(N.NO_LEADER_PAUSE_MS);
      else if (await this.#isAppliedInTime(accepted, expected)) return accepted.index;
      else if (!retry) break;
    }
    return this.#failToApply(expected, show(operation), index, from);
  }

  async #isAppliedInTime({ index, command }: Start, expected: number): Promise<boolean> {
    const from = this.world.now;
    while (this.world.now - from < N.ATTEMPT_MS) {
      const applied = this.appliedBy(index);
      const isOurs = applied.every((node) => this.world.driver(node)?.appliedAt(index) === command);
      if (!isOurs) return false;
      if (applied.length >= expected) return true;
      await this.sleep(N.POLL_MS);
    }
    return false;
  }

  /**
   * Waits up to about twenty seconds until `expected` servers have applied `index`, and returns the command. If
   * `term` is set, returns `undefined` as soon as a server moves to a later term.
   */
  async waitFor(
    index: number,
    expected: number = this.connected.length,
    term?: number,
  ): Promise<Command | undefined> {
    const from = this.world.now;
    let pauseMs = N.WAIT_FIRST_MS;
    for (let poll = 0; poll < N.WAIT_POLLS; poll++) {
      noteHeadroom('checks for an applied command', poll + 1, N.WAIT_POLLS);
      const applied = this.appliedBy(index);
      const [first] = applied;
      if (first !== undefined && applied.length >= expected)
        return this.world.driver(first)?.appliedAt(index);
      if (term !== undefined && this.servers.some((node) => this.termOf(node) > term)) return undefined;
      await this.sleep(pauseMs);
      if (pauseMs < N.WAIT_LAST_MS) pauseMs *= 2;
    }
    return this.#failToApply(expected, say('index', { index }), index, from);
  }

  #failToApply(count: number, entry: string | Sentence, index: number | undefined, from: number): never {
    const what =
      count === 1
        ? say('one server to apply', { what: entry })
        : say('servers to apply', { count, what: entry });
    const needed = count >= this.connected.length ? this.connected : undefined;
    return this.world.fail(notApplied(this, { what, index, needed }, from));
  }

  // Quiet periods. The absent servers are cut off, so only the connected servers take part.

  protected override readonly needsMajority = true;

  protected override undone(): PendingWork | undefined {
    return findUndone(this.progress());
  }

  protected override get recoveryMs(): number {
    return N.AGREE_MS;
  }

  // Measurements.

  /** The total number of calls that all servers have made. */
  get calls(): number {
    return this.world.counters().calls;
  }

  /** Returns Raft's bytes on a server's disk, excluding the latest snapshot that its service has seen. */
  stateBytes(node: NodeId): number {
    return this.world.diskBytes(node, RAFT_SCOPE) - this.#snapshotBytesOf(node);
  }

  /**
   * Returns Raft's bytes on disk divided by the size of the service's latest snapshot, or 1 if there is no snapshot.
   */
  shareOfSnapshotKept(node: NodeId): number {
    const bytes = this.#snapshotBytesOf(node);
    return bytes === 0 ? 1 : this.world.diskBytes(node, RAFT_SCOPE) / bytes;
  }

  #snapshotBytesOf(node: NodeId): number {
    return this.world.driver(node)?.service.snapshotBytes ?? this.#snapshotBytes.get(node) ?? 0;
  }

  // Failures.

  /** Describes the state of all servers, for a message. */
  describe(): string {
    return this.reports().join('; ');
  }

  /** Like {@link describe}, with one sentence for each state that a server is in. */
  reports(): readonly Sentence[] {
    return describeServers(this.servers.map((node) => this.#report(node)));
  }

  /** Fails the run with {@link liveness}. */
  notLive(property: string, awaited: string | Sentence, from: number): never {
    return this.world.fail(this.liveness(property, awaited, from));
  }

  /** Returns the violation for a wait for a leader that began at `from`. `timeouts.ts` has those of other waits. */
  liveness(property: string, awaited: string | Sentence, from: number): Violation {
    return timedOut(this, property, awaited, from);
  }

  /** Returns how far each running server has got, if it's connected or one of `others`. */
  progress(others: readonly NodeId[] = []): ServerProgress[] {
    const nodes = new Set([...this.connected, ...others]);
    return [...nodes].flatMap((node) => {
      const driver = this.world.driver(node);
      if (driver === undefined) return [];
      const { status, accepted, appliedAtMs, service } = driver;
      const crash = this.#crashes.get(node);
      const appliedBefore = crash?.boot === service.boot.number - 1 ? crash.applied : undefined;
      const past = {
        boot: service.boot,
        appliedBefore,
        reconnectedMs: this.#reconnectedMs.get(node),
      };
      return [{ node, status, accepted, commands: service.commands, appliedAtMs, ...past }];
    });
  }

  #report(id: NodeId): ServerReport {
    const driver = this.world.driver(id);
    const isConnected = this.network.isConnected(id);
    if (driver === undefined) return { id, state: this.world.isUp(id) ? 'booting' : 'down', isConnected };
    return { id, state: 'up', isConnected, status: driver.status, applied: driver.service.lastApplied };
  }
}

/** Returns the encoded size of a command, without any framing. */
export function commandBytes(command: Command): number {
  return sizeOf(command);
}
