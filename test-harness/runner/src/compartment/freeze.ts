/*
 * After `Object.freeze` on a prototype, V8 uses a slow path for stores into all objects that inherit from it.
 * Filling an array's holes is then 30 times slower. Freezing the properties one by one has the same effect
 * without that cost. We don't do this for arrays, because changing `Array.prototype.constructor` would slow down
 * `map` and `filter` even more.
 *
 * Import this module before SES, which captures `Object.freeze` when it loads.
 */

const native = Object.freeze;

const typedArray = Object.getPrototypeOf(Uint8Array.prototype) as object;

const PROTOTYPES: ReadonlySet<unknown> = new Set([
  Object.prototype,
  typedArray,
  ...[Int8Array, Uint8Array, Uint8ClampedArray, Int16Array, Uint16Array, Int32Array, Uint32Array].map(
    prototypeOf,
  ),
  ...[Float32Array, Float64Array, BigInt64Array, BigUint64Array].map(prototypeOf),
]);

Object.freeze = <T>(value: T): T => {
  if (!PROTOTYPES.has(value)) return native(value) as T;
  const prototype = value as object;
  Object.preventExtensions(prototype);
  for (const name of Reflect.ownKeys(prototype)) {
    const isData = 'value' in (Object.getOwnPropertyDescriptor(prototype, name) ?? {});
    Object.defineProperty(prototype, name, { configurable: false, ...(isData ? { writable: false } : {}) });
  }
  return value;
};

/** Restores the native `Object.freeze`. */
export function restoreFreeze(): void {
  Object.freeze = native;
}

function prototypeOf({ prototype }: { readonly prototype: object }): object {
  return prototype;
}
