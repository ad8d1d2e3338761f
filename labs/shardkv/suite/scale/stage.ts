import { shardOf } from '@lockstep/api';
import type { NodeId } from '@lockstep/api';
import { compose, disk, limitedBandwidth, promptDisk } from '@lockstep/test-harness/faults';
import type { NetworkModel } from '@lockstep/test-harness/faults';
import { noteScales } from '@lockstep/test-harness/services';
import type { StartedTask, Cluster, Task } from '../../src/cluster.ts';
import {
  ELECTION_MS,
  IDLE_MS,
  SLOWEST_CONTROLLER_MS,
  SMALLEST_JUDGED_LOG,
  WINDOW_MS,
} from '../../src/numbers.ts';
import {
  BACKLOG_MS,
  CALLS_AT_REST,
  DELETION_MS,
  LOG_FACTOR,
  PER_CONFIGURATION_MS,
  PER_OPERATION_MS,
  SETTLE_MS,
  TRANSACTIONS_MS,
} from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { recover } from '../shared/quiet.ts';
import type { PartId } from '../shared/rules.ts';
import { callRates, endsWithin, pauseAll } from '../shared/steps.ts';
import { SCALES, slownessOf } from './plan.ts';
import type { Step } from './plan.ts';

/** At this speed, the largest value takes 30 ms to arrive. */
const BYTES_PER_MS = 50_000;
/** The share of a client's messages that a lossy step drops. */
const LOSS = 0.01;
/** The number of operations in flight during a long series. */
const WIDTH = 32;
/** The number of slow hops that one operation or one handover may take. */
const SLOW_HOPS = 16;
/** How often the script checks whether a task has finished, if links and disks are fast. */
const POLL_MS = 8;
/** The length of a short first measurement of the idle servers' calls. */
const GLIMPSE_MS = 500;

interface StageOptions {
  readonly previous?: Stage | undefined;
  readonly part: PartId;
}

/** The context of one step. It sets the speed of links and disks, and derives time limits from them. */
export class Stage {
  readonly cluster: Cluster;
  readonly step: Step;
  /** The part whose rules the test demands. */
  readonly part: PartId;
  /** True if the test is in the part that asks for transactions. */
  readonly hasTransactions: boolean;
  readonly #number: number;
  readonly #pollMs: number;
  /** Until this time, a group may still be working through a backlog of configurations. */
  #caughtUpAtMs: number;

  constructor(cluster: Cluster, step: Step, { previous, part }: StageOptions) {
    this.cluster = cluster;
    this.step = step;
    this.part = part;
    this.hasTransactions = part === 'E';
    this.#pollMs = POLL_MS + slownessOf(step) / 4;
    this.#number = previous === undefined ? 0 : previous.#number + 1;
    this.#caughtUpAtMs = previous === undefined ? 0 : previous.#caughtUpAtMs;
    const scales = Object.entries(step).filter(([name]) => name in SCALES);
    noteScales(cluster.world, Object.fromEntries(scales), SCALES);
    cluster.pollEvery(this.#pollMs);
    this.#useHardware();
  }

  /** Has a quiet period, which makes links and disks fast. Then returns to the step's speeds. */
  async recover(keys?: readonly string[]): Promise<void> {
    await recover(this.cluster, { ...(keys && { keys }), withinMs: this.limitMs({ baseMs: BACKLOG_MS }) });
    this.#useHardware();
  }

  #useHardware(): void {
    const { cluster } = this;
    const { diskMs } = this.step;
    for (const server of cluster.servers)
      cluster.world.useDisk(server, diskMs === 0 ? promptDisk() : disk({ writeMs: [diskMs * 0.8, diskMs] }));
    this.useNetwork();
  }

