/* `node:assert`. */
import { THROWING_ASSERTIONS } from './assert-errors.ts';
import {
  assertFail,
  assertIfError,
  assertTruthy,
  COMPARING_ASSERTIONS,
  optionsOfAsserts,
  type AssertOptions,
} from './assert-values.ts';
import { AssertionError } from './assertion-error.ts';
import { withErrorCode } from './errors.ts';

const {
  equal: assertLooseEqual,
  notEqual: assertNotLooseEqual,
  strictEqual: assertStrictEqual,
  notStrictEqual: assertNotStrictEqual,
  deepEqual: assertLooseDeepEqual,
  notDeepEqual: assertNotLooseDeepEqual,
  deepStrictEqual: assertDeepStrictEqual,
  notDeepStrictEqual: assertNotDeepStrictEqual,
  partialDeepStrictEqual: assertPartialDeepStrictEqual,
  match: assertMatch,
  doesNotMatch: assertDoesNotMatch,
} = COMPARING_ASSERTIONS;

const {
  throws: assertThrows,
  doesNotThrow: assertDoesNotThrow,
  rejects: assertRejects,
  doesNotReject: assertDoesNotReject,
} = THROWING_ASSERTIONS;

const ALL_ASSERTIONS = {
  ...COMPARING_ASSERTIONS,
  ...THROWING_ASSERTIONS,
  ok: assertTruthy,
  fail: assertFail,
  ifError: assertIfError,
  AssertionError,
};

const STRICT_ASSERTIONS = {
  equal: assertStrictEqual,
  notEqual: assertNotStrictEqual,
  deepEqual: assertDeepStrictEqual,
  notDeepEqual: assertNotDeepStrictEqual,
};

/** The assertions, with options of their own. */
class Assert {
  constructor(options: AssertOptions = {}) {
    if (![undefined, 'simple', 'full'].includes(options.diff))
      throw withErrorCode('ERR_INVALID_ARG_VALUE', new TypeError("options.diff must be 'simple' or 'full'"));
    optionsOfAsserts.set(this, { ...options });
    Object.assign(this, ALL_ASSERTIONS, (options.strict ?? true) ? STRICT_ASSERTIONS : {});
  }
}

/** `ok`, with all assertions as its properties. */
function looseAssert(...args: unknown[]): void {
  assertTruthy(...args);
}

/** The same, except that the loose names stand for the strict assertions. */
function strictAssert(...args: unknown[]): void {
  assertTruthy(...args);
}

Object.assign(looseAssert, ALL_ASSERTIONS, { Assert, strict: strictAssert });
Object.assign(strictAssert, looseAssert, STRICT_ASSERTIONS);

export {
  Assert,
  assertDeepStrictEqual as deepStrictEqual,
  assertDoesNotMatch as doesNotMatch,
  assertDoesNotReject as doesNotReject,
  assertDoesNotThrow as doesNotThrow,
  assertFail as fail,
  assertIfError as ifError,
  AssertionError,
  assertLooseDeepEqual as deepEqual,
  assertLooseEqual as equal,
  assertMatch as match,
  assertNotDeepStrictEqual as notDeepStrictEqual,
  assertNotLooseDeepEqual as notDeepEqual,
  assertNotLooseEqual as notEqual,
  assertNotStrictEqual as notStrictEqual,
  assertPartialDeepStrictEqual as partialDeepStrictEqual,
  assertRejects as rejects,
  assertStrictEqual as strictEqual,
  assertThrows as throws,
  assertTruthy as ok,
  // oxlint-disable-next-line import/no-default-export -- Node's module has one
  looseAssert as default,
  strictAssert as strict,
};
