/*
 * In Redis, a key can be set, incremented, deleted and reused for another type. A Dynamo key keeps its type (counter,
 * set or register) forever, and a counter can't be reset. So one Redis key maps to several Dynamo keys:
 *
 * - The head is a register. It holds the value of the last SET.
 * - The members are a set.
 * - Each boot of a server adds its increments to a counter of its own, a tally. The key's number is the head plus its
 *   tallies. A boot can't go on with an earlier tally: its folder may be an old copy, from before that tally's reset.
 * - The list of tallies is a set. SET and DEL take the tallies that they have seen off that list.
 *
 * A tally's name is never used again, so a late increment can't bring back a deleted number. That's why a deleted key
 * needs no record, and all of these Dynamo keys can be removed.
 */
import type { Dynamo } from '@lockstep/api';

/** The part of the Dynamo contract that has counters, sets and registers. */
export type MergingStore = Required<Pick<Dynamo, 'read' | 'update'>>;

/** Client keys are Latin-1, so none of them contains this character. */
export const SEPARATOR = '\u0100';

/** The content of a key's head. */
export interface Head {
  /** See `migrations/body-in-generations.ts`. It's 0 for a key that has no such body. */
  readonly generation: number;
  /** The tallies that the SET or DEL has reset. They stop counting at once, before they are taken off the list. */
  readonly reset: readonly string[];
  readonly value: string | undefined;
}

/** The head of a key that has never been set. */
export const NO_HEAD: Head = { generation: 0, reset: [], value: undefined };

/** Returns the text of a head's register, such as `0=hello`. */
export function formatHead({ generation, reset, value }: Head): string {
  return [generation, ...reset].join(' ') + (value === undefined ? '' : `=${value}`);
}

/** Returns a key's head, or undefined if it has none. */
export async function readHead(store: MergingStore, name: string): Promise<Head | undefined> {
  const { value: text } = await store.read(headKey(name));
  if (text === undefined) return undefined;
  const at = text.indexOf('=');
  const [generation, ...reset] = (at < 0 ? text : text.slice(0, at)).split(' ');
  return { generation: Number(generation), reset, value: at < 0 ? undefined : text.slice(at + 1) };
}

/** The Dynamo key of a Redis key's head. */
export function headKey(name: string): string {
  return `${name}${SEPARATOR}head`;
}

/** The Dynamo key of a Redis key's members. */
export function membersKey(name: string): string {
  return `${name}${SEPARATOR}members`;
}

/** The Dynamo key of a Redis key's list of tallies. */
export function talliesKey(name: string): string {
  return `${name}${SEPARATOR}tallies`;
}

/** The Dynamo key of one tally. A tally's id is its server's name, a slash, and a random string. */
export function tallyKey(name: string, id: string): string {
  return `${name}${SEPARATOR}tally ${id}`;
}

/** Returns the Redis key that a Dynamo key belongs to. */
export function nameOf(key: string): string {
  return key.split(SEPARATOR, 1)[0] ?? '';
}
