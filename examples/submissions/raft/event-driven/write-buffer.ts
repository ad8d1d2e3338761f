import type { Disk } from '@lockstep/api';
import PQueue from 'p-queue';

/** Collects changes in memory, and writes them to the disk in atomic batches. */
export class WriteBuffer {
  readonly #disk: Disk;
  readonly #changes = new Map<string, unknown>();
  /** If two writes overlapped, a crash could keep the later one alone and leave a hole in the log. */
  readonly #writes = new PQueue({ concurrency: 1 });
  #lastWrite = Promise.resolve();

  constructor(disk: Disk) {
    this.#disk = disk;
    // A failed write may leave a hole too, so nothing is written or acknowledged after it.
    this.#writes.addEventListener('error', () => this.#writes.pause());
  }

  set(name: string, value: unknown): void {
    this.#changes.set(name, value);
  }

  delete(name: string): void {
    this.#changes.set(name, undefined);
  }

  /** Resolves once all changes so far are durable, including those that another caller flushed. */
  flush(): Promise<void> {
    // A write takes its batch only when it starts, so one waiting write serves any number of callers.
    if (this.#changes.size > 0 && this.#writes.size === 0) {
      this.#lastWrite = this.#writes.add(() => this.#writeBatch());
    }
    return this.#lastWrite;
  }

  #writeBatch(): Promise<void> {
    const batch = Object.fromEntries(this.#changes);
    this.#changes.clear();
    return this.#disk.write(batch);
  }
}
