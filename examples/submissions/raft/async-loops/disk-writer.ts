import type { Host } from '@lockstep/api';

/** The delay before a failed write is retried. */
const RETRY_MS = 20;

/**
 * Collects changes and writes them one batch at a time. In a crash, *any* pending batch may be lost. With two in
 * flight, the log could lose its fifth entry but keep its sixth.
 */
export class DiskWriter {
  readonly #host: Host;
  /** The contents of the next batch. */
  #pending: Record<string, unknown> = {};
  #writing: Promise<void> | undefined;
  /** The total number of changes, and how many of them are durable. */
  #changes = 0;
  #durable = 0;

  constructor(host: Host) {
    this.#host = host;
  }

  put(batch: Readonly<Record<string, unknown>>): void {
    Object.assign(this.#pending, batch);
    this.#changes++;
  }

  /** Resolves once everything that was put before this call is durable. */
  async flush(): Promise<void> {
    const target = this.#changes;
    while (this.#durable < target) {
      this.#writing ??= this.#writeBatch();
      await this.#writing;
    }
  }

  async #writeBatch(): Promise<void> {
    const batch = this.#pending;
    const upTo = this.#changes;
    this.#pending = {};
    try {
      await this.#host.disk.write(batch);
      this.#durable = upTo;
    } catch (error) {
      // The write may or may not have happened. Repeating it is harmless, as long as newer changes take priority.
      this.#host.log.warn('a write failed and will be tried again', String(error));
      this.#pending = { ...batch, ...this.#pending };
      await this.#host.clock.sleep(RETRY_MS);
    }
    this.#writing = undefined;
  }
}
