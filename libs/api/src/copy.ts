import { encode } from './codec.ts';
import { PartCount } from './part-count.ts';
import { fieldOf, isBytes, isPlainPrototype, MAX_VALUE_DEPTH, NotPlainData } from './value.ts';
import type { Value } from './value.ts';

/** Names inherited from `Object.prototype`. A plain assignment to such a name can fail to create an own property. */
const INHERITED = new Set(Object.getOwnPropertyNames(Object.prototype));

/** Thrown during the copy. `copyOf` then calls `encode` to find the path of the bad value. */
const REFUSED = new NotPlainData('not plain data');

/**
 * Returns a deep copy of plain data. It's equivalent to `decode(encode(value))`, but much faster.
 *
 * @param what the name to use for the value in an error message.
 * @throws {@link NotPlainData} with the path to the part that isn't plain data.
 */
export function copyOf(value: unknown, what = 'value'): Value {
  try {
    return copy(value, 0, new PartCount(value, what));
  } catch (error) {
    if (error !== REFUSED) throw error;
    encode(value, what);
    throw new NotPlainData(`${what} changes while it is read`, { flaw: { kind: 'changing', what } });
  }
}

function copy(value: unknown, depth: number, parts: PartCount): Value {
  if (depth > MAX_VALUE_DEPTH) throw REFUSED;
  if (typeof value === 'object' && value !== null) return copyObject(value, depth, parts);
  if (typeof value === 'string') parts.addText(value.length);
  if (typeof value === 'function' || typeof value === 'symbol') throw REFUSED;
  return value as Value;
}

function copyObject(value: object, depth: number, parts: PartCount): Value {
  if (Array.isArray(value)) return copyArray(value, depth + 1, parts);
  if (!isPlainPrototype(Object.getPrototypeOf(value))) {
    if (!isBytes(value)) throw REFUSED;
    parts.addText(value.length);
    return new Uint8Array(value);
  }
  const source = value as Record<string, unknown>;
  const result: Record<string, Value> = {};
  // The prototype is Object.prototype or null, so the loop sees no inherited keys.
  for (const key in source) {
    parts.addField(key);
    const item = copy(fieldOf(source, key), depth + 1, parts);
    if (INHERITED.has(key)) {
      Object.defineProperty(result, key, {
        value: item,
        writable: true,
        enumerable: true,
        configurable: true,
      });
    } else result[key] = item;
  }
  return result;
}

function copyArray(items: readonly unknown[], depth: number, parts: PartCount): Value {
  parts.add(items.length);
  // Use literals for short arrays, because pushing to an empty array allocates room for 17 items.
  if (items.length === 1) return [copy(items[0], depth, parts)];
  if (items.length === 2) return [copy(items[0], depth, parts), copy(items[1], depth, parts)];
  if (items.length === 3)
    return [copy(items[0], depth, parts), copy(items[1], depth, parts), copy(items[2], depth, parts)];
  const result: Value[] = [];
  for (let i = 0; i < items.length; i++) result.push(copy(items[i], depth, parts));
  return result;
}
