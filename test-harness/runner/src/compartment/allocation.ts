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

/** These typed array methods allocate their result directly, without calling a constructor. */
const METHODS = ['toReversed', 'toSorted', 'with'] as const;

interface Constructor {
  readonly prototype: object;
  new (...given: unknown[]): object;
}

const abort = process.abort.bind(process);

for (const name of CONSTRUCTORS) guardConstructor(name);
const typedArray = Object.getPrototypeOf(Uint8Array.prototype) as Record<string, unknown>;
for (const name of METHODS) guardMethod(typedArray, name);

function guardConstructor(name: (typeof CONSTRUCTORS)[number]): void {
  const native = Reflect.get(globalThis, name) as Constructor;
  const holder: object = {
    [name]: function (first: unknown, second: unknown, third: unknown): object {
      // The bundle isn't in strict mode by default, and non-strict functions have properties that SES can't remove.
      'use strict';
      const made: unknown = new.target;
      if (made === undefined) throw new TypeError(`Constructor ${name} requires 'new'`);
      // Reject resizable buffers. When one runs out of memory, its error looks the same as other errors.
      if (name === 'ArrayBuffer' && second !== undefined) {
        throw new RangeError('buffers that change their size are not available here');
      }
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

function guardMethod(prototype: Record<string, unknown>, name: string): void {
  const native = prototype[name] as (...given: unknown[]) => unknown;
  const { [name]: guarded } = {
    [name](this: unknown, ...given: unknown[]): unknown {
      return orDie(() => Reflect.apply(native, this, given) as unknown);
    },
  };
  define(prototype, name, guarded);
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
  if (message?.value !== ALLOCATION_FAILED && code?.value !== NODE_ALLOCATION_FAILED) throw error;
  writeSync(2, `${ALLOCATION_FAILED}: out of memory\n`);
  return abort();
}
