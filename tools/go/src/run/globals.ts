/*
 * Machines that are one process in MIT's tester share the solution's global variables. Here each has its own memory,
 * but only one runs at a time. So we copy the integers from one step to the next, wherever the variables keep them.
 * A pointer means nothing in another memory, so all else stays apart. We record which boots change each variable and
 * which use it. A failure has a doubt if one boot has changed what another has used.
 * guest/bridge/globals.go lists the memory, and guest/instrument/uses.go reports the uses.
 */
import type { Host, NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Violation } from '@lockstep/test-harness/suite';
import { raiseDoubt } from './doubts.ts';
import { GlobalMaps, type MapAccess } from './global-maps.ts';
import type { GlobalHooks } from './machine.ts';
import { say } from './words.ts';

/**
 * - `integer` is shared.
 * - `private` is compared with its contents after initialization.
 * - `channel` doesn't show a handoff in its memory, so a use counts as a change.
 * - `lock pointer` is still nil, so we can't tell who holds the lock.
 */
const KINDS = ['integer', 'private', 'lock', 'channel', 'lock pointer'] as const;
const WORD = 4;
/** What one process shares besides its variables. Like a channel's, each use of an address counts as a change. */
const [ENVIRONMENT, ADDRESSES] = ['(environment)', '(addresses)'];
/** A change may be undone later, so we look after each step. A larger variable is compared only at the end. */
const MAX_BYTES_PER_STEP = 512;

/** A word that all machines share. */
interface Cell {
  value: number;
}

/** Memory that isn't shared, with its contents after initialization. */
interface Watched {
  readonly at: number;
  readonly initial: Buffer;
}

/** The global variables of the machines that are one process in MIT's tester, for one run. */
export class SharedGlobals {
  readonly #cells = new Map<string, Cell>();
  readonly #boots: BootGlobals[] = [];
  readonly #latest = new Map<NodeId, BootGlobals>();
  readonly #maps = new GlobalMaps();
  #contestedLock: string | undefined;

  /** Adds a boot. Call this before it gets its `Machine`, which may reuse the memory of the node's previous boot. */
  join(host: Host): GlobalHooks {
    const node = host.id;
    if (this.#boots.length === 0) raiseDoubt((violation) => this.#doubt(violation));
    this.#latest.get(node)?.end();
    const boot = new BootGlobals(host, this.#cells, this.#maps, () => this.#checkLocks(boot));
    this.#boots.push(boot);
    this.#latest.set(node, boot);
    return boot;
  }

  /** Returns the name of a variable that one boot has changed in its own copy, and that another has used. */
  splitVariable(): string | undefined {
    return this.#split().find((name) => name !== ADDRESSES);
  }

  #split(): string[] {
    return this.#boots.flatMap((writer) =>
      [...writer.changes().changed].filter((name) =>
        this.#boots.some((reader) => reader !== writer && reader.hasUsed(name)),
      ),
    );
  }

  /** In one process, the writer might have had to wait for a lock that another machine holds. */
  #checkLocks(writer: BootGlobals): void {
    for (const boot of this.#latest.values()) if (boot !== writer) this.#contestedLock ??= boot.heldLock();
  }

  #doubt({ kind, node, message }: Violation): Sentence | undefined {
    const name = this.splitVariable() ?? this.#split()[0];
    if (name === ENVIRONMENT) return say('globals/environment', {});
    if (name === ADDRESSES) return say('globals/addresses', {});
    if (name !== undefined) return say('globals/changed', { name });
    if (this.#contestedLock !== undefined) return say('globals/lock', { name: this.#contestedLock });
    // One server may set up a logger for all.
    const isNilPanic = kind === 'crash' && /nil (?:pointer|map)/.test(message);
    const own = isNilPanic && node !== undefined ? this.#latest.get(node)?.changes() : undefined;
    const unset = this.#boots
      .flatMap((boot) => [...boot.changes().filled])
      .find((one) => own?.filled.has(one) === false);
    return unset === undefined ? undefined : say('globals/unset', { name: unset });
  }
}

/** The names of the variables that a boot has changed. */
interface Changes {
  readonly changed: ReadonlySet<string>;
  /** These were nil, or had a part that was. */
  readonly filled: ReadonlySet<string>;
}

class BootGlobals implements GlobalHooks {
  readonly #host: Host;
  readonly #maps: GlobalMaps;
  readonly #cells: Map<string, Cell>;
  readonly #onWrite: () => void;
  readonly #words: { readonly at: number; readonly cell: Cell }[] = [];
  /** How many shared words each variable has so far. Addresses may differ between machines, but this order doesn't. */
  readonly #counts = new Map<string, number>();
  readonly #watched = new Map<string, Watched[]>();
  /** The names in the code, which lack their package. */
  readonly #used = new Set<string>();
  readonly #changed = new Set<string>();
  /** The small variables that this boot has used, and not yet changed. */
  readonly #followed = new Set<string>();
  readonly #changedByUse = new Set([ADDRESSES]);
  readonly #lockPointers: number[] = [];
  #hasUsedChannel = false;
  readonly #locks: { readonly name: string; readonly at: number }[] = [];
  #memory: (() => Buffer) | undefined;
  #finalChanges: Changes | undefined;

