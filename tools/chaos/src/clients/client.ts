import type { KvInput } from '@lockstep/linearizability';
import { Redis } from 'ioredis';
import type { History } from './history.ts';

/** The address of a server that speaks the Redis protocol. */
export interface RedisAddress {
  readonly host: string;
  readonly port: number;
  readonly password?: string;
}

/** The timeout after which an operation's outcome counts as unknown. */
const TIMEOUT_MS = 1_000;

/** The delay after a failed connection attempt. */
const PAUSE_MS = 50;

/** The source of unique client numbers. */
let connections = 0;

/**
 * A client that runs one operation at a time and records it. It never retries. After an unknown outcome, it
 * reconnects under a new client number.
 */
export class Client {
  readonly #address: RedisAddress;
  readonly #history: History;
  #redis: Redis | undefined;
  #number = 0;
  /** Why the last operation failed. */
  lastError = '';

  constructor(address: RedisAddress, history: History) {
    this.#address = address;
    this.#history = history;
  }

  /** Runs one operation. Returns false if there was no reply or no connection. */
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
      connectTimeout: TIMEOUT_MS,
      commandTimeout: TIMEOUT_MS,
      // Never resend: a command may already have taken effect, so a retry would be a second operation.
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

/** Runs an operation, and converts the reply for the checker's model. */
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
