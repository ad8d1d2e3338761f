import type { KvClerk } from '@lockstep/api';
import type { Clerks } from './clerks.ts';
import { checkInTime } from './deadline.ts';
import type { KeyQueues } from './key-queues.ts';
import { execute, executeWithoutReading, fromStored, toStored } from './keyspace.ts';
import type { Reply } from './reply.ts';
import type { Admit } from './store.ts';
import type { SentStringCommand } from './string-commands.ts';

/**
 * Runs commands on one key atomically, with just the key/value contract. A read-modify-write uses a conditional put,
 * and retries if another client changed the key.
 */
export class SingleKeyExecutor {
  readonly #clerks: Clerks<KvClerk>;
  readonly #admit: Admit;
  readonly #queues: KeyQueues;

  /** @param queues where read-modify-writes take turns, since they would otherwise keep invalidating each other. */
  constructor(clerks: Clerks<KvClerk>, admit: Admit, queues: KeyQueues) {
    this.#clerks = clerks;
    this.#admit = admit;
    this.#queues = queues;
  }

  async run(key: string, commands: readonly SentStringCommand[]): Promise<readonly Reply[]> {
    const blind = executeWithoutReading(commands);
    if (blind === undefined) {
      const mayWrite = commands.some(({ command }) => command.isWrite);
      const readFirst = (): Promise<readonly Reply[]> => this.#readFirst(key, commands);
      return mayWrite ? this.#queues.run(key, readFirst) : readFirst();
    }
    const { replies, written } = blind;
    const value = toStored(written.get(key));
    if (written.has(key))
      await this.#admit([{ key, value }], () => this.#ask(commands, (clerk) => clerk.put(key, value)));
    return replies;
  }

  async #readFirst(key: string, commands: readonly SentStringCommand[]): Promise<readonly Reply[]> {
    for (;;) {
      const { value, version } = await this.#ask(commands, (clerk) => clerk.get(key));
      const { replies, written } = execute(commands, new Map([[key, fromStored(value)]]));
      if (!written.has(key)) return replies;
      const next = toStored(written.get(key));
      const write = { key, value: next, isDeletion: next === '' && value !== '' };
      const put = (): Promise<unknown> => this.#ask(commands, (clerk) => clerk.putIf(key, next, version));
      if ((await this.#admit([write], put)) !== undefined) return replies;
    }
  }

  /** The commands may have become overdue while they waited for their turn, a read or room. */
  async #ask<T>(commands: readonly SentStringCommand[], request: (clerk: KvClerk) => Promise<T>): Promise<T> {
    checkInTime(commands);
    return this.#clerks.ask(request);
  }
}
