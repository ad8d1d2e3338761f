/*
 * Hardens the built-in objects of this process. A program that evaluates untrusted code must import this module
 * first, so that all later modules see the hardened objects.
 */
import './allocation.ts';
import { ignoreLocales } from './language.ts';
import { restoreFreeze } from './freeze.ts';
import { restrictMembers, saveMembers } from './restrict.ts';
import 'ses';

/** Changing these properties disables V8's fast paths, and `map` and `filter` become twenty times slower. */
const WATCHED = new Set(['constructor', 'exec']);

const AsyncGenerator = Object.getPrototypeOf(async function* () {}) as { readonly prototype: object };
const AsyncIterator = { prototype: Object.getPrototypeOf(AsyncGenerator.prototype) as object };
const ownRealm = Object.assign(Object.create(globalThis) as object, { AsyncGenerator, AsyncIterator });
const members = saveMembers(ownRealm);

restoreFreeze();
repairIntrinsics({
  overrideTaming: 'min',
  errorTaming: 'safe',
  consoleTaming: 'unsafe',
  errorTrapping: 'none',
  unhandledRejectionTrapping: 'none',
  reporting: 'none',
  stackFiltering: 'verbose',
});
ignoreLocales();
// SES gives compartments their own `Date`, `Error`, `Math`, `RegExp` and `Symbol`.
const compartmentRealm = new Compartment({ __options__: true, globals: {} }).globalThis;
for (const realm of [ownRealm, compartmentRealm]) restrictMembers(realm, members);
// SES doesn't know this class. It would lead to the engine's own `Error`, which controls all stack traces.
Object.setPrototypeOf(SuppressedError, compartmentRealm['Error'] as object);
enableOverrides();
hardenIntrinsics();
harden([SuppressedError, DisposableStack, AsyncDisposableStack]);
restoreFastProperties();
// Keep enough frames to reach the submission's code, below the frames of built-ins and the harness.
Error.stackTraceLimit = 30;

/**
 * Deleting a property, as we and SES do, turns an object into a hash table in V8. Optimized code then can't inline a
 * call such as `Math.min` or `Array.isArray`. V8 undoes that for the prototypes of an object that a loop enumerates.
 */
function restoreFastProperties(): void {
  const constructors = [
    Object,
    Array,
    RegExp,
    Number,
    String,
    Symbol,
    Map,
    Promise,
    Error,
    ArrayBuffer,
    Uint8Array,
  ];
  for (const builtIn of [...constructors, Math, JSON, Reflect]) for (const _ in Object.create(builtIn)) break;
}

/**
 * If a prototype is frozen, assigning to an inherited property fails: `error.message = …`, `list.toString = …`,
 * `counts['constructor'] = 1`. We replace these properties with accessors that define an own property, so the
 * assignment works as expected.
 *
 * Optimized code reads the accessors at no extra cost.
 */
function enableOverrides(): void {
  const natives = [TypeError, RangeError, SyntaxError, ReferenceError, EvalError, URIError, AggregateError];
  enable(Object.prototype, [
    'constructor',
    'hasOwnProperty',
    'isPrototypeOf',
    'propertyIsEnumerable',
    'toLocaleString',
    'valueOf',
    '__defineGetter__',
    '__defineSetter__',
    '__lookupGetter__',
    '__lookupSetter__',
  ]);
  enable(Function.prototype, ['apply', 'bind', 'call', 'constructor']);
  enable(Error.prototype, ['constructor', 'message', 'toString']);
  for (const native of [...natives, SuppressedError]) enable(native.prototype, ['message', 'name']);
  const generators = [function* () {}, async function* () {}].map((make): unknown =>
    Object.getPrototypeOf(make.prototype),
  );
  const typedArray: unknown = Object.getPrototypeOf(Uint8Array.prototype);
  const stacks = [DisposableStack, AsyncDisposableStack];
  const unwatched = [Map, Set, WeakMap, WeakSet, ArrayBuffer, DataView, Date, ...stacks].map(
    ({ prototype }) => prototype,
  );
  for (const prototype of [...unwatched, typedArray as object]) enable(prototype, ['constructor']);
  const watched = [Array, Iterator, Promise, RegExp, Uint8Array].map(({ prototype }): object => prototype);
  const helper: unknown = Object.getPrototypeOf([].values().drop(0));
  for (const prototype of [...unwatched, ...watched, typedArray, helper, ...generators])
    enableMethods(prototype as object);
}

/** Lets objects that inherit from `prototype` override any of its methods by assignment. */
export function enableMethods(prototype: object): void {
  enable(
    prototype,
    Object.getOwnPropertyNames(prototype).filter((name) => !WATCHED.has(name)),
  );
}

function enable(prototype: object, names: readonly string[]): void {
  for (const name of names) {
    const descriptor = Object.getOwnPropertyDescriptor(prototype, name);
    if (descriptor === undefined || !('value' in descriptor) || descriptor.configurable !== true) continue;
    const value: unknown = descriptor.value;
    const accessors = {
      get(): unknown {
        return value;
      },
      set(this: object, own: unknown): void {
        if (this === prototype) throw new TypeError(`Cannot assign to read only property '${name}'`);
        // An existing property keeps its attributes, so assigning to a frozen one still fails.
        if (Object.hasOwn(this, name)) Object.defineProperty(this, name, { value: own });
        else
          Object.defineProperty(this, name, {
            value: own,
            writable: true,
            enumerable: true,
            configurable: true,
          });
      },
    };
    const get = Object.getOwnPropertyDescriptor(accessors, 'get')?.value as () => unknown;
    // Hardening doesn't call getters, so it would miss this function unless we expose it. Nodes could use an unfrozen
    // function to share data.
    Object.defineProperty(get, 'originalValue', { value });
    Object.defineProperty(prototype, name, {
      get,
      set: Object.getOwnPropertyDescriptor(accessors, 'set')?.value as (own: unknown) => void,
      enumerable: descriptor.enumerable === true,
      configurable: true,
    });
  }
}
