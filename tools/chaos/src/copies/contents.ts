import { isDeepStrictEqual } from 'node:util';
import type { NodeId, Random } from '@lockstep/api';
import type { ClientAddress } from '@lockstep/cluster';
import { Violation, type Store } from './store.ts';

/** A string, the sorted members of a set, or null for a deleted key. */
type Value = string | readonly string[] | null;

/** A command on one key, and the key's value after it. */
interface Write {
  readonly command: readonly [name: string, key: string, ...args: string[]];
  readonly value: Value;
}

/** The number of keys of each type that all bursts share. */
const SHARED_KEYS = 6;

/**
 * What one history of a store must contain. No two writes of a key are concurrent unless they commute, so each key has
 * exactly one right value, in Dynamo too.
 */
export class Contents {
  readonly #random: Random;
  readonly #counted: (operations: number) => void;
  readonly #values = new Map<string, Value>();
  /** The keys of writes without a reply. Such a write may take effect at any time, so they aren't judged. */
  readonly #uncertain = new Set<string>();

  /** @param counted called with the number of operations that have just returned. */
  constructor(random: Random, counted: (operations: number) => void) {
    this.#random = random;
    this.#counted = counted;
  }

  /** Returns the contents of a copy that is taken now. */
  clone(): Contents {
    const clone = new Contents(this.#random, this.#counted);
    for (const [key, value] of this.#values) clone.#values.set(key, value);
    for (const key of this.#uncertain) clone.#uncertain.add(key);
    return clone;
  }

  /** Demands that the keys that only another history has written are absent from this one. */
  exclude(other: Contents): void {
    for (const key of other.#values.keys()) this.#values.getOrInsert(key, null);
  }

  /** Changes the shared keys and adds new ones, through this server if it has a port. Then checks all keys. */
  async write(store: Store, id?: NodeId): Promise<void> {
    const keys = Array.from({ length: SHARED_KEYS }, (_, n) => n);
    const sets = store.isLeaderless ? keys.map((n) => this.#changeSet(`set-${n}`)) : [];
    await this.#apply(store, id, [...keys.map((n) => this.#changeText(`text-${n}`)), ...sets]);
    await this.add(store, id);
    await this.check(store);
  }

  /** Makes only writes that commute with all earlier ones. So the server may be out of date. */
  async add(store: Store, id?: NodeId): Promise<void> {
    const increments = Array.from({ length: SHARED_KEYS }, (_, n): Write => {
      const amount = this.#random.integer(1, 1_000);
      const sum = Number(this.#values.get(`count-${n}`) ?? 0) + amount;
      return { command: ['incrby', `count-${n}`, String(amount)], value: String(sum) };
    });
    await this.#apply(store, id, increments);
    await this.create(store, id);
  }

  /** Writes new keys, which no other history has, until the store acknowledges them. */
  create(store: Store, id?: NodeId): Promise<void> {
    return store.until(async () => {
      const words = Array.from({ length: SHARED_KEYS }, () => this.#word());
      const writes = words.map((word): Write => ({ command: ['set', `once-${word}`, word], value: word }));
      const [failure] = await this.#apply(store, id, writes);
      return failure && `writes fail: ${failure.message}`;
    });
  }

  /**
   * Reads every key. A linearizable store must be right at once, and each server of Dynamo in the end.
   *
   * @throws {@link Violation} if a value is wrong.
   */
  async check(store: Store): Promise<void> {
    await store.until(async () => {
      if (store.addresses.length === 0) return 'no port is open';
      const problems = await Promise.all(store.addresses.map((at) => this.#problemAt(store, at)));
      return problems.find((problem) => problem !== undefined);
    });
  }

  async #problemAt(store: Store, at: ClientAddress): Promise<string | undefined> {
    const keys = [...this.#values.keys()].filter((key) => !this.#uncertain.has(key));
    const reads = keys.map((key) => [key.startsWith('set-') ? 'smembers' : 'get', key]);
    const replies = await store.send(at, reads);
    for (const [n, key] of keys.entries()) {
      const reply = replies[n];
      if (reply instanceof Error) return `reads fail: ${reply.message}`;
      const found = Array.isArray(reply) ? reply.map(String).toSorted() : reply;
      const wanted = this.#values.get(key) ?? (Array.isArray(reply) ? [] : null);
      if (isDeepStrictEqual(found, wanted)) continue;
      const problem = `${key} is ${JSON.stringify(found)} in ${store.data}, but should be ${JSON.stringify(wanted)}`;
      if (store.isLeaderless) return problem;
      throw new Violation(problem);
    }
    this.#counted(keys.length);
    return undefined;
  }

  /** Returns the errors of the writes that weren't acknowledged. */
  async #apply(store: Store, id: NodeId | undefined, writes: readonly Write[]): Promise<Error[]> {
    const commands = writes.map(({ command }) => command);
    const replies = await store.send(store.addressOf(id), commands);
    const failed = replies.filter((reply) => reply instanceof Error);
    for (const [n, { command, value }] of writes.entries()) {
      const [, key] = command;
      if (replies[n] instanceof Error) this.#uncertain.add(key);
      else this.#values.set(key, value);
    }
    this.#counted(writes.length - failed.length);
    return failed;
  }

  #changeText(key: string): Write {
    if (this.#random.integer(0, 2) === 0) return { command: ['del', key], value: null };
    const value = this.#word();
    return { command: ['set', key, value], value };
  }

  #changeSet(key: string): Write {
    const value = this.#values.get(key);
    const members = typeof value === 'string' ? [] : (value ?? []);
    const [first, ...rest] = members;
    if (first !== undefined && this.#random.integer(0, 2) === 0)
      return { command: ['srem', key, first], value: rest };
    const member = this.#word();
    return { command: ['sadd', key, member], value: [...members, member].toSorted() };
  }

  #word(): string {
    return this.#random.integer(0, 36 ** 6 - 1).toString(36);
  }
}
