import type { NodeId } from '@lockstep/api';
import { compose, duplication, limitedBandwidth, uniformDelay } from '@lockstep/test-harness/faults';
import type { NetworkModel } from '@lockstep/test-harness/faults';
import { cut, noteScales } from '@lockstep/test-harness/services';
import type { Cluster, Start } from '../../../src/cluster.ts';
import {
  carrying,
  FALSY_SNAPSHOT,
  ONE_OF_MANY,
  RELEASES_SNAPSHOT,
  snapshotting,
  snapshottingLate,
} from '../../../src/payloads.ts';
import type { ServiceSettings } from '../../../src/service.ts';
import { reboot, recover } from '../../shared/faults.ts';
import { AGREE_MS, PIECE_BYTES } from '../../shared/limits.ts';
import { reliable, unreliable } from '../../shared/networks.ts';
import { MAX_SIZES, SIZE_SCALES } from '../plan.ts';
import type { SizePlan } from '../plan.ts';
import {
  commit,
  electWhileBehind,
  expectApplied,
  leads,
  poll,
  powerCycle,
  powerCycleStalled,
  split,
} from './common.ts';
import { boundCatchingUp, checkCompacted, checkIdle, meter, returnCheaply, watchCommands } from './costs.ts';
import { onServer, pass } from './traffic.ts';

/** Plays the rounds. With `snapshots`, each backlog ends in a snapshot. */
export async function playSizes(
  cluster: Cluster,
  rounds: readonly SizePlan[],
  snapshots: boolean,
): Promise<void> {
  const run = new SizeSteps(cluster, snapshots);
  const checkCommands = await watchCommands(cluster);
  for (const round of rounds) {
    await run.play(round);
    if (snapshots && round.bytes > MAX_SIZES.bytes && round.returns !== 'under load')
      await run.missUnderLoad(round);
  }
  // A long log or a large snapshot must not make heartbeats or commands more expensive.
  await run.settle();
  await checkCommands();
  await run.restart();
  if (!snapshots) return;
  await checkCompacted(cluster);
  await passFalsySnapshot(cluster);
}

/**
 * A snapshot's data may be any plain data. Here a minority has to receive a snapshot with falsy data, and then every
 * server reloads it.
 */
async function passFalsySnapshot(cluster: Cluster): Promise<void> {
  const { majority, minority } = split(cluster, (await commit(cluster, 'together')).node, 0);
  cluster.crash(...minority);
  await commit(cluster, FALSY_SNAPSHOT, { among: majority, by: 1 });
  await commit(cluster, 'missed', { among: majority, by: 1 });
  cluster.restart(...minority);
  await commit(cluster, 'installed');
  powerCycle(cluster);
  await commit(cluster, 'read back');
}

/**
 * We stop adding commands once the servers have sent and written this many bytes. A correct design may write its
 * whole log for each command, and a long log would then exceed the limits on real time and memory.
 */
const ALLOWED_BYTES = 60_000_000;
/** Each burst is twice as long as the previous one, so even quadratic code takes at most four times as long. */
const FIRST_BURST = 8;
/** A command's size without its payload. */
const COMMAND_BYTES = 40;
/** The time that a design may take for each entry and each piece of data, on top of the usual limit. */
const ITEM_MS = 4;
/** The longest delay of a small message under load. */
const LINK_MS = 10;
/** The largest message takes about a tenth of a second. */
const BYTES_PER_MS = 30_000;
const LONG_ITEMS = 4000;
const STALL_MS = 1000;
/** Long enough for two heartbeats, and shorter than a usual election timeout. */
const GAP_MS = 220;
/** A server whose clock has this rate times out after the others. */
const LATE_RATE = 0.4;
/** Under load, the pause between commands grows from the first value to the second. */
const LOAD_MS = [30, 120] as const;

function busyLinks(base: NetworkModel): NetworkModel {
  return compose(base, uniformDelay(LINK_MS / 2, LINK_MS), limitedBandwidth(BYTES_PER_MS));
}

