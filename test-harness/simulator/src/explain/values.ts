/* Quotes, compares and searches the values in a record. Students design them, so we assume nothing of their shape. */
import { cut } from '../trace/bounded.ts';
import { detailOf } from '../trace/detail.ts';
import { ReadBudget } from '../trace/read-budget.ts';
import { OMITTED } from '../trace/record.ts';

/** A sentence quotes at most one line of a value. The page has the rest. */
const QUOTED = 80;

/** Without its nested parts, a value may be a little longer, so that an AppendEntries keeps all its fields. */
const QUOTED_FLAT = 100;

/** The length of a message in a row, which also names its sender and its outcome. */
const QUOTED_BRIEFLY = 70;

/** A quote shows at most this many levels of nesting. */
const MAX_DEPTH = 6;

/** A quote shows at most this many fields or items, but fewer of a list of objects, such as a log. */
const MAX_MEMBERS = 16;
const MAX_NESTED_ITEMS = 3;

const MAX_FIELD_NAME = 30;

/** Of a string that is longer than `MAX_STRING`, a quote shows both ends. */
const MAX_STRING = 44;
const STRING_END = 18;

/** A short text without digits, such as an error code. */
const WORD = /^\D{0,30}$/;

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
  for (let depth = MAX_DEPTH; depth > 1; depth--) {
    const text = write(data, depth);
    if (text.length <= characters) return text;
  }
  const flat = cut(write(data, 1), Math.max(characters, QUOTED_FLAT));
  // If the cut went through a field, drop the rest of that field and close the object.
  return flat.replace(/^(\{.*, )[^,]*…$/, '$1…}');
}

/** Quotes a message for a row. It takes more room only if that shows a field that would be hidden. */
export function quoteBriefly(data: unknown): string {
  const short = quote(data, QUOTED_BRIEFLY);
  return short.includes('{…}') ? quote(data) : short;
}

/** Formats a value with `depth` levels of its members. */
function write(value: unknown, depth: number, budget = new ReadBudget()): string {
  if (Array.isArray(value)) return writeList(value, budget.isSpent ? 0 : depth, budget);
  if (isNested(value)) return budget.isSpent ? '{…}' : writeObject(value, depth, budget);
  if (value === OMITTED) return '…';
  if (value instanceof Uint8Array && value.length > MAX_BYTES) return `<${value.length} bytes>`;
  if (typeof value === 'string' && value.length > MAX_STRING)
    return JSON.stringify(`${value.slice(0, STRING_END)}…${value.slice(-STRING_END)}`);
  return detailOf(value);
}

function writeList(items: readonly unknown[], depth: number, budget: ReadBudget): string {
  const first = budget.pay(items.slice(0, depth === 0 ? 0 : MAX_MEMBERS));
  const limit = first.some(isNested) ? Math.min(depth, MAX_NESTED_ITEMS) : first.length;
  const shown = Array.from(first.slice(0, limit), (item) => write(item, depth - 1, budget));
  if (items.length > limit) {
    // A count says more than `[{…}, …]`.
    if (shown.every((text) => text === '{…}'))
      return items.length === 1 ? '[1 item]' : `[${items.length} items]`;
    shown.push('…');
  }
  return `[${shown.join(', ')}]`;
}

function writeObject(object: object, depth: number, budget: ReadBudget): string {
  const names = budget.pay(Object.keys(object));
  const limit = depth === 0 ? 0 : MAX_MEMBERS;
  const shown = names
    .slice(0, limit)
    .map((name) => `${cut(name, MAX_FIELD_NAME)}: ${write(Reflect.get(object, name), depth - 1, budget)}`);
  if (names.length > limit) shown.push('…');
  return `{${shown.join(', ')}}`;
}

/**
 * Returns a key that is equal for values of the same kind, such as all rejections. It covers field names, booleans
 * and words such as error codes. It ignores numbers, ids and the items of lists.
 */
export function shapeOf(value: unknown, depth = 2): string {
  if (typeof value === 'boolean') return String(value);
  if (typeof value === 'string' && WORD.test(value)) return value;
  if (Array.isArray(value)) return value.length === 0 ? '[]' : '[…]';
  const fields = depth === 0 ? [] : fieldsOf(value);
  const shapes = fields.map(([name, field]) => `${name}:${shapeOf(field, depth - 1)}`);
  return `${typeof value}(${shapes.sort().join()})`;
}

/** True if the text occurs in plain data: in a string, in a key, or as ASCII in bytes. */
export function contains(value: unknown, text: string): boolean {
  if (typeof value === 'string') return value.includes(text);
  if (Array.isArray(value)) return value.some((item) => contains(item, text));
  if (value instanceof Uint8Array) return containsAscii(value, text);
  return fieldsOf(value).some(([key, item]) => key.includes(text) || contains(item, text));
}

function containsAscii(bytes: Uint8Array, text: string): boolean {
  const codes = Array.from(text, (character) => character.charCodeAt(0));
  const [firstCode = -1] = codes;
  for (let start = bytes.indexOf(firstCode); start >= 0; start = bytes.indexOf(firstCode, start + 1)) {
    if (codes.every((code, i) => bytes[start + i] === code)) return true;
  }
  return false;
}
