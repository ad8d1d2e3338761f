import type { Files, OpenFile } from '../../src/disk/files.ts';
import type { Draw } from './draw.ts';

/** The unit of atomic writes. Each sector of an unsynced write either survives a crash or doesn't. */
const SECTOR_BYTES = 16;

type Edit = { readonly position: number; readonly bytes: Uint8Array } | { readonly length: number };

/** A file's durable content and its unsynced edits. */
class Inode {
  durable: Uint8Array = new Uint8Array();
  edits: Edit[] = [];
  /** What a read returns: the device's content, plus unsynced edits and pages dropped by a failed sync. */
  content: Uint8Array = new Uint8Array();

  change(made: Edit): void {
    this.edits.push(made);
    this.content = edit(this.content, made);
  }

  sync(): void {
    this.durable = this.edits.reduce(edit, this.durable);
    this.edits = [];
  }

  /** As on Linux, the pages stay in memory and count as clean, but were never written. */
  failToSync(): void {
    this.edits = [];
  }

  /** Discards whatever the crash destroys. */
  crash(draw: Draw): void {
    const survivors = this.edits.flatMap((change) => {
      if (!('bytes' in change)) return draw(2) === 0 ? [change] : [];
      return sectors(change).filter(() => draw(2) === 0);
    });
    this.durable = survivors.reduce(edit, this.durable);
    this.edits = [];
    this.content = this.durable;
  }
}

function edit(content: Uint8Array, change: Edit): Uint8Array {
  if (!('bytes' in change)) return resized(content, change.length);
  const result = resized(content, Math.max(content.length, change.position + change.bytes.length));
  result.set(change.bytes, change.position);
  return result;
}

function resized(content: Uint8Array, length: number): Uint8Array {
  const result = new Uint8Array(length);
  result.set(content.subarray(0, length));
  return result;
}

function sectors({ position, bytes }: { position: number; bytes: Uint8Array }): Edit[] {
  const parts: Edit[] = [];
  for (let start = 0; start < bytes.length; start += SECTOR_BYTES) {
    parts.push({ position: position + start, bytes: bytes.slice(start, start + SECTOR_BYTES) });
  }
  return parts;
}

type Names = Map<string, Inode>;

/** An in-memory directory. A crash can lose any unsynced sectors and the latest renames, as on a real device. */
export class MemoryFiles implements Files {
  #names: Names = new Map();
  #durableNames: Names = new Map();
  #renamings: ((names: Names) => void)[] = [];
  #operations = 0;
  #crashAt = Infinity;
  #failAt = Infinity;
  #crashed: () => void = () => undefined;
  /** The number of file syncs so far. */
  syncs = 0;
  /** The number of the sync that fails. */
  failingSync = 0;

  /** Operations done so far, of every kind. */
  get operations(): number {
    return this.#operations;
  }

  /** Crashes right after the start of the given operation, counted from now. Resolves at that point. */
  crashAt(operation: number): Promise<void> {
    this.#crashAt = this.#operations + operation;
    return new Promise((resolve) => (this.#crashed = resolve));
  }

  /** Makes the given operation fail, counted from now. */
  failAt(operation: number): void {
    this.#failAt = this.#operations + operation;
  }

  /** The files after a crash, for the next process to open. */
  afterCrash(draw: Draw): MemoryFiles {
    // The survivors share our inodes, so the crashed process must not finish its writes.
    this.#crashAt = 0;
    const survivors = new MemoryFiles();
    for (const change of this.#renamings.slice(0, draw(this.#renamings.length + 1)))
      change(this.#durableNames);
    for (const inode of new Set(this.#durableNames.values())) inode.crash(draw);
    survivors.#names = new Map(this.#durableNames);
    survivors.#durableNames = new Map(this.#durableNames);
    return survivors;
  }

  get names(): string[] {
    return [...this.#names.keys()].sort();
  }

  /** Returns a file's content, which tests can modify to corrupt it. */
  content(name: string): Uint8Array {
    return this.#inode(name).content;
  }

  setContent(name: string, content: Uint8Array): void {
    const inode = new Inode();
    inode.durable = inode.content = content;
    this.#names.set(name, inode);
    this.#durableNames.set(name, inode);
  }

  path(name: string): string {
    return `/memory/${name}`;
  }

  async read(name: string): Promise<Uint8Array | undefined> {
    await this.step(() => undefined);
    return this.#names.get(name)?.content;
  }

  /** This and the next two methods only read, so they aren't crash points. */
  async readPart(name: string, position: number, length: number): Promise<Uint8Array> {
    const part = this.#inode(name).content.slice(position, position + length);
    return new Promise((resolve) => setImmediate(() => resolve(part)));
  }

  list(): Promise<string[]> {
    return Promise.resolve(this.names);
  }

  size(name: string): Promise<number | undefined> {
    return Promise.resolve(this.#names.get(name)?.content.length);
  }

  async open(name: string, keep?: 'keep'): Promise<OpenFile> {
    let inode: Inode | undefined;
    await this.step(() => {
      inode = keep === 'keep' ? this.#inode(name) : new Inode();
      const made = inode;
      if (keep !== 'keep') this.#rename((names) => names.set(name, made));
    });
    return new MemoryFile(this, inode ?? new Inode());
  }

  rename(from: string, to: string): Promise<void> {
    return this.step(() => {
      const inode = this.#inode(from);
      this.#rename((names) => {
        names.delete(from);
        names.set(to, inode);
      });
    });
  }

  remove(name: string): Promise<void> {
    return this.step(() => this.#rename((names) => names.delete(name)));
  }

  syncDirectory(): Promise<void> {
    return this.step(() => {
      this.#durableNames = new Map(this.#names);
      this.#renamings = [];
    });
  }

  /** Runs one operation asynchronously. It may trigger the crash. */
  async step(run: () => void): Promise<void> {
    const operation = ++this.#operations;
    if (operation > this.#crashAt) return new Promise(() => undefined);
    if (operation === this.#failAt) throw new Error('no space left on the device');
    run();
    if (operation === this.#crashAt) {
      this.#crashed();
      return new Promise(() => undefined);
    }
    await new Promise((resolve) => setImmediate(resolve));
  }

  #rename(change: (names: Names) => void): void {
    change(this.#names);
    this.#renamings.push(change);
  }

  #inode(name: string): Inode {
    const inode = this.#names.get(name);
    if (inode === undefined) throw new Error(`there is no file ${name}`);
    return inode;
  }
}

class MemoryFile implements OpenFile {
  readonly #files: MemoryFiles;
  readonly #inode: Inode;

  constructor(files: MemoryFiles, inode: Inode) {
    this.#files = files;
    this.#inode = inode;
  }

  write(bytes: Uint8Array, position: number): Promise<void> {
    const copy = bytes.slice();
    return this.#files.step(() => this.#inode.change({ position, bytes: copy }));
  }

  truncate(length: number): Promise<void> {
    return this.#files.step(() => this.#inode.change({ length }));
  }

  sync(): Promise<void> {
    return this.#files.step(() => {
      this.#files.syncs++;
      if (this.#files.syncs === this.#files.failingSync) {
        this.#inode.failToSync();
        throw new Error('input/output error');
      }
      this.#inode.sync();
    });
  }

  close(): Promise<void> {
    return this.#files.step(() => undefined);
  }
}
