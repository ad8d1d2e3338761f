import { shardOf } from '@lockstep/api';
import type { KvEntry, ShardClerk } from '@lockstep/api';
import { BATCH_KEYS, inBatches } from './batches.ts';
import type { Clerks } from './clerks.ts';
import { checkInTime } from './deadline.ts';
import { KeyQueues } from './key-queues.ts';
import { executeWithoutReading, fromStored } from './keyspace.ts';
import { MAX_REPLY_BYTES } from './limits.ts';
import { SingleKeyExecutor } from './single-key.ts';
import { RedisError } from './reply.ts';
import type { Reply } from './reply.ts';
import { MultiKeyExecutor } from './multi-key.ts';
import type { Transactions } from './multi-key.ts';
import type { Admit, Store } from './store.ts';
import { keysOf, STRING_COMMANDS } from './string-commands.ts';
import type { SentStringCommand, StringCommand } from './string-commands.ts';

/** A command reads up to this many keys without measuring their values first. */
const UNMEASURED_KEYS = 128;

/** A command with more arguments runs alone. A batch doesn't measure its values. */
const SHARING_ARGUMENTS = 16;

/** What our clerk has beyond the lab's contract. `libs/shardkv/src/clerk/clerk.ts` explains it. */
export interface MeasuringClerk extends ShardClerk {
  measure?(keys: readonly string[], deletions: readonly string[]): Promise<readonly number[]>;
}

/** String commands on the sharded store. Its transactions make multi-key commands and batches atomic. */
export class ShardStrings implements Store<StringCommand> {
  readonly commands = STRING_COMMANDS;
  readonly #clerks: Clerks<MeasuringClerk>;
  readonly #admit: Admit;
  readonly #oneKey: SingleKeyExecutor;
  readonly #severalKeys: MultiKeyExecutor;

  constructor(clerks: Clerks<MeasuringClerk>, admit: Admit = (_, send) => send()) {
    const queues = new KeyQueues();
    const transactions: Transactions = {
      peek: (keys) => clerks.ask((clerk) => peek(clerk, keys)),
      transact: (reads, writes) => clerks.ask((clerk) => clerk.transact(reads, writes)),
    };
    this.#clerks = clerks;
    this.#admit = admit;
    this.#oneKey = new SingleKeyExecutor(clerks, admit, queues);
    this.#severalKeys = new MultiKeyExecutor(transactions, admit, queues);
  }

  run(commands: readonly SentStringCommand[]): Promise<Reply>[] {
    return inBatches(commands, {
      canShare: ({ args }) => args.length <= SHARING_ARGUMENTS,
      attempt: (batch) => this.#attempt(batch),
    });
  }

  /**
   * Runs the commands atomically. As in Redis, a failing command writes nothing, and the others still take effect.
   */
  async transact(commands: readonly SentStringCommand[]): Promise<readonly Reply[]> {
    const names = keysOf(commands);
    if (names.length > UNMEASURED_KEYS && executeWithoutReading(commands) === undefined)
      await this.#measure(names);
    return this.#severalKeys.run(commands);
  }

  async #attempt(batch: readonly SentStringCommand[]): Promise<readonly Reply[] | undefined> {
    const [key = '', ...others] = keysOf(batch);
    if (others.length === 0) return this.#oneKey.run(key, batch);
    if (batch.length > 1) return this.#severalKeys.attempt(batch);
    const [sent] = batch;
    return sent?.command.isSum === true && this.#canMeasure
      ? [await this.#countKeys(sent)]
      : this.transact(batch);
  }

  get #canMeasure(): boolean {
    return this.#clerks.can((clerk) => 'measure' in clerk);
  }

  /** Runs a DEL or an EXISTS as one transaction. It needs no values, so no other client can make it retry. */
  async #countKeys(sent: SentStringCommand): Promise<number> {
    const keys = keysOf([sent]);
    if (!sent.command.isWrite) {
      const lengths = await this.#lengthsOf(keys);
      const existing = new Set(keys.filter((_, n) => lengths[n] !== 0));
      return sent.args.filter((key) => existing.has(key)).length;
    }
    const deletions = keys.map((key) => ({ key, value: '', isDeletion: true }));
    const lengths = await this.#admit(deletions, async () => {
      checkInTime([sent]);
      return this.#lengthsOf(keys, keys);
    });
    return lengths.filter((length) => length > 0).length;
  }

  async #lengthsOf(keys: readonly string[], deletions: readonly string[] = []): Promise<readonly number[]> {
    return (await this.#clerks.ask(async (clerk) => clerk.measure?.(keys, deletions))) ?? [];
  }

  /** Refuses keys whose values are too large for one transaction, before a server has to collect them all. */
  async #measure(names: readonly string[]): Promise<void> {
    if (this.#canMeasure) {
      // A value is never longer than its stored form.
      const stored = (await this.#lengthsOf(names)).reduce((sum, length) => sum + length, 0);
      if (stored <= MAX_REPLY_BYTES) return;
    }
    let bytes = 0;
    for (const some of inParts(names)) {
      const { entries } = await this.#clerks.ask((clerk) => clerk.transact(some, []));
      for (const { value } of entries) bytes += fromStored(value)?.length ?? 0;
      if (bytes > MAX_REPLY_BYTES)
        throw new RedisError(
          `ERR these keys hold more than ${MAX_REPLY_BYTES} bytes: name fewer keys at a time`,
        );
    }
  }
}

/** Splits keys into parts to measure. A part lies in one shard, so it needs one log entry and no two-phase commit. */
function* inParts(names: readonly string[]): Generator<string[]> {
  const shards: string[][] = [];
  for (const name of names) (shards[shardOf(name)] ??= []).push(name);
  for (const keys of Object.values(shards))
    for (let from = 0; from < keys.length; from += UNMEASURED_KEYS)
      yield keys.slice(from, from + UNMEASURED_KEYS);
}

/** Plain reads take no locks, and keep the values out of the log. But thousands of them would flood the servers. */
async function peek(clerk: ShardClerk, keys: readonly string[]): Promise<readonly KvEntry[]> {
  if (keys.length <= BATCH_KEYS) return Promise.all(keys.map((key) => clerk.get(key)));
  return (await clerk.transact(keys, [])).entries;
}
