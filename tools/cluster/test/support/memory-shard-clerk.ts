import type { ShardClerk, ShardWrite, TransactionOutcome } from '@lockstep/api';
import { MemoryClerk } from './memory-clerk.ts';

/** An in-memory store that implements the sharded clerk's contract. */
export class MemoryShardClerk extends MemoryClerk implements ShardClerk {
  /** Runs once before the next transaction. */
  interfere: () => Promise<unknown> = () => Promise.resolve();

  async transact(reads: readonly string[], writes: readonly ShardWrite[]): Promise<TransactionOutcome> {
    if (writes.length > 0) {
      const { interfere } = this;
      this.interfere = () => Promise.resolve();
      await interfere();
    }
    const entries = await Promise.all(reads.map((key) => this.get(key)));
    const versions = await Promise.all(writes.map(({ key }) => this.get(key)));
    const hasCommitted = writes.every(
      ({ version }, n) => version === undefined || version === versions[n]?.version,
    );
    if (hasCommitted) for (const { key, value } of writes) await this.put(key, value);
    return { hasCommitted, entries };
  }
}
