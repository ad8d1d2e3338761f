import { Unanswered } from './clerks.ts';
import { RedisError } from './reply.ts';
import type { Reply } from './reply.ts';
import type { Request } from './request-reader.ts';

/** The properties of a command on data that are needed before it is carried out. */
export interface StoreCommand {
  /** How many words it has, its name included; negative when that is the least number. */
  readonly arity: number;
  /** Its keys are each so many words apart; 0 when it has one. */
  readonly keyStep: 0 | 1 | 2;
  /** True if it writes at all. */
  readonly isWrite: boolean;
}

/** A command as a client has sent it. */
export interface SentCommand<Command extends StoreCommand = StoreCommand> {
  readonly name: string;
  readonly command: Command;
  /** The words behind the command's name. */
  readonly args: Request;
}

/** The store behind a port that speaks Redis's protocol: it carries out the commands on data. */
export interface Store<Command extends StoreCommand = StoreCommand> {
  /** The commands that it knows, by their names. */
  readonly commands: Readonly<Record<string, Command>>;
  /**
   * Carries out commands that a client has sent without waiting for answers: each as if those before it were over.
   * Gives the answer of each, in their order; none of the promises rejects.
   */
  run(commands: readonly SentCommand<Command>[]): Promise<Reply>[];
  /**
   * Carries out several commands as one step; absent where the store can't promise that.
   *
   * @throws `RedisError` when it is refused; nothing was done then.
   */
  transact?(commands: readonly SentCommand<Command>[]): Promise<readonly Reply[]>;
}

const NO_ANSWER = 'The servers did not respond (no majority, or no leader)';

/** The reply to a command when no server responded in time. */
export class Unavailable extends RedisError {}

/** The command had no effect. Clients retry `CLUSTERDOWN`, because Redis sends it only before it runs a command. */
export class NotExecuted extends Unavailable {
  readonly #fate: string;

  constructor(fate: string) {
    super(`CLUSTERDOWN ${NO_ANSWER}; ${fate}`);
    this.#fate = fate;
  }

  /** The same error with a code that clients don't retry. */
  withoutRetry(): RedisError {
    return new RedisError(`ERR ${NO_ANSWER}; ${this.#fate}`);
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
  if (error instanceof Unanswered)
    return isWrite ? new OutcomeUnknown() : new NotExecuted('nothing was read');
  return new RedisError(`ERR ${error instanceof Error ? error.message : String(error)}`);
}
