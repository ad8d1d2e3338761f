/* Reads arrays, maps, sets and objects in one way, without running any of the student's code. */
import { MAX_COMPARED_PARTS } from './read-budget.ts';
import { storedField, textOf } from './value-text.ts';

/** True for a value that has parts. Binary data doesn't count, because nobody asks for one of its bytes. */
export function isContainer(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !ArrayBuffer.isView(value);
}

/** Returns the size of an array, a map or a set, and `undefined` for anything else. */
export function sizeOf(value: unknown): number | undefined {
  if (Array.isArray(value)) return value.length;
  return value instanceof Map || value instanceof Set ? value.size : undefined;
}

/** True for an object that a literal has made. */
export function isPlain(value: unknown): boolean {
  return isContainer(value) && (Object.getPrototypeOf(value) ?? Object.prototype) === Object.prototype;
}

/** Returns the indexes, keys, members or field names of a value, but no more than we compare. */
export function keysOf(value: unknown): unknown[] {
  if (Array.isArray(value) || value instanceof Map || value instanceof Set) return firstOf(value.keys());
  return isContainer(value) ? firstOf(Object.keys(value)) : [];
}

function firstOf<T>(items: Iterable<T>): T[] {
  const first: T[] = [];
  for (const item of items) if (first.push(item) === MAX_COMPARED_PARTS) break;
  return first;
}

/** Returns one element of an array, a map or a set. The others usually have the same fields. */
export function sampleOf(value: unknown): unknown {
  if (Array.isArray(value)) return value.at(-1);
  return value instanceof Map || value instanceof Set ? value.values().next().value : undefined;
}

/** Returns the part with this key. For a set, that says whether it has the member. */
export function partAt(value: unknown, key: unknown): unknown {
  if (Array.isArray(value)) return value[key as number];
  if (value instanceof Map) return value.get(key);
  if (value instanceof Set) return value.has(key);
  return isContainer(value) ? storedField(value, String(key)) : undefined;
}

/** Returns what follows a container's name in the name of its part, such as `[3]` or `.term`. */
export function suffixOf(container: unknown, key: unknown): string {
  if (container instanceof Set) return `.has(${textOf(key, 1)})`;
  const isField = sizeOf(container) === undefined && /^[A-Za-z_$][\w$]*$/.test(String(key));
  return isField ? `.${String(key)}` : `[${textOf(key, 1)}]`;
}

/** Copies a container, but not its parts. The copy has only the keys that {@link keysOf} returns. */
export function shallowCopy(value: unknown): unknown {
  if (Array.isArray(value)) return firstOf(value);
  if (value instanceof Map) return new Map(firstOf(value));
  if (value instanceof Set) return new Set(firstOf(value));
  return Object.fromEntries(keysOf(value).map((key) => [key, partAt(value, key)]));
}
