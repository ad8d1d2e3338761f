import type { NodeId } from '@lockstep/api';
import { compose, disk, duplication, labrpc, promptDisk, slowLinks } from '@lockstep/test-harness/faults';
import type { NetworkModel } from '@lockstep/test-harness/faults';
import { cut, noteScales } from '@lockstep/test-harness/services';
import { CONTRACT_WAIT } from '../../src/cluster.ts';
import type { Cluster, WaitLimits } from '../../src/cluster.ts';
import { ANSWER_MS, FORGET_MS, SETTLE_MS, SLOW_OPERATIONS } from '../shared/limits.ts';
import { DIMENSIONS } from './plan.ts';
import type { Fault, Plan, Step } from './plan.ts';
import type { Workload } from './workload.ts';

/** The servers during a fault. */
export interface FaultSides {
  /** The servers that the fault doesn't affect. They can reach each other and form a quorum. */
  readonly present: readonly NodeId[];
  /** The servers that clients use. Each can reach a quorum. */
  readonly used: readonly NodeId[];
  /** The servers that are up but can't reach a quorum. */
  readonly stranded: readonly NodeId[];
  /** True if messages from the other servers still reach `present`. */
  readonly isLeaky?: boolean;
}

/** The contract's time limit. Use it for requests that will probably have to wait for a timeout. */
const STEADY: WaitLimits = { withinMs: ANSWER_MS, everyMs: 25 };
/** A longer time limit, for cases in which most correct designs can't answer within half a second. */
export const LENIENT_WAIT: WaitLimits = { withinMs: SETTLE_MS, everyMs: 25 };
/** The maximum number of background requests during one long wait. */
const MAX_TRAFFIC = 75;
/** The time between the writes of a step's traffic. */
const WRITE_GAP_MS = 2000;

/** After a cleanup, the script waits this long for deleted data to come back. */
const RELAPSE_MS = 1000;

/** Returns the server at a position in a list, wrapping around. */
export function among(servers: readonly NodeId[], position: number): NodeId {
  return servers[position % servers.length] ?? '';
}

/** The links, disks, faults and background traffic of one step, and the time limits that follow from them. */
export class Stage {
  readonly cluster: Cluster;
  readonly plan: Plan;
  readonly step: Step;
  readonly quorum: number;
  /** True if every server holds every key and needs no other server to answer. */
  readonly isLocal: boolean;
  /** The extra time that slow links or disks give the replicas, in ms. */
  readonly extraMs: number;
  readonly #workload: Workload;

  constructor(cluster: Cluster, plan: Plan, step: Step, workload: Workload) {
    const { members, copies, quorum = 1 } = plan.options;
    this.cluster = cluster;
    this.plan = plan;
    this.step = step;
    this.#workload = workload;
    this.quorum = quorum;
    this.isLocal = members === undefined && copies === undefined && quorum === 1;
    this.extraMs = SLOW_OPERATIONS * (2 * step.scale.linkMs + step.scale.diskMs);
  }

  /** The number of members that hold each key. */
  get copies(): number {
    return Math.min(this.plan.options.copies ?? Infinity, this.cluster.servers.length);
  }

  /** Starts the step, and records its sizes for the failure report. */
  start(): void {
    const { cluster, plan, step } = this;
    const { linkMs } = step.scale;
    // A timeout must outlast the round trip, so the report shows that too.
    const derived = linkMs === 0 ? {} : { roundTripMs: 2 * linkMs };
    // Leave out sizes of 0. They turn a feature off for the step, so they can't have caused a failure.
    const sizes = Object.fromEntries(Object.entries(step.scale).filter(([, size]) => size !== 0));
    noteScales(cluster.world, { servers: plan.servers, ...plan.options, ...sizes, ...derived }, DIMENSIONS);
    this.apply();
  }

