/** The timeout for a request. It allows for several elections and a server restart. See also deadline.ts. */
export const REQUEST_TIMEOUT_MS = 10_000;

/** Thrown when a request times out. A write may still take effect. */
export class RequestTimeoutError extends Error {
  override readonly name = 'RequestTimeoutError';
}

/** A clerk that can be stopped, after which it sends nothing. */
export interface OpenedClerk<Clerk> {
  readonly clerk: Clerk;
  end(): void;
}

interface UsedClerk<Clerk> extends OpenedClerk<Clerk> {
  /** The number of requests in flight. */
  waiting: number;
}

/**
 * Sends the requests of many clients to a store. A clerk retries forever and can't cancel a request. So after a
 * timeout, we send new requests to a new clerk. We stop the old clerk once its other requests have finished.
 */
export class Clerks<Clerk> {
  /** Opens a new clerk, which has no timeout. Its calls to the `unreachable` servers fail. */
  readonly open: (unreachable?: readonly string[]) => OpenedClerk<Clerk>;
  readonly #patienceMs: number;
  readonly #graceMs: () => number;
  #current: UsedClerk<Clerk> | undefined;

  /**
   * @param patienceMs the timeout for each request.
   * @param graceMs returns how much longer an overdue request waits, because the servers may be busy with a snapshot.
   */
  constructor(open: Clerks<Clerk>['open'], patienceMs: number, graceMs: () => number = () => 0) {
    this.open = open;
    this.#patienceMs = patienceMs;
    this.#graceMs = graceMs;
  }

  /** Tests what the clerks can do, without sending anything. */
  can(test: (clerk: Clerk) => boolean): boolean {
    return test(this.#use().clerk);
  }

  /** Rejects with {@link RequestTimeoutError} on a timeout. */
  async ask<T>(request: (clerk: Clerk) => Promise<T>): Promise<T> {
    const used = this.#use();
    let timer: NodeJS.Timeout | undefined;
    const late = new Promise<never>((_, reject) => {
      const giveUp = (): void => {
        if (this.#current === used) this.#current = undefined;
        reject(new RequestTimeoutError('the servers are not responding'));
      };
      timer = setTimeout(() => (timer = setTimeout(giveUp, this.#graceMs())), this.#patienceMs);
    });
    used.waiting++;
    try {
      return await Promise.race([request(used.clerk), late]);
    } finally {
      clearTimeout(timer);
      used.waiting--;
      if (this.#current !== used && used.waiting === 0) used.end();
    }
  }

  #use(): UsedClerk<Clerk> {
    return (this.#current ??= { ...this.open(), waiting: 0 });
  }
}
