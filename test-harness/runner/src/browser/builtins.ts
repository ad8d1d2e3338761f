/*
 * Browser replacements for the parts of `node:util` that the runner uses. Code can fool these type
 * checks with a `Symbol.toStringTag`, but in a browser tab that affects only its own run.
 */

function tagged(...tags: readonly string[]): (value: unknown) => boolean {
  return (value) =>
    typeof value === 'object' && tags.includes(Object.prototype.toString.call(value).slice(8, -1));
}

/** Replaces `util.types`. */
export const types = {
  isAnyArrayBuffer: tagged('ArrayBuffer'),
  isArrayBuffer: tagged('ArrayBuffer'),
  isArrayBufferView: (value: unknown): boolean => ArrayBuffer.isView(value),
  isBoxedPrimitive: tagged('Number', 'String', 'Boolean', 'BigInt', 'Symbol'),
  isDate: tagged('Date'),
  isGeneratorObject: tagged('Generator', 'AsyncGenerator'),
  isMap: tagged('Map'),
  isPromise: tagged('Promise'),
  isProxy: (): boolean => false,
  isRegExp: tagged('RegExp'),
  isSet: tagged('Set'),
  isSymbolObject: tagged('Symbol'),
  isTypedArray: (value: unknown): boolean => ArrayBuffer.isView(value) && !(value instanceof DataView),
  isWeakMap: tagged('WeakMap'),
  isWeakSet: tagged('WeakSet'),
};

/** The browser's own classes replace those of `compartment/globals/text.ts`. */
export const { TextDecoder, TextEncoder } = globalThis;
