import { setTimeout as sleep } from 'node:timers/promises';
import { checkArity, Connection, hasArity } from './connection.ts';
import type { ConnectionParts, OwnCommand } from './connection.ts';
import { Deadline } from './deadline.ts';
import { MAX_ARGUMENTS, MAX_REPLY_BYTES, MAX_REQUEST_BYTES } from './limits.ts';
import { encodeReply, OK, RedisError, replyTooLarge, sizeOf, Status } from './reply.ts';
import type { Reply } from './reply.ts';
import type { RequestOrError, Request } from './request-reader.ts';
import { notStarted } from './steps.ts';
import { NotExecuted, NotStarted, OutcomeUnknown, toError } from './store.ts';
import type { SentCommand, Store } from './store.ts';

/** The parts that all sessions share. */
export interface SessionParts extends Omit<ConnectionParts, 'others'> {
  readonly store: Store;
  /** Handles our own `LOCKSTEP` command, for backups, groups and partitions. */
  readonly lockstep?: (args: Request) => Promise<Reply>;
}

/** The timeout for a backup command. The backup client waits a little longer. */
const BACKUP_WITHIN_MS = 55_000;

/**
 * How long we delay the error reply to WATCH. This gives a transaction sent right after WATCH time to arrive, so that
 * we can abort it.
 */
const WATCH_DELAY_MS = 50;

/** The commands that are allowed before authentication. */
const BEFORE_PASSWORD = new Set(['auth', 'hello', 'quit']);

/** The commands that run immediately even after MULTI. */
const UNQUEUED = new Set(['multi', 'exec', 'discard', 'watch', 'quit']);

/**
 * A web page can make a browser send an HTTP request to any port, with commands hidden in its body. We recognize such
 * a request by these words.
 */
const HTTP_WORDS = new Set(['post', 'host:']);

/** A command for the store, or a function that runs any other command. */
type Found = SentCommand | (() => Reply | Promise<Reply>);

