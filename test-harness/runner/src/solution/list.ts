/*
 * What a solution has. The sandbox, the site's worker, the types and docs/language.md all come from this list, and a
 * name that isn't allowed here doesn't exist in a run. So a later Node or browser adds nothing unseen.
 * modules/names.ts lists what a solution may import.
 */
import type { Reason } from './words.ts';

/**
 * The members of a global and of its prototype, separated by spaces. Three kinds of keys go without saying: a
 * function's `name`, `length` and `prototype`, a prototype's `constructor`, and the symbols that `Symbol` lists.
 */
export interface Members {
  readonly own?: string;
  readonly prototype?: string;
}

const ERROR = { prototype: 'message name' };
const TYPED_ARRAY = { own: 'BYTES_PER_ELEMENT', prototype: 'BYTES_PER_ELEMENT' };

/** These methods exist for both arrays and typed arrays. */
const SEQUENCE = `at copyWithin entries every fill filter find findIndex findLast findLastIndex forEach includes
  indexOf join keys lastIndexOf length map reduce reduceRight reverse slice some sort toLocaleString toReversed
  toSorted toString values with`;

/** The globals that the JavaScript engine provides. */
export const LANGUAGE: Readonly<Record<string, Members>> = {
  AggregateError: ERROR,
  Array: {
    own: 'from fromAsync isArray of',
    prototype: `${SEQUENCE} concat flat flatMap pop push shift splice toSpliced unshift`,
  },
  ArrayBuffer: {
    own: 'isView',
    prototype: 'byteLength detached maxByteLength resizable resize slice transfer transferToFixedLength',
  },
  AsyncDisposableStack: { prototype: 'adopt defer disposeAsync disposed move use' },
  BigInt: { own: 'asIntN asUintN', prototype: 'toLocaleString toString valueOf' },
  BigInt64Array: TYPED_ARRAY,
  BigUint64Array: TYPED_ARRAY,
  Boolean: { prototype: 'toString valueOf' },
  DataView: {
    prototype: `buffer byteLength byteOffset getBigInt64 getBigUint64 getFloat16 getFloat32 getFloat64 getInt16
      getInt32 getInt8 getUint16 getUint32 getUint8 setBigInt64 setBigUint64 setFloat16 setFloat32 setFloat64 setInt16
      setInt32 setInt8 setUint16 setUint32 setUint8`,
  },
  Date: {
    own: 'UTC now parse',
    prototype: `getDate getDay getFullYear getHours getMilliseconds getMinutes getMonth getSeconds getTime
      getTimezoneOffset getUTCDate getUTCDay getUTCFullYear getUTCHours getUTCMilliseconds getUTCMinutes getUTCMonth
      getUTCSeconds getYear setDate setFullYear setHours setMilliseconds setMinutes setMonth setSeconds setTime
      setUTCDate setUTCFullYear setUTCHours setUTCMilliseconds setUTCMinutes setUTCMonth setUTCSeconds setYear
      toDateString toGMTString toISOString toJSON toLocaleDateString toLocaleString toLocaleTimeString toString
      toTimeString toUTCString valueOf`,
  },
  DisposableStack: { prototype: 'adopt defer dispose disposed move use' },
  Error: {
    own: 'captureStackTrace isError prepareStackTrace stackTraceLimit',
    prototype: 'message name stack toString',
  },
  EvalError: ERROR,
  Function: { prototype: 'apply bind call length name toString' },
  Infinity: {},
  Int16Array: TYPED_ARRAY,
  Int32Array: TYPED_ARRAY,
  Int8Array: TYPED_ARRAY,
  Iterator: {
    own: 'concat from',
    prototype: 'drop every filter find flatMap forEach map reduce some take toArray',
  },
  JSON: { own: 'isRawJSON parse rawJSON stringify' },
  Map: {
    own: 'groupBy',
    prototype: 'clear delete entries forEach get getOrInsert getOrInsertComputed has keys set size values',
  },
  Math: {
    own: `E LN10 LN2 LOG10E LOG2E PI SQRT1_2 SQRT2 abs acos acosh asin asinh atan atan2 atanh cbrt ceil clz32 cos cosh
      exp expm1 f16round floor fround hypot imul log log10 log1p log2 max min pow random round sign sin sinh sqrt tan
      tanh trunc`,
  },
  NaN: {},
  Number: {
    own: `EPSILON MAX_SAFE_INTEGER MAX_VALUE MIN_SAFE_INTEGER MIN_VALUE NEGATIVE_INFINITY NaN POSITIVE_INFINITY
      isFinite isInteger isNaN isSafeInteger parseFloat parseInt`,
    prototype: 'toExponential toFixed toLocaleString toPrecision toString valueOf',
  },
  Object: {
    own: `assign create defineProperties defineProperty entries freeze fromEntries getOwnPropertyDescriptor
      getOwnPropertyDescriptors getOwnPropertyNames getOwnPropertySymbols getPrototypeOf groupBy hasOwn is
      isExtensible isFrozen isSealed keys preventExtensions seal setPrototypeOf values`,
    prototype: `__defineGetter__ __defineSetter__ __lookupGetter__ __lookupSetter__ hasOwnProperty isPrototypeOf
      propertyIsEnumerable toLocaleString toString valueOf`,
  },
  Promise: {
    own: 'all allSettled any race reject resolve try withResolvers',
    prototype: 'catch finally then',
  },
  Proxy: { own: 'revocable' },
  RangeError: ERROR,
  ReferenceError: ERROR,
  Reflect: {
    own: `apply construct defineProperty deleteProperty get getOwnPropertyDescriptor getPrototypeOf has isExtensible
      ownKeys preventExtensions set setPrototypeOf`,
  },
  RegExp: {
    own: 'escape',
    prototype:
      'dotAll exec flags global hasIndices ignoreCase multiline source sticky test toString unicode unicodeSets',
  },
  Set: {
    prototype: `add clear delete difference entries forEach has intersection isDisjointFrom isSubsetOf isSupersetOf
      keys size symmetricDifference union values`,
  },
  String: {
    own: 'fromCharCode fromCodePoint raw',
    prototype: `anchor at big blink bold charAt charCodeAt codePointAt concat endsWith fixed fontcolor fontsize
      includes indexOf isWellFormed italics lastIndexOf length link localeCompare match matchAll normalize padEnd
      padStart repeat replace replaceAll search slice small split startsWith strike sub substr substring sup
      toLocaleLowerCase toLocaleUpperCase toLowerCase toString toUpperCase toWellFormed trim trimEnd trimLeft
      trimRight trimStart valueOf`,
  },
  SuppressedError: ERROR,
  Symbol: {
    own: `asyncDispose asyncIterator dispose for hasInstance isConcatSpreadable iterator keyFor match matchAll replace
      search species split toPrimitive toStringTag unscopables`,
    prototype: 'description toString valueOf',
  },
  SyntaxError: ERROR,
  TypeError: ERROR,
  URIError: ERROR,
  Uint16Array: TYPED_ARRAY,
  Uint32Array: TYPED_ARRAY,
  Uint8Array: {
    own: 'BYTES_PER_ELEMENT fromBase64 fromHex',
    prototype: 'BYTES_PER_ELEMENT setFromBase64 setFromHex toBase64 toHex',
  },
  Uint8ClampedArray: TYPED_ARRAY,
  WeakMap: { prototype: 'delete get getOrInsert getOrInsertComputed has set' },
  WeakSet: { prototype: 'add delete has' },
  decodeURI: {},
  decodeURIComponent: {},
  encodeURI: {},
  encodeURIComponent: {},
  escape: {},
  isFinite: {},
  isNaN: {},
  parseFloat: {},
  parseInt: {},
  undefined: {},
  unescape: {},
};

