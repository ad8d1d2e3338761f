import { ANSWER_MS, FORGET_MS, SETTLE_MS } from '@lockstep/api';
import type { DynamoData, DynamoUpdate, NodeId } from '@lockstep/api';
import { promptDisk, labrpc } from '@lockstep/test-harness/faults';
import { ClientTasks, cut, ServerCluster, type QuietOptions } from '@lockstep/test-harness/services';
import { EXCUSED, Interrupted } from '@lockstep/test-harness/suite';
import type { ScriptWorld, PendingWork, Violation } from '@lockstep/test-harness/suite';
import { Driver } from './boot.ts';
import type { DynamoSettings, ClientRead, Write } from './boot.ts';
import { cartOf, itemsOf } from './cart.ts';
import type { Change } from './changes.ts';
import { PendingWorkTracker } from './duties.ts';
import { withLength } from './values.ts';
import { broken, say, withHints } from './words.ts';

/** How long the script waits for an answer, and how often it checks. Both are in ms. */
export interface WaitLimits {
  readonly withinMs: number;
  readonly everyMs: number;
}

/** The contract's limit. */
export const CONTRACT_WAIT: WaitLimits = { withinMs: ANSWER_MS, everyMs: 2 };

/** Lets a test's script drive the servers and their clients. The judges check correctness; this class doesn't. */
export class Cluster extends ServerCluster<Driver> {
  servers: readonly NodeId[];
  /** The limit applies to requests that start from now on. */
  waitLimits = CONTRACT_WAIT;
  /** The clients' tasks. Each runs on the server that its client talks to. */
  readonly tasks: ClientTasks<Driver, Driver>;
  /** The calls to `setMembers` so far. */
  readonly changes: Change[] = [];
  /** The servers that can reach a quorum, and since when. Other servers don't have to answer. */
  #inReach: { readonly servers: readonly NodeId[]; readonly since: number } | undefined;
  readonly #answers = new Map<NodeId, number>();
  readonly #valueBytes: number;
  readonly #pendingWork: PendingWorkTracker;
  #writes = 0;
  #settled = 0;
  #faults = 0;

  constructor(world: ScriptWorld<Driver>) {
    super(world);
    this.tasks = new ClientTasks(world, (driver): driver is Driver => driver instanceof Driver);
    this.servers = world.servers;
    const { valueBytes = 0 }: DynamoSettings = world.settings;
    this.#valueBytes = valueBytes;
    this.#pendingWork = new PendingWorkTracker(world);
  }

  /** Reads a key. Returns `undefined` if the server is down, or crashes before it answers. */
  read(server: NodeId, key: string, settled?: number): Promise<ClientRead | undefined> {
    return this.#ask(server, 'get', key, (driver) => driver.read(key, settled));
  }

  /** Writes a new value that replaces the versions in `read`. With `bytes`, the value has at least that length. */
  async put(server: NodeId, key: string, read?: ClientRead, bytes = 0): Promise<void> {
    const id = withLength(this.#name('v'), bytes).padEnd(this.#valueBytes, '.');
    await this.#ask(server, 'put', key, (driver) =>
      this.#write(server, driver, { key, id, isRemoval: false, read }),
    );
  }

