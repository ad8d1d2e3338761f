import type { NodeId } from '@lockstep/api';
import type { DiskModel } from '../faults/disk-model.ts';
import { disk } from '../faults/disk.ts';
import { labrpc } from '../faults/labrpc.ts';
import type { NetworkModel } from '../faults/network-model.ts';
import { cut, mend } from '../nemesis/cuts.ts';
import type { Call } from '../picture/parts.ts';
import { rejectInOwnTest } from '../suite/check-log.ts';
import type { AwaitedFault, AwaitedMessage, HeldMessage, SentMessage } from '../suite/awaited.ts';
import type { PendingWork } from '../suite/quiet.ts';
import type { Draw, ScriptWorld } from '../suite/types.ts';
import { untilBooted } from './invoke-when-booted.ts';
import { Scenario } from './scenario.ts';

/** How long a system has to recover, unless its lab or the test says otherwise, in ms. */
const RECOVERY_MS = 20_000;

/** The options of {@link BaseCluster.quiet}. */
export interface QuietOptions {
  /** Machines that stay down, or are cut off if they're up. Leave enough others for the system to work. */
  readonly without?: readonly NodeId[];
  readonly withinMs?: number;
}

/**
 * What every lab's `Cluster` offers to a test's script. A cluster drives the machines and waits for progress. The
 * judges check safety.
 */
export abstract class BaseCluster<Driver> {
  /** The simulated world, for anything that has no helper here. */
  readonly world: ScriptWorld<Driver>;
  #scenario: Scenario | undefined;

  constructor(world: ScriptWorld<Driver>) {
    this.world = world;
  }

  get draw(): Draw {
    return this.world.draw;
  }

  /** Lets virtual time pass. */
  sleep(ms: number): Promise<void> {
    return this.world.sleep(ms);
  }

  /** Sleeps until the run is `atMs` old, unless it already is. */
  sleepUntil(atMs: number): Promise<void> {
    return this.world.sleep(Math.max(0, atMs - this.world.now));
  }

  /** Runs the bodies concurrently, each one again and again, until `ms` have passed and all have returned. */
  async repeat(ms: number, ...bodies: readonly (() => Promise<unknown>)[]): Promise<void> {
    if (!(ms > 0) || bodies.length === 0) rejectInOwnTest('repeat() takes a time, and then some functions');
    const endMs = this.world.now + ms;
    const loop = async (body: () => Promise<unknown>): Promise<void> => {
      while (this.world.now < endMs) {
        const fromMs = this.world.now;
        await body();
        // Otherwise a body that takes no time would loop forever.
        if (this.world.now === fromMs) await this.sleep(1);
      }
    };
    await Promise.all(bodies.map(loop));
  }

  reached(situation: string): void {
    this.world.reached(situation);
  }

  /**
   * Describes how far the run has come, in terms that hold for any design. Each milestone is the call with which a
   * test waits for it. The playground saves these calls instead of its own times. A leader's milestone is
   * `['elected', node, term]`, followed by its group if there are several.
   *
   * @param moves all of the player's calls, if the playground asks.
   */
  milestones?(moves?: readonly Call[]): Call[];

  // Scenarios.

  /** Begins a part of the test that demands no progress until it has ended all faults. */
  beginScenario(): Scenario {
    this.#scenario = new Scenario(this.world, () => this.endAllFaults());
    return this.#scenario;
  }

  protected get runningScenario(): Scenario | undefined {
    return this.#scenario?.isRunning === true ? this.#scenario : undefined;
  }

  /** Restores everything that the lab's contract assumes before it promises progress. */
  protected async endAllFaults(): Promise<void> {
    this.heal();
    for (const node of this.world.nodes) this.restart(node);
    for (const node of this.world.nodes) await untilBooted(this.world, node);
  }

  /** Like `world.until`. In a scenario, it returns `otherwise` if the milestone doesn't come. */
  protected untilMilestone<T>(
    condition: () => T | undefined | false,
    limit: Parameters<ScriptWorld['until']>[1],
    otherwise: T,
  ): Promise<T> {
    const scenario = this.runningScenario;
    if (scenario === undefined) return this.world.until(condition, limit);
    return scenario.until(condition).then((result) => result ?? otherwise);
  }

  // Quiet periods.

  /**
   * Ends all faults, and then sends nothing until the system has finished the work that it owes. The run fails if that
   * takes too long. A client that has crashed stays down. Stop every thread that causes faults or sends requests first.
   */
  quiet(options: QuietOptions = {}): Promise<void> {
    if (this.undone === undefined)
      throw new TypeError("this lab doesn't say what a quiet period must achieve");
    if (options.withinMs !== undefined && !(options.withinMs > 0))
      rejectInOwnTest('`withinMs` must be a positive number');
    const absent = this.peers.filter((node) => options.without?.includes(node) === true);
    if (this.needsMajority && 2 * absent.length >= this.peers.length)
      rejectInOwnTest('`without` must leave a majority of the servers, or nobody can do the work');
    return this.keepQuiet(options, (present) => this.undone?.(present));
  }

  /** Has a quiet period with all machines. In some seeds, one without a minority comes first. */
  async quietInStages(options: Omit<QuietOptions, 'without'> = {}): Promise<void> {
    const without = this.draw.chance(0.5) ? this.drawMinority() : [];
    if (without.length > 0) await this.quiet({ ...options, without });
    await this.quiet(options);
  }

