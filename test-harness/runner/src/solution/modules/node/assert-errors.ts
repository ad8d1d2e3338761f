/* The assertions about what a function throws, and what a promise rejects with. */
import { throwAssertion } from './assert-values.ts';
import { AssertionError } from './assertion-error.ts';
import { areDeeplyEqual, isComparableObject } from './deep-equal.ts';
import { argumentTypeError, checkArgumentType, withErrorCode } from './errors.ts';
import { inspectValue } from './inspect.ts';

/** What was thrown, if anything. Code can throw `undefined`. */
type Thrown = { readonly error: unknown } | undefined;
type Expectation = [expected?: unknown, message?: string | Error];

function thrownByCall(call: () => unknown): Thrown {
  checkArgumentType('fn', call, 'function');
  try {
    call();
    return undefined;
  } catch (error) {
    return { error };
  }
}

async function thrownByPromise(source: unknown): Promise<Thrown> {
  const promise: unknown = typeof source === 'function' ? source() : source;
  const isPromise =
    isComparableObject(promise) && ['then', 'catch'].every((key) => typeof promise[key] === 'function');
  if (!isPromise && typeof source !== 'function')
    throw argumentTypeError('promiseFn', 'of type function or an instance of Promise', source);
  if (!isPromise) {
    const message = `Expected the "promiseFn" function to return a Promise. Received ${inspectValue(promise)}`;
    throw withErrorCode('ERR_INVALID_RETURN_VALUE', new TypeError(message));
  }
  try {
    await (promise as unknown as Promise<unknown>);
    return undefined;
  } catch (error) {
    return { error };
  }
}

/** Says how an error differs from a pattern, a class, a validation function or an object's properties. */
function errorMismatchOf(actual: unknown, expected: object): string | undefined {
  const shown = (): string => inspectValue(actual);
  if (expected instanceof RegExp)
    return expected.test(String(actual))
      ? undefined
      : `The input did not match the regular expression ${expected}. Input:\n\n${inspectValue(String(actual))}\n`;
  if (typeof expected === 'function') {
    if (expected.prototype !== undefined && actual instanceof expected) return undefined;
    if (expected.prototype instanceof Error)
      return `The error is expected to be an instance of "${expected.name}". Received ${shown()}`;
    const result: unknown = expected.call({}, actual);
    return result === true
      ? undefined
      : `The validation function is expected to return "true". Received ${inspectValue(result)} for ${shown()}`;
  }
  if (!isComparableObject(actual))
    return `Expected the error to be like ${inspectValue(expected)}. Received ${shown()}`;
  const keys = [...Object.keys(expected), ...(expected instanceof Error ? ['name', 'message'] : [])];
  if (keys.length === 0)
    throw withErrorCode(
      'ERR_INVALID_ARG_VALUE',
      new TypeError("The argument 'error' may not be an empty object"),
    );
  for (const key of keys) {
    const [found, wanted]: unknown[] = [actual[key], Reflect.get(expected, key)];
    if (typeof found === 'string' && wanted instanceof RegExp && wanted.test(found)) continue;
    if (!(key in actual) || !areDeeplyEqual(found, wanted, 'strict'))
      return `Expected the error's ${key} to be ${inspectValue(wanted)}. Received ${inspectValue(found)}`;
  }
  return undefined;
}

function checkThrown(operator: string, noun: string, thrown: Thrown, args: Expectation): void {
  const isOnlyMessage = typeof args[0] === 'string' && args.length === 1;
  const [expected, message] = isOnlyMessage ? [undefined, args[0] as string] : args;
  if (expected !== undefined && typeof expected !== 'object' && typeof expected !== 'function')
    throw argumentTypeError('error', 'of type function or an instance of Error, RegExp, or Object', expected);
  if (thrown === undefined) {
    const name = expected && 'name' in expected && expected.name ? ` (${expected.name as string})` : '';
    const text = `Missing expected ${noun}${name}${message ? `: ${message}` : '.'}`;
    throw new AssertionError({ expected, operator, message: text });
  }
  const { error: actual } = thrown;
  if (isOnlyMessage && message === (isComparableObject(actual) ? actual['message'] : actual)) {
    const text = `A string is the assertion's message, not the error's. Pass { message: ${inspectValue(message)} }`;
    throw withErrorCode('ERR_AMBIGUOUS_ARGUMENT', new TypeError(text));
  }
  const mismatch = expected ? errorMismatchOf(actual, expected) : undefined;
  if (mismatch !== undefined)
    throwAssertion({ actual, expected, operator, message: mismatch }, message ? [message] : []);
}

function checkNothingThrown(operator: string, noun: string, thrown: Thrown, args: Expectation): void {
  if (thrown === undefined) return;
  const [expected, message] = typeof args[0] === 'string' ? [undefined, args[0]] : args;
  const { error: actual } = thrown;
  if (expected && typeof expected !== 'function' && !(expected instanceof RegExp))
    throw argumentTypeError('expected', 'of type function or an instance of RegExp', expected);
  if (expected && errorMismatchOf(actual, expected) !== undefined) throw actual;
  const found = (actual as Partial<Error> | undefined)?.message;
  const text = `Got unwanted ${noun}${message ? `: ${message}` : '.'}\nActual message: "${found}"`;
  throw new AssertionError({ actual, expected, operator, message: text });
}

/** The assertions about errors, by Node's names. */
export const THROWING_ASSERTIONS = {
  throws: (call: () => unknown, ...args: Expectation): void =>
    checkThrown('throws', 'exception', thrownByCall(call), args),
  doesNotThrow: (call: () => unknown, ...args: Expectation): void =>
    checkNothingThrown('doesNotThrow', 'exception', thrownByCall(call), args),
  rejects: async (source: unknown, ...args: Expectation): Promise<void> =>
    checkThrown('rejects', 'rejection', await thrownByPromise(source), args),
  doesNotReject: async (source: unknown, ...args: Expectation): Promise<void> =>
    checkNothingThrown('doesNotReject', 'rejection', await thrownByPromise(source), args),
};
