import { cut } from '../trace/bounded.ts';
import { detailOf } from '../trace/detail.ts';
import { preview } from '../trace/preview.ts';
import { OMITTED } from '../trace/record.ts';

/** A longer value is quoted without its nested data. */
const SHORT = 150;

/** The length of one field in a long value, and the length of the whole quotation. */
const MAX_FIELD = 60;
const MAX_QUOTE = 300;

/** Returns the fields of a plain object, or nothing for any other value. */
export function fieldsOf(value: unknown): [name: string, value: unknown][] {
  const isObject = typeof value === 'object' && value !== null;
  return isObject && !Array.isArray(value) && !(value instanceof Uint8Array) ? Object.entries(value) : [];
}

/** Formats a value for a sentence. It shortens each field separately, so that a long list hides no other field. */
export function quote(value: unknown): string {
  if (value === OMITTED) return '{…}';
  const whole = detailOf(value, SHORT);
  if (whole.length < SHORT) return whole;
  const fields = fieldsOf(value).map(([name, field]) => {
    const isLongList = Array.isArray(field) && field.length > 1 && preview(field).length > MAX_FIELD;
    return `${name}: ${isLongList ? `[${field.length} items]` : preview(field, MAX_FIELD)}`;
  });
  return fields.length === 0 ? preview(value, SHORT) : cut(`{${fields.join(', ')}}`, MAX_QUOTE);
}

/**
 * Returns a key that is equal for values of the same kind, such as all rejections. It covers field names, booleans
 * and words such as error codes. It ignores numbers, ids and the items of lists.
 */
export function shapeOf(value: unknown, depth = 2): string {
  if (typeof value === 'boolean' || (typeof value === 'string' && /^\D{0,30}$/.test(value)))
    return String(value);
  if (Array.isArray(value)) return value.length === 0 ? '[]' : '[…]';
  const fields =
    depth === 0 ? [] : fieldsOf(value).map(([name, one]) => `${name}:${shapeOf(one, depth - 1)}`);
  return `${typeof value}(${fields.sort().join()})`;
}

/** True if the text occurs in plain data: in a string, in a key, or as ASCII in bytes. */
export function contains(value: unknown, text: string): boolean {
  if (typeof value === 'string') return value.includes(text);
  if (Array.isArray(value)) return value.some((item) => contains(item, text));
  if (!(value instanceof Uint8Array))
    return fieldsOf(value).some(([key, item]) => key.includes(text) || contains(item, text));
  const codes = Array.from(text, (character) => character.charCodeAt(0));
  const [first = -1] = codes;
  for (let at = value.indexOf(first); at >= 0; at = value.indexOf(first, at + 1))
    if (codes.every((code, i) => value[at + i] === code)) return true;
  return false;
}