  /** Removes the versions in `read`. */
  async remove(server: NodeId, key: string, read: ClientRead | undefined): Promise<void> {
    if (read === undefined) return;
    const id = this.#name('r');
    await this.#ask(server, 'remove', key, (driver) =>
      this.#write(server, driver, { key, id, isRemoval: true, read }),
    );
  }

  async #write(server: NodeId, driver: Driver, write: Write): Promise<void> {
    this.#pendingWork.replacing(write.read?.values);
    await driver.write(write);
    this.#pendingWork.written(server, write);
  }

  /** Reads the key `cart`, merges its siblings by their union, and writes it back with this item. */
  addToCart(server: NodeId, item: string): Promise<void> {
    return this.#changeCart(server, (items) => items.add(item));
  }

  /** Like {@link addToCart}, but writes the cart without this item. */
  removeFromCart(server: NodeId, item: string): Promise<void> {
    return this.#changeCart(server, (items) => items.delete(item));
  }

  /** Like {@link settle} for the cart, but it doesn't compare the replicas if a fault or a write came in between. */
  async compareCarts(): Promise<void> {
    await this.repair();
    const disturbances = (): number => this.#writes + this.#faults;
    const before = disturbances();
    await this.sleep(SETTLE_MS);
    if (disturbances() === before) await this.readEverywhere(['cart']);
  }

  override crash(...nodes: readonly NodeId[]): void {
    this.#faults++;
    super.crash(...nodes);
  }

  override cutLink(a: NodeId, b: NodeId): void {
    this.#faults++;
    super.cutLink(a, b);
  }

  async #changeCart(server: NodeId, change: (items: Set<string>) => unknown): Promise<void> {
    const key = 'cart';
    const number = ++this.#writes;
    await this.#ask(server, 'put', key, async (driver) => {
      const read = await driver.read(key);
      const items = new Set(read.values.flatMap((value) => itemsOf(value) ?? []));
      change(items);
      await this.#write(server, driver, { key, id: cartOf(number, items), isRemoval: false, read });
    });
  }

  /** Reads a key whose values aren't unique. The script must check the result itself. */
  readText(server: NodeId, key: string): Promise<ClientRead | undefined> {
    return this.#ask(server, 'get', key, (driver) => driver.readText(key));
  }

  /** Writes a value that isn't unique, or removes the versions in `read` if `text` is undefined. */
  async writeText(server: NodeId, key: string, text: string | undefined, read?: ClientRead): Promise<void> {
    this.#pendingWork.replacing(read?.values);
    await this.#ask(server, text === undefined ? 'remove' : 'put', key, (driver) =>
      driver.writeText(key, text, read),
    );
  }

  /** Updates a key that merges automatically. */
  async update(server: NodeId, key: string, update: DynamoUpdate): Promise<void> {
    const id = this.#name('u');
    await this.#ask(server, update.kind, key, (driver) => driver.update(id, key, update));
  }

  /** Reads a key that merges automatically. */
  readData(server: NodeId, key: string, settled?: number): Promise<DynamoData | undefined> {
    return this.#ask(server, 'read', key, (driver) => driver.readData(key, settled));
  }

  /** Tells one server the new list of members. */
  async setMembers(server: NodeId, members: readonly NodeId[], change: number): Promise<void> {
    const { world } = this;
    const [atMs, before] = [world.now, world.counters(server).diskWrites];
    const boot = world.driver(server);
    await this.#ask(server, 'setMembers', members.join(' '), async (driver) => {
      const announcement = { node: server, members, change };
      this.#pendingWork.changing(announcement);
      await driver.setMembers(members, change);
      this.#pendingWork.changed(announcement);
    });
    // If a crash interrupted the call, the server may not have had time to write to disk.
    const hasReturned = boot !== undefined && world.driver(server) === boot && this.#wasInReach(server, atMs);
    const isUnwritten = hasReturned && world.counters(server).diskWrites === before;
    this.changes.push({ node: server, atMs, members, change, isUnwritten });
  }

  /** Returns how many requests a server has answered. */
  answersOf(server: NodeId): number {
    return this.#answers.get(server) ?? 0;
  }

  /** Declares which servers can reach a quorum from now on. By default, all can. */
  expectAnswers(servers: readonly NodeId[]): void {
    this.#inReach = { servers, since: this.world.now };
  }

  /** Ends all faults, and waits until all servers are up. The servers in `without` stay down or are cut off. */
  repair(without: readonly NodeId[] = []): Promise<void> {
    const present = this.#allBut(without);
    return this.world.uncut(async () => {
      this.network.heal();
      this.network.use(without.length === 0 ? labrpc() : this.quietNetwork());
      for (const server of without) this.network.disconnect(server);
      for (const server of present) {
        this.world.useDisk(server, promptDisk());
        this.world.crashAfterEffects(server, Infinity);
        this.restart(server);
      }
      await this.ready(present);
      if (without.length === 0) this.#inReach = undefined;
    });
  }

  /** Waits until these servers are up. By default, it waits for all. */
  async ready(servers?: readonly NodeId[]): Promise<void> {
    const booting = (): NodeId[] =>
      (servers ?? this.servers).filter((server) => this.world.driver(server) === undefined);
    await this.world.until(() => booting().length === 0, {
      withinMs: SETTLE_MS,
      violation: () => broken('boot/late', { servers: booting(), waited: SETTLE_MS }, { kind: 'liveness' }),
    });
  }

  /** Shuts a server down permanently. */
  retire(server: NodeId): void {
    this.crash(server);
    this.servers = this.servers.filter((one) => one !== server);
  }

  /** Partitions the servers into the given groups, plus one for the rest. Clients can still reach every server. */
  split(...groups: readonly (readonly NodeId[])[]): void {
    this.network.heal();
    for (const group of groups) {
      const others = this.servers.filter((server) => !group.includes(server));
      cut(this.network, group, others);
    }
  }

  /**
   * Ends all faults, and sends nothing until the replicas must have converged. By then, each confirmed value must be on
   * the disks that it belongs on.
   */
  override quiet({ without = [], withinMs = this.recoveryMs }: QuietOptions = {}): Promise<void> {
    return this.world.uncut(async () => {
      for (const server of this.#allBut(without)) this.world.repair(server);
      const repaired = this.repair(without);
      const checkQuiet = this.world.expectQuiet();
      await repaired;
      await this.converge({ without, withinMs });
      checkQuiet();
    });
  }

  /** Like {@link quiet}, but it leaves the links, disks and clocks as they are. */
  converge(
    { without = [], withinMs = this.recoveryMs }: QuietOptions = {},
    isInterruptible = false,
  ): Promise<void> {
    const { world } = this;
    const [present, sinceMs] = [this.#allBut(without), world.now];
    return world.uncut(async () => {
      await world.quiet({ without, withinMs, isInterruptible, undone: () => this.undone(present, sinceMs) });
      // The disks don't show whether a removal or an update has arrived. Only a read does, and it must wait.
      await this.sleepUntil(sinceMs + withinMs);
      if (!isInterruptible) this.#pendingWork.converged(present, sinceMs);
    });
  }

  /** Continues a quiet period of all servers, until they have deleted their hints and the replaced values. */
  dropExtraCopies(): Promise<void> {
    return this.#stayQuiet(SETTLE_MS, () => this.#pendingWork.extraCopy(this.servers));
  }

  /** Continues a quiet period of all servers, until no disk holds more than `bytes`. Remove every key first. */
  dropTombstones(bytes: number): Promise<void> {
    return this.#stayQuiet(FORGET_MS, () => this.#pendingWork.leftover(this.servers, bytes));
  }

  #stayQuiet(withinMs: number, undone: () => PendingWork | undefined): Promise<void> {
    return this.world.uncut(() => this.world.quiet({ without: [], withinMs, undone }));
  }

  /** @param sinceMs the start of the period. A write that was still waiting then has a later deadline. */
  protected override undone(present: readonly NodeId[], sinceMs = Infinity): PendingWork | undefined {
    return this.#pendingWork.missingCopy(present, sinceMs);
  }

  protected override get recoveryMs(): number {
    return SETTLE_MS;
  }

  /** Like {@link quiet}, followed by {@link readEverywhere}. Other threads may keep sending requests meanwhile. */
  async settle(keys: readonly string[]): Promise<void> {
    await this.repair();
    await this.converge({}, true);
    await this.readEverywhere(keys);
  }

  /** Reads keys on all servers at a time when they must agree. The judges check that the answers match. */
  async readEverywhere(keys: readonly string[]): Promise<void> {
    const settled = this.nextSettled();
    for (const key of keys) await Promise.all(this.servers.map((server) => this.read(server, key, settled)));
  }

  /**
   * Returns a new id for a point at which the replicas must have converged. Reads made at that point pass this id as
   * `settled`.
   */
  nextSettled(): number {
    return ++this.#settled;
  }

  /** Like {@link settle}, for keys that merge automatically. */
  async settleData(keys: readonly string[]): Promise<void> {
    await this.settle([]);
    await this.readDataEverywhere(keys);
  }

  /** Like {@link readEverywhere}, for keys that merge automatically. Returns the servers' answers. */
  async readDataEverywhere(keys: Iterable<string>): Promise<DynamoData[]> {
    const settled = this.nextSettled();
    const given: (DynamoData | undefined)[] = [];
    for (const key of keys)
      given.push(...(await Promise.all(this.servers.map((server) => this.readData(server, key, settled)))));
    return given.flatMap((data) => data ?? []);
  }

  async #ask<T>(
    server: NodeId,
    operation: string,
    key: string,
    request: (driver: Driver) => Promise<T>,
  ): Promise<T | undefined> {
    const { waitLimits } = this;
    const what = `${operation}(${key})`;
    let answer: T | undefined;
    const begun = await this.tasks
      .begin(server, what, async (driver) => {
        answer = await request(driver);
      })
      .catch(unlessInterrupted);
    if (begun === undefined) return undefined;
    const from = this.world.now;
    const isOver = (): boolean | typeof EXCUSED => {
      if (this.#wasInReach(server, from)) return this.tasks.isOver(begun);
      return (this.tasks.isOver(begun) || this.world.now >= from + ANSWER_MS - 10) && EXCUSED;
    };
    await this.world.until(isOver, {
      ...waitLimits,
      violation: () => this.#unanswered({ node: server, what, limit: waitLimits.withinMs }, key, from),
    });
    this.#answers.set(server, this.answersOf(server) + 1);
    return answer;
  }

  #unanswered(
    values: { node: NodeId; what: string; limit: number },
    key: string,
    sinceMs: number,
  ): Violation {
    const { quorum = 1, copies = Infinity }: DynamoSettings = this.world.settings;
    const facts = { kind: 'liveness', lead: { kind: 'request', key, sinceMs } } as const;
    if (quorum === 1) return broken('availability/alone', values, facts);
    const hints = copies < this.servers.length ? [say('use stand-ins', {})] : [];
    return withHints(broken('availability/no answer', values, facts), hints);
  }

  #allBut(servers: readonly NodeId[]): NodeId[] {
    return this.servers.filter((server) => !servers.includes(server));
  }

  #wasInReach(server: NodeId, from: number): boolean {
    return (
      this.#inReach === undefined || (this.#inReach.since <= from && this.#inReach.servers.includes(server))
    );
  }

  /** Returns a unique name that no server can guess. */
  #name(kind: string): string {
    return `<${kind}${++this.#writes}-${this.world.nonce().slice(0, 8)}>`;
  }
}

function unlessInterrupted(error: unknown): undefined {
  if (!(error instanceof Interrupted)) throw error;
}
