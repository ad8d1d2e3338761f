import { setFlagsFromString } from 'node:v8';
import { Descriptors, HOME, IDLE, START } from '../files/descriptors.ts';
import { ERRNO, type FileSystem } from '../files/file-system.ts';
import type { Gate } from '../files/gate.ts';
import { fileCalls } from '../files/wasi.ts';
import type { LockEvent } from './locks.ts';
import { GobSizes } from './gob-size.ts';
import { SITES, unpackProgram, type Program, type Site } from './program.ts';
import { decodeOutput, fromBytes, type Output, type Packet } from './protocol.ts';

/** These make the program emit the layout of a type, the line of a return address, and the layout of its frame. */
export type Lookup = 'describe' | 'locate' | 'unwind';

interface Exports extends Record<Lookup, (address: number) => void> {
  readonly memory: { readonly buffer: ArrayBuffer };
  _initialize(): void;
  /** Returns when the next timer is due. With 0, it went to `poll_oneoff` instead. A source pass returns nothing. */
  step(): number | undefined;
}

declare const WebAssembly: {
  readonly Module: {
    new (bytes: Uint8Array): object;
    imports(module: object): { readonly name: string }[];
    customSections(module: object, name: string): ArrayBuffer[];
  };
  readonly Instance: new (module: object, imports: object) => { readonly exports: Exports };
};

// The run child removes this global before it loads any submission.
const { Instance, Module } = WebAssembly;

/** The calls of a program that was built for the race check, and the moments at which it exchanges messages. */
export interface RaceHooks {
  /** Returns the id of a new goroutine. */
  fork(parent: number): number;
  event(event: number, goroutine: number, address: number): void;
  /** Returns how many ms the goroutine should pause. */
  access(memory: Buffer, ...values: number[]): number;
  nameLock(memory: Buffer, name: number, size: number): void;
  emitted(output: Output): void;
  /** The running goroutine takes an input. It has handed it on when it peeks for the next one. */
  taking(input: Packet): void;
  peeking(): void;
}

/** What shares a program's global variables with other machines; see globals.ts. */
export interface GlobalHooks {
  /** The program's first step lists the memory that its global variables lead to. */
  listed(memory: () => Buffer, kind: number, name: string, at: number, size: number): void;
  /** The program is about to read a global variable, for more than a print. */
  uses(name: string): void;
  /** See guest/bridge/global_maps.go. */
  meetsOnMap(map: number, isWrite: boolean, mayPause: boolean): boolean;
  pausesOnMap(map: number, isWrite: boolean, name: string, trace: string, ms: number): void;
  beforeStep(memory: DataView): void;
  afterStep(memory: DataView): void;
}

/** The world as a Go program sees it. */
export interface Owner {
  output(output: Output): void;
  /** Returns true if the program should call `GetState` before the step ends. */
  wantsPoll?(): boolean;
  /** A goroutine has passed a mark; see guest/bridge/marks.go. */
  readonly passed?: ((mark: number, goroutine: number) => void) | undefined;
  /** A goroutine has used a lock; see glue/locks-runtime.go. */
  readonly usedLock?: ((event: LockEvent) => void) | undefined;
  /** `MakeClerk` has returned a pointer to a struct of this type. */
  readonly clerkMade?: ((address: number, type: number) => void) | undefined;
  /** Returns 32 random bits. */
  random(): number;
  /** How often the newest ready goroutine runs next. The default is 100, as in native Go. */
  readonly newestFirstPercent?: number | undefined;
  /** See `calling` in guest/bridge/hooks.go. */
  readonly callsOvertake?: boolean | undefined;
  /** Files that the program shares with others. By default, it has its own until it ends. */
  readonly files?: FileSystem;
  /** Fills the files that it has otherwise. */
  readonly prepareFiles?: (files: FileSystem) => void;
  /** The program has called something of the course's tester that ours lacks; see guest/bridge/unsupported.go. */
  readonly unsupported?: (name: string) => void;
  /** The program has called something that works on Linux, but not here; see build/linux.ts. */
  readonly lacks?: (call: string) => void;
  /** The program has asserted that a stand-in has this type of MIT's tester; see guest/bridge/stand_ins.go. */
  readonly expectsType?: (name: string) => void;
  /** False once a run must do without the pauses of guest/bridge/hooks.go. */
  readonly mayPause?: () => boolean;
  /** The program has reached our limit on written files. */
  readonly diskFull?: () => void;
  /** At MIT, this code runs in the process of `go test`. */
  readonly isInTester?: boolean | undefined;
  readonly gate?: Gate;
  readonly races?: RaceHooks;
  readonly globals?: GlobalHooks | undefined;
  /** The command line, and variables that override the program's own. */
  readonly args?: readonly string[];
  readonly env?: readonly string[];
}

