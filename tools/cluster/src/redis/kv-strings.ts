import type { KvClerk } from '@lockstep/api';
import type { Clerks } from './clerks.ts';
import { KeyQueues } from './key-queues.ts';
import { carryOut, carryOutBlindly, fromStored, toStored } from './keyspace.ts';
import type { Result } from './keyspace.ts';
import { RedisError } from './reply.ts';
import type { Reply } from './reply.ts';
import { eachOf, inSteps, partition } from './steps.ts';
import { NotExecuted, OutcomeUnknown, toError } from './store.ts';
import type { SentCommand, Store } from './store.ts';
import { keysOf, STRING_COMMANDS } from './string-commands.ts';
import type { StringCommand } from './string-commands.ts';

type Sent = SentCommand<StringCommand>;

/** Commands on one key that follow each other: they take effect at the same moment. */
interface KeyTask {
  readonly key: string;
  readonly commands: readonly Sent[];
  /** Their outcome, if that does not depend on what the key holds. */
  readonly blind: Result | undefined;
  /** They replace what they have read. */
  readonly isReplacing: boolean;
}

const REASON = 'this store has no atomic multi-key operations; use shardkv';

/**
 * Commands on strings over the key/value store, whose contract knows one key at a time. What depends on the old value
 * replaces it only if no other client has changed it meanwhile, and is tried again otherwise.
 */
export class KvStrings implements Store<StringCommand> {
  readonly commands = STRING_COMMANDS;
  readonly #clerks: Clerks<KvClerk>;
  /** By key: the last of the tasks that replace what they have read. At once, they would be in each other's way. */
  readonly #queues = new KeyQueues();

  constructor(clerks: Clerks<KvClerk>) {
    this.#clerks = clerks;
  }

  /**
   * Commands on different keys go to the servers together. Only replacements wait for what is no replacement, and the
   * other way round: they take two requests, and would be overtaken.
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

  /** Of one key alone. */
  transact(commands: readonly Sent[]): Promise<readonly Reply[]> {
    const [key = '', ...others] = new Set(commands.flatMap(({ command, args }) => keysOf(command, args)));
    if (others.length > 0) throw new RedisError(`EXECABORT Transaction discarded: ${REASON}`);
    return this.#carryOut(toTask(commands.map((sent) => ({ ...sent, key }))));
  }

  async #answer(task: KeyTask): Promise<readonly Reply[]> {
    try {
      return await this.#carryOut(task);
    } catch (error) {
      return task.commands.map(({ command }) => toError(error, command.isWrite));
    }
  }

  async #carryOut({ key, commands, blind, isReplacing }: KeyTask): Promise<readonly Reply[]> {
    if (isReplacing) return this.#queues.run(key, () => this.#replace(key, commands));
    if (blind === undefined) {
      const { value } = await this.#clerks.ask((clerk) => clerk.get(key));
      return carryOut(commands, new Map([[key, fromStored(value)]])).replies;
    }
    const { replies, written } = blind;
    if (written.has(key)) await this.#clerks.ask((clerk) => clerk.put(key, toStored(written.get(key))));
    return replies;
  }

  async #replace(key: string, commands: readonly Sent[]): Promise<readonly Reply[]> {
    for (;;) {
      const { value, version } = await this.#clerks.ask((clerk) => clerk.get(key));
      const { replies, written } = carryOut(commands, new Map([[key, fromStored(value)]]));
      if (!written.has(key)) return replies;
      const next = toStored(written.get(key));
      if ((await this.#clerks.ask((clerk) => clerk.putIf(key, next, version))) !== undefined) return replies;
    }
  }
}

type OnOneKey = Sent & { readonly key: string };

/** The command on each of its keys alone; none when it can't be parted. */
function toParts(sent: Sent): OnOneKey[] {
  const { command, args } = sent;
  const keys = keysOf(command, args);
  if (keys.length === 1) return keys.map((key) => ({ ...sent, key }));
  if (command.isSum !== true) return [];
  return keys.map((key) => ({ ...sent, key, args: args.filter((name) => name === key) }));
}

function toTask(commands: readonly OnOneKey[]): KeyTask {
  const blind = carryOutBlindly(commands);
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
