import type { ShardClerk } from '@lockstep/api';
import type { Clerks } from './clerks.ts';
import { execute, executeWithoutReading, fromStored, toStored } from './keyspace.ts';
import { KvStrings } from './kv-strings.ts';
import { MAX_REPLY_BYTES } from './limits.ts';
import { RedisError } from './reply.ts';
import type { Reply } from './reply.ts';
import { eachOf, inSteps, partition } from './steps.ts';
import { toError } from './store.ts';
import type { Admit, SentCommand, Store } from './store.ts';
import { keysOf, STRING_COMMANDS } from './string-commands.ts';
import type { StringCommand } from './string-commands.ts';

type Sent = SentCommand<StringCommand>;

/** A command reads up to this many keys without measuring their values first. */
const UNMEASURED_KEYS = 128;

/** A command with more arguments isn't combined with its neighbours. */
const COMBINED_ARGUMENTS = 16;

/** String commands on the sharded store. Its transactions make multi-key commands atomic. */
export class ShardStrings implements Store<StringCommand> {
  readonly commands = STRING_COMMANDS;
  readonly #clerks: Clerks<ShardClerk>;
  readonly #admit: Admit;
  readonly #single: KvStrings;

  constructor(clerks: Clerks<ShardClerk>, admit: Admit = (_, send) => send()) {
    this.#admit = admit;
    this.#clerks = clerks;
    this.#single = new KvStrings(clerks, admit);
  }

  /**
   * Requests to different groups aren't ordered. To keep a pipeline's order, consecutive reads are combined into one
   * transaction, and so are consecutive writes. Read-modify-writes aren't combined, because conflicts with other
   * clients could make the transaction retry forever.
   */
  run(commands: readonly Sent[]): Promise<Reply>[] {
    const kinds = new Map(commands.map((sent) => [sent, kindOf(sent)]));
    const steps = partition(commands, (sent, [first]) => {
      const kind = kinds.get(sent);
      return kind !== 'alone' && first !== undefined && kind === kinds.get(first);
    }).map((group) => ({ commands: group }));
    return inSteps(steps, ({ commands: group }) => {
      const [first] = group;
      const isOneKey = namesOf(group).length === 1;
      if (isOneKey || first === undefined || kinds.get(first) === 'replaces') return this.#single.run(group);
      const failed = (error: unknown): Reply[] => group.map(({ command }) => toError(error, command.isWrite));
      return eachOf(group, (group.length === 1 ? this.transact(group) : this.#commit(group)).catch(failed));
    });
  }

  /**
   * Runs the commands atomically. As in Redis, a failing command writes nothing, and the others still take effect.
   */
  async transact(commands: readonly Sent[]): Promise<readonly Reply[]> {
    const names = namesOf(commands);
    if (names.length > UNMEASURED_KEYS && executeWithoutReading(commands) === undefined)
      await this.#measure(names);
    return this.#commit(commands);
  }

  /** Refuses keys whose values are too large for one transaction, before a server has to collect them all. */
  async #measure(names: readonly string[]): Promise<void> {
    let bytes = 0;
    for (let from = 0; from < names.length; from += UNMEASURED_KEYS) {
      const some = names.slice(from, from + UNMEASURED_KEYS);
      const { entries } = await this.#clerks.ask((clerk) => clerk.transact(some, []));
      for (const { value } of entries) bytes += fromStored(value)?.length ?? 0;
      if (bytes > MAX_REPLY_BYTES)
        throw new RedisError(
          `ERR these keys hold more than ${MAX_REPLY_BYTES} bytes: name fewer keys at a time`,
        );
    }
  }

  async #commit(commands: readonly Sent[]): Promise<readonly Reply[]> {
    const blind = executeWithoutReading(commands);
    if (blind !== undefined) {
      const writes = [...blind.written].map(([key, value]) => ({ key, value: toStored(value) }));
      if (writes.length > 0)
        await this.#admit(writes, () => this.#clerks.ask((clerk) => clerk.transact([], writes)));
      return blind.replies;
    }
    const names = namesOf(commands);
    for (;;) {
      const { entries } = await this.#clerks.ask((clerk) => clerk.transact(names, []));
      const read = new Map(names.map((key, n) => [key, fromStored(entries[n]?.value ?? '')]));
      const { replies, written } = execute(commands, read);
      if (written.size === 0) return replies;
      // Write back the values that were only read, so that the transaction aborts if they have changed.
      const writes = names.map((key, n) => ({
        key,
        value: toStored(written.has(key) ? written.get(key) : read.get(key)),
        version: entries[n]?.version ?? 0,
      }));
      const isDeletion = [...written].every(
        ([key, value]) => value === undefined && read.get(key) !== undefined,
      );
      const { hasCommitted } = await this.#admit(
        writes.map((write) => ({ ...write, isDeletion })),
        () => this.#clerks.ask((clerk) => clerk.transact([], writes)),
      );
      if (hasCommitted) return replies;
    }
  }
}

function namesOf(commands: readonly Sent[]): string[] {
  return [...new Set(commands.flatMap(({ command, args }) => keysOf(command, args)))];
}

function kindOf(sent: Sent): 'reads' | 'writes' | 'replaces' | 'alone' {
  // Otherwise a pipeline could become a transaction of any size.
  if (sent.args.length > COMBINED_ARGUMENTS) return 'alone';
  if (!sent.command.isWrite) return 'reads';
  if (executeWithoutReading([sent]) !== undefined) return 'writes';
  return namesOf([sent]).length === 1 ? 'replaces' : 'alone';
}
