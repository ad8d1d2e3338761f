import { OutcomeUnknown } from '@lockstep/api';
import type { KvClerk, NodeId } from '@lockstep/api';
import { labrpc } from '@lockstep/test-harness/faults';
import type { NetworkModel } from '@lockstep/test-harness/faults';
import type { Drawn } from '@lockstep/test-harness/services';
import { Server } from '../../src/boot.ts';
import type { Client, Task } from '../../src/client.ts';
import type { StartedTask, Cluster } from '../../src/cluster.ts';
import { ignoreUnknownOutcome } from '../../src/load.ts';
import type { KvSettings } from '../../src/settings.ts';
import { broken, say } from '../../src/words.ts';
import { SEQUENCE_MS, SETTLE_MS } from '../shared/limits.ts';

/** The faults that accompany one step of a run. */
export const FAULTS = {
  /** What happens in the middle of the step. A server without Raft has a planned restart instead. */
  crash: ['leader', 'leader', 'all'],
  /**
   * If true, the largest possible minority is down until the middle of the step. One of its servers is likely to
   * become the next leader.
   */
  isMinorityDown: [false, true],
  /** The position of the minority's first server. */
  place: [0, 1, 2, 3, 4, 5, 6],
  /** If true, calls to an unreachable server hang instead of failing quickly. */
  hangs: [false, true, true],
  /** Selects a variation of the step. Each step defines its own variations. */
  variation: [0, 1, 2, 3, 4, 5],
} as const;

/** See {@link FAULTS}. */
export type Faults = Drawn<typeof FAULTS>;

/** One step of a run. It tests one size, count or duration, whose value is `amount`. */
export type Step = (stage: Stage, amount: number, faults: Faults) => Promise<void>;

/** Long enough for followers to learn of the last commit. */
export const QUIET_MS = 250;
/** Long enough for a few requests to be executed on a healthy cluster. */
export const EXECUTED_MS = 60;
/** How many concurrent operations share a key. More would slow down the linearizability check. */
export const PER_KEY = 8;
/** Steps use fewer clerks than this, unless they test the number of clerks. */
const FEW_CLERKS = 8;
/** The largest clock drift at which Raft can still keep a stable leader with a lease. */
export const WORKING_DRIFT = 0.4;
const POLL_MS = 20;

type SnapshotCounts = ReadonlyMap<Server, { readonly taken: number; readonly allowed: number }>;

/** The state that all steps of a run share: the faults, and two client machines that each have a long-lived clerk. */
export class Stage {
  readonly cluster: Cluster;
  readonly settings: KvSettings;
  readonly one: NodeId;
  readonly two: NodeId;
  readonly #clerks = new Map<Client, KvClerk>();
  #keys = 0;

  constructor(cluster: Cluster) {
    this.cluster = cluster;
    this.settings = cluster.world.settings;
    this.one = cluster.client(0);
    this.two = cluster.client(1);
  }

  get isAlone(): boolean {
    return this.settings.isAlone === true;
  }

  /** Returns a machine's long-lived clerk. */
  clerk(machine: Client): KvClerk {
    return this.#clerks.getOrInsertComputed(machine, () => machine.makeClerk());
  }

  /** Gives a machine a new long-lived clerk. */
  replaceClerk(machine: Client): KvClerk {
    this.#clerks.delete(machine);
    return this.clerk(machine);
  }

  /** Returns a key that hasn't been used yet. */
  freshKey(): string {
    return `k${this.#keys++}`;
  }

  freshKeys(count: number): string[] {
    return Array.from({ length: Math.ceil(count) }, () => this.freshKey());
  }

  /** Appends a token. An unknown outcome is allowed only if the servers remember very few clerks. */
  append(machine: Client, key: string, clerk: KvClerk = this.clerk(machine)): Promise<void> {
    return this.write(machine, () => clerk.append(key, this.cluster.token()));
  }

  /**
   * Runs any write. As with {@link append}, the outcome must be known unless the servers remember very few clerks.
   */
  write(machine: Client, operation: () => Promise<unknown>): Promise<void> {
    const { maxClerks = Infinity } = this.settings;
    return maxClerks < FEW_CLERKS ? ignoreUnknownOutcome(operation) : this.remembered(machine, operation);
  }

  /** Runs a write whose clerk the servers must still remember. */
  async remembered(machine: Client, operation: () => Promise<unknown>): Promise<void> {
    try {
      await operation();
    } catch (error) {
      if (!(error instanceof OutcomeUnknown)) throw error;
      machine.misused(say('not remembered', { count: this.settings.maxClerks ?? 0 }));
    }
  }

  /** Writes with both long-lived clerks, so that the clerks find the leader and the servers register them. */
  async warmUp(): Promise<void> {
    for (const client of [this.two, this.one]) {
      await this.run(client, 'a first put', async (machine) => {
        const put = (): Promise<number> => this.clerk(machine).put('warm', '');
        if (this.settings.maxClerks !== undefined) await ignoreUnknownOutcome(put);
        await this.remembered(machine, put);
      });
    }
  }

  /** Runs a task of any length. At least one operation must return every {@link SEQUENCE_MS}. */
  async run(client: NodeId, what: string, task: Task): Promise<void> {
    await this.finish([await this.cluster.begin(client, what, task)], what);
  }

