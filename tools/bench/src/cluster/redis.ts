import { mkdirSync } from 'node:fs';
import { Redis } from 'ioredis';
import { findFreePorts, startProgram, untilItAnswers } from './programs.ts';
import type { RunningStore, StoreClient } from './store.ts';

const HOST = '127.0.0.1';

/** Clients for any server that speaks the Redis protocol, each with its own connection. */
export class RedisClients {
  readonly #port: number;
  readonly #open: Redis[] = [];

  constructor(port: number) {
    this.#port = port;
  }

  /** Opens connections until there are enough. */
  async connect(count: number): Promise<readonly StoreClient[]> {
    while (this.#open.length < count) {
      const redis = new Redis({
        host: HOST,
        port: this.#port,
        protocol: 2,
        lazyConnect: true,
        disableClientInfo: true,
      });
      // The failed command reports the same error.
      redis.on('error', () => undefined);
      this.#open.push(redis);
      await redis.connect();
    }
    return this.#open
      .slice(0, count)
      .map((redis) => ({ put: (key, value) => redis.set(key, value), get: (key) => redis.get(key) }));
  }

  close(): void {
    for (const redis of this.#open) redis.disconnect();
  }
}

/** Starts a single Redis server that syncs every write before it replies. */
export async function startRedis(folder: string): Promise<RunningStore & { readonly port: number }> {
  mkdirSync(folder, { recursive: true });
  const [port = 0] = await findFreePorts(1);
  const program = startProgram('redis-server', {
    port: String(port),
    bind: HOST,
    dir: folder,
    appendonly: 'yes',
    appendfsync: 'always',
    save: '',
  });
  const clients = new RedisClients(port);
  await untilItAnswers(async () => {
    const [client] = await clients.connect(1);
    await client?.get('key');
  });
  return {
    port,
    connect: (count) => clients.connect(count),
    stop: () => {
      clients.close();
      return program.stop();
    },
  };
}
