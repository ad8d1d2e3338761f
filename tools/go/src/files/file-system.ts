/** The error numbers of WASI. */
export const ERRNO = {
  EADDRINUSE: 3,
  EBADF: 8,
  ECONNREFUSED: 14,
  EEXIST: 20,
  EINVAL: 28,
  EIO: 29,
  EISDIR: 31,
  EMFILE: 33,
  ENAMETOOLONG: 37,
  ENOENT: 44,
  ENOSPC: 51,
  ENOSYS: 52,
  ENOTDIR: 54,
  ENOTEMPTY: 55,
  EPERM: 63,
} as const;

/** A file operation has failed as it would on Linux. */
export class FileError extends Error {
  readonly code: keyof typeof ERRNO;

  constructor(code: keyof typeof ERRNO) {
    super(code);
    this.code = code;
  }
}

/** Throws a {@link FileError}. */
export function fail(code: FileError['code']): never {
  throw new FileError(code);
}

/** Returns `undefined` instead of throwing a {@link FileError}. */
export function unlessFailing<T>(act: () => T): T | undefined {
  try {
    return act();
  } catch (error) {
    if (error instanceof FileError) return undefined;
    throw error;
  }
}

/** A file or a folder. */
export interface Inode {
  readonly number: number;
  /** Only a folder has entries. */
  readonly entries: Map<string, Inode> | undefined;
  /** The contents, followed by zeros. */
  buffer: Buffer;
  size: number;
  /** The number of names and descriptors that refer to it. At 0, its space is free. */
  holders: number;
  /** The solution has this file, but we lack its contents. Emptying it clears this. */
  isWithheld?: boolean;
}

/** The size of a file system, in bytes. */
export const CAPACITY = 64 << 20;
/** Each name takes space too, so that empty files can't exhaust the host's memory. */
const NAME_BYTES = 1024;
const NOTHING = Buffer.alloc(0);

/**
 * A file system in memory, which any number of machines can share. Paths are absolute and normalized. It has no
 * symbolic links, permissions or times.
 */
export class FileSystem {
  /** Called when a program looks for a file in vain, lists a folder, or reads a file whose contents we lack. */
  onUse: ((use: 'missing' | 'listed' | 'withheld', path: string) => void) | undefined;
  #inodes = 0;
  #used = 0;
  readonly #root = this.#inode('folder');

  /** Returns `undefined` if the last name of the path is missing, and fails if an earlier one is. */
  find(path: string): Inode | undefined {
    const [entries, name] = this.#place(path);
    return name === '' ? this.#root : entries.get(name);
  }

  /** Like {@link find}, but the path must exist. */
  get(path: string): Inode {
    return this.find(path) ?? fail('ENOENT');
  }

  /** Creates an empty file or folder. */
  create(path: string, kind: 'file' | 'folder'): Inode {
    return this.#name(path, this.#inode(kind));
  }

  /** Creates a folder and those above it, unless they exist. */
  createFolders(path: string): void {
    let above = '';
    for (const name of namesIn(path))
      if (this.find((above += `/${name}`)) === undefined) this.create(above, 'folder');
  }

  /** Gives a file another name. */
  link(from: string, to: string): void {
    const inode = this.get(from);
    this.#name(to, inode.entries === undefined ? inode : fail('EPERM'));
  }

  /** Removes a name. Descriptors that have the file open keep working. */
  remove(path: string, kind: 'file' | 'folder'): void {
    const inode = this.get(path);
    const [entries, name] = this.#place(path);
    if (kind !== kindOf(inode)) fail(kind === 'file' ? 'EISDIR' : 'ENOTDIR');
    if (name === '' || (inode.entries?.size ?? 0) > 0) fail('ENOTEMPTY');
    entries.delete(name);
    this.#used -= NAME_BYTES;
    this.release(inode);
  }

  /** Moves a file or a folder, and replaces the one at its destination. */
  rename(from: string, to: string): void {
    const [[source, oldName], [destination, newName]] = [this.#place(from), this.#place(to)];
    const [inode, replaced] = [this.get(from), this.find(to)];
    if (inode === replaced) return;
    if (oldName === '' || to.startsWith(`${from}/`)) fail('EINVAL');
    if (replaced !== undefined) this.remove(to, kindOf(inode));
    source.delete(oldName);
    destination.set(newName, inode);
  }

  /** Ends one use of a file. */
  release(inode: Inode): void {
    if (--inode.holders === 0) this.resize(inode, 0);
  }

  /** Truncates a file, or extends it with zeros. */
  resize(file: Inode, size: number): void {
    if (size < 0) fail('EINVAL');
    this.#take(size - file.size);
    if (size < file.size) file.buffer = Buffer.from(file.buffer.subarray(0, size));
    else if (size > file.buffer.length) file.buffer = Buffer.concat([file.buffer], Math.ceil(1.5 * size));
    file.size = size;
    if (size === 0) file.isWithheld = false;
  }

  /** Writes at a position, which may be beyond the end. */
  write(file: Inode, position: number, bytes: Uint8Array): void {
    if (position < 0) fail('EINVAL');
    if (bytes.length === 0) return;
    this.resize(file, Math.max(file.size, position + bytes.length));
    file.buffer.set(bytes, position);
  }

  #take(bytes: number): void {
    this.#used += this.#used + bytes <= CAPACITY ? bytes : fail('ENOSPC');
  }

  #inode(kind: 'file' | 'folder'): Inode {
    const entries = kind === 'folder' ? new Map<string, Inode>() : undefined;
    return { number: ++this.#inodes, entries, buffer: NOTHING, size: 0, holders: 0 };
  }

  #name(path: string, inode: Inode): Inode {
    if (this.find(path) !== undefined) fail('EEXIST');
    const [entries, name] = this.#place(path);
    this.#take(NAME_BYTES);
    entries.set(name, inode);
    inode.holders++;
    return inode;
  }

  #place(path: string): [entries: Map<string, Inode>, name: string] {
    const names = namesIn(path);
    const last = names.pop() ?? '';
    let folder = this.#root;
    for (const name of names) folder = entriesOf(folder).get(name) ?? fail('ENOENT');
    return [entriesOf(folder), last];
  }
}

/** Returns a view of a file's contents. */
export function contentsOf({ entries, buffer, size }: Inode): Buffer {
  return entries === undefined ? buffer.subarray(0, size) : fail('EISDIR');
}

/** Returns a folder's entries, oldest first. */
export function entriesOf({ entries }: Inode): Map<string, Inode> {
  return entries ?? fail('ENOTDIR');
}

/** Tells files from folders. */
export function kindOf({ entries }: Inode): 'file' | 'folder' {
  return entries === undefined ? 'file' : 'folder';
}

function namesIn(path: string): string[] {
  return path.split('/').filter((name) => name !== '');
}
