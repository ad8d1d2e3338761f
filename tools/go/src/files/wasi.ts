/* The file calls of WASI preview 1, which defines the numbers and the layouts in this file. */
import { IDLE, NULL, ROOT, type Descriptors, type Mode } from './descriptors.ts';
import { entriesOf, ERRNO, fail, FileError, kindOf, unlessFailing, type Inode } from './file-system.ts';
import type { FileOperation, Gate, GATED_CALLS } from './gate.ts';

/** The program that makes the calls. */
export interface Caller {
  memory(): Buffer;
  descriptors(): Descriptors;
  /** Charges for one call that moves this many bytes. */
  charge(bytes: number): void;
  gate(): Gate | undefined;
  /** A call has failed because the file system is full. */
  diskFull(): void;
}

/** It returns the number of bytes that it has moved, if any. */
type Call = (...numbers: number[]) => number | void;

const TYPE = { terminal: 2, folder: 3, file: 4 };
const NON_BLOCKING = 4;
const ENTRY_BYTES = 24;

/** Returns the functions that a WebAssembly instance imports. */
export function fileCalls(caller: Caller): Record<string, (...given: (number | bigint)[]) => number> {
  const guarded =
    (call: Call) =>
    (...given: (number | bigint)[]): number => {
      try {
        caller.charge(call(...given.map(Number)) ?? 0);
        return 0;
      } catch (error) {
        if (!(error instanceof FileError)) throw error;
        if (error.code === 'ENOSPC') caller.diskFull();
        caller.charge(0);
        return ERRNO[error.code];
      }
    };
  const calls = Object.entries({ ...descriptorCalls(caller), ...pathCalls(caller) });
  const plain = Object.fromEntries(calls.map(([name, call]) => [name, guarded(call)]));
  const gated = Object.entries(operations(caller)).map(([name, describe]) => {
    const call = (...given: (number | bigint)[]): number => {
      const gate = caller.gate();
      const perform = () => plain[name]?.(...given) ?? ERRNO.ENOSYS;
      const operation = gate && unlessFailing(() => describe(...given.map(Number)));
      return gate === undefined || operation === undefined ? perform() : gate(operation, perform);
    };
    return [name, call] as const;
  });
  return { ...plain, ...Object.fromEntries(gated) };
}

/** Describes calls for a gate. Writes to the terminal and to /dev/null aren't file operations. */
function operations(
  caller: Caller,
): Record<(typeof GATED_CALLS)[number], (...numbers: number[]) => FileOperation | undefined> {
  const path = pathReader(caller);
  const write = (fd = 0, buffers = 0): FileOperation | undefined => {
    const opened = fd < ROOT ? undefined : caller.descriptors().get(fd);
    if (opened === undefined || opened.path === NULL) return undefined;
    return {
      kind: 'write',
      path: opened.path,
      inode: opened.inode,
      bytes: firstBuffer(caller.memory(), buffers),
    };
  };
  return {
    path_open(fd, _lookup, at, size, how, rights) {
      const { creates, writes, isFolder } = modeOf(how, rights, 0);
      const isForWriting = isFolder !== true && (creates === true || writes === true);
      return { kind: isForWriting ? 'create' : 'open', path: path(fd, at, size) };
    },
    path_rename: (fd, at, size, ...to) => ({ kind: 'rename', path: path(fd, at, size), to: path(...to) }),
    path_link: (fd, _lookup, at, size, ...to) => ({
      kind: 'link',
      path: path(fd, at, size),
      to: path(...to),
    }),
    path_unlink_file: (...given) => ({ kind: 'remove', path: path(...given) }),
    path_create_directory: (...given) => ({ kind: 'mkdir', path: path(...given) }),
    fd_write: write,
    fd_pwrite: write,
    fd_filestat_set_size: (fd) => ({ ...caller.descriptors().get(fd), kind: 'truncate' }),
  };
}

/** A call may move fewer bytes than it was asked to, so the first buffer is enough. Go passes only one. */
function firstBuffer(memory: Buffer, buffers: number): Buffer {
  const at = memory.readUInt32LE(buffers);
  return memory.subarray(at, at + memory.readUInt32LE(buffers + 4));
}

function pathReader(caller: Caller): (...given: number[]) => string {
  return (folder = 0, at = 0, size = 0) =>
    caller.descriptors().resolve(folder, caller.memory().toString('latin1', at, at + size));
}

