import { posix } from 'node:path';
import { contentsOf, entriesOf, fail, FileSystem, unlessFailing, type Inode } from './file-system.ts';

/** The descriptor of the root folder, and the one on which guest/bridge waits. Files get the numbers after those. */
export const [ROOT, IDLE] = [3, 100];
/** A program's home folder, and its current folder at the start. */
export const [HOME, START] = ['/home/user', '/home/user/src/lab'];
/** The file that discards what is written to it. */
export const NULL = '/dev/null';
/** What `os.Executable` returns. Like the program of `go test`, it's outside the solution. */
export const EXECUTABLE = '/opt/solution';
const MAX_OPEN = 100_000;

/** The flags of `open`. */
export type Mode = Readonly<
  Partial<
    Record<'reads' | 'writes' | 'appends' | 'creates' | 'truncates' | 'isExclusive' | 'isFolder', boolean>
  >
>;

/** An open file or folder. */
export interface OpenFile {
  readonly path: string;
  readonly inode: Inode;
  readonly mode: Mode;
  position: number;
  /** A folder's entries when the listing began. Removing one of them then can't hide the next. */
  listing?: readonly (readonly [string, Inode])[];
}

/** Returns a file system with what Go's standard library expects to find. */
export function standardFiles(): FileSystem {
  const files = new FileSystem();
  for (const folder of [START, '/tmp', '/var/tmp', '/dev', '/etc', '/opt']) files.createFolders(folder);
  files.create(NULL, 'file');
  // A solution may start a profiling server on localhost. Go's network is only simulated in WebAssembly.
  files.write(files.create('/etc/hosts', 'file'), 0, Buffer.from('127.0.0.1 localhost\n'));
  files.write(files.create('/etc/passwd', 'file'), 0, Buffer.from(`user:x:1:1::${HOME}:/bin/sh\n`));
  return files;
}

/** The open files of one program. */
export class Descriptors {
  readonly #opened = new Map<number, OpenFile>();
  readonly #print: (bytes: Buffer) => void;
  readonly #isForLogs: boolean;
  readonly #prepare: ((files: FileSystem) => void) | undefined;
  #files: FileSystem | undefined;
  #latest = IDLE;

  /**
   * @param shared without it, the program gets files of its own, which we take for debug logs. What it writes then
   *   counts as printed. It can write to any path, because the student's machine may have that folder.
   * @param prepare fills those files of its own, before their first use.
   */
  constructor(print: (bytes: Buffer) => void, shared?: FileSystem, prepare?: (files: FileSystem) => void) {
    this.#prepare = prepare;
    this.#print = print;
    this.#files = shared;
    this.#isForLogs = shared === undefined;
  }

  get files(): FileSystem {
    if (this.#files === undefined) {
      this.#files = standardFiles();
      this.#prepare?.(this.#files);
    }
    return this.#files;
  }

  /** Returns the file that a program asks for. */
  lookUp(path: string): Inode {
    const found = unlessFailing(() => this.files.find(path));
    if (found === undefined) this.files.onUse?.('missing', path);
    return found ?? this.files.get(path);
  }

  get(descriptor: number): OpenFile {
    return this.#opened.get(descriptor) ?? fail('EBADF');
  }

  /** Resolves a path against an open folder. */
  resolve(folder: number, path: string): string {
    const whole = posix.resolve(folder === ROOT ? '/' : this.get(folder).path, path);
    return whole.length < 1024 ? whole : fail('ENAMETOOLONG');
  }

  open(path: string, mode: Mode): number {
    const { files } = this;
    if (this.#opened.size >= MAX_OPEN) fail('EMFILE');
    const creates = mode.creates === true || (this.#isForLogs && mode.appends === true);
    if (creates && this.#isForLogs) files.createFolders(posix.dirname(path));
    const isNew = creates && (mode.isExclusive === true || files.find(path) === undefined);
    const inode = isNew ? files.create(path, 'file') : this.lookUp(path);
    if (mode.isFolder === true) entriesOf(inode);
    else if (mode.writes === true && inode.entries !== undefined) fail('EISDIR');
    if (mode.truncates === true) files.resize(inode, 0);
    inode.holders++;
    this.#opened.set(++this.#latest, { path, inode, mode, position: 0 });
    return this.#latest;
  }

  close(descriptor: number): void {
    if (descriptor < ROOT) return;
    this.files.release(this.get(descriptor).inode);
    this.#opened.delete(descriptor);
  }

  /** Returns the number of bytes read. With an offset, the descriptor's position stays. */
  read(descriptor: number, into: Buffer, offset?: number): number {
    if (descriptor < ROOT) return 0;
    const opened = this.get(descriptor);
    if (opened.mode.reads !== true) fail('EBADF');
    if (opened.inode.isWithheld === true) {
      this.files.onUse?.('withheld', opened.path);
      fail('EIO');
    }
    const count = contentsOf(opened.inode)
      .subarray(offset ?? opened.position)
      .copy(into);
    if (offset === undefined) opened.position += count;
    return count;
  }

  /** Like {@link read}. */
  write(descriptor: number, bytes: Buffer, offset?: number): number {
    const opened = descriptor < ROOT ? undefined : this.#writable(descriptor);
    if (opened?.path === NULL) return bytes.length;
    if (opened === undefined || this.#isForLogs) this.#print(bytes);
    if (opened === undefined) return bytes.length;
    const position = opened.mode.appends === true ? opened.inode.size : (offset ?? opened.position);
    this.files.write(opened.inode, position, bytes);
    if (offset === undefined) opened.position = position + bytes.length;
    return bytes.length;
  }

  truncate(descriptor: number, size: number): void {
    this.files.resize(this.#writable(descriptor).inode, size);
  }

  /** @param whence 0 counts from the start, 1 from the position, and 2 from the end. */
  seek(descriptor: number, offset: number, whence: number): number {
    const opened = this.get(descriptor);
    const position = offset + (whence === 0 ? 0 : whence === 1 ? opened.position : opened.inode.size);
    return (opened.position = position < 0 ? fail('EINVAL') : position);
  }

  #writable(descriptor: number): OpenFile {
    const opened = this.get(descriptor);
    return opened.mode.writes === true && opened.inode.entries === undefined ? opened : fail('EBADF');
  }
}
