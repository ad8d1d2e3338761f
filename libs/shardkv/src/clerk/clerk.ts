import { shardOf } from '@lockstep/api';
import type { KvEntry, ShardClerk, ShardClerkFactory, ShardWrite, TransactionOutcome } from '@lockstep/api';
import { drawNonce, SWEEP } from '@lockstep/rsm';
import type { Sweep, Write, WriteResult } from '@lockstep/rsm';
import type { Read, Written } from '../group/messages.ts';
import type { OperationId } from '../group/operation.ts';
import { SequenceWindow } from '../sequence-window.ts';
import type { MeasuredEntry, ReadMode, Transacted } from '../transactions/messages.ts';
import { extraMsFor, partsOf } from '../transactions/parts.ts';
import { ShardRouter } from './shard-router.ts';

/** A transaction takes a few more round trips than a write. */
const TRANSACTION_TIMEOUT_MS = 1000;

/** Creates a client of the store. */
export const createClerk: ShardClerkFactory = (host, controllers) =>
  new Clerk(new ShardRouter(host, controllers), drawNonce(host.random));

class Clerk implements ShardClerk {
  readonly #router: ShardRouter;
  readonly #name: string;
  /**
   * Each shard has its own sequence numbers, so a slow operation on one shard doesn't stop other shards from
   * discarding results.
   */
  readonly #numbers = new Map<number, SequenceWindow>();

  constructor(router: ShardRouter, name: string) {
    this.#router = router;
    this.#name = name;
  }

  async get(key: string): Promise<KvEntry> {
    const reply = await this.#router.ask<Read>(shardOf(key), (server, options) =>
      server.get({ key }, options),
    );
    return reply.entry;
  }

  put(key: string, value: string): Promise<number> {
    return this.#unconditionally({ op: 'put', key, value });
  }

  append(key: string, value: string): Promise<number> {
    return this.#unconditionally({ op: 'append', key, value });
  }

  putIf(key: string, value: string, version: number): Promise<number | undefined> {
    return this.#write({ op: 'put-if', key, value, version });
  }

  async transact(
    reads: readonly string[],
    writes: readonly ShardWrite[],
    mode: ReadMode = {},
  ): Promise<TransactionOutcome> {
    // The first shard is the coordinator. If two transactions conflict on that shard, the later one doesn't hold any
    // other locks yet.
    const parts = partsOf(reads, writes);
    const shard = parts[0]?.shard;
    if (shard === undefined) return { hasCommitted: true, entries: [] };
    return this.#once(shard, async (id) => {
      const command = { kind: 'transact', ...id, reads, writes, ...mode } as const;
      const reply = await this.#router.ask<Transacted>(
        shard,
        (server, options) => server.transact(command, options),
        TRANSACTION_TIMEOUT_MS + extraMsFor(parts),
      );
      if (reply.kind === 'settled')
        throw new Error('a group took a pending transaction for a late duplicate');
      return reply.outcome;
    });
  }

  /** For `lockstep run`: returns the lengths of these keys' values, and empties the keys of `deletions` atomically. */
  async measure(keys: readonly string[], deletions: readonly string[]): Promise<number[]> {
    const writes = deletions.map((key) => ({ key, value: '' }));
    const { entries } = await this.transact(keys, writes, { readsLengths: true });
    return entries.map(({ value, length }: MeasuredEntry) => length ?? value.length);
  }

  /** Frees the room of deleted keys, for `lockstep run`. It isn't in the lab's contract, since versions then jump. */
  async dropEmptyKeys(shard: number): Promise<void> {
    await this.#writeTo(shard, SWEEP);
  }

  async #unconditionally(write: Write): Promise<number> {
    const version = await this.#write(write);
    if (version === undefined) throw new Error(`a group has refused to ${write.op}, which has no condition`);
    return version;
  }

  #write(write: Write): Promise<WriteResult> {
    return this.#writeTo(shardOf(write.key), write);
  }

  #writeTo(shard: number, write: Write | Sweep): Promise<WriteResult> {
    return this.#once(shard, async (id) => {
      const command = { kind: 'write', ...id, write } as const;
      const reply = await this.#router.ask<Written>(shard, (server, options) =>
        server.write(command, options),
      );
      if (reply.kind === 'settled')
        throw new Error(`a group took a pending ${write?.op ?? 'sweep'} for a late duplicate`);
      return reply.version;
    });
  }

  /** Every retry uses the same sequence number, so the servers can tell that it's the same operation. */
  async #once<Result>(
    shard: number,
    operate: (id: OperationId & { readonly settledBelow: number }) => Promise<Result>,
  ): Promise<Result> {
    const numbers = this.#numbersOf(shard);
    const sequence = await numbers.take();
    const { firstOutstanding: settledBelow } = numbers;
    const result = await operate({ clerk: this.#name, shard, sequence, settledBelow });
    numbers.settle(sequence);
    return result;
  }

  #numbersOf(shard: number): SequenceWindow {
    return this.#numbers.getOrInsertComputed(shard, () => new SequenceWindow());
  }
}
