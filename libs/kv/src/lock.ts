import { OutcomeUnknown } from '@lockstep/api';
import type { Host, KvClerk, KvLock, KvLockFactory } from '@lockstep/api';

/** The delay before checking again whether a lock is free. */
const PAUSE_MIN_MS = 5;
const PAUSE_MAX_MS = 20;

/** The value of a free lock. This is also the value of a key that has never been written. */
const FREE = '';

/** Creates one client's handle for a lock. */
export const createLock: KvLockFactory = (host, clerk, name) => new Lock(host, clerk, name);

/**
 * A lock is a key that is either empty or holds a mark that identifies its holder. It changes only through `putIf`,
 * so at most one client can replace each version.
 */
class Lock implements KvLock {
  readonly #host: Host;
  readonly #clerk: KvClerk;
  readonly #key: string;
  #acquisitions = 0;
  readonly #self: string;

  constructor(host: Host, clerk: KvClerk, key: string) {
    this.#host = host;
    this.#clerk = clerk;
    this.#key = key;
    this.#self = `${host.id}.${host.random.uniform().toString(36).slice(2)}`;
  }

  /**
   * A client that reads its own mark holds the lock, even if its put seemed to fail. Each acquisition uses a new
   * mark, so an old put with an unknown outcome can't be mistaken for the current one.
   */
  async acquire(): Promise<void> {
    const mark = `${this.#self}.${++this.#acquisitions}`;
    for (;;) {
      const { value, version } = await this.#clerk.get(this.#key);
      if (value === mark) return;
      if (value !== FREE) await this.#pause();
      else if (await this.#replace(mark, version)) return;
    }
  }

  /** If the put's outcome is unknown, retries until the key no longer holds this client's mark. */
  async release(): Promise<void> {
    const mark = `${this.#self}.${this.#acquisitions}`;
    for (;;) {
      const { value, version } = await this.#clerk.get(this.#key);
      if (value !== mark) return;
      if (await this.#replace(FREE, version)) return;
    }
  }

  /** Returns true only if the value was definitely replaced. */
  async #replace(value: string, version: number): Promise<boolean> {
    try {
      return (await this.#clerk.putIf(this.#key, value, version)) !== undefined;
    } catch (error) {
      if (error instanceof OutcomeUnknown) return false;
      throw error;
    }
  }

  #pause(): Promise<void> {
    return this.#host.clock.sleep(this.#host.random.integer(PAUSE_MIN_MS, PAUSE_MAX_MS));
  }
}
