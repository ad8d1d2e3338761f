import { OutcomeUnknown } from '@lockstep/api';
import type { KvClerk, KvEntry } from '@lockstep/api';
import type { Lcg } from '@lockstep/test-harness/services';

/** How long a write may still take effect after its clerk has given up on it. */
const LATE_MS = 300;
/**
 * How long the clerk waits before it gives up. That is long enough for another client to take a lock that the write
 * released.
 */
const TIMEOUT_MS = 60;

/**
 * A clerk whose writes often end with an unknown outcome: they may have happened, may happen later, or may never
 * happen. The contract allows this for a clerk that the servers have forgotten.
 */
export class UnknownOutcomeClerk implements KvClerk {
  readonly #clerk: KvClerk;
  readonly #random: Lcg;
  readonly #sleep: (ms: number) => Promise<void>;
  readonly #onDoubt: ((key: string) => void) | undefined;

  constructor(
    clerk: KvClerk,
    random: Lcg,
    sleep: (ms: number) => Promise<void>,
    onDoubt?: (key: string) => void,
  ) {
    this.#onDoubt = onDoubt;
    this.#clerk = clerk;
    this.#random = random;
    this.#sleep = sleep;
  }

  get(key: string): Promise<KvEntry> {
    return this.#clerk.get(key);
  }

  put(key: string, value: string): Promise<number> {
    return this.#doubt(key, () => this.#clerk.put(key, value));
  }

  append(key: string, value: string): Promise<number> {
    return this.#doubt(key, () => this.#clerk.append(key, value));
  }

  putIf(key: string, value: string, version: number): Promise<number | undefined> {
    return this.#doubt(key, () => this.#clerk.putIf(key, value, version));
  }

  async #doubt<T>(key: string, write: () => Promise<T>): Promise<T> {
    const fate = this.#random.below(8);
    if (fate > 3) return write();
    if (fate === 1) await write();
    if (fate > 1) void this.#late(write);
    await this.#sleep(this.#random.below(TIMEOUT_MS));
    this.#onDoubt?.(key);
    throw new OutcomeUnknown('nobody knows what became of this write');
  }

  async #late(write: () => Promise<unknown>): Promise<void> {
    await this.#sleep(this.#random.below(LATE_MS));
    await write();
  }
}
