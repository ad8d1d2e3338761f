import { fstatSync, fsync, read, write } from 'node:fs';
import { link, mkdir, rm, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { promisify } from 'node:util';
import { FileError } from '@lockstep/api';
import type { FileStore } from '@lockstep/api';
import { describeThrown } from '../describe-thrown.ts';
import { handled } from '../promises.ts';
import { FileNames } from './file-names.ts';
import type { FileTree } from './file-names.ts';
import { makeDurableFolder, syncFolder } from './folders.ts';
import { OpenHandles } from './open-handles.ts';

/** The options of `openFileStore`. */
export interface FileStoreOptions extends FileTree {
  /** See `FileStore.blockBytes`. Default: 1 MiB. */
  readonly blockBytes?: number;
  /**
   * Sync a file before `rename` resolves (default: true). Without this, a file survives a process crash but not a
   * power cut, which is enough for data that can be recomputed.
   */
  readonly isDurable?: boolean;
}

const DEFAULT_BLOCK_BYTES = 1_048_576;

const [readFd, writeFd, syncFd] = [promisify(read), promisify(write), promisify(fsync)];

/**
 * Opens local files as a file store. Any number of processes can use it at the same time. Names are split at slashes
 * like paths, and no part may start with a dot.
 *
 * A rename links the new name and then removes the old one, so the file system must support hard links. A crash
 * between the two steps leaves both names.
 */
export function openFileStore(options: FileStoreOptions): FileStore & { close(): void } {
  const store = new DirectoryStore(options);
  return Object.freeze({
    blockBytes: store.blockBytes,
    size: (path: string) => handled(store.size(path)),
    list: (prefix: string) => handled(store.list(prefix)),
    read: (path: string, offset: number, length: number) => handled(store.read(path, offset, length)),
    append: (path: string, bytes: Uint8Array) => handled(store.append(path, bytes)),
    rename: (from: string, to: string) => handled(store.rename(from, to)),
    remove: (path: string) => handled(store.remove(path)),
    close: () => store.close(),
  });
}

class DirectoryStore {
  readonly blockBytes: number;
  readonly #isDurable: boolean;
  readonly #names: FileNames;
  readonly #reading = new OpenHandles('r');
  readonly #appending = new OpenHandles('a');
  /** Folders whose directory entries are known to be durable. */
  readonly #durable = new Set<string>();
  /** The last queued change for each path. */
  readonly #changes = new Map<string, Promise<unknown>>();

  constructor(options: FileStoreOptions) {
    this.blockBytes = options.blockBytes ?? DEFAULT_BLOCK_BYTES;
    this.#isDurable = options.isDurable ?? true;
    this.#names = new FileNames(options);
  }

  size(name: string): Promise<number> {
    return explained(name, async () => {
      const path = this.#names.toRead(name);
      await this.#changes.get(path);
      const found = await stat(path);
      if (!found.isFile()) throw new FileError('not-found', `${name} is not a file`);
      return found.size;
    });
  }

  list(prefix: string): Promise<readonly string[]> {
    return explained(prefix, () => this.#names.list(prefix));
  }

  read(name: string, offset: number, length: number): Promise<Uint8Array> {
    return explained(name, async () => {
      this.#checkLength(name, length);
      const path = this.#names.toRead(name);
      await this.#changes.get(path);
      return this.#reading.with(path, (fd) => readPart(fd, offset, length));
    });
  }

  append(name: string, bytes: Uint8Array): Promise<void> {
    return explained(name, () => {
      this.#checkLength(name, bytes.length);
      const path = this.#names.toChange(name);
      return this.#change(path, () => this.#appending.with(path, (fd) => writeAll(fd, bytes)));
    });
  }

  rename(from: string, to: string): Promise<void> {
    return explained(from, () => {
      const [source, target] = [this.#names.toChange(from), this.#names.toChange(to)];
      return this.#change(source, async () => {
        if (this.#isDurable) await this.#reading.with(source, syncFd);
        await this.#makeFolder(dirname(target));
        await linkNew(source, target, to);
        await this.#removeFile(source);
        this.#reading.forget(target);
        if (this.#isDurable) await syncFolder(dirname(target));
      });
    });
  }

  remove(name: string): Promise<void> {
    return explained(name, () => {
      const path = this.#names.toChange(name);
      return this.#change(path, () => this.#removeFile(path));
    });
  }

  close(): void {
    this.#reading.close();
    this.#appending.close();
  }

  async #makeFolder(path: string): Promise<void> {
    const firstMade = await mkdir(path, { recursive: true });
    if (!this.#isDurable || (firstMade === undefined && this.#durable.has(path))) return;
    await makeDurableFolder(path);
    this.#durable.add(path);
  }

  async #removeFile(path: string): Promise<void> {
    this.#reading.forget(path);
    this.#appending.forget(path);
    await rm(path, { force: true });
  }

  /** Applies the changes to each file in the order of the requests. */
  #change<T>(path: string, change: () => Promise<T>): Promise<T> {
    const before = this.#changes.get(path) ?? Promise.resolve();
    const result = before.then(change);
    const done = result
      .catch(() => undefined)
      .then(() => {
        if (this.#changes.get(path) === done) this.#changes.delete(path);
      });
    this.#changes.set(path, done);
    return result;
  }

  #checkLength(name: string, length: number): void {
    if (length <= this.blockBytes) return;
    throw new FileError(
      'too-large',
      `${length} bytes of ${name} at once, but a block has at most ${this.blockBytes}`,
    );
  }
}

async function readPart(fd: number, offset: number, most: number): Promise<Uint8Array> {
  // A whole block for each small file would keep the garbage collector busy.
  const length = Math.min(most, Math.max(0, fstatSync(fd).size - offset));
  const bytes = new Uint8Array(length);
  let done = 0;
  while (done < length) {
    const { bytesRead } = await readFd(fd, bytes, done, length - done, offset + done);
    if (bytesRead === 0) break;
    done += bytesRead;
  }
  return bytes.subarray(0, done);
}

async function writeAll(fd: number, bytes: Uint8Array): Promise<void> {
  let done = 0;
  while (done < bytes.length) done += (await writeFd(fd, bytes, done)).bytesWritten;
}

/** Unlike rename(2), a link never replaces an existing file. */
async function linkNew(source: string, target: string, name: string): Promise<void> {
  try {
    await link(source, target);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST')
      throw new FileError('exists', `the file ${name} already exists`);
    throw error;
  }
}

/** Converts system errors to `FileError`s. */
async function explained<T>(name: string, operation: () => Promise<T>): Promise<T> {
  try {
    return await operation();
  } catch (error) {
    if (error instanceof FileError) throw error;
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR' || code === 'EISDIR')
      throw new FileError('not-found', `there is no file ${name}`);
    throw new FileError('failed', describeThrown(error));
  }
}
