import { NotPlainData } from '@lockstep/api';
import type { Sentence, Text } from '@lockstep/sentences';
import { textOf } from '../suite/words.ts';
import type { IsProxy } from './engine.ts';
import { kindOf } from './kind-of.ts';
import { reasonOf } from './reasons.ts';
import { say } from './words.ts';

/** Describes a thrown value by its name and message, or by its type if it has neither. */
export interface Thrown {
  readonly text: Text;
  readonly notImplemented: boolean;
  /** True for values such as `null`. Their `text` makes sense only after the word "threw". */
  readonly isAnonymous: boolean;
}

type Flaw = NonNullable<NotPlainData['flaw']>;

/** How many of an error's inner errors a description shows. */
const MAX_INNER = 3;

/** Describes a thrown value and the errors inside it, without running any of their code. */
export function describeThrown(error: unknown, isProxy: IsProxy): Thrown {
  const outer = describeAlone(error, isProxy);
  let { text } = outer;
  for (const [role, one] of innerErrors(error, isProxy))
    text = say('with inner error', { outer: text, role, inner: describeAlone(one, isProxy).text });
  return { ...outer, text };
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
  const message = messageOf(chain[0], isProxy);
  const name = ownText(chain[0], 'name') ?? (isError ? inheritedName(chain, isProxy) : undefined);
  if (message === undefined)
    return {
      text: name ?? kindOf(error),
      notImplemented: name === 'NotImplemented',
      isAnonymous: name === undefined,
    };
  return {
    text: name === 'NotImplemented' ? message : withName(name ?? 'object', message),
    notImplemented: name === 'NotImplemented',
    isAnonymous: false,
  };
}

/**
 * Explains why a value couldn't be copied, or describes the error if it's a different one. It runs no foreign code.
 */
export function describeRefusal(error: unknown, isProxy: IsProxy): Text {
  const chain = typeof error === 'object' && error !== null ? chainOf(error, isProxy) : [];
  const refusal = chain.includes(NotPlainData.prototype) ? messageOf(chain[0], isProxy) : undefined;
  return refusal ?? describeThrown(error, isProxy).text;
}

/** Puts a name, such as that of an error or a method, before a message. */
export function withName(name: string, message: Text): Text {
  return typeof message === 'string' ? `${name}: ${message}` : say('named', { name, message });
}

/** Returns an error's message: as a sentence if the error is ours, and the code hasn't changed the message. */
function messageOf(error: object | undefined, isProxy: IsProxy): Text | undefined {
  const message = ownText(error, 'message');
  if (error === undefined || message === undefined) return undefined;
  const reason = reasonOf(error) ?? describeFlaw(ownValue(error, 'flaw'), isProxy);
  return reason !== undefined && String(reason) === message ? reason : message;
}

/** Says why a value isn't plain data. Any code can make a `NotPlainData`, so its `flaw` may be anything. */
function describeFlaw(flaw: unknown, isProxy: IsProxy): Sentence | undefined {
  if (typeof flaw !== 'object' || flaw === null || isProxy(flaw)) return undefined;
  const text = (field: keyof Flaw): string => ownText(flaw, field) ?? '';
  const number = (field: keyof Flaw): number => {
    const value = ownValue(flaw, field);
    return typeof value === 'number' ? value : 0;
  };
  const what = textOf(text('what'));
  const part = text('path') === '' ? what : say('part', { what, path: text('path') });
  const values = { part, className: text('className'), limit: number('limit'), growth: number('growth') };
  // An unknown kind does no harm, because its sentence won't equal the message.
  return say(`flaw/${text('kind') as Flaw['kind']}`, values);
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
