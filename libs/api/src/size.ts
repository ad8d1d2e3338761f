import { encode, integerSize, utf8Size, varintSize } from './codec.ts';
import { PartCount } from './part-count.ts';
import { fieldOf, isBytes, isPlainPrototype, MAX_VALUE_DEPTH } from './value.ts';

/**
 * Returns the size of plain data in a message or on disk. It equals `encode(value).length`, but is much faster.
 *
 * @param what the name to use for the value in an error message.
 * @throws NotPlainData with the path to the part that isn't plain data.
 */
export function sizeOf(value: unknown, what = 'value'): number {
  const size = measure(value, 0, new PartCount(value, what));
  // NaN means that some part isn't plain data. In that case, `encode` throws an error with that part's path.
  return Number.isNaN(size) ? encode(value, what).length : size;
}

function measure(value: unknown, depth: number, parts: PartCount): number {
  if (depth > MAX_VALUE_DEPTH) return NaN;
  switch (typeof value) {
    case 'undefined':
    case 'boolean':
      return 1;
    case 'number':
      return Number.isSafeInteger(value) && !Object.is(value, -0) ? 1 + integerSize(value) : 9;
    case 'string':
      parts.addText(value.length);
      return 1 + sizeOfText(value);
    case 'bigint':
      return 1 + sizeOfText(value.toString());
    case 'object':
      return value === null ? 1 : measureObject(value, depth, parts);
    default:
      return NaN;
  }
}

function sizeOfText(text: string): number {
  const size = utf8Size(text);
  return varintSize(size) + size;
}

function measureObject(value: object, depth: number, parts: PartCount): number {
  if (Array.isArray(value)) {
    let size = 1 + varintSize(value.length);
    parts.add(value.length);
    for (let i = 0; i < value.length && !Number.isNaN(size); i++) size += measure(value[i], depth + 1, parts);
    return size;
  }
  if (!isPlainPrototype(Object.getPrototypeOf(value))) {
    if (!isBytes(value)) return NaN;
    parts.addText(value.length);
    return 1 + varintSize(value.length) + value.length;
  }
  const source = value as Record<string, unknown>;
  let size = 0;
  let count = 0;
  // The prototype is Object.prototype or null, so the loop sees no inherited keys.
  for (const key in source) {
    // Stop at the first bad part, because a cyclic value may have endless paths.
    if (Number.isNaN(size)) break;
    count++;
    parts.addField(key);
    size += sizeOfText(key) + measure(fieldOf(source, key), depth + 1, parts);
  }
  return 1 + varintSize(count) + size;
}
