import type { NodeId } from '@lockstep/api';
import type { Lead } from '@lockstep/test-harness/explain';
import { BaseCluster } from '@lockstep/test-harness/services';
import type { ScriptWorld, PendingWork, Violation } from '@lockstep/test-harness/suite';
import type { Config } from './config.ts';
import type { Caller, ClientDriver, Driver, Notation, ServerDriver, Snapshot } from './driver.ts';
import { groupOf, keysOf, serversOf } from './names.ts';
import { broken, say } from './words.ts';
import type { Workload } from './workload.ts';

/** What the test has learned in one run. */
export interface KnownState {
  /** What queries have returned, by number. */
  readonly configs: Map<number, Config>;
  /** The highest version of each key that a clerk has seen. */
  readonly versions: Map<string, number>;
  /** How many clerks and controllers there are, and how many operations have returned. */
  clerks: number;
  answers: number;
}

/** A write that ended with an unknown outcome, although its key is still at the version `found`. */
export type AbandonedWrite = { readonly node: NodeId; readonly operation: string; readonly found: number };

/** A call of the solution that the test has begun. */
export interface Pending<Result = unknown> {
  readonly node: NodeId;
  readonly operation: string;
  readonly atMs: number;
  result?: Result;
}

/** The lead of a violation that is about one call. */
export interface AwaitedCall extends Lead, Pick<Pending, 'node' | 'atMs'> {
  readonly kind: 'awaited';
}

/** Returns the facts of a violation that point at a call. */
export function about({ node, atMs }: Pending): { readonly lead: AwaitedCall } {
  return { lead: { kind: 'awaited', node, atMs } };
}

/** The least time for a call, and the time for a constructor or an election. */
export const STALL_MS = 30_000;

/** The machines of a run, as a test controls them. Each language has a subclass. */
export abstract class Cluster extends BaseCluster<Driver> {
  readonly run: KnownState;
  abstract readonly notation: Notation;
  /** The calls that haven't returned, each with the boot of the machine that makes it. */
  readonly #open = new Map<Pending, Driver>();

  constructor(world: ScriptWorld<Driver>, run: KnownState) {
    super(world);
    this.run = run;
  }

  /** Returns a server's latest snapshot. */
  abstract snapshotOn(node: NodeId): Snapshot;

  /** Returns the violation of a server that has no snapshot after many writes. */
  abstract missingSnapshot(node: NodeId, writes: number, hadSnapshot: boolean): Violation;

  /** Judges a clerk that has given up. If this returns, the test tries the write again. */
  abstract judgeGivingUp(write: AbandonedWrite, attempt: number): Promise<void>;

  /** Checks what only this language's contract demands of a clerk. */
  checkClerk?(load: Workload): Promise<void>;

  /** Makes a group's servers start with empty disks next time. It's called just before they crash. */
  protected abstract eraseAtNextBoot(nodes: readonly NodeId[]): Promise<void>;

  /** Starts the solution on a machine that is up, in a language that doesn't do so at the first boot. */
  protected launch?(node: NodeId): Promise<void>;

  /** May end the run early, with a better reason, while the test waits for a call on this machine. */
  protected checkWait?(node: NodeId, waitedMs: number): void;

  /** How long the test waits for a call. */
  protected get stallMs(): number {
    return STALL_MS;
  }

  /** Returns a key of each shard, in order. Each `set` has different keys. */
  keys(set = 0): string[] {
    return keysOf(set);
  }

  /** Returns the machines of some groups. */
  servers(...gids: readonly number[]): NodeId[] {
    return gids.flatMap(serversOf).filter((node) => this.world.nodes.includes(node));
  }

