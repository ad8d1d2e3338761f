import { randomUUID } from 'node:crypto';
import { generationAfterReset, readBody, type Body } from '../migrations/body-in-generations.ts';
import { headOfBareRegister } from '../migrations/register-without-head.ts';
import { formatHead, headKey, membersKey, NO_HEAD, readHead, talliesKey, tallyKey } from './merged-layout.ts';
import type { Head, MergingStore } from './merged-layout.ts';
import { RedisError } from './reply.ts';
import { readInteger } from './string-commands.ts';

/** One server of a store that merges concurrent writes. */
export interface MergingServer {
  /** The start of the id of each tally that this boot creates. */
  readonly tallyPrefix: string;
  readonly store: MergingStore;
  /** Inserts or erases distinct members of a Dynamo set. */
  updateMembers(key: string, kind: 'insert' | 'erase', members: readonly string[]): Promise<void>;
  /** Frees what a key no longer needs, after a SET or DEL has written this head. */
  reclaim(name: string, head: Head): Promise<void>;
}

/** The contents of a Redis key's Dynamo keys. */
interface Parts {
  readonly head: Head;
  readonly body: Body;
  readonly members: readonly string[];
  /** The whole list, including the tallies that the head has reset. */
  readonly listed: readonly string[];
  /** The other tallies, by id. */
  readonly tallies: ReadonlyMap<string, number>;
}

/** One Redis key, as one server saw it when the command started. `merged-layout.ts` explains how it's stored. */
export class MergedKey {
  readonly #server: MergingServer;
  readonly #name: string;
  readonly #parts: Parts;
  readonly members: readonly string[];

  private constructor(server: MergingServer, name: string, parts: Parts) {
    this.#server = server;
    this.#name = name;
    this.#parts = parts;
    this.members = [...new Set([...parts.body.members, ...parts.members])];
  }

  static async read(server: MergingServer, name: string): Promise<MergedKey> {
    const { store } = server;
    // Each read waits for the disk's pending writes, so start as many as possible at once.
    const [ownHead, firstBody, { members }, { members: listed }] = await Promise.all([
      readHead(store, name),
      readBody(store, name, 0),
      store.read(membersKey(name)),
      store.read(talliesKey(name)),
    ]);
    const head = ownHead ?? headOfBareRegister(firstBody) ?? NO_HEAD;
    const counting = listed.filter((id) => !head.reset.includes(id));
    const [body, counts] = await Promise.all([
      head.generation === 0 ? firstBody : readBody(store, name, head.generation),
      Promise.all(counting.map(async (id) => [id, (await store.read(tallyKey(name, id))).count] as const)),
    ]);
    const tallies = new Map(counts);
    return new MergedKey(server, name, { head, body, members, listed, tallies });
  }

  /** Concurrent writes can give a key several types. In that case, SET wins over SADD, and SADD wins over INCR. */
  get type(): 'string' | 'set' | 'none' {
    if (this.#parts.head.value !== undefined) return 'string';
    if (this.members.length > 0) return 'set';
    return this.#isCounter ? 'string' : 'none';
  }

  /** The string value. If a concurrent SET stored something other than a number, increments are ignored. */
  get text(): string | undefined {
    const { value } = this.#parts.head;
    const count = this.#count;
    if (value === undefined) return this.#isCounter ? String(count) : undefined;
    return count !== 0 && /^(?:0|-?[1-9]\d*)$/.test(value) ? String(BigInt(value) + BigInt(count)) : value;
  }

  get #isCounter(): boolean {
    return this.#parts.body.isCounter || this.#parts.tallies.size > 0;
  }

  /** The sum of the increments since the last SET. */
  get #count(): number {
    return [...this.#parts.tallies.values()].reduce((sum, count) => sum + count, this.#parts.body.count);
  }

  async set(value: string): Promise<void> {
    await this.#assign(value);
    await this.change('erase', this.members);
  }

  /** A set loses only the members that this server has seen, as with SREM. */
  async delete(): Promise<void> {
    // Members go first. If a value hides them, a crash between the two steps would otherwise reveal them.
    await this.change('erase', this.members);
    if (this.#parts.head.value !== undefined || this.#isCounter) await this.#assign(undefined);
  }

  async #assign(value: string | undefined): Promise<void> {
    const { store } = this.#server;
    const { body, listed } = this.#parts;
    const head = { generation: await generationAfterReset(store, body), reset: listed, value };
    // An old copy of a folder lacks the latest SETs. Without the time, its new SET would lose to those.
    const assign = { kind: 'assign', value: formatHead(head), timeMs: Date.now() } as const;
    await store.update(headKey(this.#name), assign);
    await this.#server.updateMembers(talliesKey(this.#name), 'erase', head.reset);
    await this.#server.reclaim(this.#name, head);
  }

  /** Returns the new value. */
  async add(amount: bigint): Promise<bigint> {
    const sum = readInteger(this.text ?? '0') + amount;
    const { tallyPrefix, store } = this.#server;
    const own = [...this.#parts.tallies].find(([id]) => id.startsWith(tallyPrefix));
    const [id, tally] = own ?? [tallyPrefix + randomUUID(), 0];
    const isExact = [0, tally, this.#count].every((count) => Number.isSafeInteger(count + Number(amount)));
    if (!isExact || sum !== BigInt.asIntN(64, sum))
      throw new RedisError('ERR increment or decrement would overflow');
    await store.update(tallyKey(this.#name, id), { kind: 'add', amount: Number(amount) });
    if (own === undefined) await store.update(talliesKey(this.#name), { kind: 'insert', member: id });
    return sum;
  }

  async change(kind: 'insert' | 'erase', members: readonly string[]): Promise<void> {
    await this.#server.updateMembers(membersKey(this.#name), kind, members);
    if (kind === 'insert') return;
    const { body } = this.#parts;
    const inBody = new Set(body.members).intersection(new Set(members));
    await this.#server.updateMembers(body.key, kind, [...inBody]);
  }
}
