import type { KvInput } from '@lockstep/linearizability';
import { Redis } from 'ioredis';
import type { History } from './history.ts';

/** The address of a server that speaks Redis's protocol. */
export interface RedisAddress {
  readonly host: string;
  readonly port: number;
  readonly password?: string;
}

/** How long a client waits for an answer before it counts it as lost. */
const PATIENCE_MS = 1_000;

/** The pause after a connection could not be made. */
const PAUSE_MS = 50;

/** Gives each connection a number of its own. */
let connections = 0;

/**
 * A client that does one operation after the other, and records them. After an operation of unknown outcome it is
 * another client, with another connection. It never sends anything twice.
 */
export class Client {
  readonly #address: RedisAddress;
  readonly #history: History;
  #redis: Redis | undefined;
  #number = 0;
  /** The reason why the last operation was not answered. */
  lastError = '';

  constructor(address: RedisAddress, history: History) {
    this.#address = address;
    this.#history = history;
  }

  /** Carries out one operation; false when it was not answered, or there is no connection. */
  async do(input: KvInput): Promise<boolean> {
    const redis = (this.#redis ??= await this.#connect());
    if (redis === undefined) return false;
    const end = this.#history.begin(this.#number, input);
    try {
      end(await ask(redis, input));
      return true;
    } catch (error) {
      this.lastError = error instanceof Error ? error.message : String(error);
      this.close();
      return false;
    }
  }

  close(): void {
    this.#redis?.disconnect();
    this.#redis = undefined;
  }

  async #connect(): Promise<Redis | undefined> {
    const redis = new Redis({
      ...this.#address,
      lazyConnect: true,
      protocol: 2,
      connectTimeout: PATIENCE_MS,
      commandTimeout: PATIENCE_MS,
      // Commands that it sent before may have been carried out: to send them again would be other operations.
      retryStrategy: null,
      autoResendUnfulfilledCommands: false,
      enableOfflineQueue: false,
      enableReadyCheck: false,
      disableClientInfo: true,
    });
    redis.on('error', (error: Error) => (this.lastError = error.message));
    try {
      await redis.connect();
      this.#number = ++connections;
      return redis;
    } catch (error) {
      this.lastError = error instanceof Error ? error.message : String(error);
      redis.disconnect();
      await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
      return undefined;
    }
  }
}

/** Carries out an operation; the answer as the checker's model of the store gives it. */
async function ask(redis: Redis, input: KvInput): Promise<string | boolean> {
  switch (input.op) {
    case 'get':
      return (await redis.get(input.key)) ?? '';
    case 'put':
      return (await redis.set(input.key, input.value)) === 'OK';
    case 'append':
      return (await redis.append(input.key, input.value)) > 0;
    case 'cas':
      throw new Error('Redis has no compare-and-set command');
  }
}
