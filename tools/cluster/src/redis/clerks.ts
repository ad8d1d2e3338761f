/** A request that was given up. If it was to write, that may yet happen. */
export class Unanswered extends Error {
  override readonly name = 'Unanswered';
}

/** A clerk that can be ended: then it asks the servers for nothing more. */
export interface OpenedClerk<Clerk> {
  readonly clerk: Clerk;
  end(): void;
}

interface UsedClerk<Clerk> extends OpenedClerk<Clerk> {
  /** Requests that are still waited for. */
  waiting: number;
}

/**
 * Asks a store's servers for many clients. A clerk repeats each request until it is answered, for ever if need be, and
 * cannot be told that its client has given up. So after a request that was given up, the next ones go to a new
 * clerk, and the old one is ended as soon as its other requests are over.
 */
export class Clerks<Clerk> {
  readonly #open: () => OpenedClerk<Clerk>;
  readonly #patienceMs: number;
  #current: UsedClerk<Clerk> | undefined;

  /** @param patienceMs how long a request may take. */
  constructor(open: () => OpenedClerk<Clerk>, patienceMs: number) {
    this.#open = open;
    this.#patienceMs = patienceMs;
  }

  /** Rejects with {@link Unanswered} when there is no answer in time. */
  async ask<T>(request: (clerk: Clerk) => Promise<T>): Promise<T> {
    const used = (this.#current ??= { ...this.#open(), waiting: 0 });
    let timer: NodeJS.Timeout | undefined;
    const late = new Promise<never>((_, reject) => {
      timer = setTimeout(() => {
        if (this.#current === used) this.#current = undefined;
        reject(new Unanswered('the servers are not responding'));
      }, this.#patienceMs);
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
}
