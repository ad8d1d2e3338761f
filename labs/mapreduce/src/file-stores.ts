import { FileError } from '@lockstep/api';
import type { FileStore, NodeId } from '@lockstep/api';
import { kindOf, TRACE } from '@lockstep/test-harness/services';
import type { Device, DeviceContext, DeviceWorld } from '@lockstep/test-harness/suite';
import type { FileChanged } from './seen.ts';

/** The usual limit on bytes per read or append. It's small so that even small files have many blocks. */
export const BLOCK_BYTES = 256;

/** The one-way delay to a store, in µs. It's constant so that calls arrive in order. */
const SHARED_HOP_US = 200;
const LOCAL_HOP_US = 50;

interface Request {
  readonly path: string;
  readonly to: string;
  readonly offset: number;
  readonly length: number;
  readonly bytes: Uint8Array;
}

/** Files by path. */
class Files {
  blockBytes = BLOCK_BYTES;
  readonly #files = new Map<string, Uint8Array>();

  get(path: string): Uint8Array {
    const file = this.#files.get(path);
    if (file === undefined) throw new FileError('not-found', `there is no file ${path}`);
    return file;
  }

  find(path: string): Uint8Array | undefined {
    return this.#files.get(path);
  }

  put(path: string, bytes: Uint8Array): void {
    this.#files.set(path, bytes);
  }

  list(prefix: string): string[] {
    return [...this.#files.keys()].filter((path) => path.startsWith(prefix)).sort();
  }

  read(path: string, offset: number, length: number): Uint8Array {
    this.#refuseLarge(length);
    return this.get(path).slice(offset, offset + length);
  }

  append(path: string, bytes: Uint8Array): void {
    this.#refuseLarge(bytes.length);
    const old = this.#files.get(path) ?? new Uint8Array(0);
    const length = old.length + bytes.length;
    // Over-allocate, so that appending a block doesn't copy the whole file.
    const isFull = old.byteOffset + length > old.buffer.byteLength;
    const buffer = isFull ? new ArrayBuffer(2 * length) : old.buffer;
    const whole = new Uint8Array(buffer, 0, length);
    if (isFull) whole.set(old);
    whole.set(bytes, old.length);
    this.#files.set(path, whole);
  }

  rename(from: string, to: string): void {
    const file = this.get(from);
    if (this.#files.has(to)) throw new FileError('exists', `there is a file ${to} already`);
    this.#files.delete(from);
    this.#files.set(to, file);
  }

  remove(path: string): void {
    this.#files.delete(path);
  }

  clear(): void {
    this.#files.clear();
  }

  #refuseLarge(bytes: number): void {
    if (bytes <= this.blockBytes) return;
    throw new FileError('too-large', `${bytes} bytes at once, but a block has ${this.blockBytes}`);
  }
}

type Handler = (files: Files, request: Request) => unknown;

const OPERATIONS: Readonly<Record<string, Handler>> = {
  size: (files, { path }) => files.get(path).length,
  list: (files, { path }) => files.list(path),
  read: (files, { path, offset, length }) => files.read(path, offset, length),
  append: (files, { path, bytes }) => files.append(path, bytes),
  rename: (files, { path, to }) => files.rename(path, to),
  remove: (files, { path }) => files.remove(path),
};

function handlersOf(
  run: (operation: string, handler: Handler, request: Request, context: DeviceContext) => unknown,
): Device['handlers'] {
  return Object.fromEntries(
    Object.entries(OPERATIONS).map(([name, handler]) => [
      name,
      (args: unknown, context: DeviceContext) => run(name, handler, args as Request, context),
    ]),
  );
}

/** Answers a call after `ms`, with the result of `run` or with its error. */
function answerLater(
  world: DeviceWorld | undefined,
  ms: number,
  run: () => unknown,
  context: DeviceContext,
): undefined {
  const answer = context.defer();
  world?.after(ms, () => {
    try {
      answer.answer(run());
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      answer.refuse(error);
    }
  });
}

const READS = new Set(['size', 'list', 'read']);

/** Draws a call's extra delay in ms. Only appends must keep their order, but we delay only calls that read. */
function jitterOf(operation: string, jitterMs: number, { draw }: DeviceContext): number {
  return jitterMs > 0 && READS.has(operation) ? draw.integer(0, jitterMs) : 0;
}

/** The shared file system. It reports every change to the judges, except for temporary files. */
export class SharedFiles implements Device {
  readonly fileStore = 'shared';
  readonly hopUs = [SHARED_HOP_US, SHARED_HOP_US] as const;
  readonly handlers: Device['handlers'];
  /** The total number of bytes that reads have returned. */
  bytesRead = 0;
  /** If set, only the files with this prefix count as temporary. */
  temporaryPrefix: string | undefined;
  /** Each call that reads takes up to this much longer, so such calls finish in any order. */
  jitterMs = 0;
  readonly #files = new Files();
  /** The extra delay of each machine's calls, in ms. */
  readonly #slowness = new Map<NodeId, number>();
  #world: DeviceWorld | undefined;