/** The program has ended by a panic, a fatal error or `os.Exit`. */
export class Exit extends Error {}

/** The host has ended the program where Go's runtime would have, and knows the lines to report. */
export class Fatal extends Exit {
  readonly frames: string[];

  constructor(error: string, frames: string[]) {
    super(error);
    this.frames = frames;
  }
}

/** A program has more goroutines than its memory can hold. */
export class TooManyGoroutines extends Exit {
  constructor(count: number) {
    super(`fatal error: out of memory, with ${count} goroutines that haven't ended`);
  }
}

/** A step has used up its budget. */
export class EndlessLoop extends Exit {
  constructor() {
    super('endless loop: the code kept running without ever blocking');
  }
}

/** What calls into the host cost, in loop iterations. See guest/bridge/budget.go. */
const COST = { call: 500, clock: 20, fileByte: 1 / 4, outputByte: 1 / 64 };
/** Twice the budget. Only code without hooks, such as a library's, gets this far. */
const MAX_SPENT = 200_000_000;
/** See `startingStackSize` in guest/bridge. Of two variables with one name, Go uses the first. */
const FIXED_ENV = ['GODEBUG=adaptivestackstart=0', `PWD=${START}`];
const YEAR_2025_NS = 1_735_689_600_000_000_000n;
const [MAX_PRINTED, MAX_AFTER_FATAL] = [1 << 20, 1 << 16];
/** Wiping more memory than this takes longer than creating an instance. */
const MAX_REUSED_BYTES = 24 << 20;

interface Compiled {
  readonly module: object;
  readonly sites: readonly Site[];
  readonly env: readonly string[];
}

let loaded: (Compiled & { program: string; image?: Buffer; machines: Map<string, Machine> }) | undefined;

/** How long a function runs before V8 optimizes it. That is slow for Go's functions, and pays only in many runs. */
const TIERING_BUDGET = { inRuns: 30_000_000, alone: 300_000_000 };

function compiled({ wasm, env }: Program, tieringBudget = TIERING_BUDGET.inRuns): Compiled {
  setFlagsFromString(`--wasm-tiering-budget=${tieringBudget}`);
  // Most of a program's functions never run. V8 still validates each of the others before its first call.
  setFlagsFromString('--wasm-lazy-validation');
  const module = new Module(wasm);
  const sites = Module.customSections(module, SITES).flatMap(
    (list) => JSON.parse(Buffer.from(list).toString()) as Site[],
  );
  return { module, sites, env: [...FIXED_ENV, ...env, `HOME=${HOME}`] };
}

/** A WebAssembly instance of a Go program, with a system interface (WASI) that has no real files and no real time. */
export class Machine {
  /** The program's clock. */
  nowNs = 0;
  /** When the program's next timer is due. */
  dueNs = Infinity;
  /** What the program has printed, until the owner clears it. */
  printed = '';
  /** Stays true if the program ends inside a step. The instance is then unusable. */
  isInside = false;
  readonly inputs: Packet[] = [];
  readonly sites: readonly Site[];
  readonly #go: Exports;
  readonly #sizes = new GobSizes();
  #owner: Owner;
  #descriptors: Descriptors | undefined;
  /** The address at which the program counts what this step has spent. */
  #meter = 0;
  #mayPrint = Infinity;
  #bytes: Buffer = Buffer.alloc(0);
  #view = new DataView(new ArrayBuffer(0));

  /** Returns a machine in its initial state. It reuses the instance of this server's previous boot, which is faster. */
  static for(program: string, server: string, owner: Owner): Machine {
    if (loaded?.program !== program)
      loaded = { program, ...compiled(unpackProgram(program)), machines: new Map() };
    const old = loaded.machines.get(server);
    const { image } = loaded;
    if (old === undefined || image === undefined || old.isInside || old.size > MAX_REUSED_BYTES) {
      const made = new Machine(loaded, owner);
      loaded.image ??= Buffer.from(made.bytes);
      loaded.machines.set(server, made);
      return made;
    }
    image.copy(old.bytes.fill(0, image.length));
    old.#owner = owner;
    old.#descriptors = undefined;
    old.#meter = old.inputs.length = 0;
    old.printed = '';
    return old;
  }

