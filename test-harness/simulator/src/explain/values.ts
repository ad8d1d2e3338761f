import { cut } from '../trace/bounded.ts';
import { detailOf } from '../trace/detail.ts';
import { OMITTED } from '../trace/record.ts';

/** A sentence quotes at most one line of a value. The page has the rest. */
const QUOTED = 80;

/** Without its nested parts, a value may be a little longer, so that an AppendEntries keeps all its fields. */
const QUOTED_FLAT = 100;

/** More bytes than this are unreadable in hex. */
const MAX_BYTES = 6;

/** Returns the fields of an object or the items of an array, and nothing for any other value. */
export function membersOf(value: unknown): (readonly [string | number, unknown])[] {
  if (Array.isArray(value)) return [...value.entries()];
  return isNested(value) ? Object.entries(value) : [];
}

/** True for an array or a plain object. */
export function isNested(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !(value instanceof Uint8Array);
}

/** Returns the fields of a plain object, or nothing for any other value. */
export function fieldsOf(value: unknown): [name: string, value: unknown][] {
  return isNested(value) && !Array.isArray(value) ? Object.entries(value) : [];
}

/** Formats data for a sentence. If it's long, the innermost parts go first, so that all outer fields stay visible. */
export function quote(data: unknown, characters = QUOTED): string {
  for (let depth = 6; depth > 1; depth--) {
    const text = write(data, depth);
    if (text.length <= characters) return text;
  }
  return cut(write(data, 1), Math.max(characters, QUOTED_FLAT)).replace(/^(\{.*, )[^,]*…$/, '$1…}');
}

/** Quotes a message for a row. It takes more room only if that shows a field that would be hidden. */
export function quoteBriefly(data: unknown): string {
  const short = quote(data, 70);
  return short.includes('{…}') ? quote(data) : short;
}

function write(value: unknown, depth: number): string {
  if (typeof value === 'string' && value.length > 44)
    return JSON.stringify(`${value.slice(0, 18)}…${value.slice(-18)}`);
  if (value instanceof Uint8Array && value.length > MAX_BYTES) return `<${value.length} bytes>`;
  if (!isNested(value)) return value === OMITTED ? '…' : detailOf(value);
  const members = membersOf(value);
  const isList = Array.isArray(value);
  const limit = depth === 0 ? 0 : isList && value.some(isNested) ? Math.min(depth, 3) : 16;
  const shown = members
    .slice(0, limit)
    .map(([name, member]) => (isList ? '' : `${cut(String(name), 30)}: `) + write(member, depth - 1));
  if (members.length > limit) {
    const count = members.length === 1 ? '1 item' : `${members.length} items`;
    if (isList && shown.every((text) => text === '{…}')) return `[${count}]`;
    shown.push('…');
  }
  return isList ? `[${shown.join(', ')}]` : `{${shown.join(', ')}}`;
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