  constructor(host: Host, cells: Map<string, Cell>, maps: GlobalMaps, onWrite: () => void) {
    this.#host = host;
    this.#maps = maps;
    this.#cells = cells;
    this.#onWrite = onWrite;
  }

  listed(memory: () => Buffer, number: number, name: string, at: number, size: number): void {
    this.#memory = memory;
    const kind = KINDS[number];
    if (kind === 'channel') this.#changedByUse.add(name);
    else if (kind === 'lock') this.#locks.push({ name, at });
    else if (kind === 'integer') for (let i = 0; i < size; i += WORD) this.#share(memory(), name, at + i);
    else {
      const initial = Buffer.from(memory().subarray(at, at + size));
      if (kind === 'lock pointer') this.#lockPointers.push(at);
      this.#watched.getOrInsert(name, []).push({ at, initial });
    }
  }

  uses(nameInCode: string): void {
    this.#used.add(nameInCode);
    for (const name of this.#changedByUse) {
      if (!this.hasUsed(name)) continue;
      this.#changed.add(name);
      this.#hasUsedChannel ||= name !== ADDRESSES;
    }
    for (const [name, parts] of this.#watched) {
      if (!this.hasUsed(name) || this.#changed.has(name)) continue;
      const size = parts.reduce((sum, { initial }) => sum + initial.length, 0);
      if (size <= MAX_BYTES_PER_STEP) this.#followed.add(name);
    }
  }

  hasUsed(name: string): boolean {
    return this.#used.has(name.slice(name.indexOf('.') + 1));
  }

  meetsOnMap(map: number, isWrite: boolean, mayPause: boolean): boolean {
    return !this.#mayHoldLock() && this.#maps.meets(this.#access(map, isWrite), mayPause);
  }

  pausesOnMap(map: number, isWrite: boolean, name: string, trace: string, ms: number): void {
    this.#maps.pause(this.#access(map, isWrite), name, trace, ms);
  }

  beforeStep(memory: DataView): void {
    for (const { at, cell } of this.#words) memory.setInt32(at, cell.value, true);
  }

  afterStep(memory: DataView): void {
    for (const { at, cell } of this.#words) {
      const value = memory.getInt32(at, true);
      if (value === cell.value) continue;
      cell.value = value;
      this.#onWrite();
    }
    for (const name of this.#followed) {
      if (this.#changedParts(name).length === 0) continue;
      this.#changed.add(name);
      this.#followed.delete(name);
    }
  }

  /** The lowest bit of a mutex says that it's locked. */
  heldLock(): string | undefined {
    return this.#locks.find(({ at }) => (this.#memory?.()[at] ?? 0) % 2 === 1)?.name;
  }

  changes(): Changes {
    if (this.#finalChanges !== undefined) return this.#finalChanges;
    const [changed, filled] = [new Set(this.#changed), new Set<string>()];
    for (const name of this.#watched.keys()) {
      const parts = this.#changedParts(name);
      if (parts.length > 0) changed.add(name);
      if (parts.some(({ initial }) => isNil(initial))) filled.add(name);
    }
    return { changed, filled };
  }

  /** Keeps what the boot has changed, because its memory is about to go. */
  end(): void {
    this.#finalChanges = this.changes();
    this.#memory = undefined;
  }

  #changedParts(name: string): Watched[] {
    const memory = this.#memory?.();
    const parts = this.#watched.get(name) ?? [];
    return parts.filter(
      ({ at, initial }) => memory?.compare(initial, 0, initial.length, at, at + initial.length) !== 0,
    );
  }

  #access(map: number, isWrite: boolean): MapAccess {
    return { boot: this, node: this.#host.id, map, isWrite, nowMs: this.#host.clock.now() };
  }

  /** A channel can serve as a lock. */
  #mayHoldLock(): boolean {
    const hasLateLock = this.#lockPointers.some((at) => this.#memory?.().readUInt32LE(at) !== 0);
    return this.#hasUsedChannel || hasLateLock || this.heldLock() !== undefined;
  }

  /** The first machine's initial value counts for all, as if the packages were initialized once. */
  #share(memory: Buffer, name: string, at: number): void {
    const index = this.#counts.get(name) ?? 0;
    this.#counts.set(name, index + 1);
    const key = `${name} ${index}`;
    const cell = this.#cells.getOrInsert(key, { value: memory.readInt32LE(at) });
    this.#words.push({ at, cell });
    memory.writeInt32LE(cell.value, at);
  }
}

/** A pointer has two words, so this leaves out flags. */
function isNil(bytes: Buffer): boolean {
  return bytes.length >= 2 * WORD && bytes.every((byte) => byte === 0);
}
