import type { KvEntry, ShardWrite, TransactionOutcome } from '@lockstep/api';
import { checkInTime, isOverdue } from './deadline.ts';
import type { KeyQueues } from './key-queues.ts';
import { execute, executeWithoutReading, fromStored, toStored } from './keyspace.ts';
import { MAX_STRING_BYTES } from './limits.ts';
import type { Reply } from './reply.ts';
import type { Admit } from './store.ts';
import { keysOf } from './string-commands.ts';
import type { SentStringCommand } from './string-commands.ts';
import { KeyLocks } from './turns.ts';

/** A store's operations on several keys. They reject with `RequestTimeoutError` on a timeout. */
export interface Transactions {
  /** Reads keys, but not necessarily at one instant. Resolves with undefined if the values are too long. */
  peek(keys: readonly string[]): Promise<readonly KvEntry[] | undefined>;
  /** Like the sharded clerk's `transact`, but it may also fail to commit for reasons of its own. */
  transact(reads: readonly string[], writes: readonly ShardWrite[]): Promise<TransactionOutcome>;
}

const CONFLICT: TransactionOutcome = { hasCommitted: false, entries: [] };

type Entries = ReadonlyMap<string, KvEntry | undefined>;

/**
 * Runs commands on several keys atomically, with optimistic concurrency control (Kung and Robinson 1981):
 *
 * 1. Peek at the keys that the writes depend on, and compute the writes. A plain SET depends on nothing.
 * 2. Commit the writes if those keys still have their versions. The same transaction reads the other keys.
 * 3. Compute the replies from all those values.
 */
export class MultiKeyExecutor {
  readonly #store: Transactions;
  readonly #admit: Admit;
  readonly #locks: KeyLocks;

  /** @param queues where batches take turns with this front end's other read-modify-writes. */
  constructor(store: Transactions, admit: Admit, queues: KeyQueues) {
    this.#store = store;
    this.#admit = admit;
    this.#locks = new KeyLocks(queues, (batch) => this.#attempt(batch, MAX_STRING_BYTES));
  }

  /** Retries until the commands have taken effect. The store must be able to read values of any length. */
  async run(commands: readonly SentStringCommand[]): Promise<readonly Reply[]> {
    for (;;) {
      checkInTime(commands);
      const replies = await this.#attempt(commands, Infinity);
      if (replies !== undefined) return replies;
    }
  }

  /** Tries a batch once. Resolves with undefined if it had no effect, because of a conflict or long values. */
  attempt(batch: readonly SentStringCommand[]): Promise<readonly Reply[] | undefined> {
    const readsAndWrites = batch.some(isWrite) && executeWithoutReading(batch) === undefined;
    return readsAndWrites ? this.#locks.attempt(batch) : this.#attempt(batch, MAX_STRING_BYTES);
  }

  async #attempt(
    commands: readonly SentStringCommand[],
    maxBytes: number,
  ): Promise<readonly Reply[] | undefined> {
    const writers = commands.filter(isWrite);
    const peeked = await this.#peek(keysToRead(writers));
    if (peeked === undefined) return undefined;
    const values = valuesOf(peeked);
    const { written } = execute(writers, values);
    if (written.size === 0) return this.#readOnly(commands);

    // Write back the values that the writers only read, so that the transaction aborts if they have changed.
    const writes = [...new Map([...values, ...written])].map(([key, value]): ShardWrite => {
      const version = peeked.get(key)?.version;
      return { key, value: toStored(value), ...(version === undefined ? {} : { version }) };
    });
    if (writes.reduce((sum, { value }) => sum + value.length, 0) > maxBytes) return undefined;
    const isDeletion = [...written].every(
      ([key, value]) => value === undefined && values.get(key) !== undefined,
    );
    const reads = keysToRead(commands).filter((key) => !peeked.has(key));
    const { hasCommitted, entries } = await this.#admit(
      writes.map((write) => ({ ...write, isDeletion })),
      // A batch may be shared with clients that still have time. After a conflict, each one goes on by itself.
      async () => (isOverdue(commands) ? CONFLICT : this.#store.transact(reads, writes)),
    );
    if (!hasCommitted) return undefined;
    return execute(commands, new Map([...values, ...valuesOf(byKey(reads, entries))])).replies;
  }

  /** A peek isn't atomic, so this reads all keys again. With the new values, a command may want to write after all. */
  async #readOnly(commands: readonly SentStringCommand[]): Promise<readonly Reply[] | undefined> {
    const reads = keysToRead(commands);
    const { hasCommitted, entries } = await this.#store.transact(reads, []);
    if (!hasCommitted) return undefined;
    const { replies, written } = execute(commands, valuesOf(byKey(reads, entries)));
    return written.size === 0 ? replies : undefined;
  }

  async #peek(keys: readonly string[]): Promise<Entries | undefined> {
    const entries = keys.length === 0 ? [] : await this.#store.peek(keys);
    return entries && byKey(keys, entries);
  }
}

function isWrite({ command }: SentStringCommand): boolean {
  return command.isWrite;
}

/** Returns the keys whose old values the commands need. A key that is overwritten first isn't among them. */
function keysToRead(commands: readonly SentStringCommand[]): string[] {
  const needed = new Set<string>();
  const overwritten = new Set<string>();
  for (const sent of commands) {
    const blind = isWrite(sent) ? executeWithoutReading([sent]) : undefined;
    if (blind !== undefined) for (const key of blind.written.keys()) overwritten.add(key);
    else for (const key of keysOf([sent])) if (!overwritten.has(key)) needed.add(key);
  }
  return [...needed];
}

function byKey(keys: readonly string[], entries: readonly KvEntry[]): Entries {
  return new Map(keys.map((key, n) => [key, entries[n]]));
}

function valuesOf(entries: Entries): Map<string, string | undefined> {
  return new Map([...entries].map(([key, entry]) => [key, fromStored(entry?.value ?? '')]));
}