  constructor() {
    this.handlers = handlersOf((operation, handler, request, context) => {
      const { from } = context;
      const run = (): unknown => {
        const result = handler(this.#files, request);
        if (result instanceof Uint8Array) this.bytesRead += result.length;
        if (operation === 'append' || operation === 'remove') this.#show(operation, request.path, from);
        if (operation === 'rename') {
          this.#show('remove', request.path, from);
          this.#show('rename', request.to, from);
        }
        return result;
      };
      const ms = (this.#slowness.get(from) ?? 0) + jitterOf(operation, this.jitterMs, context);
      return ms === 0 ? run() : answerLater(this.#world, ms, run, context);
    });
  }

  /** Sets the maximum number of bytes per read or append. */
  limitBlocks(bytes: number): void {
    this.#files.blockBytes = bytes;
  }

  /** Adds a delay of `ms` to each of a machine's calls. 0 removes the delay. */
  slow(node: NodeId, ms: number): void {
    if (ms === 0) this.#slowness.delete(node);
    else this.#slowness.set(node, ms);
  }

  start(world: DeviceWorld): void {
    this.#world = world;
  }

  /** Creates an input file. */
  put(path: string, text: string): void {
    this.#files.put(path, new TextEncoder().encode(text));
  }

  /** Returns a file's text, or `undefined` if it doesn't exist. */
  text(path: string): string | undefined {
    const bytes = this.#files.find(path);
    return bytes === undefined ? undefined : new TextDecoder().decode(bytes);
  }

  list(prefix: string): readonly string[] {
    return this.#files.list(prefix);
  }

  #show(how: FileChanged['how'], path: string, by: NodeId): void {
    const prefix = this.temporaryPrefix;
    if (prefix === undefined ? path.includes('/tmp-') : path.startsWith(prefix)) return;
    const text = this.text(path);
    this.#world?.observe({
      kind: 'file-changed',
      text: TRACE.say('said by a node', { node: by, what: `${how} ${path}` }),
      how,
      path,
      by,
      ...(text === undefined ? {} : { content: text }),
    } satisfies FileChanged as FileChanged);
  }
}

/** The machines' local disks. They survive crashes unless the script wipes them. */
export class LocalFiles implements Device {
  readonly fileStore = 'local';
  readonly hopUs = [LOCAL_HOP_US, LOCAL_HOP_US] as const;
  readonly handlers: Device['handlers'];
  /** See {@link SharedFiles.jitterMs}. */
  jitterMs = 0;
  /** If true, a crash keeps the first half of the append that it interrupts, unless the machine is back by its end. */
  tearsAppends = false;
  readonly #torn = new Set<string>();
  readonly #disks = new Map<NodeId, Files>();
  #blockBytes = BLOCK_BYTES;
  #readMs = 0;
  #writeMs = 0;
  #failing = '';
  #errors = 0;
  #spared = 0;
  #takesEffect: boolean | undefined;
  #world: DeviceWorld | undefined;

