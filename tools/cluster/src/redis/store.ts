import { messageOf } from '@lockstep/files';
import { RequestTimeoutError } from './clerks.ts';
import type { WithDeadline } from './deadline.ts';
import { RedisError } from './reply.ts';
import type { Reply } from './reply.ts';
import type { Request } from './request-reader.ts';

/** What the front end needs to know about a data command before running it. */
export interface StoreCommand {
  /** The number of words, including the name. A negative number is a minimum. */
  readonly arity: number;
  /** The number of arguments from one key to the next, or 0 if the command has only one key. */
  readonly keyStep: 0 | 1 | 2;
  /** True if it can write. */
  readonly isWrite: boolean;
}

/** A command that a client sent. */
export interface SentCommand<Command extends StoreCommand = StoreCommand> extends WithDeadline {
  readonly name: string;
  readonly command: Command;
  /** The words after the command's name. */
  readonly args: Request;
}

/** The store behind the Redis port, which runs the data commands. */
export interface Store<Command extends StoreCommand = StoreCommand> {
  /** The supported commands, by name. */
  readonly commands: Readonly<Record<string, Command>>;
  /**
   * Runs pipelined commands as if they ran one after another. Returns the replies in order. The promises never
   * reject.
   */
  run(commands: readonly SentCommand<Command>[]): Promise<Reply>[];
  /**
   * Runs several commands atomically. Absent if the store has no transactions.
   *
   * @throws `RedisError` if the transaction is rejected, in which case it has no effect.
   */
  transact?(commands: readonly SentCommand<Command>[]): Promise<readonly Reply[]>;
}

/** A value that is about to be stored. */
export interface Write {
  readonly key: string;
  readonly value: string;
  /** True if it belongs to a deletion, which a full store must accept. */
  readonly isDeletion?: boolean;
}

/** Calls `send` if the store has room for the writes. Otherwise it rejects with {@link OutOfMemory}. */
export type Admit = <T>(writes: readonly Write[], send: () => Promise<T>) => Promise<T>;

/** The store is full, and the command had no effect. The first sentence is Redis's. */
export class OutOfMemory extends RedisError {
  constructor(details: string) {
    super(`OOM command not allowed when used memory > 'maxmemory'. ${details}`);
  }
}

const NO_ANSWER =
  'The servers did not respond in time (busy, no majority, or no leader that this node can reach)';

/** The reply to a command when no server responded in time. */
export class Unavailable extends RedisError {}

/** The command had no effect. Clients retry `CLUSTERDOWN`, because Redis sends it only before it runs a command. */
export class NotExecuted extends Unavailable {
  readonly #fate: string;
  #withoutRetry: RedisError | undefined;

  constructor(fate: string) {
    super(`CLUSTERDOWN ${NO_ANSWER}; ${fate}`);
    this.#fate = fate;
  }

  /** Returns the same error, but with a code that stops clients from retrying. */
  withoutRetry(): RedisError {
    return (this.#withoutRetry ??= new RedisError(`ERR ${NO_ANSWER}; ${this.#fate}`));
  }
}

/** The command was skipped, because its pipeline has timed out. */
export class NotStarted extends NotExecuted {
  constructor() {
    super('this command was not started');
  }
}

/** A write may or may not take effect. The code is a plain `ERR`, since a client that retried could write twice. */
export class OutcomeUnknown extends Unavailable {
  constructor() {
    super(`ERR ${NO_ANSWER}; the write may take effect later, or never`);
  }
}

/** Turns an exception into the reply to a command. */
export function toError(error: unknown, isWrite: boolean): RedisError {
  if (error instanceof RedisError) return error;
  if (error instanceof RequestTimeoutError)
    return isWrite ? new OutcomeUnknown() : new NotExecuted('nothing was read');
  return new RedisError(`ERR ${messageOf(error)}`);
}