  /** Starts the servers of these groups that aren't running, and waits for their constructors. */
  async start(...gids: readonly number[]): Promise<void> {
    const { world } = this;
    const nodes = this.servers(...gids);
    for (const node of nodes) {
      if (!world.isUp(node)) world.restart(node);
      else await this.launch?.(node);
    }
    for (const node of nodes)
      await world.until(() => this.#server(node)?.isReady, {
        withinMs: STALL_MS,
        violation: () =>
          broken('progress/constructor', { node, seconds: STALL_MS / 1000 }, { kind: 'liveness' }),
      });
  }

  /** Crashes all servers of these groups. */
  stop(...gids: readonly number[]): void {
    for (const node of this.servers(...gids)) this.crash(node);
  }

  /** Crashes these groups, and starts them again. */
  restartGroups(...gids: readonly number[]): Promise<void> {
    this.stop(...gids);
    return this.start(...gids);
  }

  /** Stops a group and erases its disks. */
  async destroy(gid: number): Promise<void> {
    this.world.note(say('destroyed', { gid }));
    await this.eraseAtNextBoot(this.servers(gid));
    this.stop(gid);
  }

  /** Waits until a group has a leader, and returns the one with the latest term. */
  leaderOf(gid: number): Promise<NodeId> {
    const servers = this.servers(gid);
    const termOf = (node: NodeId): number => this.#server(node)?.status.term ?? 0;
    return this.world.until(
      () =>
        servers.toSorted((a, b) => termOf(b) - termOf(a)).find((node) => this.#server(node)?.status.isLeader),
      {
        withinMs: STALL_MS,
        violation: () =>
          broken('leader election/none', { servers, seconds: STALL_MS / 1000 }, { kind: 'liveness' }),
      },
    );
  }

  /** Waits until a condition holds, but goes on without it after a while. */
  async allowTime(ms: number, condition: () => boolean): Promise<void> {
    const { world } = this;
    for (const untilMs = world.now + ms; !condition() && world.now < untilMs;) await world.sleep(10);
  }

  /** Returns a new clerk or controller. The solution's constructor runs at its first call. */
  caller(node: NodeId): Caller {
    return { node, number: ++this.run.clerks };
  }

  /** Returns a client machine that is up. */
  client(node: NodeId): ClientDriver {
    return this.world.driver(node) as ClientDriver;
  }

  /** Begins a call on a client machine. */
  async begin<Result>(
    node: NodeId,
    operation: string,
    call: (client: ClientDriver) => Promise<Result>,
  ): Promise<Pending<Result>> {
    const pending: Pending<Result> = { node, operation, atMs: this.world.now };
    await this.world.invoke(node, operation.replace(/\(.*/, ''), (client) => {
      this.#open.set(pending, client);
      void call(client as ClientDriver).then((result) => {
        pending.result = result;
        this.#open.delete(pending);
      });
    });
    return pending;
  }

  /** Waits for the result of a call. */
  async end<Result>(pending: Pending<Result>, withinMs?: number): Promise<Result> {
    await this.until(pending, () => false, withinMs);
    return pending.result as Result;
  }

  /** Waits until a call returns or a condition holds. */
  async until(pending: Pending, condition: () => boolean, withinMs = this.stallMs): Promise<void> {
    const { world } = this;
    const { node, operation, atMs } = pending;
    const fromMs = this.world.now;
    for (let waitedMs = 0; !('result' in pending) && !condition(); waitedMs = world.now - fromMs) {
      this.checkWait?.(node, waitedMs);
      if (waitedMs > withinMs) {
        const values = { node, operation, seconds: Math.floor((world.now - atMs) / 1000) };
        world.fail(broken('progress/call', values, { kind: 'liveness', ...about(pending) }));
      }
      await world.sleep(Math.min(1 + Math.floor(waitedMs / 20), 50));
    }
  }

  /** Records the result of a query. Fails if an earlier query gave its number to another configuration. */
  remember(config: Config, operation: string): void {
    const { configs } = this.run;
    const { query } = this.notation.methods;
    const found = this.notation.config(config);
    const earlier = this.notation.config(configs.get(config.number) ?? config);
    if (found !== earlier)
      this.world.fail(broken('configurations/two contents', { operation, query, found, earlier }));
    configs.set(config.number, config);
  }

  /** Each group must elect a leader, and every call must return, unless its machine has crashed. */
  protected override undone(present: readonly NodeId[]): PendingWork | undefined {
    for (const servers of Map.groupBy(present, groupOf).values()) {
      const hasLeader = servers.some((node) => this.#server(node)?.status.isLeader);
      if (!hasLeader) return { what: say('undone/leader', { servers }), actors: servers };
    }
    for (const [{ node, operation }, client] of this.#open)
      if (this.world.driver(node) === client)
        return { what: say('undone/call', { node, operation }), actors: [node] };
    return undefined;
  }

  protected override get peers(): readonly NodeId[] {
    return this.world.nodes.filter((node) => (groupOf(node) ?? 0) > 0);
  }

  #server(node: NodeId): ServerDriver | undefined {
    return this.world.driver(node) as ServerDriver | undefined;
  }
}
