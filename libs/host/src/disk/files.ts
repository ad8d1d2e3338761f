import { open, readdir, readFile, rename, rm, stat } from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { makeDurableFolder, syncFolder } from '../files/folders.ts';

/**
 * The directory operations that the disk needs. After a crash, they guarantee no more than a real file system does.
 */
export interface Files {
  /** The path of a file, for messages. */
  path(name: string): string;
  /** Returns the whole file, or undefined if it doesn't exist. */
  read(name: string): Promise<Uint8Array | undefined>;
  /** Reads `length` bytes at `position`, or fewer at the end of the file. Throws if the file doesn't exist. */
  readPart(name: string, position: number, length: number): Promise<Uint8Array>;
  /** The names of all files. */
  list(): Promise<string[]>;
  /** Returns the size of a file, or undefined if it doesn't exist. */
  size(name: string): Promise<number | undefined>;
  /** Opens a file for writing. It starts empty unless you pass `keep`. */
  open(name: string, keep?: 'keep'): Promise<OpenFile>;
  /** Atomically replaces `to`. The rename is durable after {@link syncDirectory}. */
  rename(from: string, to: string): Promise<void>;
  /** Does nothing if the file doesn't exist. */
  remove(name: string): Promise<void>;
  /** Makes renames and removals durable. */
  syncDirectory(): Promise<void>;
}

/** A file opened for writing. */
export interface OpenFile {
  /** Writes all of `bytes` at `position`. Any part of the write may survive a crash. */
  write(bytes: Uint8Array, position: number): Promise<void>;
  truncate(length: number): Promise<void>;
  /** Makes everything written so far durable. */
  sync(): Promise<void>;
  close(): Promise<void>;
}

/** Opens a local directory, creating it if necessary. */
export async function openDirectory(directory: string): Promise<Files> {
  const path = resolve(directory);
  await makeDurableFolder(path);
  return {
    path: (name) => join(path, name),
    read: (name) => unlessMissing(readFile(join(path, name))),
    readPart: (name, position, length) => readPart(join(path, name), position, length),
    list: () => readdir(path),
    size: async (name) => (await unlessMissing(stat(join(path, name))))?.size,
    open: async (name, keep) =>
      new RealFile(await open(join(path, name), keep === 'keep' ? 'r+' : 'w', 0o600)),
    rename: (from, to) => rename(join(path, from), join(path, to)),
    remove: (name) => rm(join(path, name), { force: true }),
    syncDirectory: () => syncFolder(path),
  };
}

/** Runs `work`, and closes the file if it fails. */
export async function closedOnFailure<T>(
  file: { readonly close: () => Promise<void> },
  work: () => Promise<T>,
): Promise<T> {
  try {
    return await work();
  } catch (error) {
    await file.close();
    throw error;
  }
}

async function unlessMissing<T>(operation: Promise<T>): Promise<T | undefined> {
  try {
    return await operation;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}

async function readPart(path: string, position: number, length: number): Promise<Uint8Array> {
  await using handle = await open(path, 'r');
  const bytes = new Uint8Array(length);
  let done = 0;
  while (done < length) {
    const { bytesRead } = await handle.read(bytes, done, length - done, position + done);
    if (bytesRead === 0) break;
    done += bytesRead;
  }
  return bytes.subarray(0, done);
}

class RealFile implements OpenFile {
  readonly #handle: FileHandle;

  constructor(handle: FileHandle) {
    this.#handle = handle;
  }

  async write(bytes: Uint8Array, position: number): Promise<void> {
    let done = 0;
    while (done < bytes.length) {
      const { bytesWritten } = await this.#handle.write(bytes, done, bytes.length - done, position + done);
      done += bytesWritten;
    }
  }

  truncate(length: number): Promise<void> {
    return this.#handle.truncate(length);
  }

  /** Syncs the data and the file's length, but not its timestamps. */
  sync(): Promise<void> {
    return this.#handle.datasync();
  }

  close(): Promise<void> {
    return this.#handle.close();
  }
}
