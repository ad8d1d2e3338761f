import type { KvClerk } from '@lockstep/api';
import type { Clerks } from './clerks.ts';
import { KeyQueues } from './key-queues.ts';
import { execute, executeWithoutReading, fromStored, toStored } from './keyspace.ts';
import type { Result } from './keyspace.ts';
import { RedisError } from './reply.ts';
import type { Reply } from './reply.ts';
import { eachOf, inSteps, partition } from './steps.ts';
import { NotExecuted, OutcomeUnknown, OutOfMemory, toError } from './store.ts';
import type { Admit, SentCommand, Store } from './store.ts';
import { keysOf, STRING_COMMANDS } from './string-commands.ts';
import type { StringCommand } from './string-commands.ts';

type Sent = SentCommand<StringCommand>;

/** Consecutive commands on one key, which take effect atomically. */
interface KeyTask {
  readonly key: string;
  readonly commands: readonly Sent[];
  /** The commands' result, if it doesn't depend on the key's value. */
  readonly blind: Result | undefined;
  /** True if the commands read the key and then write it. */
  readonly isReplacing: boolean;
}

const REASON = 'this store has no atomic multi-key operations; use shardkv';

/**
 * Implements string commands on the key/value store, where each operation has a single key. A read-modify-write uses
 * a conditional put, and retries if another client changed the key.
 */
export class KvStrings implements Store<StringCommand> {
  readonly commands = STRING_COMMANDS;
  readonly #clerks: Clerks<KvClerk>;
  readonly #admit: Admit;
  /** Read-modify-writes of one key take turns, since they would otherwise keep invalidating each other. */
  readonly #queues = new KeyQueues();

  constructor(clerks: Clerks<KvClerk>, admit: Admit = (_, send) => send()) {
    this.#admit = admit;
    this.#clerks = clerks;
  }

  /**
   * Commands on different keys are sent together. A read-modify-write takes two requests, so a later command could
   * overtake it. It therefore never shares a step with plain reads and writes.
   */
  run(commands: readonly Sent[]): Promise<Reply>[] {
    const parts = commands.map(toParts);
    const tasks = partition(parts.flat(), ({ key }, [first]) => key === first?.key).map(toTask);
    const steps = partition(
      tasks,
      ({ key, isReplacing }, group) =>
        group[0]?.isReplacing === isReplacing && group.every((task) => task.key !== key),
    ).map((group) => ({ tasks: group, commands: group.flatMap((task) => task.commands) }));
    const answers = inSteps(steps, (step) =>
      step.tasks.flatMap((task) => eachOf(task.commands, this.#answer(task))),
    );
    return commands.map(({ name, command }, place) => {
      const own = answers.splice(0, parts[place]?.length);
      if (own.length > 1) return sumOf(own, command.isWrite);
      return (
        own[0] ?? Promise.resolve(new RedisError(`ERR ${name.toUpperCase()} is not supported: ${REASON}`))
      );
    });
  }

  /** Supports transactions on a single key only. */
  transact(commands: readonly Sent[]): Promise<readonly Reply[]> {
    const [key = '', ...others] = new Set(commands.flatMap(({ command, args }) => keysOf(command, args)));
    if (others.length > 0) throw new RedisError(`EXECABORT Transaction discarded: ${REASON}`);
    return this.#execute(toTask(commands.map((sent) => ({ ...sent, key }))));
  }

  async #answer(task: KeyTask): Promise<readonly Reply[]> {
    try {
      return await this.#execute(task);
    } catch (error) {
      if (error instanceof OutOfMemory && task.commands.length > 1) {
        // The reads and deletions among these commands must still work.
        const steps = task.commands.map((sent) => toTask([{ ...sent, key: task.key }]));
        return Promise.all(inSteps(steps, (step) => eachOf(step.commands, this.#answer(step))));
      }
      return task.commands.map(({ command }) => toError(error, command.isWrite));
    }
  }

  async #execute({ key, commands, blind, isReplacing }: KeyTask): Promise<readonly Reply[]> {
    if (isReplacing) return this.#queues.run(key, () => this.#replace(key, commands));
    if (blind === undefined) {
      const { value } = await this.#clerks.ask((clerk) => clerk.get(key));
      return execute(commands, new Map([[key, fromStored(value)]])).replies;
    }
    const { replies, written } = blind;
    const value = toStored(written.get(key));
    if (written.has(key))
      await this.#admit([{ key, value }], () => this.#clerks.ask((clerk) => clerk.put(key, value)));
    return replies;
  }

  async #replace(key: string, commands: readonly Sent[]): Promise<readonly Reply[]> {
    for (;;) {
      const { value, version } = await this.#clerks.ask((clerk) => clerk.get(key));
      const { replies, written } = execute(commands, new Map([[key, fromStored(value)]]));
      if (!written.has(key)) return replies;
      const next = toStored(written.get(key));
      const write = { key, value: next, isDeletion: next === '' && value !== '' };
      const put = (): Promise<unknown> => this.#clerks.ask((clerk) => clerk.putIf(key, next, version));
      if ((await this.#admit([write], put)) !== undefined) return replies;
    }
  }
}

type OnOneKey = Sent & { readonly key: string };

/** Splits a command into one per key. Returns nothing if it can't be split. */
function toParts(sent: Sent): OnOneKey[] {
  const { command, args } = sent;
  const keys = keysOf(command, args);
  if (keys.length === 1) return keys.map((key) => ({ ...sent, key }));
  if (command.isSum !== true) return [];
  return keys.map((key) => ({ ...sent, key, args: args.filter((name) => name === key) }));
}

function toTask(commands: readonly OnOneKey[]): KeyTask {
  const blind = executeWithoutReading(commands);
  const isReplacing = blind === undefined && commands.some(({ command }) => command.isWrite);
  return { key: commands[0]?.key ?? '', commands, blind, isReplacing };
}

async function sumOf(answers: readonly Promise<Reply>[], isWrite: boolean): Promise<Reply> {
  const counts = await Promise.all(answers);
  const error = counts.find((count) => count instanceof RedisError);
  if (error === undefined) return counts.reduce<number>((sum, n) => sum + Number(n), 0);
  const isPartlyDone = isWrite && error instanceof NotExecuted && counts[0] !== error;
  return isPartlyDone ? new OutcomeUnknown() : error;
}
