/* The assertions about values. */
import { AssertionError, type AssertionFacts } from './assertion-error.ts';
import { areDeeplyEqual, areLooselyEqual, isComparableObject } from './deep-equal.ts';
import { argumentTypeError, withErrorCode } from './errors.ts';
import { formatMessage, inspectValue } from './inspect.ts';

/** The options of an instance of `Assert`. */
export interface AssertOptions {
  readonly strict?: boolean | undefined;
  readonly skipPrototype?: boolean | undefined;
  readonly diff?: 'simple' | 'full' | undefined;
}

/** The options of each instance of `Assert`. An assertion finds them through `this`. */
export const optionsOfAsserts = new WeakMap<object, AssertOptions>();

/**
 * Throws the error of a failed assertion.
 *
 * @param facts their `message` is the one to use if the caller gave none.
 * @param given the caller's last arguments: a format with its values, an error, or a function that returns the text.
 */
export function throwAssertion(facts: AssertionFacts, given: readonly unknown[]): never {
  const [first, ...values] = given;
  if (first !== undefined && typeof first !== 'string') {
    if (!(first instanceof Error) && typeof first !== 'function')
      throw argumentTypeError('message', 'of type string or function', first);
    if (values.length > 0)
      throw withErrorCode(
        'ERR_AMBIGUOUS_ARGUMENT',
        new TypeError('Only a string message takes more arguments'),
      );
    if (first instanceof Error) throw first;
  }
  const own = typeof first === 'string' ? formatMessage(first, values) : messageFromFunction(first, facts);
  const error = new AssertionError({ ...facts, message: own ?? facts.message });
  error.generatedMessage = own === undefined;
  throw error;
}

/** A faulty function must not hide the failed assertion. */
function messageFromFunction(make: unknown, { actual, expected }: AssertionFacts): string | undefined {
  try {
    const text: unknown = typeof make === 'function' ? make(actual, expected) : undefined;
    return typeof text === 'string' ? text : undefined;
  } catch {
    return undefined;
  }
}

/** Node quotes the call's source. We show the value, and the report shows the line. */
export function assertTruthy(...args: unknown[]): void {
  const [actual, ...given] = args;
  if (actual) return;
  const message =
    args.length === 0
      ? 'No value argument passed to `assert.ok()`'
      : `The expression evaluated to a falsy value: ${inspectValue(actual)}`;
  throwAssertion({ actual, expected: true, operator: '==', message }, given[0] === null ? [] : given);
}

/** Always throws. */
export function assertFail(message?: string | Error): never {
  if (message instanceof Error) throw message;
  throwAssertion({ operator: 'fail', message: 'Failed' }, message === undefined ? [] : [String(message)]);
}

/** Throws unless the value is `null` or `undefined`. */
export function assertIfError(actual: unknown): void {
  if (actual === undefined || actual === null) return;
  const text = isComparableObject(actual) ? actual['message'] : undefined;
  const shown = typeof text === 'string' ? text || actual.constructor?.name : inspectValue(actual);
  const message = `ifError got unwanted exception: ${shown}`;
  throw new AssertionError({ actual, expected: null, operator: 'ifError', message });
}

type Comparing = (this: unknown, ...args: unknown[]) => void;

function comparingAssertion(
  operator: string,
  holds: (actual: unknown, expected: unknown, options: AssertOptions | undefined) => boolean,
): Comparing {
  return function (...args) {
    if (args.length < 2) {
      const message = 'The "actual" and "expected" arguments must be specified';
      throw withErrorCode('ERR_MISSING_ARGS', new TypeError(message));
    }
    const [actual, expected] = args;
    const options = optionsOfAsserts.get(this as object);
    if (!holds(actual, expected, options))
      throwAssertion({ actual, expected, operator, diff: options?.diff }, args.slice(2));
  };
}

function areStrictlyDeepEqual(
  actual: unknown,
  expected: unknown,
  options: AssertOptions | undefined,
): boolean {
  return areDeeplyEqual(actual, expected, options?.skipPrototype ? 'classless' : 'strict');
}

function matchingAssertion(operator: string, shouldMatch: boolean, complaint: string): Comparing {
  return (actual, expected, ...given) => {
    if (!(expected instanceof RegExp)) throw argumentTypeError('regexp', 'an instance of RegExp', expected);
    if (typeof actual === 'string' && expected.test(actual) === shouldMatch) return;
    const message =
      typeof actual === 'string'
        ? `The input ${complaint} the regular expression ${expected}. Input:\n\n${inspectValue(actual)}\n`
        : `The "string" argument must be of type string. Received type ${typeof actual} (${inspectValue(actual)})`;
    throwAssertion({ actual, expected, operator, message }, given);
  };
}

/** The assertions that compare two values, by Node's names. */
export const COMPARING_ASSERTIONS = {
  equal: comparingAssertion('==', areLooselyEqual),
  notEqual: comparingAssertion('!=', (a, b) => !areLooselyEqual(a, b)),
  strictEqual: comparingAssertion('strictEqual', (a, b) => Object.is(a, b)),
  notStrictEqual: comparingAssertion('notStrictEqual', (a, b) => !Object.is(a, b)),
  deepEqual: comparingAssertion('deepEqual', (a, b) => areDeeplyEqual(a, b, 'loose')),
  notDeepEqual: comparingAssertion('notDeepEqual', (a, b) => !areDeeplyEqual(a, b, 'loose')),
  deepStrictEqual: comparingAssertion('deepStrictEqual', areStrictlyDeepEqual),
  notDeepStrictEqual: comparingAssertion('notDeepStrictEqual', (...args) => !areStrictlyDeepEqual(...args)),
  partialDeepStrictEqual: comparingAssertion('partialDeepStrictEqual', (a, b) =>
    areDeeplyEqual(a, b, 'partial'),
  ),
  match: matchingAssertion('match', true, 'did not match'),
  doesNotMatch: matchingAssertion('doesNotMatch', false, 'was expected to not match'),
};
