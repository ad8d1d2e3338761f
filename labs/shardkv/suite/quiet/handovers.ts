/*
 * Two shards go from group to group. Each round interrupts their handover, adds one last event, and then leaves the
 * groups alone. They must finish the handover by themselves.
 */
import type { NodeId, ShardConfiguration } from '@lockstep/api';
import type { Cluster } from '../../src/cluster.ts';
import { ALL_SHARDS, keyOf } from '../../src/keys.ts';
import { AT_ONCE } from '../../src/numbers.ts';
import { STORE_SCOPE } from '../../src/scopes.ts';
import { appendToAll, readAll } from '../../src/tasks.ts';
import { say } from '../../src/words.ts';
import { boundHandovers, timeHandovers } from '../shared/handover-time.ts';
import { DEGRADED_MS, PER_CONFIGURATION_MS, SETTLE_MS } from '../shared/limits.ts';
import { failProbe, probe } from '../shared/quiet.ts';
import {
  forceSnapshot,
  prepare,
  separateGroups,
  strike,
  type LastEvent,
  type Victim,
} from './last-events.ts';

/** One handover, and what happens to it. */
export interface HandoverRound {
  readonly event: LastEvent;
  readonly victim: 'old owner' | 'new owner';
  /** The share of a handover's messages that arrive before the event. */
  readonly progress: number;
  /** If true, both shards are assigned to the third group during the event. Only one has begun to move by then. */
  readonly movesOn: boolean;
  /** If true, a minority of each group stays away during the quiet period. */
  readonly lacksMinority: boolean;
}

/** Far more than anything else on a server's disk. */
const VALUE_BYTES = 6000;
/** A handover that had to wait for a link is usually over this long after the link is back. */
const EXCHANGE_MS = 600;

/**
 * Plays the rounds. In the last one, the old owner leaves, so that all its shards move in one configuration.
 *
 * @param timedMoves how many handovers without faults come first. Their time is judged last, because it's only a cost.
 */
export async function playHandovers(
  cluster: Cluster,
  rounds: readonly HandoverRound[],
  timedMoves: number,
): Promise<void> {
  cluster.pollEvery(10);
  await cluster.join(1, 2, 3);
  await cluster.run(cluster.client(0), 'a first look', readAll());
  const longestMs = await timeHandovers(cluster, timedMoves);
  const handovers = new Handovers(cluster, await cluster.configuration());
  await handovers.rehearse();
  for (const round of rounds) await handovers.play(round, round === rounds.at(-1));
  await cluster.run(cluster.client(0), 'a last look', readAll());
  if (timedMoves > 0) boundHandovers(cluster, longestMs);
}

class Handovers {
  readonly #cluster: Cluster;
  /** The shards that move. */
  readonly #shards: readonly number[];
  readonly #keys: readonly string[];
  /** Only if every entry is followed by a snapshot do the disks show where the shards are. */
  readonly #measuresDisks: boolean;
  #configuration: ShardConfiguration;
  /** How many messages the groups exchange in a handover without faults. */
  #messages = 0;

  constructor(cluster: Cluster, configuration: ShardConfiguration) {
    this.#cluster = cluster;
    this.#configuration = configuration;
    this.#shards = cluster.draw.sample(this.#shardsOf(1), 2).toSorted((a, b) => a - b);
    this.#keys = this.#shards.map((shard) => keyOf(shard));
    this.#measuresDisks = cluster.world.settings['maxLogBytes'] === AT_ONCE;
  }

