import { inBatches } from './batches.ts';
import type { Clerks } from './clerks.ts';
import { checkInTime } from './deadline.ts';
import { KeyQueues } from './key-queues.ts';
import { KvBatches } from './kv-batches.ts';
import type { BatchingClerk } from './kv-batches.ts';
import { MAX_STRING_BYTES } from './limits.ts';
import { SingleKeyExecutor } from './single-key.ts';
import { RedisError } from './reply.ts';
import type { Reply } from './reply.ts';
import { MultiKeyExecutor } from './multi-key.ts';
import type { Admit, Store } from './store.ts';
import { keysOf, STRING_COMMANDS } from './string-commands.ts';
import type { SentStringCommand, StringCommand } from './string-commands.ts';

/** Without batches, this many keys of one command are in flight. Other clients' requests queue behind no more. */
const KEYS_IN_FLIGHT = 64;

const REASON = 'this store has no transactions on several keys; use shardkv';

/**
 * Implements string commands on the key/value store. In the lab's contract, each operation has a single key, and
 * concurrent operations take effect in any order. So without our clerk's batches, a pipeline's keys wait for each
 * other.
 */
export class KvStrings implements Store<StringCommand> {
  readonly commands = STRING_COMMANDS;
  readonly #admit: Admit;
  readonly #batches: KvBatches;
  readonly #oneKey: SingleKeyExecutor;
  readonly #severalKeys: MultiKeyExecutor;

  /** @param isUpgraded returns true once every server can apply a batch. */
  constructor(
    clerks: Clerks<BatchingClerk>,
    admit: Admit = (_, send) => send(),
    isUpgraded: () => boolean = () => true,
  ) {
    const queues = new KeyQueues();
    this.#admit = admit;
    this.#batches = new KvBatches(clerks, isUpgraded);
    this.#oneKey = new SingleKeyExecutor(clerks, admit, queues);
    this.#severalKeys = new MultiKeyExecutor(this.#batches, admit, queues);
  }

  run(commands: readonly SentStringCommand[]): Promise<Reply>[] {
    return inBatches(commands, {
      canShare: ({ command }) =>
        this.#batches.isAvailable && (command.keyStep === 0 || command.isSum === true),
      attempt: (batch) => this.#attempt(batch),
    });
  }

  /** Supports transactions on a single key only. */
  transact(commands: readonly SentStringCommand[]): Promise<readonly Reply[]> {
    const [key = '', ...others] = keysOf(commands);
    if (others.length > 0) throw new RedisError(`EXECABORT Transaction discarded: ${REASON}`);
    return this.#oneKey.run(key, commands);
  }

  async #attempt(batch: readonly SentStringCommand[]): Promise<readonly Reply[] | undefined> {
    const [key = '', ...others] = keysOf(batch);
    if (others.length === 0) return this.#oneKey.run(key, batch);
    if (batch.length > 1) return this.#severalKeys.attempt(batch);
    return Promise.all(batch.map((sent) => this.#countKeys(sent)));
  }

  /** Runs a DEL or an EXISTS of several keys. */
  async #countKeys(sent: SentStringCommand): Promise<number> {
    const { name, command, args: keys } = sent;
    if (command.isSum !== true) throw new RedisError(`ERR ${name.toUpperCase()} is not supported: ${REASON}`);
    if (!this.#batches.isAvailable) return this.#countKeyByKey(sent);
    let sum = 0;
    for (const some of toRequests(keys)) {
      checkInTime([sent]);
      sum += await (command.isWrite ? this.#clear(some) : this.#batches.count(some));
    }
    return sum;
  }

  #clear(keys: readonly string[]): Promise<number> {
    const deletions = keys.map((key) => ({ key, value: '', isDeletion: true }));
    return this.#admit(deletions, () => this.#batches.clear(keys));
  }

  async #countKeyByKey(sent: SentStringCommand): Promise<number> {
    let sum = 0;
    for (let from = 0; from < sent.args.length; from += KEYS_IN_FLIGHT) {
      const keys = sent.args.slice(from, from + KEYS_IN_FLIGHT);
      const replies = await Promise.all(keys.map((key) => this.#oneKey.run(key, [{ ...sent, args: [key] }])));
      for (const [count] of replies) sum += Number(count);
    }
    return sum;
  }
}

/** Splits keys into requests that are no longer than a long value. One of 16 MiB would stall the servers. */
function toRequests(keys: readonly string[]): string[][] {
  const requests: string[][] = [];
  let bytes = Infinity;
  for (const key of keys) {
    if (bytes + key.length > MAX_STRING_BYTES) {
      requests.push([]);
      bytes = 0;
    }
    requests.at(-1)?.push(key);
    bytes += key.length;
  }
  return requests;
}
