import { encode } from '@lockstep/api';
import { isPlace, placeBytes } from './place.ts';
import type { Place } from './place.ts';

/** An upper bound on the bytes that the log adds to each entry. */
const ENTRY_OVERHEAD_BYTES = 8;

/** An encoded value, which is never modified, or the location of a large value. */
export type Stored = Uint8Array | Place;

/** One name and value in a batch. An `undefined` value deletes the name. */
export type Change<V extends Stored = Uint8Array> = readonly [name: string, value: V | undefined];

/** The changes of one `write`. They take effect atomically. */
export interface Batch<V extends Stored = Uint8Array> {
  readonly scope: string;
  readonly changes: readonly Change<V>[];
}

interface Entry {
  readonly value: Stored;
  /** The encoded size of the name and the value, wherever the value is stored. */
  readonly bytes: number;
  /** The size of the entry in the log. */
  readonly logBytes: number;
}

interface ScopeContents {
  readonly entries: Map<string, Entry>;
  bytes: number;
}

/** The location of a large value, with its scope and name. */
export type NamedPlace = readonly [scope: string, name: string, place: Place];

/** The in-memory entries of a node's disk, for all scopes. For large values, it holds only their locations. */
export class Contents {
  readonly #scopes = new Map<string, ScopeContents>();
  #rewrittenBytes = 0;

  /** An upper estimate of the log's size after a rewrite. */
  get rewrittenBytes(): number {
    return this.#rewrittenBytes;
  }

  bytesOf(scope: string): number {
    return this.#scopes.get(scope)?.bytes ?? 0;
  }

  apply({ scope, changes }: Batch<Stored>): void {
    const contents = this.#scopes.getOrInsertComputed(scope, () => ({ entries: new Map(), bytes: 0 }));
    for (const [name, value] of changes) {
      this.#delete(contents, name);
      if (value !== undefined) this.#set(contents, name, value);
    }
  }

  /** Drops a large value from memory once it has been written to a file. */
  settle(scope: string, name: string, value: Uint8Array, place: Place): void {
    const contents = this.#scopes.get(scope);
    // The value may have been overwritten in the meantime.
    if (contents === undefined || contents.entries.get(name)?.value !== value) return;
    this.#delete(contents, name);
    this.#set(contents, name, place);
  }

  read(scope: string, name: string): Stored | undefined {
    return this.#scopes.get(scope)?.entries.get(name)?.value;
  }

  /** Returns the entries whose names start with `prefix`, sorted by UTF-16 code units. */
  entries(scope: string, prefix: string): [name: string, value: Stored][] {
    const found: [string, Stored][] = [];
    for (const [name, { value }] of this.#scopes.get(scope)?.entries ?? []) {
      if (name.startsWith(prefix)) found.push([name, value]);
    }
    return found.sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
  }

  /** Yields the location of every large value. */
  *places(): Generator<NamedPlace> {
    for (const [scope, { entries }] of this.#scopes) {
      for (const [name, { value }] of entries) if (isPlace(value)) yield [scope, name, value];
    }
  }

  #set(contents: ScopeContents, name: string, value: Stored): void {
    const nameBytes = encode(name).length;
    const bytes = nameBytes + value.length;
    const logBytes = nameBytes + (isPlace(value) ? placeBytes(value) : value.length) + ENTRY_OVERHEAD_BYTES;
    contents.entries.set(name, { value, bytes, logBytes });
    contents.bytes += bytes;
    this.#rewrittenBytes += logBytes;
  }

  #delete(contents: ScopeContents, name: string): void {
    const entry = contents.entries.get(name);
    if (entry === undefined) return;
    contents.entries.delete(name);
    contents.bytes -= entry.bytes;
    this.#rewrittenBytes -= entry.logBytes;
  }

  /** Yields batches that rebuild these contents. A batch ends as soon as it reaches `batchBytes`. */
  *toBatches(batchBytes: number): Generator<Batch<Stored>> {
    for (const [scope, { entries }] of this.#scopes) {
      let changes: Change<Stored>[] = [];
      let bytes = 0;
      for (const [name, entry] of entries) {
        changes.push([name, entry.value]);
        bytes += entry.logBytes;
        if (bytes < batchBytes) continue;
        yield { scope, changes };
        changes = [];
        bytes = 0;
      }
      if (changes.length > 0) yield { scope, changes };
    }
  }
}