/** Runs one client's commands in order. */
export class Session {
  readonly connection: Connection;
  /** The deadline of the current pipeline. Commands that timed out keep theirs. */
  deadline: Deadline = this.#newDeadline();
  readonly #parts: SessionParts;
  /** The commands queued since MULTI. */
  #queue: Found[] | undefined;
  #queuedBytes = 0;
  #queuedArguments = 0;
  /** True if EXEC must fail, because a command that the transaction relies on was rejected. */
  #mustAbort = false;
  /** True if the client has sent a write since the last time all of its requests were answered. */
  #hasWrite = false;
  /** True if one of those writes has timed out. It could still take effect, so no later command may start. */
  #isInDoubt = false;
  readonly #own: Readonly<Record<string, OwnCommand>> = {
    multi: { arity: 1, run: () => this.#multi() },
    exec: { arity: 1, run: () => this.#exec() },
    discard: { arity: 1, run: () => this.#discard() },
    watch: { arity: -2, run: () => this.#watch() },
    unwatch: { arity: 1, run: () => this.#unwatch() },
    lockstep: { arity: -2, run: (args) => this.#lockstep(args) },
  };

  /** @param id the connection's number within its front end. */
  constructor(id: number, parts: SessionParts) {
    this.#parts = parts;
    this.connection = new Connection(id, {
      ...parts,
      info: (sections) => this.#inTime(parts.info(sections)),
      others: { ...parts.store.commands, ...this.#own },
    });
  }

  /**
   * Yields the encoded replies in request order. Consecutive store commands go to the store as one batch.
   *
   * @param hasMore true if the client has already sent further requests.
   */
  async *answers(
    requests: readonly RequestOrError[],
    hasMore = (): boolean => false,
  ): AsyncGenerator<string> {
    const { connection } = this;
    // When go-redis gets a retryable error, it resends the whole pipeline, including the writes. So look ahead for
    // writes, and assume that unparsed requests may be writes too.
    this.#hasWrite ||= requests.some((request) => this.#asSent(request)?.command.isWrite);
    const encode = (reply: Reply): string => {
      this.#isInDoubt ||= reply instanceof OutcomeUnknown;
      if (reply instanceof NotExecuted && (this.#hasWrite || hasMore()))
        return encodeReply(reply.withoutRetry(), connection.protocol);
      return encodeReply(sizeOf(reply) > MAX_REPLY_BYTES ? replyTooLarge() : reply, connection.protocol);
    };
    for (let place = 0; place < requests.length && !connection.isOver;) {
      const sent = this.#forStore(requests, place);
      place += sent.length;
      if (sent.length > 0) {
        const replies = this.#canStart ? this.#parts.store.run(sent) : notStarted(sent);
        for (const reply of replies) yield encode(await reply);
        continue;
      }
      const request = requests[place++] ?? [];
      if (request instanceof RedisError) {
        yield encode(this.#reject(request));
        continue;
      }
      const [word = '', ...args] = request;
      if (HTTP_WORDS.has(word.toLowerCase())) connection.isOver = true;
      else yield encode(await this.#answer(word, args));
    }
  }

  /**
   * Call this when every request has been answered. If the client sends MULTI after this point, it has already seen
   * the error from WATCH, so we don't need to abort the transaction.
   */
  caughtUp(): void {
    this.#isInDoubt = false;
    this.deadline = this.#newDeadline();
    if (this.#queue !== undefined) return;
    this.#mustAbort = false;
    this.#hasWrite = false;
  }

  /** go-redis sets one timeout for all replies to a pipeline. The other clients that we know time each read. */
  #newDeadline(): Deadline {
    return new Deadline(() => this.connection.library.startsWith('go-redis'));
  }

  /** Reads may wait for as long as the store does, because it's harmless if their client sends them again. */
  get #writeDeadline(): Deadline | undefined {
    return this.#hasWrite ? this.deadline : undefined;
  }

  get #canStart(): boolean {
    return !this.#isInDoubt && this.#writeDeadline?.hasPassed !== true;
  }

  #inTime<T>(work: Promise<T>): Promise<T> {
    return this.#writeDeadline?.race(work) ?? work;
  }

  /** Returns the consecutive requests, from this place on, that can go straight to the store. */
  #forStore(requests: readonly RequestOrError[], from: number): SentCommand[] {
    const commands: SentCommand[] = [];
    if (this.#queue !== undefined || !this.connection.isTrusted) return commands;
    for (const request of requests.slice(from)) {
      const found = this.#asSent(request);
      if (found === undefined || !hasArity(found.command, found.args)) break;
      commands.push(found);
    }
    return commands;
  }

  #asSent(request: RequestOrError): SentCommand | undefined {
    if (request instanceof RedisError) return undefined;
    return this.#findOnData(request[0]?.toLowerCase() ?? '', request.slice(1));
  }

  #findOnData(name: string, args: Request): SentCommand | undefined {
    const { commands } = this.#parts.store;
    const command = Object.hasOwn(commands, name) ? commands[name] : undefined;
    return command && { name, command, args, deadline: this.#writeDeadline };
  }

  async #answer(word: string, args: Request): Promise<Reply> {
    const name = word.toLowerCase();
    let found: Found;
    try {
      found = this.#find(word, args);
      if (!this.connection.isTrusted && !BEFORE_PASSWORD.has(name))
        throw new RedisError('NOAUTH Authentication required.');
      if (this.#queue !== undefined && !UNQUEUED.has(name)) return this.#enqueue(found, args);
    } catch (error) {
      return this.#reject(error);
    }
    return this.#run(found);
  }

  /** A transaction must not run without one of its commands. */
  #reject(error: unknown): RedisError {
    this.#mustAbort ||= this.#queue !== undefined;
    return toError(error, false);
  }

  #find(word: string, args: Request): Found {
    const name = word.toLowerCase();
    const own = Object.hasOwn(this.#own, name) ? this.#own[name] : undefined;
    if (own !== undefined) {
      checkArity(name, own, args);
      return () => own.run(args);
    }
    const found = this.connection.find(name, args) ?? this.#findOnData(name, args);
    if (found === undefined) throw unknownCommand(word, args);
    if (typeof found === 'object') checkArity(name, found.command, args);
    return found;
  }

  /** Runs a command that isn't for the store. Errors become replies. */
  async #run(found: Found): Promise<Reply> {
    try {
      return typeof found === 'function' ? await found() : null;
    } catch (error) {
      return toError(error, false);
    }
  }

  #enqueue(found: Found, args: Request): Reply {
    this.#queuedBytes += args.reduce((sum, { length }) => sum + length, 0);
    if (this.#queuedBytes > MAX_REQUEST_BYTES)
      throw new RedisError(`ERR a transaction can't have more than ${MAX_REQUEST_BYTES} bytes`);
    // A command without arguments takes room too.
    this.#queuedArguments += Math.max(1, args.length);
    if (this.#queuedArguments > MAX_ARGUMENTS)
      throw new RedisError(`ERR a transaction can't have more than ${MAX_ARGUMENTS} arguments`);
    this.#queue?.push(found);
    return new Status('QUEUED');
  }

  #multi(): Reply {
    // As in Redis, this error doesn't abort the transaction.
    if (this.#queue !== undefined) throw new RedisError('ERR MULTI calls can not be nested');
    this.#queue = [];
    this.#queuedBytes = 0;
    this.#queuedArguments = 0;
    return OK;
  }

  async #exec(): Promise<Reply> {
    const queue = this.#endTransaction('EXEC');
    const sent = queue.filter((found) => typeof found === 'object');
    const replies = sent.length === 0 ? [] : await this.#transact(sent);
    let next = 0;
    const answers: Reply[] = [];
    for (const found of queue)
      answers.push(typeof found === 'object' ? (replies[next++] ?? null) : await this.#run(found));
    if (sizeOf(answers) > MAX_REPLY_BYTES) throw replyTooLarge('the transaction has run all the same');
    return answers;
  }

  async #transact(commands: readonly SentCommand[]): Promise<readonly Reply[]> {
    const { store } = this.#parts;
    if (store.transact === undefined)
      throw new RedisError('EXECABORT Transaction discarded: this store has no transactions');
    if (!this.#canStart) throw new NotStarted();
    try {
      return await this.#inTime(store.transact(commands));
    } catch (error) {
      throw toError(
        error,
        commands.some(({ command }) => command.isWrite),
      );
    }
  }

  #discard(): Reply {
    this.#mustAbort = false;
    this.#endTransaction('DISCARD');
    return OK;
  }

  /** Ends the transaction, and returns the queued commands. */
  #endTransaction(name: string): readonly Found[] {
    const queue = this.#queue;
    if (queue === undefined) throw new RedisError(`ERR ${name} without MULTI`);
    const mustAbort = this.#mustAbort;
    this.#queue = undefined;
    this.#mustAbort = false;
    if (mustAbort) throw new RedisError('EXECABORT Transaction discarded because of previous errors.');
    return queue;
  }

  /**
   * Rejects WATCH. The client may already have sent a transaction that relies on the WATCH, so we must not run that
   * transaction.
   */
  async #watch(): Promise<Reply> {
    if (this.#queue !== undefined) throw new RedisError('ERR WATCH inside MULTI is not allowed');
    this.#mustAbort = true;
    await sleep(WATCH_DELAY_MS);
    throw new RedisError('ERR WATCH is not supported by this store');
  }

  #unwatch(): Reply {
    this.#mustAbort = false;
    return OK;
  }

  /** This has a longer timeout, because a backup retries for a while before it reports why it failed. */
  async #lockstep(args: Request): Promise<Reply> {
    const late = Promise.withResolvers<never>();
    using _timer = setTimeout(() => late.reject(new NotExecuted('nothing was read')), BACKUP_WITHIN_MS);
    return await Promise.race([this.#parts.lockstep?.(args) ?? null, late.promise]);
  }
}

function unknownCommand(word: string, args: Request): RedisError {
  let shown = '';
  for (const arg of args) if (shown.length < 128) shown += `'${arg.slice(0, 128 - shown.length)}' `;
  return new RedisError(`ERR unknown command '${word.slice(0, 128)}', with args beginning with: ${shown}`);
}
