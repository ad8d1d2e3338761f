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

/** Describes a thrown value without running any of its code. */
export function describeThrown(error: unknown, isProxy: IsProxy): Thrown {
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

function ownText(object: object | undefined, key: string): string | undefined {
  const value: unknown =
    object === undefined ? undefined : Object.getOwnPropertyDescriptor(object, key)?.value;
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
