import type { NodeId } from '@lockstep/api';
import { disk } from '../faults/disk.ts';
import { cut, mend } from '../nemesis/cuts.ts';
import type { Call } from '../picture/parts.ts';
import { rejectInOwnTest } from '../suite/check-log.ts';
import type { AwaitedFault, AwaitedMessage, HeldMessage, SentMessage } from '../suite/awaited.ts';
import type { Draw, ScriptWorld } from '../suite/types.ts';
import { untilBooted } from './invoke-when-booted.ts';
import { Scenario } from './scenario.ts';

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