  /** Writes the values, and counts the messages of one handover. */
  async rehearse(): Promise<void> {
    const cluster = this.#cluster;
    await cluster.run(cluster.client(0), 'large values', appendToAll(cluster, this.#keys, VALUE_BYTES));
    separateGroups(cluster);
    await this.#move(this.#shards, 2);
    await cluster.sleep(PER_CONFIGURATION_MS);
    this.#messages = await this.#exchange(Infinity);
    cluster.heal();
    await cluster.run(cluster.client(0), 'a look', readAll(this.#keys));
  }

  async play(round: HandoverRound, leaves: boolean): Promise<void> {
    const cluster = this.#cluster;
    const { event, progress, movesOn } = round;
    const from = this.#ownerOf(this.#shards[0]);
    const [to, third] = [(from % 3) + 1, ((from + 1) % 3) + 1];
    const victim = this.#victim(round.victim === 'old owner' ? from : to);

    await prepare(cluster, event, victim);
    separateGroups(cluster);
    if (leaves) await this.#change(cluster.leave(from));
    else await this.#move(movesOn ? this.#shards.slice(1) : this.#shards, to);
    await cluster.sleep(PER_CONFIGURATION_MS);
    // A restart then finds the configuration in a snapshot, and whatever follows only in the log.
    if (!leaves && event === 'group restarts') await forceSnapshot(cluster, victim);
    await this.#exchange(progress === 1 ? Infinity : Math.floor(progress * this.#messages));
    await strike(cluster, event, victim, () => this.#move(movesOn ? this.#shards : [], third));

    const without = round.lacksMinority ? cluster.drawMinority() : [];
    await cluster.world.uncut(() => this.#judge(without, [from, to, third]));
  }

  /** The groups are partitioned again for the reads, so that no read can start a handover. */
  async #judge(without: readonly NodeId[], groups: readonly number[]): Promise<void> {
    const cluster = this.#cluster;
    const [configuration, sinceMs] = [this.#configuration, cluster.world.now];
    if (this.#measuresDisks)
      cluster.largeValues = { shards: this.#shards, bytes: VALUE_BYTES, configuration };
    await cluster.quiet({ without });
    if (!this.#measuresDisks) await cluster.sleep(without.length === 0 ? SETTLE_MS : DEGRADED_MS);
    const seconds = Math.floor((cluster.world.now - sinceMs) / 1000);

    separateGroups(cluster);
    const reads = await probe(cluster, this.#keys, DEGRADED_MS);
    if (!reads.isAnswered) {
      const what = say('probe/not handed over', {
        seconds,
        shards: this.#shards,
        number: configuration.number,
      });
      failProbe(cluster, reads, what, groups);
    }
    await cluster.quiet();
  }

  /** Connects the groups until this many of their messages have arrived. Returns how many did. */
  async #exchange(most: number): Promise<number> {
    if (most === 0) return 0;
    const cluster = this.#cluster;
    const { world, groups } = cluster;
    const groupOf = (node: NodeId | undefined): number =>
      groups.findIndex(({ servers }) => node !== undefined && servers.includes(node));
    let arrived = 0;
    let interrupted: Promise<void> | undefined;
    world.watch((arrival) => {
      const ends = [groupOf(arrival.from), groupOf(arrival.node)];
      if (arrival.scope !== STORE_SCOPE || ends.includes(-1) || ends[0] === ends[1]) return;
      if (++arrived === most) interrupted = arrival.handled().then(() => separateGroups(cluster));
    });
    cluster.heal();
    const latestMs = world.now + EXCHANGE_MS;
    while (arrived < most && world.now < latestMs) await cluster.sleep(10);
    world.watch(undefined);
    await interrupted;
    separateGroups(cluster);
    return arrived;
  }

  async #move(shards: readonly number[], group: number): Promise<void> {
    for (const shard of shards) await this.#change(this.#cluster.move(shard, group));
  }

  async #change(change: Promise<void>): Promise<void> {
    await change;
    this.#configuration = await this.#cluster.configuration();
  }

  #victim(group: number): Victim {
    const spare = this.#shardsOf(group).find((shard) => !this.#shards.includes(shard)) ?? 0;
    return { servers: this.#cluster.group(group).servers, spareKey: keyOf(spare) };
  }

  #ownerOf(shard = 0): number {
    return this.#configuration.shards[shard] ?? 0;
  }

  #shardsOf(group: number): number[] {
    return ALL_SHARDS.filter((shard) => this.#ownerOf(shard) === group);
  }
}
