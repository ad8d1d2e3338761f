/* Compares values by the rules in Node's documentation of `assert`. */
import { builtInTagOf, enumerableKeysOf } from './inspect.ts';

/** In `partial`, the actual value may have more than the expected one. `classless` is strict, except for prototypes. */
export type EqualityMode = 'loose' | 'strict' | 'classless' | 'partial';

/** Reports whether two values are deeply equal. */
export function areDeeplyEqual(actual: unknown, expected: unknown, mode: EqualityMode): boolean {
  return new DeepComparison(mode).equal(actual, expected);
}

/** The operator `==`, except that NaN equals itself. */
export function areLooselyEqual(actual: unknown, expected: unknown): boolean {
  // oxlint-disable-next-line eqeqeq -- this is the definition of loose equality
  return actual == expected || Object.is(actual, expected);
}

/** True for an object that isn't a function. */
export function isComparableObject(value: unknown): value is Record<PropertyKey, unknown> {
  return typeof value === 'object' && value !== null;
}

type Fields = Record<PropertyKey, unknown>;

class DeepComparison {
  readonly #mode: EqualityMode;
  /** The objects that are being compared, outermost first. */
  readonly #openActual: object[] = [];
  readonly #openExpected: object[] = [];

  constructor(mode: EqualityMode) {
    this.#mode = mode;
  }

  equal(actual: unknown, expected: unknown): boolean {
    if (Object.is(actual, expected)) return true;
    if (!isComparableObject(actual))
      return this.#mode === 'loose' && !isComparableObject(expected) && areLooselyEqual(actual, expected);
    if (!isComparableObject(expected) || !this.#sameKind(actual, expected)) return false;
    // Two cycles are equal if they close at the same time.
    const closesActual = this.#openActual.includes(actual);
    const closesExpected = this.#openExpected.includes(expected);
    if (closesActual || closesExpected) return closesActual && closesExpected;
    this.#openActual.push(actual);
    this.#openExpected.push(expected);
    const isEqual = this.#sameContents(actual, expected) && this.#sameFields(actual, expected);
    this.#openActual.pop();
    this.#openExpected.pop();
    return isEqual;
  }

  #sameKind(actual: object, expected: object): boolean {
    if (builtInTagOf(actual) !== builtInTagOf(expected)) return false;
    if (actual instanceof Error !== expected instanceof Error) return false;
    if (this.#mode !== 'strict') return true;
    return actual.constructor !== undefined && !Object.hasOwn(actual, 'constructor')
      ? actual.constructor === expected.constructor
      : Object.getPrototypeOf(actual) === Object.getPrototypeOf(expected);
  }

  /** Compares what a built-in object holds besides its properties. */
  #sameContents(actual: object, expected: object): boolean {
    if (Array.isArray(actual)) return Array.isArray(expected) && this.#sameElements(actual, expected);
    if (actual instanceof Set) return expected instanceof Set && this.#sameSets(actual, expected);
    if (actual instanceof Map) return expected instanceof Map && this.#sameMaps(actual, expected);
    if (actual instanceof Error) return this.#sameErrors(actual, expected as Error);
    if (actual instanceof RegExp)
      return (
        expected instanceof RegExp && `${actual}` === `${expected}` && actual.lastIndex === expected.lastIndex
      );
    const tag = builtInTagOf(actual);
    if (ArrayBuffer.isView(actual) || tag === 'arraybuffer')
      return this.#sameElements(bytesInside(actual), bytesInside(expected));
    if (/^(?:date|number|string|boolean|bigint|symbol)$/.test(tag))
      return Object.is(actual.valueOf(), expected.valueOf());
    // What these hold can't be seen.
    return !(actual instanceof Promise || actual instanceof WeakMap || actual instanceof WeakSet);
  }

  #sameFields(actual: Fields, expected: Fields): boolean {
    const keys = this.#keysOf(expected);
    if (this.#mode !== 'partial' && keys.length !== this.#keysOf(actual).length) return false;
    return keys.every(
      (key) =>
        Object.prototype.propertyIsEnumerable.call(actual, key) && this.equal(actual[key], expected[key]),
    );
  }