  /** Picks machines that the system can do without. Machines that are already down or cut off come first. */
  drawMinority(among: readonly NodeId[] = this.peers): NodeId[] {
    const most = Math.floor((among.length - 1) / 2);
    if (most < 1) return [];
    const isAway = (node: NodeId): boolean => !this.world.isUp(node) || !this.world.network.isConnected(node);
    const shuffled = this.draw.sample(among, among.length);
    return [...shuffled.filter(isAway), ...shuffled.filter((node) => !isAway(node))].slice(
      0,
      this.draw.integer(1, most),
    );
  }

  /**
   * Returns work that the lab's handout demands, and that is still undone. It reads what the lab has observed, and
   * never calls the service. A correct design may leave undone whatever needs an absent machine or a client.
   *
   * @param present the machines that take part, apart from clients.
   */
  protected undone?(present: readonly NodeId[]): PendingWork | undefined;

  /** True if the system owes no work unless a majority of its servers takes part. */
  protected readonly needsMajority: boolean = false;

  /** How long the lab's handout gives a system to finish that work, in ms. */
  protected get recoveryMs(): number {
    return RECOVERY_MS;
  }

  /** The network of a quiet period. A call to an absent machine takes long to fail, as it does in the course. */
  protected quietNetwork(): NetworkModel {
    return labrpc({ longDelays: true });
  }

  /** The disks of a quiet period, if they aren't prompt ones. */
  protected quietDisk?(): DiskModel;

  /** Like {@link quiet}, with any condition. */
  protected keepQuiet(
    { without = [], withinMs = this.recoveryMs }: QuietOptions,
    undone: (present: readonly NodeId[]) => PendingWork | undefined,
  ): Promise<void> {
    const { world } = this;
    const present = this.peers.filter((node) => !without.includes(node));
    // A shrunk run that left out a repair would fail for that reason.
    return world.uncut(async () => {
      this.heal();
      world.network.use(this.quietNetwork());
      for (const node of without) world.network.disconnect(node);
      for (const node of world.nodes) if (!without.includes(node)) world.repair(node, this.quietDisk?.());
      for (const node of present) this.restart(node);
      // A script that doesn't await the period goes on at the first `await` below.
      const checkQuiet = world.expectQuiet();
      for (const node of present) await untilBooted(world, node);
      checkQuiet();
      await world.quiet({ without, withinMs, undone: () => undone(present) });
    });
  }

  // Faults.

  /** Crashes a machine, unless it's already down. Its disk survives, but unfinished writes may not. */
  crash(node: NodeId): void {
    if (this.world.isUp(node)) this.world.crash(node);
  }

  /** Restarts a machine, unless it's up. */
  restart(node: NodeId): void {
    if (!this.world.isUp(node)) this.world.restart(node);
  }

  /** Cuts these servers off from the other servers until {@link heal}. Clients still reach both sides. */
  partition(...servers: readonly NodeId[]): void {
    const others = this.peers.filter((node) => !servers.includes(node));
    if (servers.length === 0 || others.length === 0)
      rejectInOwnTest('partition() takes the servers of one side');
    cut(this.world.network, servers, others);
  }

  /** Cuts the link between two machines in both directions. */
  cutLink(a: NodeId, b: NodeId): void {
    cut(this.world.network, [a], [b]);
  }

  /** Undoes {@link cutLink}. */
  mendLink(a: NodeId, b: NodeId): void {
    mend(this.world.network, [a], [b]);
  }

  /** Ends all partitions, and mends all links. */
  heal(): void {
    this.world.network.heal();
  }

  /** From now on, each write on this machine takes `writeMs`, and a crash loses all unfinished writes. */
  slowDisk(node: NodeId, writeMs = 100): void {
    this.world.useDisk(node, disk({ writeMs: [writeMs, writeMs], survival: 0 }));
  }

  /** The machines that aren't clients. */
  protected get peers(): readonly NodeId[] {
    return this.world.nodes;
  }

  // Messages. Each method watches from the call on, whether or not the script awaits it.

  /** Waits until a message is sent, such as `{ reply: 'installSnapshot', to: 'n1' }`. */
  next<Body = unknown>(awaited: AwaitedMessage<Body>): Promise<SentMessage<Body>> {
    return this.world.message(awaited, 'pass');
  }

  /** Holds back the next such message, until the script calls `deliver` or `drop` on the result. */
  hold<Body = unknown>(awaited: AwaitedMessage<Body>): Promise<HeldMessage<Body>> {
    return this.world.message(awaited, 'hold');
  }

  /** Drops the next such message. */
  drop<Body = unknown>(awaited: AwaitedMessage<Body>): Promise<SentMessage<Body>> {
    return this.world.message(awaited, 'drop');
  }

  /** Crashes the sender of the next such message, right after it has sent it. The message still arrives. */
  async crashSender<Body = unknown>(awaited: AwaitedMessage<Body>): Promise<SentMessage<Body>> {
    const fault: AwaitedFault<Body> = awaited.withinMs === Infinity ? { ...awaited, isFault: true } : awaited;
    const message = await this.next(fault);
    this.crash(message.from);
    return message;
  }
}
