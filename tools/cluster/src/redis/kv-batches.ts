import type { KvClerk, KvEntry, ShardWrite, TransactionOutcome } from '@lockstep/api';
import type { Clerks } from './clerks.ts';
import type { Transactions } from './multi-key.ts';

/** What our clerk has beyond the lab's contract. `libs/kv/src/batch.ts` explains the operations. */
export interface BatchingClerk extends KvClerk {
  query?(query: {
    readonly op: 'get-all' | 'count';
    readonly keys: readonly string[];
  }): Promise<{ readonly entries?: readonly KvEntry[]; readonly count?: number }>;
  writeBatch?(
    batch: PutAll | { readonly op: 'clear'; readonly keys: readonly string[] },
  ): Promise<number | undefined>;
}

interface PutAll {
  readonly op: 'put-all';
  readonly puts: readonly (readonly [key: string, value: string])[];
  readonly expected: readonly (readonly [key: string, version: number])[];
}

/** The atomic multi-key operations of our key/value store. Use them only while {@link isAvailable} is true. */
export class KvBatches implements Transactions {
  readonly #clerks: Clerks<BatchingClerk>;
  readonly #isUpgraded: () => boolean;

  constructor(clerks: Clerks<BatchingClerk>, isUpgraded: () => boolean) {
    this.#clerks = clerks;
    this.#isUpgraded = isUpgraded;
  }

  /** True if the clerk and all servers know batches. It never turns false again. */
  get isAvailable(): boolean {
    return this.#isUpgraded() && this.#clerks.can((clerk) => 'query' in clerk && 'writeBatch' in clerk);
  }

  async peek(keys: readonly string[]): Promise<readonly KvEntry[] | undefined> {
    return (await this.#clerks.ask(async (clerk) => clerk.query?.({ op: 'get-all', keys })))?.entries;
  }

  /** Reads first, and then writes only if the keys that it has read are unchanged. */
  async transact(reads: readonly string[], writes: readonly ShardWrite[]): Promise<TransactionOutcome> {
    const entries = reads.length === 0 ? [] : await this.peek(reads);
    if (entries === undefined) return { hasCommitted: false, entries: [] };
    if (writes.length === 0) return { hasCommitted: true, entries };
    const versioned = [...reads.map((key, n) => ({ key, version: entries[n]?.version })), ...writes];
    const batch: PutAll = {
      op: 'put-all',
      puts: writes.map(({ key, value }) => [key, value]),
      expected: versioned.flatMap(({ key, version }) => (version === undefined ? [] : [[key, version]])),
    };
    const written = await this.#clerks.ask(async (clerk) => clerk.writeBatch?.(batch));
    return { hasCommitted: written !== undefined, entries };
  }

  /** Returns how many of the keys exist. A repeated key counts each time. */
  async count(keys: readonly string[]): Promise<number> {
    return (await this.#clerks.ask(async (clerk) => clerk.query?.({ op: 'count', keys })))?.count ?? 0;
  }

  /** Deletes the keys, and returns how many existed. It needs no values, so no other client can make it retry. */
  async clear(keys: readonly string[]): Promise<number> {
    return (await this.#clerks.ask(async (clerk) => clerk.writeBatch?.({ op: 'clear', keys }))) ?? 0;
  }
}