  /** Sets up the step's links and disks. They aren't faults, so a repair keeps them. */
  apply(): void {
    const { cluster, step } = this;
    const { diskMs } = step.scale;
    const slow = this.#slowServers();
    cluster.network.use(this.#links());
    const slowDisk = disk({ writeMs: [diskMs, diskMs], survival: 0 });
    for (const server of cluster.servers)
      cluster.world.useDisk(server, diskMs > 0 && slow.includes(server) ? slowDisk : promptDisk());
    this.#expect(false);
  }

  /** Lets time pass without clients. Returns the bytes that these servers sent to each other meanwhile. */
  async measureTraffic(servers: readonly NodeId[], ms: number): Promise<number> {
    const { network, world } = this.cluster;
    const links = this.#links();
    let total = 0;
    const count: NetworkModel['request'] = (_, { from, to, bytes }) => {
      if (servers.includes(from) && servers.includes(to)) total += bytes;
    };
    const meter = { name: 'a traffic meter', request: count, reply: count, unreachable: () => undefined };
    network.use(compose(links, meter));
    await world.sleep(ms);
    network.use(links);
    return total;
  }

  /** Replaces the current fault with another, or with none. */
  async cause(fault: Fault | undefined): Promise<FaultSides> {
    const { cluster, quorum } = this;
    const { servers, network } = cluster;
    await this.repair();
    const wanted = { one: 1, half: servers.length >> 1, most: servers.length };
    const count = fault === undefined ? 0 : Math.min(wanted[fault.size], servers.length - quorum);
    if (fault === undefined || count === 0) return { present: servers, used: servers, stranded: [] };
    const { kind, first } = fault;
    const away = Array.from({ length: count }, (_, i) => cluster.at(first + i));
    const present = servers.filter((server) => !away.includes(server));
    if (kind === 'down') cluster.crash(...away);
    else if (kind === 'isolated') network.partition(present);
    else if (kind === 'cut') network.partition(present, away);
    else if (kind === 'bridged') cut(network, away, present.slice(1));
    else {
      const [senders, receivers] = kind === 'deaf' ? [present, away] : [away, present];
      for (const from of senders) for (const to of receivers) network.block(from, to);
    }
    this.#expect(true);
    if (kind === 'down') return { present, used: present, stranded: [] };
    const reached = kind === 'isolated' ? 1 : count + (kind === 'bridged' ? 1 : 0);
    const isLeaky = kind === 'deaf' || kind === 'bridged';
    if (reached < quorum) return { present, used: present, stranded: away, isLeaky };
    return {
      present,
      used: this.step.usesAllSides ? [...away, ...present] : present,
      stranded: [],
      isLeaky,
    };
  }

  /** Partitions the servers into these groups, and isolates the rest. */
  partition(groups: readonly (readonly NodeId[])[]): void {
    this.cluster.network.partition(...groups);
    this.#expect(true);
  }

  /** Ends the current fault, and waits until all members are up. */
  repair(): Promise<void> {
    const { cluster } = this;
    return cluster.world.uncut(async () => {
      cluster.network.heal();
      await this.#boot(cluster.servers);
      this.#expect(false);
    });
  }

  /** Crashes these servers at the same moment, and waits until they're up again. */
  reboot(servers: readonly NodeId[]): Promise<void> {
    this.cluster.crash(...servers);
    return this.cluster.world.uncut(() => this.#boot(servers));
  }

  /**
   * Lets time pass. If the step has traffic, a client keeps using one of `servers`, which must reach a quorum.
   * @param isClean passed during a cleanup. With it, the client may also write, and the wait ends as soon as the
   *   function returns true.
   */
  async pass(ms: number, servers = this.cluster.servers, isClean?: () => boolean): Promise<void> {
    const { world } = this.cluster;
    const { traffic, trafficGapMs, busy } = this.step;
    const isIdle = traffic === 'none' || servers.length === 0;
    if (isIdle && isClean === undefined) return world.sleep(ms);
    const server = among(servers, busy);
    const gapMs = Math.max(trafficGapMs, Math.ceil(ms / MAX_TRAFFIC));
    const end = world.now + ms;
    // The disks may be busy with missed writes or with cleanup.
    await this.withPatience(LENIENT_WAIT, async () => {
      for (let turn = 0; turn * gapMs < ms && world.now < end && isClean?.() !== true; turn++) {
        const next = Math.min(world.now + gapMs, end);
        if (!isIdle) await this.#workload.read(server, turn);
        if (isClean !== undefined && traffic === 'reads and writes' && (turn * gapMs) % WRITE_GAP_MS === 0) {
          await this.#workload.rewrite(this, server);
          await this.pause();
        }
        await world.sleep(Math.max(0, next - world.now));
      }
    });
  }

  /** Waits until the servers that reach each other must have converged. See {@link pass} for `servers`. */
  converge(servers = this.cluster.servers): Promise<void> {
    return this.cluster.world.uncut(() => this.pass(SETTLE_MS + this.extraMs, servers));
  }

  /** Like {@link converge}, but without the step's traffic, and the disks must show the result. */
  quiet(without: readonly NodeId[] = []): Promise<void> {
    return this.cluster.converge({ without, withinMs: SETTLE_MS + this.extraMs });
  }

  /**
   * Waits long enough for all servers to learn of the removals so far and delete their tombstones.
   * @param isClean returns true if the disks show that the cleanup is already done. That ends the wait early.
   */
  async cleanUp(isClean = (): boolean => false): Promise<void> {
    const { world, servers } = this.cluster;
    await this.converge();
    const end = world.now + FORGET_MS + this.extraMs;
    await world.uncut(async () => {
      await this.pass(FORGET_MS - SETTLE_MS, servers, isClean);
      // The traffic's own writes must converge too.
      if (this.step.traffic === 'reads and writes') await this.converge();
      else await this.pass(RELAPSE_MS);
      if (!isClean()) await this.pass(Math.max(0, end - world.now));
    });
  }

  /** Applies a different time limit to the requests that `work` starts. */
  async withPatience(waitLimits: WaitLimits, work: () => Promise<void>): Promise<void> {
    const before = this.cluster.waitLimits;
    this.cluster.waitLimits = waitLimits;
    await work();
    this.cluster.waitLimits = before;
  }

  /** Sends a request for each item, in bursts. A pause after each burst lets the disks keep up. */
  async each<T>(items: readonly T[], request: (item: T, index: number) => Promise<unknown>): Promise<void> {
    const { burst, diskMs } = this.step.scale;
    const size = diskMs > 0 ? 1 : burst;
    for (let from = 0; from < items.length; from += size) {
      const some = items.slice(from, from + size);
      await Promise.all(some.map((item, i) => request(item, from + i)));
      await this.pause(some.length);
    }
  }

  /**
   * Gives the disks time to handle a number of requests. Each request may cause one write per message from another
   * server.
   */
  pause(requests = 1): Promise<void> {
    const { world, servers } = this.cluster;
    return world.sleep(requests * (1 + servers.length * this.step.scale.diskMs));
  }

  #slowServers(): readonly NodeId[] {
    const { cluster, step } = this;
    return step.isOneSlow ? [cluster.at(step.faults[1].first)] : cluster.servers;
  }

  #links(): NetworkModel {
    const { isSilent, scale } = this.step;
    return compose(
      labrpc({ longDelays: isSilent }),
      ...(scale.linkMs === 0 ? [] : [slowLinks(this.#slowServers(), scale.linkMs)]),
      ...(scale.duplicateMs === 0 ? [] : [duplication(0.2, scale.duplicateMs)]),
    );
  }

  async #boot(servers: readonly NodeId[]): Promise<void> {
    for (const server of servers) this.cluster.restart(server);
    await this.cluster.ready(servers);
  }

  #expect(hasFault: boolean): void {
    const { linkMs, diskMs } = this.step.scale;
    const needsStandIns = hasFault && !this.isLocal;
    if (diskMs > 0 || (needsStandIns && linkMs > 0)) this.cluster.waitLimits = LENIENT_WAIT;
    else this.cluster.waitLimits = needsStandIns || linkMs > 0 ? STEADY : CONTRACT_WAIT;
  }
}
