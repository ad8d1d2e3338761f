import { gunzipSync } from 'node:zlib';
import type { Message } from './protocol.ts';

interface Exports {
  readonly memory: { readonly buffer: ArrayBuffer };
  _initialize(): void;
  step(): void;
  describe(type: number): void;
  locate(address: number): void;
}

declare const WebAssembly: {
  readonly Module: { new (bytes: Uint8Array): object; imports(module: object): { readonly name: string }[] };
  readonly Instance: new (module: object, imports: object) => { readonly exports: Exports };
};

// The run child removes this global before it loads any submission.
const { Instance, Module } = WebAssembly;

/** The world as a Go program sees it. */
export interface Owner {
  output(message: Required<Message>): void;
  /** Returns true if the program should call `GetState` before the step ends. */
  wantsLook(): boolean;
  /** Returns 32 random bits. */
  random(): number;
}

/** The program has ended by a panic, a fatal error or `os.Exit`. */
export class Exit extends Error {}

const [FOLDER, EMPTY_FILE, HOSTS_FILE, IDLE] = [3, 4, 5, 100];
/** A solution may start a profiling server on localhost. Go's network is only simulated in WebAssembly. */
const HOSTS = '127.0.0.1 localhost\n';
/** See `startingStackSize` in guest/bridge. */
const ENVIRONMENT = 'GODEBUG=adaptivestackstart=0\0';
const [BAD_DESCRIPTOR, NO_SUCH_FILE, NOT_SUPPORTED] = [8, 44, 52];
const YEAR_2025_NS = 1_735_689_600_000_000_000n;
const MOST_PRINTED = 1 << 20;
/** Wiping more memory than this takes longer than creating an instance. */
const MOST_REUSED_BYTES = 24 << 20;

let loaded: { program: string; module: object; image?: Buffer; machines: Map<string, Machine> } | undefined;

/** A WebAssembly instance of a solution, with a system interface (WASI) that has no files and no real time. */
export class Machine {
  /** The program's clock. */
  nowNs = 0;
  /** When the program's next timer is due. */
  dueNs = Infinity;
  /** What the program has printed, until the owner clears it. */
  printed = '';
  /** Stays true if the program ends inside a step. The instance is then unusable. */
  isInside = false;
  readonly inputs: Message[] = [];
  readonly #go: Exports;
  #owner: Owner;
  #bytes: Buffer = Buffer.alloc(0);
  #view = new DataView(new ArrayBuffer(0));

  /** Returns a machine in its initial state. It reuses the instance of this server's previous boot, which is faster. */
  static for(program: string, server: string, owner: Owner): Machine {
    if (loaded?.program !== program)
      loaded = {
        program,
        module: new Module(gunzipSync(Buffer.from(program, 'base64'))),
        machines: new Map(),
      };
    const [old, { image }] = [loaded.machines.get(server), loaded];
    if (old === undefined || image === undefined || old.isInside || old.size > MOST_REUSED_BYTES) {
      const made = new Machine(loaded.module, owner);
      loaded.image ??= Buffer.from(made.#memory);
      loaded.machines.set(server, made);
      return made;
    }
    image.copy(old.#memory.fill(0, image.length));
    [old.#owner, old.printed, old.inputs.length] = [owner, '', 0];
    return old;
  }

  private constructor(module: object, owner: Owner) {
    this.#owner = owner;
    const missing = Module.imports(module).map(({ name }) => [name, () => NOT_SUPPORTED] as const);
    const wasi = { ...Object.fromEntries(missing), ...this.#runtime(), ...this.#files() };
    this.#go = new Instance(module, { wasi_snapshot_preview1: wasi, lockstep: this.#bridge() }).exports;
  }

  /** The size of the memory, in bytes. */
  get size(): number {
    return this.#memory.length;
  }

  /** The memory, for reading between two steps. */
  get bytes(): Buffer {
    return this.#memory;
  }

  /** Makes the program emit the layout of the type at this address. */
  describe(type: number): void {
    this.#go.describe(type);
  }

  /** Makes the program emit the file and the line of a return address. */
  locate(address: number): void {
    this.#go.locate(address);
  }

  /** Starts Go's runtime and runs the `init` functions. */
  initialize(): void {
    this.isInside = true;
    this.#go._initialize();
    this.isInside = false;
  }

  /** Passes the queued inputs to the program, and runs it until all goroutines are blocked. */
  step(): void {
    this.isInside = true;
    this.#go.step();
    this.isInside = false;
  }

  /** Growing the memory empties the old views. */
  get #memory(): Buffer {
    if (this.#bytes.length === 0) {
      this.#bytes = Buffer.from(this.#go.memory.buffer);
      this.#view = new DataView(this.#go.memory.buffer);
    }
    return this.#bytes;
  }

  get #words(): DataView {
    void this.#memory;
    return this.#view;
  }

  #read(at: number, size: number): string {
    return size === 0 ? '' : this.#memory.toString('latin1', at, at + size);
  }

  #put(at: number, value: number): 0 {
    this.#words.setUint32(at, value, true);
    return 0;
  }