/** The many commands of a round, and the bytes that an absent server misses with them. */
interface Backlog {
  readonly commands: number;
  readonly bytes: number;
}

class SizeSteps {
  readonly #cluster: Cluster;
  readonly #snapshots: boolean;
  /** The number of entries and data chunks so far. A server may have to process all of them again after a restart. */
  #items = 0;
  #spentBytes = 0;
  /** The round number, which is appended to command names so that a report doesn't mix up the rounds. */
  #round = 0;
  /** What leaders have accepted, and their successors have replaced. */
  readonly #abandoned = { commands: 0, bytes: 0 };

  constructor(cluster: Cluster, snapshots: boolean) {
    this.#cluster = cluster;
    this.#snapshots = snapshots;
  }

  async play(round: SizePlan): Promise<void> {
    const cluster = this.#cluster;
    const { backlog, uncommitted } = round;
    this.#round++;
    noteScales(cluster.world, { backlog, uncommitted, bytes: round.bytes });
    await this.#leaveUncommitted(round);
    const first = await this.#commit('together');
    const { majority, minority } = split(cluster, first.node, round.place);
    cluster.crash(...minority);
    if (round.returns === 'as voters') return this.#returnAsVoters(first, majority, minority, round);
    const slow = majority[round.place % majority.length] ?? first.node;
    if (round.stalls) await onServer(cluster, slow, 'stall', ({ service }) => service.slowDown(STALL_MS, 1));
    const started = await this.#startBacklog(first.node, round);
    const last = await this.#commit('missed', majority);
    this.#noteAbandoned(first, started, last);
    if (minority.length === 0) return;
    if (round.returns === 'quietly') await this.#returnQuietly(minority, first, last, started.bytes);
    else if (round.returns === 'under load') await this.#returnUnderLoad(minority, last, round);
    else await this.#returnAsCandidates(majority, minority);
    recover(cluster);
  }

  /**
   * Makes a minority miss a large snapshot and rejoin under load. Only then can we detect a transfer that never
   * finishes.
   */
  async missUnderLoad(round: SizePlan): Promise<void> {
    const cluster = this.#cluster;
    const { node: leader } = await this.#commit('together again');
    const { majority, minority } = split(cluster, leader, round.place);
    cluster.crash(...minority);
    await cluster.start(leader, snapshotting(round.bytes));
    await this.#returnUnderLoad(minority, await this.#commit('missed again', majority), round);
    recover(cluster);
  }

