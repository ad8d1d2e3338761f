import { CheckLog, rejectInOwnTest } from './check-log.ts';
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

const MISSING_AWAIT = 'expect() got a promise; is an `await` missing?';

/** Starts a check, as in `expect(value).toBe('a')` or `expect(leader).not.toBe('n1')`. */
export function expect<T>(actual: T): Checks<T> & { readonly not: Checks<T> } {
  if (actual instanceof Promise) throw new TypeError(MISSING_AWAIT);
  const call = new Error();
  CheckLog.current?.calls.push(call);
  CheckLog.current?.unmatched.add(call);
  return { ...checksOf(actual, true, call), not: checksOf(actual, false, call) };
}

function checksOf<T>(actual: T, isWanted: boolean, call: Error): Checks<T> {
  const log = CheckLog.current;
  const check = (
    holds: boolean,
    relation: 'equal' | 'containing' | 'below' | 'above',
    other: unknown,
  ): void => {
    log?.unmatched.delete(call);
    if (holds === isWanted) return;
    const got = textOfValue(actual);
    const given = textOfValue(other);
    const from = relation === 'equal' && !holds ? startOfExcerpt(got, given) : 0;
    const wanted = say(`value ${relation}`, { value: excerpt(given, from) });
    const values = { expected: wanted, actual: excerpt(got, from) };
    const error = new ViolationError(broken(isWanted ? 'check/failed' : 'check/failed, negated', values));
    if (log !== undefined) log.failure ??= error;
    throw error;
  };
  const isBelow = (a: unknown, b: unknown): boolean => {
    if (!isWanted && ![a, b].every((one) => typeof one === 'number' && !Number.isNaN(one)))
      rejectInOwnTest(`expect() can't order ${textOfValue(a)} and ${textOfValue(b)}`);
    return typeof actual === 'number' && (a as number) < (b as number);
  };
  const toEqual = (expected: T): void => check(areEqual(actual, expected), 'equal', expected);
  return {
    toBe: toEqual,
    toEqual,
    toContain: (item) => check(contains(actual, item), 'containing', item),
    toBeLessThan: (limit) => check(isBelow(actual, limit), 'below', limit),
    toBeGreaterThan: (limit) => check(isBelow(limit, actual), 'above', limit),
  };
}

function areEqual(a: unknown, b: unknown): boolean {
  return textOfValue(a) === textOfValue(b);
}

function contains(whole: unknown, item: unknown): boolean {
  if (Array.isArray(whole)) return whole.some((one) => areEqual(one, item));
  const areStrings = typeof whole === 'string' && typeof item === 'string';
  if (!areStrings)
    rejectInOwnTest(`toContain() can't look for ${textOfValue(item)} in ${textOfValue(whole)}`);
  return areStrings && whole.includes(item);
}

/** Two values have the same text exactly if they have the same content. */
function textOfValue(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value === 'bigint') return `${value}n`;
  if (typeof value === 'function') rejectInOwnTest('expect() got a function; is a call missing?');
  if (value instanceof Promise) rejectInOwnTest(MISSING_AWAIT);
  if (typeof value !== 'object' || value === null) return String(value);
  // These have no fields, so any two would be equal.
  if (CheckLog.current !== undefined && (value instanceof Error || value instanceof RegExp))
    return String(value);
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