  /** Leaves out the indexes of a list, which come first. */
  #keysOf(value: object): PropertyKey[] {
    const keys = this.#mode === 'loose' ? Object.keys(value) : enumerableKeysOf(value);
    if (!Array.isArray(value) && !ArrayBuffer.isView(value)) return keys;
    return keys.slice(
      keys.findLastIndex((key) => typeof key === 'string' && /^(?:0|[1-9]\d*)$/.test(key)) + 1,
    );
  }

  #sameSize(actual: number, expected: number): boolean {
    return this.#mode === 'partial' ? actual >= expected : actual === expected;
  }

  #sameElements(actual: ArrayLike<unknown>, expected: ArrayLike<unknown>): boolean {
    if (!this.#sameSize(actual.length, expected.length)) return false;
    if (this.#mode === 'partial') return this.#isSubsequence(Object.values(actual), Object.values(expected));
    for (let index = 0; index < actual.length; index++) {
      if (index in actual !== index in expected) return false;
      if (!this.equal(actual[index], expected[index])) return false;
    }
    return true;
  }

  #isSubsequence(actual: readonly unknown[], expected: readonly unknown[]): boolean {
    let found = 0;
    for (const item of actual) if (found < expected.length && this.equal(item, expected[found])) found++;
    return found === expected.length;
  }

  #sameSets(actual: ReadonlySet<unknown>, expected: ReadonlySet<unknown>): boolean {
    if (!this.#sameSize(actual.size, expected.size)) return false;
    const spare = [...actual].filter((item) => !expected.has(item));
    const missing = [...expected].filter((item) => !actual.has(item));
    return this.#canPair(spare, missing);
  }

  #sameMaps(actual: ReadonlyMap<unknown, unknown>, expected: ReadonlyMap<unknown, unknown>): boolean {
    if (!this.#sameSize(actual.size, expected.size)) return false;
    const spare = new Map(actual);
    const missing: unknown[] = [];
    for (const [key, value] of expected) {
      if (actual.has(key) && this.equal(actual.get(key), value)) spare.delete(key);
      else if (isComparableObject(key) || this.#mode === 'loose') missing.push([key, value]);
      else return false;
    }
    return this.#canPair([...spare], missing);
  }

  /** Finds a different partner for each missing item. Of several that fit, an item may have to give up the first. */
  #canPair(spare: readonly unknown[], missing: readonly unknown[]): boolean {
    const partners = new Map<number, unknown>();
    const pair = (item: unknown, tried: Set<number>): boolean => {
      let index = spare.findIndex((one, at) => !partners.has(at) && this.equal(one, item));
      for (const [at, rival] of index === -1 ? partners : []) {
        if (tried.has(at) || !this.equal(spare[at], item) || !pair(rival, tried.add(at))) continue;
        index = at;
        break;
      }
      if (index !== -1) partners.set(index, item);
      return index !== -1;
    };
    return missing.every((item) => pair(item, new Set()));
  }

  #sameErrors(actual: Error, expected: Error): boolean {
    const isPartial = this.#mode === 'partial';
    const hasCause = Object.hasOwn(expected, 'cause');
    if (hasCause !== Object.hasOwn(actual, 'cause') && (hasCause || !isPartial)) return false;
    return ['message', 'name', 'cause', 'errors'].every((key) => {
      const wanted: unknown = Reflect.get(expected, key);
      const isLeftOut = isPartial && (wanted === undefined || (key === 'message' && wanted === ''));
      return isLeftOut || this.equal(Reflect.get(actual, key), wanted);
    });
  }
}

function bytesInside(value: object): Uint8Array {
  return ArrayBuffer.isView(value)
    ? new Uint8Array(value.buffer, value.byteOffset, value.byteLength)
    : new Uint8Array(value as ArrayBuffer);
}
