import { power } from './power.ts';

/*
 * Provides the same language in Node and in every browser, so that runs don't depend on the machine. The
 * language is ES2023, which is also what the editor assumes in a work folder. Newer features are removed, and
 * functions whose results vary are replaced.
 *
 * Import this module before SES, which hardens the built-ins that it finds.
 */

/** The names that came after ES2023, grouped by the object they belong to. */
const LATER: Readonly<Record<string, readonly string[]>> = {
  '': ['AsyncDisposableStack', 'DisposableStack', 'Float16Array', 'Iterator', 'SuppressedError', 'Temporal'],
  Array: ['fromAsync'],
  'ArrayBuffer.prototype': ['detached', 'transfer', 'transferToFixedLength'],
  Atomics: ['pause'],
  'DataView.prototype': ['getFloat16', 'setFloat16'],
  'Date.prototype': ['toTemporalInstant'],
  Error: ['isError'],
  JSON: ['isRawJSON', 'rawJSON'],
  Map: ['groupBy'],
  'Map.prototype': ['getOrInsert', 'getOrInsertComputed'],
  Math: ['f16round', 'sumPrecise'],
  Object: ['groupBy'],
  Promise: ['try', 'withResolvers'],
  RegExp: ['escape'],
  'Set.prototype': [
    'difference',
    'intersection',
    'isDisjointFrom',
    'isSubsetOf',
    'isSupersetOf',
    'symmetricDifference',
    'union',
  ],
  Uint8Array: ['fromBase64', 'fromHex'],
  'Uint8Array.prototype': ['setFromBase64', 'setFromHex', 'toBase64', 'toHex'],
  'WeakMap.prototype': ['getOrInsert', 'getOrInsertComputed'],
};

/** The members of the iterator prototype in ES2023. */
const ITERATOR_MEMBERS: ReadonlySet<PropertyKey> = new Set([Symbol.iterator]);

for (const [path, names] of Object.entries(LATER)) {
  const holder = holderOf(path);
  if (holder !== undefined) for (const name of names) Reflect.deleteProperty(holder, name);
}

const arrayIterator = Object.getPrototypeOf([][Symbol.iterator]()) as object;
const iteratorPrototype = Object.getPrototypeOf(arrayIterator) as object;
for (const name of Reflect.ownKeys(iteratorPrototype)) {
  if (!ITERATOR_MEMBERS.has(name)) Reflect.deleteProperty(iteratorPrototype, name);
}

const { pow } = { pow: (base: number, exponent: number): number => power(base, exponent) };
Object.defineProperty(Math, 'pow', { value: pow });

function holderOf(path: string): object | undefined {
  let holder: unknown = globalThis;
  for (const name of path === '' ? [] : path.split('.')) holder = Reflect.get(Object(holder) as object, name);
  return typeof holder === 'object' || typeof holder === 'function' ? (holder ?? undefined) : undefined;
}
