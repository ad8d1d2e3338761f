/*
 * Machines that are one process in MIT's tester share the solution's global variables. Here each has its own memory,
 * but only one runs at a time. So we copy the integers from one step to the next, wherever the variables keep them.
 * A pointer means nothing in another memory, so all else stays apart. We record who changes it, and doubt a failure
 * that may depend on that. guest/bridge/globals.go lists the memory.
 */
import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Violation } from '@lockstep/test-harness/suite';
import { raiseDoubt } from './doubts.ts';
import type { GlobalHooks } from './machine.ts';
import { say } from './words.ts';

/**
 * - `integer` is shared.
 * - `state` can count or collect, like a map, but can't be shared.
 * - `setting` is anything else, such as a flag, a logger or a start time. Each machine can have its own.
 * - `channel` carries integers. Its memory doesn't show whether it was used.
 */
const KINDS = ['integer', 'state', 'setting', 'lock', 'channel'] as const;
const WORD = 4;

/** A word that all machines share. */
interface Cell {
  value: number;
}

/** Memory that isn't shared, with its contents after initialization. */
interface Watched {
  readonly name: string;
  readonly isState: boolean;
  readonly at: number;
  readonly initial: Buffer;
}

/** The global variables of the machines that are one process in MIT's tester, for one run. */
export class SharedGlobals {
  readonly #cells = new Map<string, Cell>();
  readonly #boots: BootGlobals[] = [];
  readonly #latest = new Map<NodeId, BootGlobals>();
  #contestedLock: string | undefined;

  /** Adds a boot. Call this before it gets its `Machine`, which may reuse the memory of the node's previous boot. */
  join(node: NodeId): GlobalHooks {
    if (this.#boots.length === 0) raiseDoubt((violation) => this.#doubt(violation));
    this.#latest.get(node)?.end();
    const boot = new BootGlobals(this.#cells, () => this.#checkLocks(boot));
    this.#boots.push(boot);
    this.#latest.set(node, boot);
    return boot;
  }

  /** Returns the name of a variable whose state several boots have changed, each in its own copy. */
  splitVariable(): string | undefined {
    const names = this.#boots.flatMap((boot) => [...boot.changes().state]);
    return names.find((name, i) => names.indexOf(name) < i);
  }

  /** In one process, the writer might have had to wait for a lock that another machine holds. */
  #checkLocks(writer: BootGlobals): void {
    for (const boot of this.#latest.values()) if (boot !== writer) this.#contestedLock ??= boot.heldLock();
  }

  #doubt({ kind, node, message }: Violation): Sentence | undefined {
    const name = this.splitVariable();
    if (name !== undefined) return say('globals/changed', { name });
    const [channel] = this.#boots.flatMap(({ channels }) => channels);
    if (channel !== undefined) return say('globals/channel', { name: channel });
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
  readonly state: ReadonlySet<string>;
  /** These were nil, or had a part that was. */
  readonly filled: ReadonlySet<string>;
}

class BootGlobals implements GlobalHooks {
  readonly channels: string[] = [];
  readonly #cells: Map<string, Cell>;
  readonly #onWrite: () => void;
  readonly #words: { readonly at: number; readonly cell: Cell }[] = [];
  /** How many shared words each variable has so far. Addresses may differ between machines, but this order doesn't. */
  readonly #counts = new Map<string, number>();
  readonly #watched: Watched[] = [];
  readonly #locks: { readonly name: string; readonly at: number }[] = [];
  #memory: (() => Buffer) | undefined;
  #finalChanges: Changes | undefined;

  constructor(cells: Map<string, Cell>, onWrite: () => void) {
    this.#cells = cells;
    this.#onWrite = onWrite;
  }

  listed(memory: () => Buffer, number: number, name: string, at: number, size: number): void {
    this.#memory = memory;
    const kind = KINDS[number];
    if (kind === 'channel') this.channels.push(name);
    else if (kind === 'lock') this.#locks.push({ name, at });
    else if (kind === 'integer') for (let i = 0; i < size; i += WORD) this.#share(memory(), name, at + i);
    else {
      const initial = Buffer.from(memory().subarray(at, at + size));
      this.#watched.push({ name, isState: kind === 'state', at, initial });
    }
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
  }

  /** The lowest bit of a mutex says that it's locked. */
  heldLock(): string | undefined {
    return this.#locks.find(({ at }) => (this.#memory?.()[at] ?? 0) % 2 === 1)?.name;
  }

  changes(): Changes {
    if (this.#finalChanges !== undefined) return this.#finalChanges;
    const memory = this.#memory?.();
    const changed = this.#watched.filter(
      ({ at, initial }) => !memory?.subarray(at, at + initial.length).equals(initial),
    );
    const namesOf = (some: readonly Watched[]): Set<string> => new Set(some.map(({ name }) => name));
    return {
      state: namesOf(changed.filter(({ isState }) => isState)),
      filled: namesOf(changed.filter(({ initial }) => isNil(initial))),
    };
  }

  /** Keeps what the boot has changed, because its memory is about to go. */
  end(): void {
    this.#finalChanges = this.changes();
    this.#memory = undefined;
  }

  /** The first machine's initial value counts for all, as if the packages were initialized once. */
  #share(memory: Buffer, name: string, at: number): void {
    const index = this.#counts.get(name) ?? 0;
    this.#counts.set(name, index + 1);
    const key = `${name} ${index}`;
    const cell = this.#cells.get(key) ?? { value: memory.readInt32LE(at) };
    this.#cells.set(key, cell);
    this.#words.push({ at, cell });
    memory.writeInt32LE(cell.value, at);
  }
}

/** A pointer has two words, so this leaves out flags. */
function isNil(bytes: Buffer): boolean {
  return bytes.length >= 2 * WORD && bytes.every((byte) => byte === 0);
}
