import { randomUUID } from 'node:crypto';
import type { Redis } from 'ioredis';
import * as z from 'zod';
import { identitySchema } from './identity.ts';
import { untilDisconnect } from './redis.ts';

const partySchema = z.strictObject({
  role: z.enum(['grader', 'worker']),
  host: z.string(),
  /** How many jobs it runs at once. */
  slots: z.int(),
  /** The operating system's sandbox layers around each child process. */
  walls: z.array(z.string()).default([]),
  identity: identitySchema,
});

/** What a grader or worker announces about itself. */
export type QueueMember = z.infer<typeof partySchema>;

/** The default heartbeat interval, in ms. */
export const HEARTBEAT_MS = 5000;

const ALL = 'lockstep:parties';

/** Announces this process to the queue's other graders and workers, and tracks them. */
export class Presence {
  readonly #redis: Redis;
  readonly #self: QueueMember;
  readonly #key = `lockstep:party:${randomUUID()}`;
  readonly #beatMs: number;
  #timer: NodeJS.Timeout | undefined;

  constructor(redis: Redis, self: QueueMember, beatMs = HEARTBEAT_MS) {
    this.#redis = redis;
    this.#self = self;
    this.#beatMs = beatMs;
  }

  /**
   * @param onOthers receives the list of other processes now and after every heartbeat.
   * @param onError receives the errors of later heartbeats. Each writes, so it notices a Redis that has become full.
   */
  async start(
    onOthers: (others: readonly QueueMember[]) => void,
    onError: (error: unknown) => void,
  ): Promise<void> {
    const beat = async (): Promise<void> => onOthers(await this.#beat());
    await beat();
    this.#timer = setInterval(() => {
      if (this.#redis.status === 'ready') void beat().catch(onError);
    }, this.#beatMs);
  }

  async end(): Promise<void> {
    clearInterval(this.#timer);
    if (this.#redis.status !== 'ready') return;
    // If Redis refuses this, the key expires.
    await untilDisconnect(this.#redis, this.#redis.pipeline().del(this.#key).srem(ALL, this.#key).exec());
  }

  async #beat(): Promise<QueueMember[]> {
    await this.#redis.set(this.#key, JSON.stringify(this.#self), 'PX', 4 * this.#beatMs);
    await this.#redis.sadd(ALL, this.#key);
    const keys = (await this.#redis.smembers(ALL)).filter((key) => key !== this.#key).sort();
    if (keys.length === 0) return [];
    const texts = await this.#redis.mget(keys);
    const gone = keys.filter((_, i) => texts[i] === null);
    if (gone.length > 0) await this.#redis.srem(ALL, gone);
    return texts.flatMap((text) => {
      const parsed = partySchema.safeParse(text === null ? undefined : JSON.parse(text));
      return parsed.success ? [parsed.data] : [];
    });
  }
}
