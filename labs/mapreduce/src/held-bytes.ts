import type { FileStore, Json } from '@lockstep/api';

/** The pairs that a worker emitted between two writes to its local disk. */
export interface Held {
  /** The size of the keys and values. */
  readonly bytes: number;
  readonly pairs: number;
  /** The input that map was reading when it emitted the last pair. */
  readonly path: string;
  /** The number of writes before the first pair. */
  readonly writes: number;
}

/**
 * Tracks how many bytes a worker has emitted since its last write to the local disk. This is a lower bound on its
 * intermediate data in memory. If the worker flushes its buffer only when it's full, this is the buffer's peak size.
 */
export class HeldBytes {
  #sinceWrite = 0;
  #pairs = 0;
  #writes = 0;
  readonly #peak = { bytes: 0, pairs: 0, path: '', writes: 0 };

  /** The most bytes that the worker has held in memory at once. */
  get peak(): Held {
    return { ...this.#peak };
  }

  /** Counts a pair that map has emitted. */
  emitted(key: string, value: Json, path: string): void {
    this.#sinceWrite += key.length + (typeof value === 'number' ? `${value}` : JSON.stringify(value)).length;
    this.#pairs++;
    const peak = this.#peak;
    if (this.#sinceWrite <= peak.bytes) return;
    peak.bytes = this.#sinceWrite;
    peak.pairs = this.#pairs;
    peak.path = path;
    peak.writes = this.#writes;
  }

  /** Wraps the local store to notice writes. */
  watch(local: FileStore): FileStore {
    const append: FileStore['append'] = (path, bytes) => {
      const appended = local.append(path, bytes);
      // A rejected write doesn't count as a flush.
      this.#sinceWrite = 0;
      this.#pairs = 0;
      this.#writes++;
      return appended;
    };
    return Object.freeze({ ...local, append: Object.freeze(append) });
  }
}