/** The engine's classes that have no global name. */
export const UNNAMED = {
  TypedArray: { own: 'from of', prototype: `${SEQUENCE} buffer byteLength byteOffset set subarray` },
  Generator: { prototype: 'next return throw' },
  AsyncGenerator: { prototype: 'next return throw' },
  AsyncIterator: { prototype: '' },
} as const satisfies Readonly<Record<string, Members>>;

const EXCEPTION_CODES = `INDEX_SIZE_ERR DOMSTRING_SIZE_ERR HIERARCHY_REQUEST_ERR WRONG_DOCUMENT_ERR
  INVALID_CHARACTER_ERR NO_DATA_ALLOWED_ERR NO_MODIFICATION_ALLOWED_ERR NOT_FOUND_ERR NOT_SUPPORTED_ERR
  INUSE_ATTRIBUTE_ERR INVALID_STATE_ERR SYNTAX_ERR INVALID_MODIFICATION_ERR NAMESPACE_ERR INVALID_ACCESS_ERR
  VALIDATION_ERR TYPE_MISMATCH_ERR SECURITY_ERR NETWORK_ERR ABORT_ERR URL_MISMATCH_ERR QUOTA_EXCEEDED_ERR TIMEOUT_ERR
  INVALID_NODE_TYPE_ERR DATA_CLONE_ERR`;