  #bridge(): object {
    return {
      emit: (
        kind: number,
        a: number,
        b: number,
        c: number,
        ...[name = 0, length = 0, at = 0, size = 0]: number[]
      ) => this.#owner.output({ kind, a, b, c, name: this.#read(name, length), data: this.#read(at, size) }),
      peek: (header: number) => {
        const [input] = this.inputs;
        if (input === undefined) return 0;
        const { kind, a = 0, b = 0, name = '', data = '' } = input;
        [kind, a, b, name.length, data.length].forEach((word, i) => this.#put(header + 4 * i, word));
        return 1;
      },
      take: (at: number) => {
        const { name = '', data = '' } = this.inputs.shift() ?? {};
        this.#memory.write(name + data, at, 'latin1');
      },
      wantsLook: () => (this.#owner.wantsLook() ? 1 : 0),
    };
  }

  #runtime(): object {
    return {
      args_sizes_get: (count: number, size: number) => this.#put(count, 1) + this.#put(size, 4),
      args_get: (list: number, text: number) => this.#put(list, text) + this.#put(text, 0x6f67),
      environ_sizes_get: (count: number, size: number) =>
        this.#put(count, 1) + this.#put(size, ENVIRONMENT.length),
      environ_get: (list: number, text: number) => {
        this.#memory.write(ENVIRONMENT, text, 'latin1');
        return this.#put(list, text);
      },
      sched_yield: () => 0,
      // Each reading takes a nanosecond, so no two are equal.
      clock_time_get: (clock: number, _precision: bigint, at: number) => {
        const now = ++this.nowNs;
        if (clock !== 0) return this.#put(at, now >>> 0) + this.#put(at + 4, Math.floor(now / 2 ** 32));
        this.#words.setBigUint64(at, YEAR_2025_NS + BigInt(now), true);
        return 0;
      },
      random_get: (at: number, size: number) => {
        for (let i = 0; i < size; i++) this.#words.setUint8(at + i, this.#owner.random() >>> 24);
        return 0;
      },
      poll_oneoff: (asked: number, events: number, count: number, ready: number) =>
        this.#put(ready, this.#poll(asked, events, count)),
      proc_exit: (status: number) => {
        throw new Exit(`exit status ${status}`);
      },
    };
  }

  /** The scheduler calls this before it sleeps. That ends the step, and tells us when the next timer is due. */
  #poll(asked: number, events: number, count: number): number {
    const words = this.#words;
    let [waitNs, idle] = [Infinity, -1];
    for (let at = asked; at < asked + 48 * count; at += 48) {
      if (words.getUint8(at + 8) === 0)
        waitNs = words.getUint32(at + 24, true) + words.getUint32(at + 28, true) * 2 ** 32;
      else if (words.getUint32(at + 16, true) === IDLE) idle = at;
    }
    if (waitNs === 0) return 0;
    if (idle < 0) {
      if (waitNs === Infinity) throw new Exit('an init function blocks forever');
      this.nowNs += waitNs;
      return 0;
    }
    this.dueNs = this.nowNs + waitNs;
    for (let i = 0; i < 32; i += 4) this.#put(events + i, i < 8 ? words.getUint32(idle + i, true) : 0);
    words.setUint8(events + 10, 1);
    return 1;
  }

  /** Solutions open log files. Every file is empty, and whatever is written to one counts as printed. */
  #files(): object {
    let unread = '';
    return {
      fd_fdstat_get: (descriptor: number, at: number) => {
        const isNonBlocking = descriptor === IDLE;
        this.#memory.fill(0, at, at + 24).writeUInt8(isNonBlocking ? 4 : 0, at + 2);
        return 0;
      },
      fd_fdstat_set_flags: () => 0,
      fd_prestat_get: (descriptor: number, at: number) =>
        descriptor === FOLDER ? this.#put(at, 0) + this.#put(at + 4, 1) : BAD_DESCRIPTOR,
      fd_prestat_dir_name: (_descriptor: number, at: number) => this.#memory.write('/', at) - 1,
      path_open: (...given: number[]) => {
        const isHosts = this.#read(given[2] ?? 0, given[3] ?? 0) === 'etc/hosts';
        if (isHosts) unread = HOSTS;
        return this.#put(given[8] ?? 0, isHosts ? HOSTS_FILE : EMPTY_FILE);
      },
      path_filestat_get: () => NO_SUCH_FILE,
      path_create_directory: () => 0,
      fd_close: () => 0,
      fd_read: (descriptor: number, part: number, _count: number, read: number) => {
        const text = descriptor === HOSTS_FILE ? unread.slice(0, this.#words.getUint32(part + 4, true)) : '';
        unread = unread.slice(text.length);
        return this.#put(read, this.#memory.write(text, this.#words.getUint32(part, true)));
      },
      fd_write: (_descriptor: number, parts: number, count: number, written: number) => {
        let total = 0;
        for (let at = parts; at < parts + 8 * count; at += 8) {
          const size = this.#words.getUint32(at + 4, true);
          if (this.printed.length > MOST_PRINTED) this.printed = this.printed.slice(-MOST_PRINTED / 2);
          this.printed += this.#read(this.#words.getUint32(at, true), Math.min(size, MOST_PRINTED));
          total += size;
        }
        return this.#put(written, total);
      },
    };
  }
}
