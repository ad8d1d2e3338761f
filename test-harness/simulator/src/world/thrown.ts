import { NotPlainData } from '@lockstep/api';
import type { IsProxy } from './engine.ts';
import { kindOf } from './kind-of.ts';

/** Describes a thrown value by its name and message, or by its type if it has neither. */
export interface Thrown {
  readonly text: string;
  readonly notImplemented: boolean;
  /** True for values such as `null`. Their `text` makes sense only after the word "threw". */
  readonly isAnonymous: boolean;
}

/** How many of an error's inner errors a description shows. */
const MAX_INNER = 3;

/** Describes a thrown value and the errors inside it, without running any of their code. */
export function describeThrown(error: unknown, isProxy: IsProxy): Thrown {
  const outer = describeAlone(error, isProxy);
  const inner = innerErrors(error, isProxy).map(
    ([role, one]) => ` [${role}: ${describeAlone(one, isProxy).text}]`,
  );
  return { ...outer, text: outer.text + inner.join('') };
}

/**
 * Lists the errors that an error wraps, nearest first: its `cause`, both halves of a `SuppressedError`, and the
 * `errors` of an `AggregateError`. Each comes with the name of its field.
 */
export function innerErrors(error: unknown, isProxy: IsProxy): [role: string, error: unknown][] {
  const found: [string, unknown][] = [['', error]];
  // A loop over an array also visits the items that it adds.
  for (const [, outer] of found) {
    if (found.length > MAX_INNER) break;
    if (!Error.isError(outer)) continue;
    const errors = ownValue(outer, 'errors');
    const listed = !isProxy(errors) && Array.isArray(errors) ? [0, 1, 2].map((i) => ownValue(errors, i)) : [];
    const fields = ['cause', 'error', 'suppressed'].map((role) => [role, ownValue(outer, role)] as const);
    for (const [role, one] of [...fields, ...listed.map((item) => ['error', item] as const)])
      if (one !== undefined && !found.some(([, known]) => known === one)) found.push([role, one]);
  }
  return found.slice(1, 1 + MAX_INNER);
}

function describeAlone(error: unknown, isProxy: IsProxy): Thrown {
  if (typeof error === 'string')
    return { text: error.slice(0, 500), notImplemented: false, isAnonymous: false };
  if (typeof error !== 'object' || error === null)
    return { text: kindOf(error), notImplemented: false, isAnonymous: true };
  const chain = chainOf(error, isProxy);
  const isError = chain.includes(Error.prototype);
  const message = ownText(chain[0], 'message');
  const name = ownText(chain[0], 'name') ?? (isError ? inheritedName(chain, isProxy) : undefined);
  if (message === undefined)
    return {
      text: name ?? 'an object',
      notImplemented: name === 'NotImplemented',
      isAnonymous: name === undefined,
    };
  return {
    text: name === 'NotImplemented' ? message : `${name ?? 'object'}: ${message}`,
    notImplemented: name === 'NotImplemented',
    isAnonymous: false,
  };
}

/**
 * Explains why a value couldn't be copied, or describes the error if it's a different one. It runs no foreign code.
 */
export function describeRefusal(error: unknown, isProxy: IsProxy): string {
  const chain = typeof error === 'object' && error !== null ? chainOf(error, isProxy) : [];
  const refusal = chain.includes(NotPlainData.prototype) ? ownText(chain[0], 'message') : undefined;
  return refusal ?? describeThrown(error, isProxy).text;
}

/** Returns an object and its prototypes. It stops at a proxy, because reading one runs code. */
function chainOf(error: object, isProxy: IsProxy): readonly object[] {
  const chain: object[] = [];
  let next: object | null = error;
  while (next !== null && !isProxy(next) && chain.length < 10) {
    chain.push(next);
    next = Object.getPrototypeOf(next) as object | null;
  }
  return chain;
}

function ownValue(object: object, key: PropertyKey): unknown {
  return Object.getOwnPropertyDescriptor(object, key)?.value;
}

function ownText(object: object | undefined, key: string): string | undefined {
  const value = object && ownValue(object, key);
  return typeof value === 'string' ? value.slice(0, 500) : undefined;
}

/** Returns the name of an error's class without calling any getter. */
function inheritedName([, ...prototypes]: readonly object[], isProxy: IsProxy): string {
  for (const prototype of prototypes) {
    const constructor: unknown = Object.getOwnPropertyDescriptor(prototype, 'constructor')?.value;
    if (typeof constructor !== 'function' || isProxy(constructor)) continue;
    const name = ownText(constructor, 'name');
    if (name !== undefined && name !== '') return name;
  }
  return 'Error';
}
