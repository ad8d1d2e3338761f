import assert from 'node:assert/strict';
import type { Disk } from '@lockstep/api';
import type { WriteBuffer } from './write-buffer.ts';

export interface LogEntry {
  readonly term: number;
  readonly command: unknown;
}

/** The service's state after the entry with this index and term. */
export interface Snapshot {
  readonly index: number;
  readonly term: number;
  readonly data: unknown;
}

const EMPTY_SNAPSHOT: Snapshot = { index: 0, term: 0, data: undefined };
const SNAPSHOT_NAME = 'snapshot';
const ENTRY_PREFIX = 'log/';

/** A snapshot and the entries after it. A change is durable once the caller has flushed the write buffer. */
export class Log {
  readonly #buffer: WriteBuffer;
  #snapshot: Snapshot;
  readonly #entries: LogEntry[];

  static async load(disk: Disk, buffer: WriteBuffer): Promise<Log> {
    const snapshot = (await disk.read<Snapshot>(SNAPSHOT_NAME)) ?? EMPTY_SNAPSHOT;
    const stored = new Map(await disk.entries<LogEntry>(ENTRY_PREFIX));
    const entries = Array.from({ length: stored.size }, (_, position) => {
      const name = entryName(snapshot.index + 1 + position);
      return stored.get(name) ?? assert.fail(`the disk lacks ${name}`);
    });
    return new Log(buffer, snapshot, entries);
  }

  private constructor(buffer: WriteBuffer, snapshot: Snapshot, entries: LogEntry[]) {
    this.#buffer = buffer;
    this.#snapshot = snapshot;
    this.#entries = entries;
  }

  get snapshot(): Snapshot {
    return this.#snapshot;
  }

  get firstIndex(): number {
    return this.#snapshot.index + 1;
  }

  get lastIndex(): number {
    return this.#snapshot.index + this.#entries.length;
  }

  get lastTerm(): number {
    return this.termAt(this.lastIndex);
  }

  entryAt(index: number): LogEntry | undefined {
    return this.#entries[index - this.firstIndex];
  }

  entriesFrom(index: number, limit: number): LogEntry[] {
    const position = index - this.firstIndex;
    return this.#entries.slice(position, position + limit);
  }

  /** The index must be in the log, or be the snapshot's last entry. */
  termAt(index: number): number {
    if (index === this.#snapshot.index) return this.#snapshot.term;
    return this.entryAt(index)?.term ?? assert.fail(`the log lacks entry ${index}`);
  }

  firstIndexOfTerm(term: number): number | undefined {
    const position = this.#entries.findIndex((entry) => entry.term === term);
    return position === -1 ? undefined : this.firstIndex + position;
  }

  lastIndexOfTerm(term: number): number | undefined {
    const position = this.#entries.findLastIndex((entry) => entry.term === term);
    return position === -1 ? undefined : this.firstIndex + position;
  }

  /** Whether this log agrees with a leader's log up to the leader's entry with this index and term (§5.3). */
  matches(index: number, term: number): boolean {
    // The snapshot covers only committed entries, and every later leader has those.
    return index < this.firstIndex || this.entryAt(index)?.term === term;
  }

  /** Returns the new entry's index. */
  append(entry: LogEntry): number {
    this.#entries.push(entry);
    this.#buffer.set(entryName(this.lastIndex), entry);
    return this.lastIndex;
  }

  /** Adds a leader's entries after `prevIndex`, where the two logs must match. */
  merge(prevIndex: number, entries: readonly LogEntry[]): void {
    for (const [offset, entry] of entries.entries()) {
      const index = prevIndex + 1 + offset;
      // Truncate only at a conflict, or a late request would delete entries that the leader has counted.
      if (this.matches(index, entry.term)) continue;
      this.#truncateFrom(index);
      this.append(entry);
    }
  }

  /** Replaces the start of the log with a newer snapshot. */
  compact(snapshot: Snapshot): void {
    assert(snapshot.index > this.#snapshot.index, 'a snapshot must not roll the log back');
    // If the logs match, the leader may have counted our later entries, so they must stay.
    if (!this.matches(snapshot.index, snapshot.term)) this.#truncateFrom(this.firstIndex);

    const covered = this.#entries.splice(0, snapshot.index - this.#snapshot.index);
    for (const position of covered.keys()) this.#buffer.delete(entryName(this.firstIndex + position));
    this.#snapshot = snapshot;
    this.#buffer.set(SNAPSHOT_NAME, snapshot);
  }

  #truncateFrom(index: number): void {
    while (this.lastIndex >= index) {
      this.#buffer.delete(entryName(this.lastIndex));
      this.#entries.pop();
    }
  }
}

function entryName(index: number): string {
  return `${ENTRY_PREFIX}${index}`;
}
