import { closeSync, mkdirSync, openSync } from 'node:fs';
import { dirname } from 'node:path';

/** How many idle files stay open. A merge of more files has to reopen some of them. */
const MAX_IDLE = 128;

interface OpenFile {
  readonly fd: number;
  users: number;
  /** Close the file as soon as it is idle. */
  isEvicted: boolean;
}

/**
 * Keeps the most recently used files open. It opens and closes them synchronously, because for a small file, the trips
 * through the thread pool would cost more than its data.
 */
export class OpenHandles {
  readonly #flags: 'r' | 'a';
  readonly #open = new Map<string, OpenFile>();

  /** @param flags `a` creates missing files and their folders. */
  constructor(flags: 'r' | 'a') {
    this.#flags = flags;
  }

  /** Calls `use` with the open file. */
  async with<T>(path: string, use: (fd: number) => Promise<T>): Promise<T> {
    const file = this.#open.get(path) ?? { fd: this.#openFile(path), users: 0, isEvicted: false };
    // Move the file to the end of the map, so that the map stays sorted by last use.
    this.#open.delete(path);
    this.#open.set(path, file);
    file.users++;
    try {
      return await use(file.fd);
    } catch (error) {
      if (this.#open.get(path) === file) this.#evict(path, file);
      throw error;
    } finally {
      file.users--;
      if (file.isEvicted) this.#closeIfUnused(file);
      else this.#closeOldest();
    }
  }

  /** Drops the handle, because the path is about to be replaced or removed. */
  forget(path: string): void {
    const file = this.#open.get(path);
    if (file !== undefined) this.#evict(path, file);
  }

  /** Closes each file as soon as it is idle. */
  close(): void {
    for (const path of this.#open.keys()) this.forget(path);
  }

  #openFile(path: string): number {
    try {
      return openSync(path, this.#flags);
    } catch (error) {
      if (this.#flags === 'r' || (error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
      mkdirSync(dirname(path), { recursive: true });
      return openSync(path, this.#flags);
    }
  }

  #closeOldest(): void {
    if (this.#open.size <= MAX_IDLE) return;
    for (const [path, file] of this.#open) {
      if (file.users === 0) return this.#evict(path, file);
    }
  }

  #evict(path: string, file: OpenFile): void {
    this.#open.delete(path);
    file.isEvicted = true;
    this.#closeIfUnused(file);
  }

  #closeIfUnused(file: OpenFile): void {
    if (file.users === 0) closeSync(file.fd);
  }
}
