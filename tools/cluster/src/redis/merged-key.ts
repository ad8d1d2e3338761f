import type { Dynamo, DynamoData } from '@lockstep/api';
import { headOfBareRegister } from '../migrations/register-without-head.ts';
import { RedisError } from './reply.ts';
import { readInteger } from './string-commands.ts';

/*
 * In Redis, a key can be set, incremented, deleted and reused for another type. A Dynamo key keeps its type (counter,
 * set or register) forever, and a counter can't be reset. So one Redis key maps to several Dynamo keys:
 *
 * - The head is a register. It holds the current generation, and the value of the last SET if there was one.
 * - Each generation has a body: the members of a set, or the sum of the increments since the last SET.
 * - Each generation has a mark. This counter distinguishes a key that was incremented and decremented back to 0 from
 *   a key that doesn't exist.
 *
 * SET and DEL reset a body by moving on to the next generation. Generations are numbered consecutively. So if two
 * servers reset a counter concurrently, they pick the same generation, and their later increments add up.
 *
 * The body of generation 0 has the name of the Redis key.
 */

/** The part of the Dynamo contract that has counters, sets and registers. */
export type MergingStore = Required<Pick<Dynamo, 'read' | 'update'>>;

/** Client keys are Latin-1, so none of them contains this character. */
const SEPARATOR = '\u0100';

/** The content of a key's head. */
export interface Head {
  readonly generation: number;
  readonly value: string | undefined;
}

interface Body extends DynamoData {
  readonly isMarked: boolean;
}

/** One Redis key, as one server saw it when the command started. */
export class MergedKey {
  readonly #store: MergingStore;
  readonly #name: string;
  readonly #head: Head;
  readonly #body: Body;

  private constructor(store: MergingStore, name: string, head: Head, body: Body) {
    this.#store = store;
    this.#name = name;
    this.#head = head;
    this.#body = body;
  }

  static async read(store: MergingStore, name: string): Promise<MergedKey> {
    const head = await readHead(store, name);
    return new MergedKey(store, name, head, await readBody(store, name, head.generation));
  }

  /** Concurrent writes can give a key several types. In that case, SET wins over SADD, and SADD wins over INCR. */
  get type(): 'string' | 'set' | 'none' {
    if (this.#head.value !== undefined) return 'string';
    if (this.#body.members.length > 0) return 'set';
    return isCounter(this.#body) ? 'string' : 'none';
  }

  get members(): readonly string[] {
    return this.#body.members;
  }

  /** The string value. If a concurrent SET stored something other than a number, increments are ignored. */
  get text(): string | undefined {
    const { value } = this.#head;
    const { count } = this.#body;
    if (value === undefined) return isCounter(this.#body) ? String(count) : undefined;
    return count !== 0 && /^(?:0|-?[1-9]\d*)$/.test(value) ? String(BigInt(value) + BigInt(count)) : value;
  }

  async set(value: string | undefined): Promise<void> {
    let { generation } = this.#head;
    // Skip generations that are already in use. A concurrent reset may have written to a generation, even if its
    // update of the head was overwritten.
    for (let body = this.#body; isUsed(body); body = await readBody(this.#store, this.#name, generation))
      generation++;
    await this.#store.update(headKey(this.#name), {
      kind: 'assign',
      value: value === undefined ? `${generation}` : `${generation}=${value}`,
    });
    await this.change('erase', this.members);
  }

  /** A set loses only the members that this server has seen, as with SREM. */
  async delete(): Promise<void> {
    const isOnlySet = this.type === 'set' && !isCounter(this.#body);
    await (isOnlySet ? this.change('erase', this.members) : this.set(undefined));
  }

  /** Returns the new value. */
  async add(amount: bigint): Promise<bigint> {
    const sum = readInteger(this.text ?? '0') + amount;
    const isExact = [Number(amount), Number(amount) + this.#body.count].every(Number.isSafeInteger);
    if (!isExact || sum !== BigInt.asIntN(64, sum))
      throw new RedisError('ERR increment or decrement would overflow');
    const { generation } = this.#head;
    await this.#store.update(bodyKey(this.#name, generation), { kind: 'add', amount: Number(amount) });
    if (!this.#body.isMarked)
      await this.#store.update(markKey(this.#name, generation), { kind: 'add', amount: 1 });
    return sum;
  }

  async change(kind: 'insert' | 'erase', members: readonly string[]): Promise<void> {
    const key = bodyKey(this.#name, this.#head.generation);
    for (const member of members) await this.#store.update(key, { kind, member });
  }
}

async function readHead(store: MergingStore, name: string): Promise<Head> {
  const { value: text } = await store.read(headKey(name));
  if (text === undefined)
    return (await headOfBareRegister(store, name)) ?? { generation: 0, value: undefined };
  const at = text.indexOf('=');
  return { generation: Number.parseInt(text, 10), value: at < 0 ? undefined : text.slice(at + 1) };
}

async function readBody(store: MergingStore, name: string, generation: number): Promise<Body> {
  const data = await store.read(bodyKey(name, generation));
  const mark = await store.read(markKey(name, generation));
  return { ...data, isMarked: mark.count > 0 };
}

function isCounter({ count, isMarked }: Body): boolean {
  return count !== 0 || isMarked;
}

function isUsed(body: Body): boolean {
  return isCounter(body) || body.members.length > 0;
}

function headKey(name: string): string {
  return `${name}${SEPARATOR}head`;
}

function bodyKey(name: string, generation: number): string {
  return generation === 0 ? name : `${name}${SEPARATOR}${generation}`;
}

function markKey(name: string, generation: number): string {
  return `${name}${SEPARATOR}mark ${generation}`;
}
