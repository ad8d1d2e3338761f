import { sizeOf } from '@lockstep/api';

/** The bytes in a mebibyte. */
export const MIB = 1_048_576;

/** The default size at which a group refuses writes. */
export const DEFAULT_MAX_BYTES = 256 * MIB;

/** The highest limit. It's half of what fits into a message or a disk write, since a group may also receive shards. */
export const HIGHEST_MAX_BYTES = 512 * MIB;

/**
 * Each value and each log entry counts for more than its bytes. Millions of tiny ones would otherwise exhaust the heap
 * long before the store was full.
 */
const VALUE_OVERHEAD = 32;
const ENTRY_OVERHEAD = 128;

/** The size of a server's state. It's at most about the sum of both numbers. */
export interface Usage {
  /** The size of the last snapshot that the service produced. */
  readonly measured: number;
  /** The size of the commands since then. */
  readonly logged: number;
  /** The size of each shard in that snapshot, if it has the layout of our sharded store. */
  readonly shards?: readonly number[];
}

/** Returns the size of the log at which a small store takes a snapshot. */
export function minLogBytes(maxBytes: number): number {
  return Math.floor(Math.min(maxBytes, DEFAULT_MAX_BYTES) / 16);
}

/**
 * Measures any service by its snapshots, and decides which of them to store. A snapshot is due when the log is as
 * large as the last one, so the bytes written grow linearly (Raft dissertation §5.1.2).
 */
export class UsageMeter {
  readonly #minLogBytes: number;
  #measured = 0;
  #logged = 0;
  #shards: readonly number[] = [];
  #storedSnapshot = 0;
  #storedLog = 0;
  #isWanted = false;

  constructor(maxBytes: number) {
    this.#minLogBytes = minLogBytes(maxBytes);
  }

  get usage(): Usage {
    return { measured: this.#measured, logged: this.#logged, shards: this.#shards };
  }

  /** True from {@link request} until the service produces a snapshot. */
  get isWanted(): boolean {
    return this.#isWanted;
  }

  /** The current value of the service's option. A service that reads it only once produces more snapshots. */
  get maxLogBytes(): number {
    const dueAt = Math.max(this.#minLogBytes, this.#storedSnapshot);
    return this.#isWanted || this.#storedLog >= dueAt ? 1 : dueAt;
  }

  /** Asks for a snapshot after the next command, to measure it. */
  request(): void {
    this.#isWanted = true;
  }

  /** Counts a command whose encoding has this many bytes. */
  addCommand(command: unknown, bytes: number): void {
    const size = bytes + ENTRY_OVERHEAD + overheadOf(command);
    this.#logged += size;
    this.#storedLog += size;
  }

  /** Measures a snapshot, and returns whether it replaces the log. A stored snapshot always does. */
  addSnapshot(data: unknown, isStored: boolean): boolean {
    const [rest = 0, ...shards] = partsOf(data).map((part) => sizeOf(part, 'snapshot') + overheadOf(part));
    this.#measured = shards.reduce((sum, bytes) => sum + bytes, rest);
    this.#shards = shards;
    this.#logged = 0;
    this.#isWanted = false;
    const hasShrunk = 2 * this.#measured <= this.#storedSnapshot;
    if (!isStored && !hasShrunk && this.#storedLog < this.#storedSnapshot) return false;
    this.#storedSnapshot = this.#measured;
    this.#storedLog = 0;
    return true;
  }
}

/** Splits a snapshot of our sharded store into the rest and its shards. The contract doesn't show other stores'. */
function partsOf(data: unknown): unknown[] {
  const { shards, hops } = Object(data) as Record<string, unknown>;
  if (!Array.isArray(shards) || !Array.isArray(hops)) return [data];
  return [{ ...(data as object), shards: [] }, ...(shards as unknown[])];
}

function overheadOf(value: unknown): number {
  let bytes = VALUE_OVERHEAD;
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return bytes;
  for (const item of Array.isArray(value) ? value : Object.values(value)) bytes += overheadOf(item);
  return bytes;
}
