import type { Application, Json } from '@lockstep/api';

/**
 * How many values a key can hold before the combiner merges them. This is small enough to fit in the CPU cache. It's
 * also large enough that we don't call a list-merging combiner for every value.
 */
const SLOTS_PER_KEY = 4;

/** The approximate memory overhead of a key, and the size of a number. */
const KEY_BYTES = 128;
const NUMBER_BYTES = 8;

/** The share of memory that can be used to keep keys for the next task. */
const KEPT_SHARE = 1 / 8;

/** V8 represents longer substrings as views of their parent, which may be a whole block of input. */
const LONGEST_COPY = 12;

/**
 * Holds a map task's emitted pairs until they are written, grouped by key, and estimates their size. With a combiner,
 * each key holds only a few values (paper §4.3).
 *
 * A worker reuses the buffer for its next task, because most keys will be the same.
 */
export class PairBuffer {
  readonly #groups: Groups;

  /** @param memoryBytes the approximate memory limit for the pairs. */
  constructor(app: Application, memoryBytes: number) {
    this.#groups = app.combine === undefined ? new Lists() : new CombinedValues(app, memoryBytes);
  }

  /** The approximate size of the pairs in bytes. */
  get bytes(): number {
    return this.#groups.bytes;
  }

  get isEmpty(): boolean {
    return this.#groups.bytes === 0;
  }

  /** Adds a pair. This is called for every emitted pair, so it must be fast. */
  add(key: string, value: Json): void {
    this.#groups.add(key, value);
  }

  /** Returns all groups, combined if possible, and empties the buffer. */
  take(): Map<string, Json[]> {
    return this.#groups.take();
  }
}

/** Values grouped by key. */
interface Groups {
  readonly bytes: number;
  add(key: string, value: Json): void;
  take(): Map<string, Json[]>;
}

/** Stores all values of each key. */
class Lists implements Groups {
  bytes = 0;
  #lists = new Map<string, Json[]>();

  add(key: string, value: Json): void {
    const values = this.#lists.get(key);
    if (values === undefined) {
      this.#lists.set(ownKey(key), [keep(value)]);
      this.bytes += sizeOfKey(key);
    } else values.push(keep(value));
    this.bytes += sizeOf(value);
  }

  take(): Map<string, Json[]> {
    const lists = this.#lists;
    this.#lists = new Map();
    this.bytes = 0;
    return lists;
  }
}

/** Stores a few values per key in one flat array. A separate list for each key would be twice as slow. */
class CombinedValues implements Groups {
  bytes = 0;
  readonly #app: Application;
  readonly #maxKeptKeys: number;
  /** Each key owns `SLOTS_PER_KEY` consecutive slots of `#values`. This maps it to the first one. */
  #places = new Map<string, number>();
  #values: Json[] = [];
  /** How many slots each key uses, in the order of `#places`. A key left over from an earlier task uses none. */
  #counts: number[] = [];
  /** The keys that use a slot. A small task must not pay for all the keys that earlier tasks have left. */
  #used: string[] = [];

  constructor(app: Application, memoryBytes: number) {
    this.#app = app;
    this.#maxKeptKeys = (memoryBytes * KEPT_SHARE) / KEY_BYTES;
  }

  add(key: string, value: Json): void {
    const place = this.#places.get(key);
    if (place === undefined) return this.#addKey(key, value);
    const group = place / SLOTS_PER_KEY;
    let count = this.#counts[group] ?? 0;
    if (count === 0) this.#use(key);
    if (count === SLOTS_PER_KEY) {
      this.#combine(key, place, count);
      count = 1;
    }
    this.#values[place + count] = keep(value);
    this.#counts[group] = count + 1;
    this.bytes += sizeOf(value);
  }

  take(): Map<string, Json[]> {
    const groups = new Map<string, Json[]>();
    for (const key of this.#used) {
      const place = this.#places.get(key) ?? 0;
      const count = this.#counts[place / SLOTS_PER_KEY] ?? 0;
      if (count > 1) this.#combine(key, place, count);
      groups.set(key, [this.#values[place] ?? null]);
      for (let slot = 0; slot < SLOTS_PER_KEY; slot++) this.#values[place + slot] = 0;
      this.#counts[place / SLOTS_PER_KEY] = 0;
    }
    this.#used = [];
    this.bytes = 0;
    // The keys stay unless there are too many, because adding a key is ten times slower than looking one up.
    if (this.#places.size > this.#maxKeptKeys) this.#forgetKeys();
    return groups;
  }

  #forgetKeys(): void {
    this.#places = new Map();
    this.#values = [];
    this.#counts = [];
  }

  #use(key: string): void {
    this.#used.push(ownCopy(key));
    this.bytes += sizeOfKey(key);
  }

  #addKey(key: string, value: Json): void {
    const place = this.#values.length;
    this.#places.set(ownKey(key), place);
    this.#values.push(keep(value));
    for (let i = 1; i < SLOTS_PER_KEY; i++) this.#values.push(0);
    this.#counts.push(1);
    this.#use(key);
    this.bytes += sizeOf(value);
  }

  /** Merges a key's values into one. */
  #combine(key: string, place: number, count: number): void {
    const values = this.#values.slice(place, place + count);
    const whole = combined(this.#app, key, values);
    for (const value of values) this.bytes -= sizeOf(value);
    this.bytes += sizeOf(whole);
    this.#values[place] = keep(whole);
  }
}

function combined(app: Application, key: string, values: readonly Json[]): Json {
  const whole = app.combine?.(key, values);
  if (whole === undefined) throw new TypeError(`combine gave nothing for "${key.slice(0, 40)}"`);
  return whole;
}

function ownKey(key: string): string {
  if (typeof key !== 'string') throw new TypeError(`a key must be a string, not ${typeof key}`);
  return ownCopy(key);
}

function sizeOfKey(key: string): number {
  return KEY_BYTES + 2 * key.length;
}

function keep(value: Json): Json {
  return typeof value === 'string' ? ownCopy(value) : value;
}

/** Copies a string, so that a substring doesn't keep its whole parent in memory. */
function ownCopy(text: string): string {
  return text.length <= LONGEST_COPY ? text : ` ${text}`.slice(1);
}

function sizeOf(value: Json): number {
  if (typeof value === 'number') return NUMBER_BYTES;
  if (typeof value === 'string') return 3 * NUMBER_BYTES + 2 * value.length;
  if (typeof value !== 'object' || value === null) return NUMBER_BYTES;
  let bytes = 4 * NUMBER_BYTES;
  for (const item of Object.values(value) as Json[]) bytes += sizeOf(item);
  return bytes;
}
