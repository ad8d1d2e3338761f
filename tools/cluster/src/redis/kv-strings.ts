import type { KvClerk, KvEntry } from '@lockstep/api';
import type { Clerks } from './clerks.ts';
import { KeyQueues } from './key-queues.ts';
import { execute, executeWithoutReading, fromStored, toStored } from './keyspace.ts';
import type { Result } from './keyspace.ts';
import { RedisError } from './reply.ts';
import type { Reply } from './reply.ts';
import { eachOf, inSteps, partition } from './steps.ts';
import { NotStarted, OutOfMemory, toError, Unavailable } from './store.ts';
import type { Admit, SentCommand, Store, Write } from './store.ts';
import { keysOf, STRING_COMMANDS } from './string-commands.ts';
import type { StringCommand } from './string-commands.ts';

type Sent = SentCommand<StringCommand>;

/**
 * The lab's contract lets a clerk's concurrent operations take effect in any order. Our clerk can also send several in
 * order. With any other clerk, a pipeline's operations wait for each other.
 */
export interface PipeliningClerk extends KvClerk {
  /** Returns the entries of the first few keys, and at least one. */
  getInOrder?(keys: readonly string[]): Promise<readonly KvEntry[]>;
  putInOrder?(puts: readonly Write[]): Promise<void>;
}

/** Consecutive commands on one key, which take effect atomically. */
interface KeyTask {
  readonly key: string;
  readonly commands: readonly Sent[];
  /** The commands' result, if it doesn't depend on the key's value. */
  readonly blind: Result | undefined;
  /** True if the commands read the key and then write it. */
  readonly isReplacing: boolean;
}

/** Commands that start once all earlier ones have finished. */
interface KvStep {
  readonly commands: readonly Sent[];
  readonly answer: () => Promise<Reply>[];
}

/** The maximum number of reads or puts in one request. */
const MAX_PIPELINED = 256;

/** A request ends with the put that brings it to this size, because a nearly full store admits it as a whole. */
const PIPELINED_BYTES = 65_536;

/** How many keys of one command are in flight. Other clients' requests queue behind no more than these. */
const KEYS_IN_FLIGHT = 64;

const REASON = 'this store has no atomic multi-key operations; use shardkv';

/**
 * Implements string commands on the key/value store, where each operation has a single key. A read-modify-write uses
 * a conditional put, and retries if another client changed the key.
 */
export class KvStrings implements Store<StringCommand> {
  readonly commands = STRING_COMMANDS;
  readonly #clerks: Clerks<PipeliningClerk>;
  readonly #admit: Admit;
  /** Read-modify-writes of one key take turns, since they would otherwise keep invalidating each other. */
  readonly #queues = new KeyQueues();

  constructor(clerks: Clerks<PipeliningClerk>, admit: Admit = (_, send) => send()) {
    this.#admit = admit;
    this.#clerks = clerks;
  }