  /** Returns a machine that takes no part in a run. */
  static alone(program: Program, owner: Owner): Machine {
    return new Machine(compiled(program, TIERING_BUDGET.alone), owner);
  }

  private constructor({ module, sites, env }: Compiled, owner: Owner) {
    this.sites = sites;
    this.#owner = owner;
    const missing = Module.imports(module).map(({ name }) => [name, () => this.#lacks(name)] as const);
    const wasi = { ...Object.fromEntries(missing), ...this.#runtime(env), ...this.#files() };
    this.#go = new Instance(module, {
      wasi_snapshot_preview1: wasi,
      lockstep: this.#bridge(),
      race: this.#races(),
    }).exports;
  }

  /** The size of the memory, in bytes. */
  get size(): number {
    return this.bytes.length;
  }

  lookUp(lookup: Lookup, address: number): void {
    this.#go[lookup](address);
  }

  /** Starts Go's runtime and runs the `init` functions. */
  initialize(): void {
    this.isInside = true;
    this.#go._initialize();
    this.isInside = false;
  }

  /** Passes the queued inputs to the program, and runs it until all goroutines are blocked. */
  step(): void {
    this.#mayPrint = Infinity;
    this.isInside = true;
    this.#owner.globals?.beforeStep(this.words);
    this.dueNs = this.#go.step() || this.dueNs;
    this.#owner.globals?.afterStep(this.words);
    this.isInside = false;
  }

  /** The memory. Don't keep it during a step, because growing empties the old views. */
  get bytes(): Buffer {
    if (this.#bytes.length === 0) {
      this.#bytes = Buffer.from(this.#go.memory.buffer);
      this.#view = new DataView(this.#go.memory.buffer);
    }
    return this.#bytes;
  }

  /** Like {@link bytes}, and faster for numbers. */
  get words(): DataView {
    void this.bytes;
    return this.#view;
  }

  #read(at: number, size: number): string {
    return size === 0 ? '' : this.bytes.toString('latin1', at, at + size);
  }

  #text(at: number, size: number): string {
    return fromBytes(this.#read(at, size));
  }

