import { messageOf } from '@lockstep/files';
import type { KvInput, KvOutput } from '@lockstep/linearizability';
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
 * A client that sends one pipeline at a time and records its operations. It never retries. After an unknown outcome, it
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

  /** Sends operations as one pipeline. Returns false if any got no reply, or there was no connection. */
  async do(...inputs: readonly KvInput[]): Promise<boolean> {
    const redis = (this.#redis ??= await this.#connect());
    if (redis === undefined) return false;
    const ends = this.#history.begin(this.#number, inputs);
    try {
      const results = (await redis.pipeline(inputs.map(toCommand)).exec()) ?? [];
      for (const [n, [error, reply]] of results.entries()) {
        if (error !== null) throw error;
        ends[n]?.(toOutput(inputs[n], reply));
      }
      return true;
    } catch (error) {
      this.lastError = messageOf(error);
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
      this.lastError = messageOf(error);
      redis.disconnect();
      await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
      return undefined;
    }
  }
}

/** In the checker's model, a missing key holds "". So a put of "" is a deletion. */
function toCommand(input: KvInput): string[] {
  switch (input.op) {
    case 'get':
      return ['get', input.key];
    case 'put':
      return input.value === '' ? ['del', input.key] : ['set', input.key, input.value];
    case 'append':
      return ['append', input.key, input.value];
    case 'cas':
      throw new Error('Redis has no compare-and-set command');
  }
}

/** A write that has no error has succeeded. */
function toOutput(input: KvInput | undefined, reply: unknown): KvOutput {
  if (input?.op !== 'get') return true;
  return typeof reply === 'string' ? reply : '';
}
