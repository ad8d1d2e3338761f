import { createHash } from 'node:crypto';
import { promisify } from 'node:util';
import { deflate, inflate } from 'node:zlib';
import type { Redis } from 'ioredis';

const compress = promisify(deflate);
const decompress = promisify(inflate);

/** Unused data expires after this many seconds, so a killed grading leaves nothing behind for long. */
export const KEEP_SECONDS = 3600;

/** Compressed texts in Redis, keyed by their hash. Code that many jobs share is stored once. */
export class Store {
  readonly #redis: Redis;
  /** When we last wrote or refreshed each hash. */
  readonly #known = new Map<string, number>();

  constructor(redis: Redis) {
    this.#redis = redis;
  }

  /** Stores a text and returns its hash in hex. */
  async put(text: string): Promise<string> {
    const hash = digest(text);
    const known = this.#known.get(hash);
    if (known !== undefined && performance.now() - known < (KEEP_SECONDS * 1000) / 4) return hash;
    await this.#redis.set(keyOf(hash), await compress(text), 'EX', KEEP_SECONDS);
    this.#known.set(hash, performance.now());
    return hash;
  }

  /** Stores a text under a given name, such as a job's result key. */
  async putAs(name: string, text: string): Promise<void> {
    await this.#redis.set(keyOf(name), await compress(text), 'EX', KEEP_SECONDS);
  }

  /** Returns the text with this hash or name, or `undefined` if it has expired. */
  async get(name: string): Promise<string | undefined> {
    const bytes = await this.#redis.getBuffer(keyOf(name));
    return bytes === null ? undefined : (await decompress(bytes)).toString();
  }

  /** Resets the expiry time of these texts. */
  async keep(names: Iterable<string>): Promise<void> {
    const pipeline = this.#redis.pipeline();
    for (const name of names) {
      pipeline.expire(keyOf(name), KEEP_SECONDS);
      if (this.#known.has(name)) this.#known.set(name, performance.now());
    }
    await pipeline.exec();
  }

  async drop(...names: readonly string[]): Promise<void> {
    for (const name of names) this.#known.delete(name);
    await this.#redis.unlink(...names.map(keyOf));
  }

  /** Clears the cache of known hashes. Call this when Redis has lost data. */
  forget(): void {
    this.#known.clear();
  }
}

/** SHA-256 of a text, in hex. */
export function digest(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}

function keyOf(name: string): string {
  return `lockstep:text:${name}`;
}