  async settle(): Promise<void> {
    await this.#cluster.quietInStages({ withinMs: this.#withinMs });
    await this.#commit('all have it');
    await checkIdle(this.#cluster);
  }

  async restart(): Promise<void> {
    const cluster = this.#cluster;
    const first = await this.#commit('before the restart');
    // Replaying a long log is expensive, and one server is enough to show that it can be read back.
    const isShort = this.#items <= LONG_ITEMS;
    if (cluster.size >= 3) {
      await returnCheaply(cluster, cluster.after(first.node, 1), 'down', this.#withinMs);
      const { node: leader } = await this.#commit('before the election');
      const how = isShort && cluster.draw.chance(0.5) ? 'down' : 'paused';
      await returnCheaply(cluster, leader, how, this.#withinMs + AGREE_MS, this.#abandoned);
    }
    if (isShort) await powerCycleStalled(cluster, this.#withinMs);
    await this.#commit('restarted');
  }

  get #withinMs(): number {
    return AGREE_MS + ITEM_MS * this.#items;
  }

  #commit(operation: string, among = this.#cluster.servers): Promise<Start> {
    return commit(this.#cluster, `${operation} ${this.#round}`, { among, withinMs: this.#withinMs });
  }

  /**
   * A leader loses its majority and keeps accepting commands. It restarts later, after those commands have been
   * committed or replaced.
   */
  async #leaveUncommitted({ uncommitted, bytes, fate, leavesGap, place }: SizePlan): Promise<void> {
    const cluster = this.#cluster;
    const { node: leader } = await this.#commit('before');
    const { majority, minority } = split(cluster, leader, place);
    const cutOff = majority.slice(0, Math.max(1, minority.length));
    const rest = cluster.servers.filter((node) => !cutOff.includes(node));
    cut(cluster.network, cutOff, rest);
    const started = await this.#startMany(leader, uncommitted, ONE_OF_MANY);
    const large = uncommitted > SIZE_SCALES.uncommitted.usual ? Math.min(bytes, MAX_SIZES.bytes) : undefined;
    if (large !== undefined) await cluster.start(leader, carrying(large));
    if (fate === 'overwritten' && minority.length > 0) {
      this.#abandoned.commands += started;
      this.#abandoned.bytes += COMMAND_BYTES * started + (large ?? 0);
      if (leavesGap) await this.#sendAfterGap(leader, rest);
      await this.#commit('instead', rest);
    } else {
      await cluster.sleep(ITEM_MS + uncommitted / ITEM_MS);
      cluster.crash(...cluster.servers);
      cluster.network.heal();
      cluster.restart(...majority);
      await this.#commit('inherited', majority);
    }
    recover(cluster);
    await this.#commit('rejoined');
    powerCycle(cluster, cutOff);
  }

  /**
   * The leader's next messages arrive, but the replies are dropped. So the leader doesn't learn that its earlier
   * messages were lost.
   */
  async #sendAfterGap(leader: NodeId, rest: readonly NodeId[]): Promise<void> {
    const cluster = this.#cluster;
    await cluster.sleep(GAP_MS);
    for (const node of rest) cluster.network.unblock(leader, node);
    await cluster.start(leader, 'after the gap');
    await cluster.sleep(GAP_MS);
    for (const node of rest) cluster.network.block(leader, node);
  }

  async #startBacklog(leader: NodeId, { backlog, bytes, isSnapshotLate }: SizePlan): Promise<Backlog> {
    const cluster = this.#cluster;
    this.#items += Math.ceil((2 * bytes) / PIECE_BYTES);
    if (!this.#snapshots) {
      // The medium commands add up to half the size of the large command.
      await this.#startMany(leader, FIRST_BURST, carrying(Math.floor(bytes / 2 / FIRST_BURST)));
      await cluster.start(leader, carrying(bytes));
      await cluster.sleep(ITEM_MS);
    } else if (isSnapshotLate) await cluster.start(leader, snapshottingLate(bytes));
    const commands = await this.#startMany(leader, backlog, ONE_OF_MANY);
    if (!this.#snapshots) return { commands, bytes: 1.5 * bytes + COMMAND_BYTES * commands };
    await cluster.start(leader, isSnapshotLate ? RELEASES_SNAPSHOT : snapshotting(bytes));
    return { commands, bytes: bytes + COMMAND_BYTES * this.#items };
  }

  /** A leader may be replaced before it has sent its whole backlog. The log then grew by less than that backlog. */
  #noteAbandoned(before: Start, { commands, bytes }: Backlog, after: Start): void {
    if (after.index - before.index >= commands) return;
    this.#abandoned.commands += commands;
    this.#abandoned.bytes += bytes;
  }

  /** Starts up to `count` commands in growing bursts, and returns how many it started. */
  async #startMany(leader: NodeId, count: number, operation: string): Promise<number> {
    const cluster = this.#cluster;
    let [started, lastBytes] = [0, 0];
    for (let burst = FIRST_BURST; started < count; burst *= 2) {
      if (started > 0 && this.#spentBytes + 4 * lastBytes > ALLOWED_BYTES) break;
      const spent = meter(cluster);
      const length = Math.min(burst, count - started);
      const nonce = cluster.world.nonce();
      await onServer(cluster, leader, `start() ${length} times`, (driver) =>
        driver.proposeMany(operation, length, nonce),
      );
      await cluster.sleep(ITEM_MS);
      const { bytes, diskBytes } = spent();
      lastBytes = bytes + diskBytes;
      this.#spentBytes += lastBytes;
      started += length;
    }
    this.#items += started;
    return started;
  }

  #awaitApplied(
    nodes: readonly NodeId[],
    index: number,
    withinMs: number,
    meanwhile?: () => Promise<void>,
  ): Promise<void> {
    return expectApplied(this.#cluster, nodes, index, withinMs, meanwhile);
  }

  async #returnQuietly(minority: NodeId[], first: Start, last: Start, bytes: number): Promise<void> {
    const cluster = this.#cluster;
    const spent = meter(cluster);
    cluster.restart(...minority);
    await this.#awaitApplied(minority, last.index, this.#withinMs);
    // In Paxos, a restarted server needn't know what was chosen, so its leader may send the whole log again.
    const { isRaft = true } = cluster.world.settings as ServiceSettings;
    const missed = isRaft
      ? { commands: last.index - first.index, bytes }
      : { commands: last.index, bytes: bytes + cluster.world.diskBytes(last.node) };
    if (leads(cluster, first)) boundCatchingUp(cluster, { followers: minority.length, ...missed }, spent());
  }

