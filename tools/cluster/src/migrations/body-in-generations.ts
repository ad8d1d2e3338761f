/*
 * Up to 1.9.0, a key's members and increments were in a body, and SET and DEL reset the body by moving the head on to
 * the next generation. A mark told a counter at 0 from a missing key. Generation 0 has the name of the Redis key.
 *
 * Servers may have stopped with different copies, so none of them can convert a body. It's read in place instead, gets
 * no more increments or members, and is removed once it has been reset.
 */
import { SEPARATOR, type MergingStore } from '../redis/merged-layout.ts';

/** What one generation adds to its key. */
export interface Body {
  /** Its Dynamo key. */
  readonly key: string;
  readonly count: number;
  readonly isCounter: boolean;
  readonly members: readonly string[];
}

/** Reads one generation of a key. */
export async function readBody(store: MergingStore, name: string, generation: number): Promise<Body> {
  const key = generation === 0 ? name : `${name}${SEPARATOR}${generation}`;
  const { count, members } = await store.read(key);
  const mark = await store.read(`${name}${SEPARATOR}mark ${generation}`);
  return { key, count, members, isCounter: count !== 0 || mark.count > 0 };
}

/** Returns the first empty generation from `first` on. A reset that lost to another may have written to later ones. */
export async function emptyGeneration(store: MergingStore, name: string, first: number): Promise<number> {
  for (let generation = first; ; generation++) {
    const { isCounter, members } = await readBody(store, name, generation);
    if (!isCounter && members.length === 0) return generation;
  }
}

/** Returns the generation of a body or a mark, and undefined for any other Dynamo key. */
export function generationOf(key: string): number | undefined {
  const [, part = '0'] = key.split(SEPARATOR);
  const digits = /^(?:mark )?(\d+)$/.exec(part)?.[1];
  return digits === undefined ? undefined : Number(digits);
}
