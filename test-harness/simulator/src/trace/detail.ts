import { cut } from './bounded.ts';
import { digitsOf, ReadBudget } from './read-budget.ts';

/** The maximum number of characters that a page shows for an expanded value. */
export const MAX_DETAIL = 2_000;

/** A long array keeps its first and last items, because logs grow at the end. */
const FIRST_ITEMS = 3;
const LAST_ITEMS = 20;

const MAX_STRING = 120;
const MAX_BYTES = 32;
const MAX_DEPTH = 12;

/** Formats a value with its nested data, in at most `characters`. The work is bounded too, however large the value. */
export function detailOf(value: unknown, characters = MAX_DETAIL): string {
  // A recording keeps many of these strings. If we built them with `+=`, each would stay in memory as a tree of
  // pieces.
  const pieces: string[] = [];
  const budget = new ReadBudget();
  let length = 0;
  const add = (piece: string): void => {
    pieces.push(piece);
    length += piece.length;
  };
  const list = <T>(open: string, items: Iterable<T>, write: (item: T) => void, close: string): void => {
    add(open);
    let separator = '';
    for (const item of items) {
      if (length > characters) break;
      add(separator);
      separator = ', ';
      write(item);
    }
    add(close);
  };
  const write = (one: unknown, depth: number): void => {
    const inner = (item: unknown): void => write(item, depth + 1);
    const member = ([key, item]: readonly [unknown, unknown]): void => {
      add(`${typeof key === 'string' ? cut(key, MAX_STRING) : simple(key)}: `);
      inner(item);
    };
    if (
      typeof one !== 'object' ||
      one === null ||
      ArrayBuffer.isView(one) ||
      one instanceof Omitted ||
      budget.isSpent ||
      depth > MAX_DEPTH
    )
      add(simple(one));
    else if (Array.isArray(one)) list('[', shortened(one), inner, ']');
    else if (one instanceof Set) list('[', one, inner, ']');
    else if (one instanceof Map) list('{', one, member, '}');
    else list('{', budget.pay(Object.keys(one)), (name) => member([name, Reflect.get(one, name)]), '}');
  };
  write(value, 0);
  return cut(pieces.join(''), characters);
}

/** Stands for the middle of a long array. */
class Omitted {
  readonly count: number;

  constructor(count: number) {
    this.count = count;
  }
}

function shortened(items: readonly unknown[]): readonly unknown[] {
  const omitted = items.length - FIRST_ITEMS - LAST_ITEMS;
  return omitted < 2
    ? items
    : [...items.slice(0, FIRST_ITEMS), new Omitted(omitted), ...items.slice(-LAST_ITEMS)];
}

function simple(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(cut(value, MAX_STRING));
  if (typeof value === 'bigint') return `${digitsOf(value)}n`;
  if (typeof value === 'function') return '(function)';
  if (value instanceof Omitted) return `… ${value.count} more …`;
  if (value instanceof Uint8Array) {
    const hex = value.subarray(0, MAX_BYTES).toHex();
    return `<${value.length} bytes${hex === '' ? '' : `: ${hex}`}${value.length > MAX_BYTES ? '…' : ''}>`;
  }
  if (ArrayBuffer.isView(value)) return `<${value.byteLength} bytes>`;
  return typeof value === 'object' && value !== null ? '{…}' : cut(String(value), MAX_STRING);
}
