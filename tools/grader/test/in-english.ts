import { Sentence, type Phrase } from '@lockstep/sentences';

/** A value whose messages are strings. */
export type English<T> = T extends Sentence
  ? string
  : T extends Phrase | Uint8Array | ReadonlyMap<unknown, unknown> | ReadonlySet<unknown>
    ? T
    : { [Key in keyof T]: English<T[Key]> };

/** Replaces the messages in plain data with their English, so that a test can compare them with strings. */
export function inEnglish<T>(value: T): English<T> {
  return convert(value) as English<T>;
}

function convert(value: unknown): unknown {
  if (value instanceof Sentence) return String(value);
  if (Array.isArray(value)) return value.map(convert);
  if (typeof value !== 'object' || value === null || Object.getPrototypeOf(value) !== Object.prototype)
    return value;
  // A failure has its English in `message`.
  return Object.fromEntries(
    Object.entries(value).map(([key, one]) => [key, key === 'phrase' ? one : convert(one)]),
  );
}
