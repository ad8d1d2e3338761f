import type { Lead } from '@lockstep/test-harness/explain';
import type { NodeId } from '@lockstep/api';
import type { ScriptWorld } from '@lockstep/test-harness/suite';
import { advise, NOT_IMPLEMENTED } from '../../run/judging.ts';
import { timeLeft } from '../../run/time-limit.ts';
import { GO } from '../../run/words.ts';
import type { Caller, Client } from './client.ts';
import { CONFIGURATIONS, serversOf } from './names.ts';
import type { ShardRun } from './run.ts';
import type { Server } from './server.ts';
import { broken, say } from './words.ts';

/** The lab's handle on one boot of a machine. */
export type Driver = Server | Client;

/** A call of the solution that the test has begun. */
export interface Pending<Result = unknown> {
  readonly node: NodeId;
  readonly operation: string;
  readonly atMs: number;
  result?: Result;
}

/** The lead of a violation that is about one call. */
export interface Awaited extends Lead, Pick<Pending, 'node' | 'atMs'> {
  readonly kind: 'awaited';
}

/** Returns the facts of a violation that point at a call. */
export function about({ node, atMs }: Pending): { readonly lead: Awaited } {
  return { lead: { kind: 'awaited', node, atMs } };
}

/** The least time for a call, and the time for a constructor or an election. */
const STALL_MS = 30_000;
/** After this long, we check whether a call waits for the skeleton. During an election, replies may be empty too. */
const SKELETON_MS = 6000;

/** The machines of a run, as a test controls them. */
export class Cluster {
  readonly world: ScriptWorld<Driver>;
  readonly run: ShardRun;

  constructor(world: ScriptWorld<Driver>, run: ShardRun) {
    this.world = world;
    this.run = run;
  }

  /** Returns the machines of some groups. */
  servers(...gids: readonly number[]): NodeId[] {
    return gids.flatMap(serversOf).filter((node) => this.world.nodes.includes(node));
  }

  /** Starts the servers of these groups that aren't running, and waits for their constructors. */
  async start(...gids: readonly number[]): Promise<void> {
    const { world, run } = this;
    const nodes = this.servers(...gids);
    for (const node of nodes) {
      if (!world.isUp(node)) world.restart(node);
      else if (!run.started.has(node))
        await world.invoke(node, 'start', (server) => void (server as Server).start());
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
    for (const node of this.servers(...gids)) if (this.world.isUp(node)) this.world.crash(node);
  }

  /** Crashes these groups, and starts them again. */
  restart(...gids: readonly number[]): Promise<void> {
    this.stop(...gids);
    return this.start(...gids);
  }

  /** Stops a group and erases its disks. */
  destroy(gid: number): void {
    this.world.note(say('destroyed', { gid }));
    this.stop(gid);
    for (const node of this.servers(gid)) this.run.destroyed.add(node);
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
  caller(node: NodeId, source = CONFIGURATIONS): Caller {
    return { node, number: ++this.run.clerks, source };
  }

  /** Returns a client machine that is up. */
  client(node: NodeId): Client {
    return this.world.driver(node) as Client;
  }

  /** Begins a call on a client machine. */
  async begin<Result>(
    node: NodeId,
    operation: string,
    call: (client: Client) => Promise<Result>,
  ): Promise<Pending<Result>> {
    const pending: Pending<Result> = { node, operation, atMs: this.world.now };
    await this.world.invoke(node, operation.replace(/\(.*/, ''), (client) => {
      void call(client as Client).then((result) => (pending.result = result));
    });
    return pending;
  }

  /** Waits for the result of a call. */
  async end<Result>(pending: Pending<Result>, withinMs?: number): Promise<Result> {
    await this.until(pending, () => false, withinMs);
    return pending.result as Result;
  }

  /** Waits until a call returns or a condition holds. */
  async until(pending: Pending, condition: () => boolean, withinMs = this.#stallMs()): Promise<void> {
    const { world } = this;
    const { node, operation, atMs } = pending;
    const fromMs = this.world.now;
    for (let waitedMs = 0; !('result' in pending) && !condition(); waitedMs = world.now - fromMs) {
      if (waitedMs > SKELETON_MS) this.checkBegun(node);
      if (waitedMs > withinMs) {
        const values = { node, operation, seconds: Math.floor((world.now - atMs) / 1000) };
        world.fail(broken('progress/call', values, { kind: 'liveness', ...about(pending) }));
      }
      await world.sleep(Math.min(1 + Math.floor(waitedMs / 20), 50));
    }
  }

  /** Fails as "not implemented" if the servers that a client has called behave like the skeleton. */
  checkBegun(node: NodeId): void {
    const { world, run } = this;
    const { isBlank } = this.client(node);
    const groups = [...isBlank].filter(([gid]) => gid !== CONFIGURATIONS).map(([, blank]) => blank);
    if (isBlank.get(CONFIGURATIONS) === true && run.configs.keys().every((number) => number === 0))
      world.fail(
        broken('not implemented/handlers', { servers: this.servers(CONFIGURATIONS) }, NOT_IMPLEMENTED),
      );
    if (groups.length > 0 && !groups.includes(false) && run.answers === 0)
      world.fail(broken('not implemented/groups', {}, NOT_IMPLEMENTED));
    const isSilent = run.started.values().every((one) => world.counters(one, 'raft').calls === 0);
    if (isSilent && world.now > SKELETON_MS && run.started.size > 1)
      world.fail(GO.broken('not implemented/silent', {}, NOT_IMPLEMENTED));
  }

  /** Runs a part of a test in which slow progress and high costs are only advice. */
  async asAdvice(script: () => unknown): Promise<void> {
    try {
      await script();
    } catch (error) {
      advise(this.world, error);
    }
  }

  /** Up to 2024, the groups' polls fill the controller's log, so two minutes would take far too long to simulate. */
  #stallMs(): number {
    return this.run.year.hasVersions ? timeLeft(this.world, STALL_MS) : STALL_MS;
  }

  #server(node: NodeId): Server | undefined {
    return this.world.driver(node) as Server | undefined;
  }
}
