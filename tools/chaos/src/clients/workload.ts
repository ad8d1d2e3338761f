import type { Random } from '@lockstep/api';
import type { KvInput } from '@lockstep/linearizability';

/** The number of keys that all clients share in a round. */
const SHARED_KEYS = 4;

/**
 * The percentages of operations that use a shared key, write a new key, and use a short-lived key. All other
 * operations read one of the new keys.
 */
const SHARED_PERCENT = 52;
const OWN_WRITE_PERCENT = 18;
const SHORT_LIVED_PERCENT = 18;

/**
 * How many operations a short-lived key gets. Deletions all write the same value, so the checker has to search for
 * their order, and that must stay cheap.
 */
const SHORT_LIFE = 12;

/** A writer sends a pipeline in this percentage of its turns. */
const PIPELINE_PERCENT = 25;
const MAX_PIPELINE = 4;

/** Splits what a read has returned into the values that were written. */
export function valuesIn(text: string): string[] {
  return text.match(/[^.]*\./g) ?? [];
}

/**
 * The clients' operations for one round. Each round has its own keys, so it can be checked alone. All clients share a
 * few of the keys. Short-lived keys are also deleted. The other keys are written only once, so that no later write
 * can hide a lost value.
 */
export class Workload {
  readonly #prefix: string;
  readonly #random: Random;
  readonly #own: string[] = [];
  readonly #shortLived = new Set<string>();
  #shortLivedUses = 0;
  #values = 0;

  /** @param prefix the prefix of all keys. */
  constructor(prefix: string, random: Random) {
    this.#prefix = prefix;
    this.#random = random;
  }

  /**
   * Returns a client's next pipeline. Some clients must only read. Writers soon block at a partitioned leader, which
   * never acknowledges a write, so they would miss its stale reads.
   */
  next(onlyReads: boolean): KvInput[] {
    if (onlyReads) return [{ op: 'get', key: this.#sharedKey() }];
    const isPipeline = this.#random.integer(0, 99) < PIPELINE_PERCENT;
    const length = isPipeline ? this.#random.integer(2, MAX_PIPELINE) : 1;
    return Array.from({ length }, () => this.#operation());
  }

  /** Reads every key, to check that nothing was lost. */
  reads(): KvInput[] {
    const shared = Array.from({ length: SHARED_KEYS }, (_, n) => `${this.#prefix}${n}`);
    return [...shared, ...this.#own, ...this.#shortLived].map((key) => ({ op: 'get', key }));
  }

  #operation(): KvInput {
    const chance = this.#random.integer(0, 99);
    if (chance < SHARED_PERCENT) return this.#shared(chance);
    if (chance >= 100 - SHORT_LIVED_PERCENT) return this.#onShortLived(chance);
    const known = this.#own[this.#random.integer(0, Math.max(0, this.#own.length - 1))];
    if (chance >= SHARED_PERCENT + OWN_WRITE_PERCENT && known !== undefined) return { op: 'get', key: known };
    const key = `${this.#prefix}once-${this.#own.length}`;
    this.#own.push(key);
    return { op: 'put', key, value: this.#value() };
  }

  #onShortLived(chance: number): KvInput {
    const key = `${this.#prefix}short-${Math.floor(this.#shortLivedUses++ / SHORT_LIFE)}`;
    this.#shortLived.add(key);
    if (chance % 3 === 0) return { op: 'get', key };
    if (chance % 3 === 1) return { op: 'put', key, value: '' };
    return { op: chance % 2 === 0 ? 'put' : 'append', key, value: this.#value() };
  }

  #shared(chance: number): KvInput {
    const key = this.#sharedKey();
    if (chance % 2 === 0) return { op: 'get', key };
    // Occasional puts keep the values short.
    return { op: chance % 4 === 1 ? 'put' : 'append', key, value: this.#value() };
  }

  #sharedKey(): string {
    return `${this.#prefix}${this.#random.integer(0, SHARED_KEYS - 1)}`;
  }

  /** Returns a unique value. */
  #value(): string {
    return `${(this.#values++).toString(36)}.`;
  }
}
