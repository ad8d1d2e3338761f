import { areDeeplyEqual, isComparableObject } from './deep-equal.ts';
import { checkOptionsArgument } from './errors.ts';
import { inspectValue } from './inspect.ts';

/** What an assertion found. */
export interface AssertionFacts {
  readonly message?: string | undefined;
  readonly actual?: unknown;
  readonly expected?: unknown;
  readonly operator?: string | undefined;
  /** With `full`, the message shows long values whole. */
  readonly diff?: 'simple' | 'full' | undefined;
}

/** Node's first line for each operator, and the sign that we put between the values. */
const ASSERTION_WORDS: Readonly<Record<string, readonly [headline: string, sign?: string]>> = {
  strictEqual: ['Expected values to be strictly equal:', '!=='],
  deepStrictEqual: ['Expected values to be strictly deep-equal:', '!=='],
  partialDeepStrictEqual: ['Expected values to be partially and strictly deep-equal:', 'does not contain'],
  deepEqual: ['Expected values to be loosely deep-equal:', '!='],
  notStrictEqual: ['Expected "actual" to be strictly unequal to:'],
  notDeepStrictEqual: ['Expected "actual" not to be strictly deep-equal to:'],
  notDeepEqual: ['Expected "actual" not to be loosely deep-equal to:'],
};

/** The error of a failed assertion. A report has room for a line, so its message shows the values and no diff. */
export class AssertionError extends Error {
  generatedMessage: boolean;
  readonly code: string;
  readonly actual: unknown;
  readonly expected: unknown;
  readonly operator: string | undefined;
  readonly diff: 'simple' | 'full';

  constructor(facts: AssertionFacts) {
    checkOptionsArgument(facts);
    super(assertionMessageOf(facts));
    Object.defineProperty(this, 'name', { value: 'AssertionError', writable: true, configurable: true });
    this.generatedMessage = !facts.message;
    this.code = 'ERR_ASSERTION';
    this.actual = facts.actual;
    this.expected = facts.expected;
    this.operator = facts.operator;
    this.diff = facts.diff ?? 'simple';
  }

  override toString(): string {
    return `${this.name} [${this.code}]: ${this.message}`;
  }
}

function assertionMessageOf({ message, actual, expected, operator = '', diff }: AssertionFacts): string {
  // As in Node, these show the values even after the caller's own message.
  const showsValues = /^(?:strict|deepStrict|partialDeepStrict)Equal$/.test(operator);
  if (message !== undefined && message !== null && !showsValues) return String(message);
  const [left, right] = [actual, expected].map((value) => inspectValue(value, diff === 'full'));
  const [headline, sign] = ASSERTION_WORDS[operator] ?? [];
  if (headline === undefined) return `${left} ${operator} ${right}`;
  if (sign === undefined) return `${headline} ${right}`;
  if (operator === 'strictEqual' && left === right)
    return `${message || 'Values have same structure but are not reference-equal:'}\n\n${left}\n`;
  const isExact = operator === 'deepStrictEqual' || operator === 'deepEqual';
  const where = isExact
    ? firstDifferenceOf(actual, expected, operator === 'deepEqual' ? 'loose' : 'strict')
    : '';
  return `${message || headline}\n\n${where}${left} ${sign} ${right}\n`;
}

/** Two long logs look alike when they're cut, so this names the first place where they differ. */
function firstDifferenceOf(actual: unknown, expected: unknown, mode: 'loose' | 'strict'): string {
  const seen = new Set<object>();
  let path = '';
  let [left, right]: unknown[] = [actual, expected];
  while (isComparableObject(left) && isComparableObject(right) && !seen.has(left)) {
    seen.add(left);
    const [ours, theirs] = [partsByKey(left), partsByKey(right)];
    const key = [...ours.keys(), ...theirs.keys()].find(
      (one) => !areDeeplyEqual(ours.get(one), theirs.get(one), mode),
    );
    if (key === undefined) break;
    if (left instanceof Map) path += `.get(${inspectValue(key)})`;
    else path += Array.isArray(left) ? `[${key as string}]` : `.${key as string}`;
    [left, right] = [ours.get(key), theirs.get(key)];
  }
  return path === '' ? '' : `actual${path} is ${inspectValue(left)}, not ${inspectValue(right)}:\n`;
}

/** Keys that are objects are left out, because the other map has copies of them. */
function partsByKey(value: object): ReadonlyMap<unknown, unknown> {
  const entries: [unknown, unknown][] = value instanceof Map ? [...value] : Object.entries(value);
  return new Map(entries.filter(([key]) => !isComparableObject(key)));
}