/** The globals of Node that Lockstep provides itself, on the node's clock and random numbers. */
export const PLATFORM = {
  AbortController: { prototype: 'abort signal' },
  AbortSignal: { own: 'abort any timeout', prototype: 'aborted onabort reason throwIfAborted' },
  CustomEvent: { prototype: 'detail' },
  DOMException: { own: EXCEPTION_CODES, prototype: `${EXCEPTION_CODES} code message name` },
  Event: {
    own: 'AT_TARGET BUBBLING_PHASE CAPTURING_PHASE NONE',
    prototype: `bubbles cancelBubble cancelable composed composedPath currentTarget defaultPrevented eventPhase
      initEvent isTrusted preventDefault returnValue srcElement stopImmediatePropagation stopPropagation target
      timeStamp type`,
  },
  EventTarget: { prototype: 'addEventListener dispatchEvent removeEventListener' },
  TextDecoder: { prototype: 'decode encoding fatal ignoreBOM' },
  TextEncoder: { prototype: 'encode encodeInto encoding' },
  atob: {},
  btoa: {},
  clearImmediate: {},
  clearInterval: {},
  clearTimeout: {},
  console: {
    own: `assert clear count countReset debug dir dirxml error group groupCollapsed groupEnd info log profile
      profileEnd table time timeEnd timeLog timeStamp trace warn`,
  },
  crypto: { own: 'getRandomValues randomUUID' },
  globalThis: {},
  performance: { own: 'now timeOrigin' },
  queueMicrotask: {},
  setImmediate: {},
  setInterval: {},
  setTimeout: {},
  structuredClone: {},
} as const satisfies Readonly<Record<string, Members>>;

/** What stays out, by its reason. `Timeout` is the object that Node's `setTimeout` returns. */
export const REFUSED: Readonly<Record<Reason, string>> = {
  buffer: 'Buffer Blob File',
  process: 'process navigator Navigator Bun Deno window document',
  commonjs: 'require module exports __dirname __filename',
  global: 'global',
  network: `fetch Request Response Headers FormData WebSocket MessageEvent CloseEvent ErrorEvent BroadcastChannel
    MessageChannel MessagePort`,
  storage: 'localStorage sessionStorage Storage QuotaExceededError',
  url: 'URL URLSearchParams URLPattern',
  streams: `ReadableStream ReadableStreamDefaultReader ReadableStreamBYOBReader ReadableStreamBYOBRequest
    ReadableByteStreamController ReadableStreamDefaultController WritableStream WritableStreamDefaultController
    WritableStreamDefaultWriter TransformStream TransformStreamDefaultController ByteLengthQueuingStrategy
    CountQueuingStrategy TextEncoderStream TextDecoderStream CompressionStream DecompressionStream`,
  cryptography: 'Crypto CryptoKey SubtleCrypto crypto.subtle',
  profiling: `Performance PerformanceEntry PerformanceMark PerformanceMeasure PerformanceObserver
    PerformanceObserverEntryList PerformanceResourceTiming performance.addEventListener performance.clearMarks
    performance.clearMeasures performance.clearResourceTimings performance.dispatchEvent
    performance.eventLoopUtilization performance.getEntries performance.getEntriesByName performance.getEntriesByType
    performance.mark performance.markResourceTiming performance.measure performance.nodeTiming
    performance.onresourcetimingbufferfull performance.removeEventListener performance.setResourceTimingBufferSize
    performance.timerify performance.toJSON`,
  console: 'console.Console console.context console.createTask',
  timer: 'Timeout.prototype.refresh Timeout.prototype.ref Timeout.prototype.unref Timeout.prototype.hasRef',
  temporal: 'Temporal Date.prototype.toTemporalInstant',
  locale: 'Intl',
  collector: 'WeakRef FinalizationRegistry',
  threads: 'SharedArrayBuffer Atomics',
  floats: 'Float16Array Float32Array Float64Array',
  evaluation: 'eval Function() WebAssembly',
  matches: `RegExp.input RegExp.lastMatch RegExp.lastParen RegExp.leftContext RegExp.rightContext RegExp.$_ RegExp.$&
    RegExp.$+ RegExp.$\` RegExp.$' RegExp.$1 RegExp.$2 RegExp.$3 RegExp.$4 RegExp.$5 RegExp.$6 RegExp.$7 RegExp.$8
    RegExp.$9 RegExp.prototype.compile`,
  callers: 'Function.prototype.arguments Function.prototype.caller',
  prototype: 'Object.prototype.__proto__',
};

/** Splits one of the lists above. */
export function namesIn(list = ''): string[] {
  return list.split(/\s+/).filter((name) => name !== '');
}
