import type { Random } from '@lockstep/api';
import type { KvInput } from '@lockstep/linearizability';

/** The number of keys that all clients share in a round. */
const SHARED_KEYS = 4;

/**
 * The percentage of operations that use a shared key, and the percentage that write a new key. All other operations
 * read one of the new keys.
 */
const SHARED_PERCENT = 60;
const OWN_WRITE_PERCENT = 20;

/**
 * The clients' operations for one round. Each round has its own keys, so it can be checked alone. All clients share a
 * few of the keys. The other keys are written only once, so that no later write can hide a lost value.
 */
export class Workload {
  readonly #prefix: string;
  readonly #random: Random;
  readonly #own: string[] = [];
  #values = 0;

  /** @param prefix the prefix of all keys. */
  constructor(prefix: string, random: Random) {
    this.#prefix = prefix;
    this.#random = random;
  }

  /**
   * Returns a client's next operation. Some clients must only read. Writers soon block at a partitioned leader, which
   * never acknowledges a write, so they would miss its stale reads.
   */
  next(onlyReads: boolean): KvInput {
    if (onlyReads) return { op: 'get', key: this.#sharedKey() };
    const chance = this.#random.integer(0, 99);
    if (chance < SHARED_PERCENT) return this.#shared(chance);
    const known = this.#own[this.#random.integer(0, Math.max(0, this.#own.length - 1))];
    if (chance >= SHARED_PERCENT + OWN_WRITE_PERCENT && known !== undefined) return { op: 'get', key: known };
    const key = `${this.#prefix}once-${this.#own.length}`;
    this.#own.push(key);
    return { op: 'put', key, value: this.#value() };
  }

  /** Reads every key, to check that nothing was lost. */
  reads(): KvInput[] {
    const shared = Array.from({ length: SHARED_KEYS }, (_, n) => `${this.#prefix}${n}`);
    return [...shared, ...this.#own].map((key) => ({ op: 'get', key }));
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