  /** Waits for tasks to end, as long as `progress` changes at least every `withinMs`. A failure ends with `advice`. */
  async finish(
    tasks: readonly StartedTask[],
    what: string,
    withinMs: number = SEQUENCE_MS,
    progress: () => number = () => this.cluster.answers,
  ): Promise<void> {
    const { cluster } = this;
    const waiting = (): NodeId[] =>
      tasks.filter((task) => !cluster.hasEnded(task)).map(({ client }) => client);
    // Check soon, because most tasks finish within a few round trips.
    if (waiting().length > 0) await cluster.sleep(2);
    while (waiting().length > 0) {
      const [sinceMs, before] = [cluster.world.now, progress()];
      await cluster.world.until(() => waiting().length === 0 || progress() !== before, {
        withinMs,
        everyMs: POLL_MS,
        violation: () => {
          const clients = [...new Set(waiting())];
          const lead = { kind: 'stall', sinceMs, waiting: clients } as const;
          return broken(
            'progress/stalled',
            { clients, limit: withinMs / 1000, what },
            { kind: 'liveness', lead },
          );
        },
      });
    }
  }

  /** Waits for the few operations that were pending when the faults ended. */
  recover(tasks: readonly StartedTask[], what: string): Promise<void> {
    return this.finish(tasks, what, SETTLE_MS, () => 0);
  }

  /** Reads keys, so that the judges can check their values against the history. */
  readKeys(keys: readonly string[]): Promise<void> {
    return this.run(this.two, 'a look', (machine) =>
      inParallel(keys.length, 64, (i) => this.clerk(machine).get(keys[i] ?? '')),
    );
  }

  /** Starts a task whose requests are executed, but whose replies are lost until the network heals. */
  async beginUnanswered(
    client: NodeId,
    what: string,
    task: Task,
    ms: number = EXECUTED_MS,
  ): Promise<StartedTask> {
    for (const server of this.cluster.servers) this.cluster.network.block(server, client);
    const started = await this.cluster.begin(client, what, task);
    await this.cluster.sleep(ms);
    return started;
  }

  /** A network that loses nothing. */
  network({ hangs }: Pick<Faults, 'hangs'>): NetworkModel {
    return labrpc({ longDelays: hangs });
  }

  /** Takes a minority down, if the step's faults say so. {@link crash} and {@link repair} bring it back. */
  async weaken({ isMinorityDown, place }: Faults): Promise<void> {
    const { cluster } = this;
    const count = Math.floor((cluster.servers.length - 1) / 2);
    if (!isMinorityDown || count === 0) return;
    this.boundSnapshots();
    cluster.crash(...Array.from({ length: count }, (_, i) => cluster.at(place + i)));
    await cluster.waitForLeader();
    await this.warmUp();
  }

  /**
   * Crashes servers, so that the store has to rely on its saved or replicated state. All servers are up afterwards.
   *
   * @param before runs just before the crash, when the minority is back.
   */
  async crash({ crash }: Pick<Faults, 'crash'>, before?: () => Promise<void>): Promise<void> {
    const { cluster } = this;
    const { world, servers } = cluster;
    const returning = servers.filter((server) => !world.isUp(server));
    const drift = Math.min(this.settings.clockDriftBound ?? WORKING_DRIFT, WORKING_DRIFT);
    cluster.restart(...returning);
    if (returning.length > 0) await cluster.sleep(QUIET_MS);
    await before?.();
    if (this.isAlone) return cluster.plannedRestart(cluster.at(0));
    if (returning.length > 0) {
      for (const server of servers)
        world.bendClock(server, { rate: server === returning[0] ? 1 + drift : 1 - drift });
      // Wait for a heartbeat, because the new clock rates take effect only when the timers are reset.
      await cluster.sleep(QUIET_MS);
    }
    const leader = await cluster.waitForLeader();
    this.boundSnapshots();
    cluster.crash(...(crash === 'all' ? servers : [leader]));
    cluster.restart(...servers);
    await cluster.waitForLeader();
    for (const server of servers) world.bendClock(server, { rate: 1 });
  }

  /** Lets time pass while every machine is paused, which costs nothing to simulate. */
  async pauseAll(ms: number): Promise<void> {
    const { world } = this.cluster;
    if (ms === 0) return;
    for (const node of world.nodes) world.pause(node);
    await world.sleep(ms);
    for (const node of world.nodes) world.resume(node);
  }

  /** Ends all faults. */
  repair(): void {
    const { cluster } = this;
    cluster.network.heal();
    cluster.network.use(labrpc());
    cluster.restart(...cluster.servers);
    for (const node of cluster.world.nodes) cluster.world.resume(node);
  }

  /** Counts the snapshots of each running server in its current boot. */
  countSnapshots(): SnapshotCounts {
    const { world, servers } = this.cluster;
    const running = servers
      .map((server) => world.driver(server))
      .filter((driver) => driver instanceof Server);
    return new Map(
      running.map((one) => [one, { taken: one.below.taken, allowed: one.usage.allowedSnapshots }]),
    );
  }

  /** Checks that no server has taken snapshots too often since it booted, or since an earlier count. */
  boundSnapshots(since: SnapshotCounts = new Map()): void {
    for (const [server, { taken, allowed }] of this.countSnapshots()) {
      const before = since.get(server);
      // Allow two extra snapshots: one for entries from before the count, and one for rounding.
      const atMost = before === undefined ? allowed : allowed - before.allowed + 2;
      if (taken > 0)
        this.cluster.world.bound('snapshots per server', taken - (before?.taken ?? 0), { atMost });
    }
  }
}

/** Runs `operate` for each number below `count`, with up to `width` of them in flight. */
export async function inParallel(
  count: number,
  width: number,
  operate: (i: number) => Promise<unknown>,
): Promise<void> {
  let next = 0;
  const thread = async (): Promise<void> => {
    while (next < count) await operate(next++);
  };
  await Promise.all(Array.from({ length: Math.min(width, count) }, thread));
}
