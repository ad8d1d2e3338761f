import { ViolationError } from './verdict.ts';
import { broken, say } from './words.ts';

/** The checks on one value. A check that fails ends the run, and the report shows its line. */
export interface Checks<T> {
  /** The same as {@link toEqual}. Nodes exchange copies, so an object's identity means nothing. */
  toBe(expected: T): void;
  /** Compares by content. */
  toEqual(expected: T): void;
  /** Looks for an item in an array, or for a substring. */
  toContain(item: T extends readonly (infer Item)[] ? Item : string): void;
  toBeLessThan(limit: number): void;
  toBeGreaterThan(limit: number): void;
}

/** How many characters of a value a report shows. */
const SHOWN = 200;
/** How many equal characters precede the first difference between two long values. */
const CONTEXT = 40;

/** Starts a check, as in `expect(value).toBe('a')` or `expect(leader).not.toBe('n1')`. */
export function expect<T>(actual: T): Checks<T> & { readonly not: Checks<T> } {
  return { ...checksOf(actual, true), not: checksOf(actual, false) };
}

function checksOf<T>(actual: T, isWanted: boolean): Checks<T> {
  if (actual instanceof Promise) throw new TypeError('expect() got a promise; is an `await` missing?');
  const check = (
    holds: boolean,
    relation: 'equal' | 'containing' | 'below' | 'above',
    other: unknown,
  ): void => {
    if (holds === isWanted) return;
    const got = textOfValue(actual);
    const given = textOfValue(other);
    const from = relation === 'equal' && !holds ? startOfExcerpt(got, given) : 0;
    const wanted = say(`value ${relation}`, { value: excerpt(given, from) });
    const values = { expected: wanted, actual: excerpt(got, from) };
    throw new ViolationError(broken(isWanted ? 'check/failed' : 'check/failed, negated', values));
  };
  const toEqual = (expected: T): void => check(areEqual(actual, expected), 'equal', expected);
  return {
    toBe: toEqual,
    toEqual,
    toContain: (item) => check(contains(actual, item), 'containing', item),
    toBeLessThan: (limit) => check(typeof actual === 'number' && actual < limit, 'below', limit),
    toBeGreaterThan: (limit) => check(typeof actual === 'number' && actual > limit, 'above', limit),
  };
}

function areEqual(a: unknown, b: unknown): boolean {
  return textOfValue(a) === textOfValue(b);
}

function contains(whole: unknown, item: unknown): boolean {
  if (Array.isArray(whole)) return whole.some((one) => areEqual(one, item));
  return typeof whole === 'string' && typeof item === 'string' && whole.includes(item);
}

/** Two values have the same text exactly if they have the same content. */
function textOfValue(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value === 'bigint') return `${value}n`;
  if (typeof value !== 'object' || value === null) return String(value);
  if (value instanceof Set || value instanceof Map)
    return `${value instanceof Set ? 'Set' : 'Map'} {${Array.from(value, textOfValue).sort().join(', ')}}`;
  if (Symbol.iterator in value) return `[${Array.from(value as Iterable<unknown>, textOfValue).join(', ')}]`;
  const fields = Object.entries(value)
    .filter(([, field]) => field !== undefined)
    .map(([name, field]) => `${/^\w+$/.test(name) ? name : JSON.stringify(name)}: ${textOfValue(field)}`);
  return `{${fields.sort().join(', ')}}`;
}

/** Long values often differ only near their end. */
function startOfExcerpt(a: string, b: string): number {
  let same = 0;
  while (same < a.length && a[same] === b[same]) same++;
  return same < SHOWN - CONTEXT ? 0 : same - CONTEXT;
}

function excerpt(text: string, from: number): string {
  return `${from > 0 ? '…' : ''}${text.slice(from, from + SHOWN)}${text.length > from + SHOWN ? '…' : ''}`;
}
