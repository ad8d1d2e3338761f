import { once } from 'node:events';
import {
  chmodSync,
  constants,
  copyFileSync,
  linkSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  utimesSync,
} from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { basename, dirname, join, sep } from 'node:path';
import { isTemporaryName } from '../../src/index.ts';
import { takeSnapshot, type Entry, type Snapshot } from './snapshot.mjs';

/** The snapshots of one folder, any of which can be put back. */
export class Snapshots {
  /** The folder with the snapshots' contents. */
  readonly store = mkdtempSync(join(tmpdir(), 'lockstep-states-'));
  readonly #folder: string;

  constructor(folder: string) {
    this.#folder = folder;
  }

  take(): Snapshot {
    return takeSnapshot(this.#folder, this.store);
  }

  /** Reads a snapshot that a recorded run has stored. */
  read(name: string): Snapshot {
    return JSON.parse(readFileSync(join(this.store, name), 'utf8')) as Snapshot;
  }

  /** Makes the folder hold what it held then, with the same permissions, files' times and hard links. */
  async restore(snapshot: Snapshot): Promise<void> {
    // A command may recognize an input by its exact time, which we can't set. So whatever hasn't changed stays.
    const wanted = new Set(snapshot.map(identityOf));
    const kept = new Set<string>();
    const byInode = new Map<number, string>();
    for (const entry of this.take()) {
      const path = join(this.#folder, entry.path);
      if (wanted.has(identityOf(entry))) kept.add(entry.path);
      else rmSync(path, { recursive: true, force: true, maxRetries: 10 });
      if (kept.has(entry.path) && entry.hash !== undefined) byInode.set(entry.ino, path);
    }
    const missing = snapshot.filter(({ path }) => !kept.has(path));
    for (const entry of missing) {
      const [path, twin] = [join(this.#folder, entry.path), byInode.get(entry.ino)];
      if (twin === undefined) await this.#make(path, entry);
      else linkSync(twin, path);
      byInode.set(entry.ino, path);
    }
    for (const { path, mode, mtimeMs } of snapshot) {
      if ((mode & constants.S_IFMT) === constants.S_IFLNK) continue;
      chmodSync(join(this.#folder, path), mode & 0o7777);
      if (!kept.has(path)) utimesSync(join(this.#folder, path), mtimeMs / 1000, mtimeMs / 1000);
    }
  }

  remove(): void {
    rmSync(this.store, { recursive: true, force: true });
  }

  async #make(path: string, { mode, hash = '' }: Entry): Promise<void> {
    const type = mode & constants.S_IFMT;
    if (type === constants.S_IFDIR) mkdirSync(path);
    else if (type === constants.S_IFLNK) symlinkSync(readFileSync(join(this.store, hash)), path);
    else if (type === constants.S_IFSOCK) await this.#makeDeadSocket(path);
    else copyFileSync(join(this.store, hash), path);
  }

  /** A killed server leaves its socket, but a closed one removes it. A second name for it stays. */
  async #makeDeadSocket(path: string): Promise<void> {
    const socket = join(this.store, 'socket');
    const server = createServer().listen(socket);
    await once(server, 'listening');
    linkSync(socket, path);
    await once(server.close(), 'close');
  }
}

/** A folder changes with its contents, so only its path counts. */
function identityOf(entry: Entry): string {
  return (entry.mode & constants.S_IFMT) === constants.S_IFDIR ? entry.path : JSON.stringify(entry);
}

/**
 * Returns a text that two snapshots share if a command can't tell them apart. It leaves out times, the random part of
 * a temporary name, and what lies under that name.
 */
export function keyOf(snapshot: Snapshot): string {
  return snapshot
    .filter(({ path }) => !dirname(path).split(sep).some(isTemporaryName))
    .map(({ path, mode, hash }) =>
      isTemporaryName(basename(path)) ? `${dirname(path)} temporary` : `${path} ${mode} ${hash}`,
    )
    .sort()
    .join('\n');
}
