import { writeSync } from 'node:fs';

/*
 * When a buffer can't be allocated, JavaScript throws an error that code can catch. The code could then learn how
 * much memory the other nodes use and when garbage was last collected. That information isn't deterministic, and
 * nodes could use it to communicate outside the network. So a failed buffer allocation ends the process, just as a
 * full heap does.
 *
 * Import this module before SES, which replaces some of these methods.
 */

const ALLOCATION_FAILED = 'Array buffer allocation failed';

/** Some methods report the same failure after their own name. */
const OUT_OF_MEMORY = /^[\w.]+: Out of memory$/;

/** Node's own code for the same error. */
const NODE_ALLOCATION_FAILED = 'ERR_MEMORY_ALLOCATION_FAILED';

const CONSTRUCTORS = [
  'ArrayBuffer',
  'Int8Array',
  'Uint8Array',
  'Uint8ClampedArray',
  'Int16Array',
  'Uint16Array',
  'Int32Array',
  'Uint32Array',
  'Float32Array',
  'Float64Array',
  'BigInt64Array',
  'BigUint64Array',
] as const;

/** These methods can allocate without calling a constructor, for example if an object has no `constructor`. */
const METHODS: readonly (readonly [holder: object, names: readonly string[]])[] = [
  [Object.getPrototypeOf(Uint8Array.prototype), ['filter', 'map', 'slice', 'toReversed', 'toSorted', 'with']],
  [ArrayBuffer.prototype, ['resize', 'slice', 'transfer', 'transferToFixedLength']],
  [Uint8Array, ['fromBase64', 'fromHex']],
];

interface Constructor {
  readonly prototype: object;
  new (...given: unknown[]): object;
}

const abort = process.abort.bind(process);

// Without this method, SES would add its own immutable buffers, and wrap every buffer's methods. The list removes it.
define(ArrayBuffer.prototype, 'sliceToImmutable', undefined);

// A guarded constructor copies the static methods, so guard those first.
for (const [holder, names] of METHODS) for (const name of names) guardMethod(holder, name);
for (const name of CONSTRUCTORS) guardConstructor(name);

function guardConstructor(name: (typeof CONSTRUCTORS)[number]): void {
  const native = Reflect.get(globalThis, name) as Constructor;
  const holder: object = {
    [name]: function (first: unknown, second: unknown, third: unknown): object {
      // The bundle isn't in strict mode by default, and non-strict functions have properties that SES can't remove.
      'use strict';
      const made: unknown = new.target;
      if (made === undefined) throw new TypeError(`Constructor ${name} requires 'new'`);
      // Hashes and snapshots create thousands of buffers, so call the native constructor directly.
      try {
        if (made === guarded) return new native(first, second, third);
        return Reflect.construct(native, [first, second, third], made as Constructor) as object;
      } catch (error) {
        return dieOf(error);
      }
    },
  };
  const guarded = Reflect.get(holder, name) as Constructor;
  Object.setPrototypeOf(guarded, Object.getPrototypeOf(native) as object);
  Object.defineProperties(guarded, Object.getOwnPropertyDescriptors(native));
  define(globalThis, name, guarded);
  define(native.prototype, 'constructor', guarded);
}

function guardMethod(holder: object, name: string): void {
  const native = Reflect.get(holder, name) as (...given: unknown[]) => unknown;
  const { [name]: guarded } = {
    [name](this: unknown, ...given: unknown[]): unknown {
      return orDie(() => Reflect.apply(native, this, given) as unknown);
    },
  };
  define(holder, name, guarded);
}

function define(holder: object, name: string, value: unknown): void {
  Object.defineProperty(holder, name, { value, writable: true, enumerable: false, configurable: true });
}

/** Calls `act` and passes on its result or its error. An out-of-memory error ends the process instead. */
export function orDie<T>(act: () => T): T {
  try {
    return act();
  } catch (error) {
    return dieOf(error);
  }
}

function dieOf(error: unknown): never {
  const { message, code } = Object.getOwnPropertyDescriptors(
    Object(error) as { message?: unknown; code?: unknown },
  );
  const text: string = typeof message?.value === 'string' ? message.value : '';
  const hasFailed =
    text === ALLOCATION_FAILED || OUT_OF_MEMORY.test(text) || code?.value === NODE_ALLOCATION_FAILED;
  if (!hasFailed) throw error;
  writeSync(2, `${ALLOCATION_FAILED}: out of memory\n`);
  return abort();
}