function descriptorCalls(caller: Caller): Record<string, Call> {
  const inodeOf = (fd: number): Inode | undefined =>
    fd > IDLE ? caller.descriptors().get(fd).inode : undefined;
  const move = (how: 'read' | 'write', fd: number, buffers: number, out: number, offset?: number): number => {
    const memory = caller.memory();
    const count = caller.descriptors()[how](fd, firstBuffer(memory, buffers), offset);
    memory.writeUInt32LE(count, out);
    return count;
  };
  return {
    fd_prestat_get: (fd, out) => (fd === ROOT ? putLong(caller.memory(), out, 2 ** 32) : fail('EBADF')),
    fd_prestat_dir_name: (_fd, out) => caller.memory().write('/', out),
    fd_fdstat_get(fd, out) {
      caller
        .memory()
        .fill(0, out, out + 24)
        .set([typeOf(inodeOf(fd)), 0, fd === IDLE ? NON_BLOCKING : 0], out);
    },
    // Go would poll a file that doesn't block, and the poll is how a step ends.
    fd_fdstat_set_flags: (fd) => (fd > IDLE ? fail('ENOSYS') : 0),
    fd_filestat_get: (fd, out) => putStatus(caller.memory(), out, inodeOf(fd)),
    fd_filestat_set_size: (fd, size) => (caller.descriptors().truncate(fd, size), size),
    fd_read: (fd, buffers, _count, out) => move('read', fd, buffers, out),
    fd_pread: (fd, buffers, _count, offset, out) => move('read', fd, buffers, out, offset),
    fd_write: (fd, buffers, _count, out) => move('write', fd, buffers, out),
    fd_pwrite: (fd, buffers, _count, offset, out) => move('write', fd, buffers, out, offset),
    fd_seek: (fd, offset, whence, out) =>
      putLong(caller.memory(), out, caller.descriptors().seek(fd, offset, whence)),
    fd_sync: (fd) => void inodeOf(fd),
    fd_close: (fd) => caller.descriptors().close(fd),
    fd_readdir(fd, at, size, first, out) {
      const opened = caller.descriptors().get(fd);
      const memory = caller.memory();
      if (first === 0) caller.descriptors().files.onUse?.('listed', opened.path);
      if (first === 0 || opened.listing === undefined) opened.listing = [...entriesOf(opened.inode)];
      let used = 0;
      for (const [i, [name, inode]] of opened.listing.slice(first, first + size).entries()) {
        if (used === size) break;
        const entry = Buffer.alloc(ENTRY_BYTES + name.length);
        putLong(entry, 0, first + i + 1);
        putLong(entry, 8, inode.number);
        entry.writeUInt8(typeOf(inode), entry.writeUInt32LE(name.length, 16));
        entry.write(name, ENTRY_BYTES, 'latin1');
        used += entry.copy(memory, at + used, 0, size - used);
      }
      memory.writeUInt32LE(used, out);
      return used;
    },
  };
}

function pathCalls(caller: Caller): Record<string, Call> {
  const files = (): Descriptors['files'] => caller.descriptors().files;
  const path = pathReader(caller);
  return {
    path_open(fd, _lookup, at, size, how, rights, _inherited, flags, out) {
      caller
        .memory()
        .writeUInt32LE(caller.descriptors().open(path(fd, at, size), modeOf(how, rights, flags)), out);
    },
    path_filestat_get: (fd, _lookup, at, size, out) =>
      putStatus(caller.memory(), out, caller.descriptors().lookUp(path(fd, at, size))),
    path_filestat_set_times: (fd, _lookup, at, size) => void files().get(path(fd, at, size)),
    path_readlink: (...given) => fail(files().find(path(...given)) === undefined ? 'ENOENT' : 'EINVAL'),
    path_create_directory: (...given) => void files().create(path(...given), 'folder'),
    path_remove_directory: (...given) => files().remove(path(...given), 'folder'),
    path_unlink_file: (...given) => files().remove(path(...given), 'file'),
    path_rename: (fd, at, size, ...to) => files().rename(path(fd, at, size), path(...to)),
    path_link: (fd, _lookup, at, size, ...to) => files().link(path(fd, at, size), path(...to)),
  };
}

function modeOf(how: number, rights: number, flags: number): Mode {
  return {
    creates: (how & 1) !== 0,
    isFolder: (how & 2) !== 0,
    isExclusive: (how & 4) !== 0,
    truncates: (how & 8) !== 0,
    reads: (rights & 2) !== 0,
    writes: (rights & 64) !== 0,
    appends: (flags & 1) !== 0,
  };
}

function typeOf(inode: Inode | undefined): number {
  return TYPE[inode === undefined ? 'terminal' : kindOf(inode)];
}

function putLong(memory: Buffer, at: number, value: number): void {
  memory.writeBigUInt64LE(BigInt(value), at);
}

function putStatus(memory: Buffer, at: number, inode: Inode | undefined): void {
  const [device, links, time] = [0, 1, 0];
  const fields = [device, inode?.number ?? 0, typeOf(inode), links, inode?.size ?? 0, time, time, time];
  for (const [i, value] of fields.entries()) putLong(memory, at + 8 * i, value);
}
