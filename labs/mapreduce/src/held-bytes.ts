import type { FileStore, Json } from '@lockstep/api';

/**
 * Tracks a lower bound on a worker's intermediate data in memory: the bytes emitted since its last write to the local
 * disk. For a buffer that is flushed when full, this is the buffer's peak size.
 */
export class HeldBytes {
  #sinceWrite = 0;
  /** The peak, in bytes of keys and values. */
  most = 0;

  /** Counts a pair that map has emitted. */
  emitted(key: string, value: Json): void {
    this.#sinceWrite += key.length + JSON.stringify(value).length;
    this.most = Math.max(this.most, this.#sinceWrite);
  }

  /** Wraps the local store to notice writes. */
  watch(local: FileStore): FileStore {
    const append: FileStore['append'] = (path, bytes) => {
      const appended = local.append(path, bytes);
      // A rejected write doesn't count as a flush.
      this.#sinceWrite = 0;
      return appended;
    };
    return Object.freeze({ ...local, append: Object.freeze(append) });
  }
}