  #put(at: number, value: number): 0 {
    this.words.setUint32(at, value, true);
    return 0;
  }

  #charge(cost: number): void {
    if (this.#meter === 0) return;
    const spent = this.words.getUint32(this.#meter, true) + cost;
    if (spent > MAX_SPENT) throw new EndlessLoop();
    this.#put(this.#meter, spent);
  }

  /** Answers a WASI call that we don't implement. */
  #lacks(name: string): number {
    this.#owner.lacks?.(name === 'path_symlink' ? 'os.Symlink' : name);
    return ERRNO.ENOSYS;
  }

  #bridge(): object {
    return {
      meter: (at: number) => void (this.#meter = at),
      emit: (
        kind: number,
        a: number,
        b: number,
        c: number,
        name: number,
        length: number,
        at: number,
        size: number,
      ) => {
        const packet = { kind, a, b, c, name: this.#read(name, length), data: this.#read(at, size) };
        const output = decodeOutput(packet);
        this.#owner.races?.emitted(output);
        this.#owner.output(output);
        this.#charge(COST.call + (length + size) * COST.outputByte);
      },
      peek: (header: number) => {
        this.#owner.races?.peeking();
        const [input] = this.inputs;
        if (input === undefined) return 0;
        const { kind, a = 0, b = 0, name = '', data = '' } = input;
        [kind, a, b, name.length, data.length].forEach((word, i) => this.#put(header + 4 * i, word));
        return 1;
      },
      take: (at: number) => {
        const input = this.inputs.shift();
        if (input === undefined) return;
        this.#owner.races?.taking(input);
        const { name = '', data = '' } = input;
        this.bytes.write(name + data, at, 'latin1');
      },
      passed: (mark: number, goroutine: number) => {
        this.#owner.passed?.(mark, goroutine);
        return 0;
      },
      lock: (event: number, lock: number, id: number, goroutine: number, stack: number) =>
        this.#owner.usedLock?.([event, lock, id, goroutine, stack]),
      clerk: (address: number, type: number) => this.#owner.clerkMade?.(address, type),
      ...this.#globals(),
      unsupported: (name: number, size: number) => this.#owner.unsupported?.(this.#read(name, size)),
      lacks: (call: number, size: number) => this.#owner.lacks?.(this.#read(call, size)),
      expectsType: (name: number, size: number) => this.#owner.expectsType?.(this.#read(name, size)),
      mayPause: () => Number(this.#owner.mayPause?.() ?? true),
      isInTester: () => Number(this.#owner.isInTester === true),
      sizeInGob: (at: number, size: number) => this.#sizes.of(this.bytes.subarray(at, at + size)),
      goroutineOrder: () => this.#owner.newestFirstPercent ?? 100,
      callsOvertake: () => Number(this.#owner.callsOvertake === true),
      wantsLook: () => (this.#owner.wantsPoll?.() === true ? 1 : 0),
    };
  }

  #globals(): object {
    return {
      global: (kind: number, name: number, length: number, at: number, size: number) =>
        this.#owner.globals?.listed(() => this.bytes, kind, this.#text(name, length), at, size),
      usesGlobal: (name: number, size: number) => this.#owner.globals?.uses(this.#text(name, size)),
      meetsOnMap: (map: number, isWrite: number, mayPause: number) =>
        Number(this.#owner.globals?.meetsOnMap(map, isWrite === 1, mayPause === 1) === true),
      pausesOnMap: (
        map: number,
        isWrite: number,
        name: number,
        length: number,
        trace: number,
        size: number,
        ms: number,
      ) =>
        this.#owner.globals?.pausesOnMap(
          map,
          isWrite === 1,
          this.#text(name, length),
          this.#text(trace, size),
          ms,
        ),
    };
  }

  #races(): object {
    return {
      fork: (parent: number) => this.#owner.races?.fork(parent) ?? 1,
      event: (event: number, goroutine: number, at: number) => this.#owner.races?.event(event, goroutine, at),
      access: (...values: number[]) => this.#owner.races?.access(this.bytes, ...values) ?? 0,
      nameLock: (at: number, size: number) => this.#owner.races?.nameLock(this.bytes, at, size),
    };
  }

  /** Returns the two calls with which a program reads a list of strings. */
  #strings(name: string, strings: () => readonly string[]): object {
    return {
      [`${name}_sizes_get`]: (count: number, size: number) =>
        this.#put(count, strings().length) + this.#put(size, Buffer.byteLength(`${strings().join('\0')}\0`)),
      [`${name}_get`]: (list: number, text: number) => {
        for (const [i, one] of strings().entries()) {
          this.#put(list + 4 * i, text);
          text += this.bytes.write(`${one}\0`, text);
        }
        return 0;
      },
    };
  }

  #runtime(env: readonly string[]): object {
    return {
      ...this.#strings('args', () => this.#owner.args ?? ['go']),
      ...this.#strings('environ', () => [...(this.#owner.env ?? []), ...env]),
      sched_yield: () => 0,
      // Each reading takes a nanosecond, so no two are equal.
      clock_time_get: (clock: number, _precision: bigint, at: number) => {
        this.#charge(COST.clock);
        const now = ++this.nowNs;
        if (clock !== 0) return this.#put(at, now >>> 0) + this.#put(at + 4, Math.floor(now / 2 ** 32));
        this.words.setBigUint64(at, YEAR_2025_NS + BigInt(now), true);
        return 0;
      },
      random_get: (at: number, size: number) => {
        this.#charge(COST.clock + size);
        for (let i = 0; i < size; i++) this.words.setUint8(at + i, this.#owner.random() >>> 24);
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
    const words = this.words;
    let waitNs = Infinity;
    let idle = -1;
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

  #files(): object {
    const print = (bytes: Buffer): void => {
      const text = bytes.toString('latin1', 0, MAX_PRINTED);
      // After a fatal error, Go's runtime prints the stacks of all goroutines. The first ones are enough.
      if (text === 'fatal error: ') this.#mayPrint = MAX_AFTER_FATAL;
      if ((this.#mayPrint -= text.length) < 0) throw new Exit('fatal error');
      if (this.printed.length > MAX_PRINTED) this.printed = this.printed.slice(-MAX_PRINTED / 2);
      this.printed += text;
    };
    return fileCalls({
      memory: () => this.bytes,
      descriptors: () =>
        (this.#descriptors ??= new Descriptors(print, this.#owner.files, this.#owner.prepareFiles)),
      gate: () => this.#owner.gate,
      diskFull: () => this.#owner.diskFull?.(),
      charge: (bytes) => this.#charge(COST.call + bytes * COST.fileByte),
    });
  }
}