  /** New commands and snapshots keep coming while the old ones are on their way. */
  async #returnUnderLoad(minority: NodeId[], last: Start, round: SizePlan): Promise<void> {
    const cluster = this.#cluster;
    const { world, network } = cluster;
    let [pauseMs, dueAt, count]: [number, number, number] = [LOAD_MS[0], world.now, 0];
    const work = async (): Promise<void> => {
      const [leader] = cluster.claimants();
      if (leader === undefined || world.now < dueAt) return;
      // Snapshots shrink as well as grow.
      const bytes = ++count % 2 === 0 ? round.bytes : Math.floor(0.8 * round.bytes);
      await cluster.start(leader, this.#snapshots ? snapshotting(bytes) : 'meanwhile');
      dueAt = world.now + pauseMs;
      pauseMs = Math.min(2 * pauseMs, LOAD_MS[1]);
    };
    network.use(busyLinks(round.isLossy ? compose(unreliable(), duplication(0.2, 100)) : reliable()));
    cluster.restart(...minority);
    await poll(cluster, round.afterMs, () => work().then(() => false));
    if (round.victim !== 'nobody') powerCycle(cluster, round.victim === 'leader' ? [last.node] : minority);
    network.use(busyLinks(reliable()));
    // A design may need a round trip for each piece of data, and for every few entries.
    const trips = this.#snapshots && !round.isSnapshotLate ? round.bytes / PIECE_BYTES : this.#items;
    await this.#awaitApplied(minority, last.index, AGREE_MS + 3 * LINK_MS * trips, work);
  }

  /** The followers' services stall during the backlog, and until the leader has been replaced. */
  async #returnAsVoters(
    first: Start,
    majority: NodeId[],
    minority: NodeId[],
    round: SizePlan,
  ): Promise<void> {
    const cluster = this.#cluster;
    for (const node of majority.slice(1))
      await onServer(cluster, node, 'stall', ({ service }) => service.stall());
    const started = await this.#startBacklog(first.node, round);
    await pass(cluster, STALL_MS / 2);
    cluster.restart(...minority);
    await electWhileBehind(cluster, first.node, this.#withinMs + AGREE_MS);
    this.#noteAbandoned(first, started, await this.#commit('caught up', cluster.connected));
    recover(cluster);
  }

  /** Forms a majority that includes as few up-to-date servers as possible, and makes those servers time out last. */
  async #returnAsCandidates(majority: NodeId[], minority: NodeId[]): Promise<void> {
    const cluster = this.#cluster;
    const witnesses = majority.slice(minority.length);
    cluster.crash(...majority);
    reboot(cluster, LATE_RATE, ...witnesses);
    // Restore their clocks once their first timers are set, so that only the first timeout is long.
    await cluster.sleep(ITEM_MS);
    for (const node of witnesses) cluster.world.bendClock(node, { rate: 1 });
    cluster.restart(...minority);
    const among = [...witnesses, ...minority];
    await commit(cluster, 'taken over', { among, withinMs: this.#withinMs + AGREE_MS });
  }
}