  /** Switches to the step's network. The options change it for a part of the step. */
  useNetwork({ isLossy = false, groupsApartMs = 0, isSilent = this.step.isSilent } = {}): void {
    const { step, cluster } = this;
    const models = [limitedBandwidth(BYTES_PER_MS), links(cluster, step, groupsApartMs, isLossy)];
    cluster.network.use(compose(...(isSilent ? [] : [reliable()]), ...models));
  }

  /**
   * Extends the next time limits while groups catch up. A script can't tell when the groups have caught up, because a
   * former owner may keep answering until then.
   */
  allowBacklog(configurations: number): void {
    const ms = configurations * (PER_CONFIGURATION_MS + SLOW_HOPS * slownessOf(this.step));
    this.#caughtUpAtMs = Math.max(this.#caughtUpAtMs, this.cluster.world.now) + ms;
  }

  /** The time limit for operations that were pending during a fault, if links and disks are fast. */
  get recoveryMs(): number {
    return this.hasTransactions ? TRANSACTIONS_MS : SETTLE_MS;
  }

  /** The time limit for a series of operations. */
  limitMs({ operations = 0, baseMs = SETTLE_MS }: { operations?: number; baseMs?: number }): number {
    const slowMs = SLOW_HOPS * slownessOf(this.step) * (1 + operations);
    const backlogMs = Math.max(0, this.#caughtUpAtMs - this.cluster.world.now);
    return baseMs + operations * PER_OPERATION_MS + slowMs + backlogMs;
  }

  /** Returns keys that belong to one shard and are unique to this step and purpose. */
  keys(shard: number, purpose: string, count: number, length = 0): string[] {
    const keys: string[] = [];
    for (let i = 0; keys.length < count; i++) {
      const key = `${purpose}${this.#number}-`.padEnd(length - 2, '-') + i;
      if (shardOf(key) === shard) keys.push(key);
    }
    return keys;
  }

  key(shard: number, purpose: string, length = 0): string {
    return this.keys(shard, purpose, 1, length)[0] ?? '';
  }

  /** Returns a value of this size in UTF-8. No part of it repeats, so a misplaced piece changes the value. */
  value(valueBytes: number): string {
    const { isAscii } = this.step;
    const nonce = this.cluster.world.nonce();
    // Both fillers take 70 bytes in UTF-8.
    const filler = isAscii ? '.'.repeat(70) : '鍵😀'.repeat(10);
    const blocks = Array.from(
      { length: Math.floor(valueBytes / 94) },
      (_, i) => `${nonce}${`${i}`.padStart(8)}${filler}`,
    );
    return blocks.join('') + nonce.repeat(6).slice(0, valueBytes % 94);
  }

  /** Runs a task that makes about this many requests. */
  run(machine: NodeId, what: string, operations: number, task: Task): Promise<void> {
    return this.cluster.run(machine, what, task, this.limitMs({ operations }));
  }

  /** Waits for tasks that a design may block. Returns false if the time runs out. */
  endsWithin(tasks: readonly StartedTask[], withinMs: number): Promise<boolean> {
    return endsWithin(this.cluster, tasks, withinMs, this.#pollMs);
  }

  /** Starts a task whose replies are lost, and pauses its machine. The task retries when the machine resumes. */
  async beginUnanswered(machine: NodeId, what: string, task: Task): Promise<StartedTask> {
    const { cluster } = this;
    for (const server of cluster.servers) cluster.network.block(server, machine);
    const begun = await cluster.begin(machine, what, task);
    await cluster.sleep(20 + 4 * slownessOf(this.step));
    cluster.world.pause(machine);
    for (const server of cluster.servers) cluster.network.unblock(server, machine);
    return begun;
  }

  /** Pauses the machines for the step's time, and lets them act on their expired timers before the outage ends. */
  async pauseInOutage(...paused: readonly NodeId[]): Promise<void> {
    if (this.step.pausedMs === 0) return;
    await pauseAll(this.cluster, this.step.pausedMs, ...paused);
    await this.cluster.sleep(ELECTION_MS);
  }

  /**
   * Lets time pass. Returns the busiest server's calls per second, not counting the first five seconds or Raft. We
   * ignore a server once its term or role changes, because a new leader may start all pending work at once.
   */
  async idle(ms: number): Promise<number> {
    const { cluster } = this;
    const roles = cluster.servers.map((server) => cluster.roleOf(server));
    const windows = Math.max(0, Math.floor((ms - SETTLE_MS) / WINDOW_MS));
    await cluster.sleep(ms - windows * WINDOW_MS);
    let most = 0;
    for (let i = 0; i < windows; i++) {
      const rates = await this.#callRates(WINDOW_MS);
      const isSteady = cluster.servers.map((server, place) => cluster.roleOf(server) === roles[place]);
      most = Math.max(most, ...rates.filter((_, place) => isSteady[place]));
    }
    return most;
  }

  /**
   * Returns the busiest server's calls per second when no work is pending. Most designs go quiet at once. Other
   * designs get time to finish their work first. We skip the check if that could take minutes.
   */
  async restingCalls(): Promise<number | undefined> {
    const glimpse = Math.max(...(await this.#callRates(GLIMPSE_MS)));
    if (glimpse <= CALLS_AT_REST) return glimpse;
    const settledMs = this.limitMs({ baseMs: this.recoveryMs });
    if (settledMs > 2 * BACKLOG_MS) return undefined;
    await this.cluster.sleep(settledMs);
    return this.idle(IDLE_MS);
  }

  async #callRates(ms: number): Promise<number[]> {
    return (await callRates(this.cluster, ms)).map(Math.round);
  }
}

/** Checks that every server has compacted its log, if the test asks for snapshots. */
export async function checkLogs(cluster: Cluster, maxLogBytes = 0): Promise<void> {
  if (maxLogBytes < SMALLEST_JUDGED_LOG) return;
  if (cluster.largestLog > LOG_FACTOR * maxLogBytes) await cluster.sleep(DELETION_MS);
  cluster.boundLogs(maxLogBytes);
}

/** Calls `work` for each item, with a limited number in flight. */
export async function forEach<Item>(
  items: readonly Item[],
  work: (item: Item) => Promise<unknown>,
  width = WIDTH,
): Promise<void> {
  const left = items.values();
  const worker = async (): Promise<void> => {
    for (const item of left) await work(item);
  };
  await Promise.all(Array.from({ length: Math.min(width, items.length) }, worker));
}

/** Returns the numbers from 0 to `count - 1`. */
export function upTo(count: number): number[] {
  return Array.from({ length: count }, (_, i) => i);
}

/** Delays each message according to its two ends. */
function links(
  cluster: Cluster,
  { linkMs, peerMs }: Step,
  groupsApartMs: number,
  isLossy: boolean,
): NetworkModel {
  const CONTROLLER = 0;
  const sites = new Map<NodeId, number>([
    ...cluster.controllers.map((node) => [node, CONTROLLER] as const),
    ...cluster.groups.flatMap(({ id, servers }) => servers.map((node) => [node, id] as const)),
  ]);
  const delayMs = (from: number | undefined, to: number | undefined): number => {
    if (from === to) return peerMs;
    if (from === CONTROLLER || to === CONTROLLER) return Math.min(linkMs, SLOWEST_CONTROLLER_MS);
    return from === undefined || to === undefined ? linkMs : Math.max(linkMs, groupsApartMs);
  };
  const refine: NetworkModel['request'] = (fate, draw) => {
    const [from, to] = [sites.get(draw.from), sites.get(draw.to)];
    fate.delayUs += 1000 * delayMs(from, to);
    if (isLossy && (from === undefined || to === undefined) && draw.chance('loss', LOSS)) fate.lost = true;
  };
  const name = `delays(${linkMs} ms, in groups ${peerMs} ms${isLossy ? `, client loss ${LOSS}` : ''})`;
  return { name, request: refine, reply: refine, unreachable: () => undefined };
}
