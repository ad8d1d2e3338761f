import type { RaftFactory } from '@lockstep/api';
import { connectedMajorities, countPuts, MEASURED_MS } from '@lockstep/simulate/partial-networks';
import type { PartialNetwork, PutCount, Store } from '@lockstep/simulate/partial-networks';
import kv from '../../../../libs/kv/src/index.ts';
import { createPaxos } from '../../../../libs/paxos/src/index.ts';
import { createRaft, type LogFactory } from '../../../../libs/raft/src/index.ts';
import { createZab } from '../../../../libs/zab/src/index.ts';

/** The three logs, by their titles. */
export const LOGS = { Raft: createRaft, Paxos: createPaxos, Zab: createZab };

/** With the option, a log must reach this share of its baseline. */
export const MIN_SHARE = 0.8;

/** A baseline is the mean of these seeds. */
const BASELINE_SEEDS = [1, 2, 3];

/** How a log did on a network that has a connected majority. */
export interface Outcome extends PutCount {
  readonly network: PartialNetwork;
  /** The puts, divided by the baseline: the puts of that majority while the other servers are down. */
  readonly share: number;
  /** True if no leader was elected in the second half of the run. */
  readonly isSettled: boolean;
}

/** Measures our key/value store on one log, with or without the option `preVote`. */
export class Trial {
  readonly #store: Store;
  readonly #baselines = new Map<string, number>();

  constructor(create: LogFactory, preVote: boolean) {
    const createLog: RaftFactory = (host, peers, apply, options) =>
      create(host, peers, apply, { ...options, preVote });
    this.#store = { kv, createLog };
  }

  count(network: PartialNetwork, seed: number): Promise<PutCount> {
    return countPuts(this.#store, network, seed);
  }

  /** If the network has several connected majorities, the one with the highest baseline counts. */
  async measure(network: PartialNetwork, seed: number): Promise<Outcome> {
    let baseline = 0;
    for (const majority of connectedMajorities(network))
      baseline = Math.max(baseline, await this.#baselineOf(network, majority));
    const count = await this.count(network, seed);
    const isSettled = count.lastElectionMs < MEASURED_MS / 2;
    return { ...count, network, share: count.puts / baseline, isSettled };
  }

  async #baselineOf(network: PartialNetwork, majority: readonly number[]): Promise<number> {
    // Followers are alike, so it only matters how many servers are left, and whether the leader is among them.
    const key = `${majority.length} of ${network.servers}, ${majority.includes(0)}`;
    const known = this.#baselines.get(key);
    if (known !== undefined) return known;
    const down = [...Array(network.servers).keys()].filter((server) => !majority.includes(server));
    let puts = 0;
    for (const seed of BASELINE_SEEDS) puts += (await this.count({ ...network, down }, seed)).puts;
    const mean = puts / BASELINE_SEEDS.length;
    this.#baselines.set(key, mean);
    return mean;
  }
}