  /** Consecutive reads share a request, and so do consecutive puts. Everything else runs alone. */
  run(commands: readonly Sent[]): Promise<Reply>[] {
    const runs = partition(
      commands,
      (sent, [first]) => first !== undefined && hasOneKey(first) && hasOneKey(sent),
    );
    return inSteps(
      runs.flatMap((run) => this.#stepsFor(run)),
      (step) => step.answer(),
    );
  }

  /** Supports transactions on a single key only. */
  transact(commands: readonly Sent[]): Promise<readonly Reply[]> {
    const [key = '', ...others] = new Set(commands.flatMap(({ command, args }) => keysOf(command, args)));
    if (others.length > 0) throw new RedisError(`EXECABORT Transaction discarded: ${REASON}`);
    return this.#execute(toTask(commands, key));
  }

  /** @param commands either one command on several keys, or commands on one key each. */
  #stepsFor(commands: readonly Sent[]): KvStep[] {
    if (!commands.every(hasOneKey))
      return [{ commands, answer: () => commands.map((sent) => this.#answerKeyByKey(sent)) }];
    const tasks = partition(commands, ({ args }, [first]) => args[0] === first?.args[0]).map((group) =>
      toTask(group),
    );
    const groups = partition(
      tasks,
      (task, group) =>
        group.length < MAX_PIPELINED && kindOf(task) !== 'alone' && kindOf(task) === kindOf(group[0] ?? task),
    );
    return groups.map((group) => {
      const sent = group.flatMap((task) => task.commands);
      return { commands: sent, answer: () => eachOf(sent, this.#answerInOrder(group)) };
    });
  }

  /** Sends tasks of one kind. Those that a request leaves unanswered go into the next request. */
  async #answerInOrder(tasks: readonly KeyTask[]): Promise<readonly Reply[]> {
    const answers: (readonly Reply[])[] = [];
    while (answers.length < tasks.length) {
      const rest = tasks.slice(answers.length);
      if (answers.at(-1)?.some((reply) => reply instanceof Unavailable) === true)
        answers.push(...rest.map((task) => task.commands.map(() => new NotStarted())));
      else answers.push(...(await this.#answerFirstFew(rest)));
    }
    return answers.flat();
  }

  async #answerFirstFew(tasks: readonly KeyTask[]): Promise<(readonly Reply[])[]> {
    const [first] = tasks;
    if (first === undefined) return [];
    if (tasks.length === 1 || !this.#clerks.can(isPipelining)) return [await this.#answer(first)];
    try {
      return kindOf(first) === 'read' ? await this.#getInOrder(tasks) : await this.#putInOrder(tasks);
    } catch (error) {
      const answers: (readonly Reply[])[] = [];
      for (const task of tasks) answers.push(await this.#answerFailed(task, error));
      return answers;
    }
  }

  async #getInOrder(tasks: readonly KeyTask[]): Promise<(readonly Reply[])[]> {
    const entries = await this.#clerks.ask(async (clerk) => clerk.getInOrder?.(tasks.map(({ key }) => key)));
    return tasks
      .slice(0, entries?.length)
      .map(
        ({ key, commands }, n) =>
          execute(commands, new Map([[key, fromStored(entries?.[n]?.value ?? '')]])).replies,
      );
  }

  async #putInOrder(tasks: readonly KeyTask[]): Promise<(readonly Reply[])[]> {
    const puts: Write[] = [];
    let bytes = 0;
    for (const { key, blind } of tasks) {
      const value = toStored(blind?.written.get(key));
      puts.push({ key, value });
      bytes += key.length + value.length;
      if (bytes >= PIPELINED_BYTES) break;
    }
    await this.#admit(puts, () => this.#clerks.ask(async (clerk) => clerk.putInOrder?.(puts)));
    return tasks.slice(0, puts.length).map(({ blind }) => blind?.replies ?? []);
  }

  /** Runs a command such as `DEL a b` for each key, a few keys at a time, and adds up the replies. */
  async #answerKeyByKey(sent: Sent): Promise<Reply> {
    const { name, command, args } = sent;
    if (command.isSum !== true)
      return new RedisError(`ERR ${name.toUpperCase()} is not supported: ${REASON}`);
    let sum = 0;
    for (let from = 0; from < args.length; from += KEYS_IN_FLIGHT) {
      const tasks = args.slice(from, from + KEYS_IN_FLIGHT).map((key) => toTask([{ ...sent, args: [key] }]));
      for (const [count] of await Promise.all(tasks.map((task) => this.#answer(task)))) {
        if (count instanceof RedisError) return count;
        sum += Number(count);
      }
    }
    return sum;
  }

  #answer(task: KeyTask): Promise<readonly Reply[]> {
    return this.#execute(task).catch((error: unknown) => this.#answerFailed(task, error));
  }

  async #answerFailed({ commands }: KeyTask, error: unknown): Promise<readonly Reply[]> {
    if (!(error instanceof OutOfMemory) || commands.length === 1)
      return commands.map(({ command }) => toError(error, command.isWrite));
    // The reads and deletions among these commands must still work.
    const steps = commands.map((sent) => toTask([sent]));
    return Promise.all(inSteps(steps, (step) => eachOf(step.commands, this.#answer(step))));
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

function isPipelining(clerk: PipeliningClerk): boolean {
  return clerk.getInOrder !== undefined && clerk.putInOrder !== undefined;
}

function hasOneKey({ command: { keyStep }, args }: Sent): boolean {
  return keyStep === 0 || args.every((key, place) => place % keyStep !== 0 || key === args[0]);
}

function toTask(commands: readonly Sent[], key = commands[0]?.args[0] ?? ''): KeyTask {
  const blind = executeWithoutReading(commands);
  const isReplacing = blind === undefined && commands.some(({ command }) => command.isWrite);
  return { key, commands, blind, isReplacing };
}

/** A read-modify-write runs alone, because it may have to retry, and a later write must wait for that. */
function kindOf({ key, blind, isReplacing }: KeyTask): 'read' | 'put' | 'alone' {
  if (blind === undefined) return isReplacing ? 'alone' : 'read';
  return blind.written.get(key) === undefined ? 'alone' : 'put';
}