  constructor() {
    this.handlers = handlersOf((operation, handler, request, context) => {
      const { from, boot } = context;
      const run = (): unknown => {
        if (operation !== this.#failing || this.#errors === 0 || this.#spared-- > 0)
          return handler(this.#disk(from), request);
        // The contract leaves the outcome of a failed call unknown.
        const isEven = this.#errors-- % 2 === 0;
        if (this.#takesEffect ?? isEven) handler(this.#disk(from), request);
        throw new FileError('failed', `the disk failed to ${operation} ${request.path}`);
      };
      const ms =
        (READS.has(operation) ? this.#readMs : this.#writeMs) + jitterOf(operation, this.jitterMs, context);
      if (ms === 0) return run();
      // A crash loses the writes that haven't finished.
      const isAlive = (): boolean => this.#world?.isUp(from) === true && this.#world.bootOf(from) === boot;
      const lose = (): void => (operation === 'append' ? this.#tear(from, boot, request) : undefined);
      return answerLater(this.#world, ms, () => (isAlive() ? run() : lose()), context);
    });
  }

  #tear(node: NodeId, boot: number, { path, bytes }: Request): void {
    if (!this.tearsAppends || this.#world?.isUp(node) !== false || this.#torn.has(`${node} ${boot}`)) return;
    this.#torn.add(`${node} ${boot}`);
    this.#disk(node).append(path, bytes.subarray(0, Math.min(bytes.length, this.#blockBytes) >> 1));
    this.#world.peek?.({ kind: 'append-torn', node });
  }

  start(world: DeviceWorld): void {
    this.#world = world;
  }

  /** Sets the maximum number of bytes per read or append on all disks. */
  limitBlocks(bytes: number): void {
    this.#blockBytes = bytes;
    for (const disk of this.#disks.values()) disk.blockBytes = bytes;
  }

  /** Sets how long all disks take for a call that only reads, and for a call that changes a file. */
  slow(readMs: number, writeMs: number): void {
    this.#readMs = readMs;
    this.#writeMs = writeMs;
  }

  /**
   * Rejects `count` calls of one method in a row with `failed`, on whichever disks they occur.
   *
   * @param after how many calls succeed first.
   * @param takesEffect whether the rejected calls take effect. By default, every other one does.
   */
  fail(operation: 'read' | 'append', count: number, after = 0, takesEffect?: boolean): void {
    this.#spared = after;
    this.#takesEffect = takesEffect;
    this.#failing = operation;
    this.#errors = count;
  }

  /** How many of the errors from {@link fail} haven't happened yet. */
  get errorsLeft(): number {
    return this.#errors;
  }

  /** Wipes a machine's disk. */
  lose(node: NodeId): void {
    this.#disk(node).clear();
    this.#world?.peek?.({ kind: 'disk-lost', node });
  }

  /** Lists the files on a machine's disk. */
  list(node: NodeId): readonly string[] {
    return this.#disk(node).list('');
  }

  #disk(node: NodeId): Files {
    const known = this.#disks.get(node);
    if (known !== undefined) return known;
    const files = new Files();
    files.blockBytes = this.#blockBytes;
    this.#disks.set(node, files);
    return files;
  }
}

/**
 * Wraps a device's port in the contract's methods. Arguments of the wrong type throw in the caller, so that the
 * mistake isn't blamed on the store.
 */
export function makeStore(port: unknown, blockBytes = BLOCK_BYTES): FileStore {
  const methods = port as Readonly<Record<string, (args: object) => Promise<never>>>;
  const call = (name: string, args: object): Promise<never> => {
    const method = methods[name];
    if (method === undefined) throw new TypeError(`the device has no method ${name}`);
    return method(args);
  };
  const store: FileStore = {
    blockBytes,
    size: (path) => call('size', { path: asPath(path, 'size') }),
    list: (prefix) => call('list', { path: asPath(prefix, 'list') }),
    read: (path, offset, length) =>
      call('read', {
        path: asPath(path, 'read'),
        offset: asCount(offset, 'an offset'),
        length: asCount(length, 'a length'),
      }),
    append: (path, bytes) => call('append', { path: asPath(path, 'append'), bytes: asBytes(bytes) }),
    rename: (from, to) => call('rename', { path: asPath(from, 'rename'), to: asPath(to, 'rename') }),
    remove: (path) => call('remove', { path: asPath(path, 'remove') }),
  };
  for (const method of Object.values(store)) Object.freeze(method);
  return Object.freeze(store);
}

/** Wraps a store. At each append, it calls `onChange` if the caller has modified the bytes of the previous append. */
export function watchAppended(store: FileStore, onChange: (path: string) => void): FileStore {
  let last: { readonly path: string; readonly bytes: Uint8Array; readonly copy: Uint8Array } | undefined;
  const append: FileStore['append'] = (path, bytes) => {
    const appended = store.append(path, bytes);
    if (last !== undefined && !areEqual(last.bytes, last.copy)) onChange(last.path);
    last = { path, bytes, copy: new Uint8Array(bytes) };
    return appended;
  };
  return Object.freeze({ ...store, append: Object.freeze(append) });
}

function areEqual(a: Uint8Array, b: Uint8Array): boolean {
  for (let i = 0; i < b.length; i++) if (a[i] !== b[i]) return false;
  return true;
}

function asPath(path: unknown, operation: string): string {
  if (typeof path === 'string') return path;
  throw new TypeError(`${operation}() wants a path, which is text, not ${String(kindOf(path))}`);
}

function asCount(count: unknown, what: string): number {
  if (typeof count === 'number' && Number.isSafeInteger(count) && count >= 0) return count;
  throw new TypeError(`read() wants ${what}, which is a whole number from 0, not ${String(kindOf(count))}`);
}

function asBytes(bytes: unknown): Uint8Array {
  if (bytes instanceof Uint8Array) return bytes;
  throw new TypeError(`append() wants bytes, which are a Uint8Array, not ${String(kindOf(bytes))}`);
}
