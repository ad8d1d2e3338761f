import type { Host } from '@lockstep/api';
import { wallClockMs } from '@lockstep/simulator/suite';
import type { PLATFORM } from '../../solution/list.ts';
import { refusalOf } from '../../solution/refusals.ts';
import { refuseMembers } from '../restrict.ts';
import { AbortController, AbortSignal, setClock, timeoutSignal } from './abort.ts';
import { atob, btoa } from './base64.ts';
import { structuredClone } from './clone.ts';
import { makeConsole } from './console.ts';
import { EPOCH_MS, makeDate, wallClockOffsetMs } from './date.ts';
import { CustomEvent, Event, EventTarget, stateOf } from './events.ts';
import { DOMException } from './exception.ts';
import type { Locate } from './format.ts';
import { fillRandomly, makeUuid, mathMaker } from './random.ts';
import { TextDecoder, TextEncoder } from './text.ts';
import { makeTimers } from './timers.ts';

export { EPOCH_MS } from './date.ts';
export { makeUuid } from './random.ts';

/** The built-ins that all compartments share. They expose neither the time nor randomness. */
export interface SharedIntrinsics {
  readonly Date: { readonly prototype: object; readonly parse: unknown; readonly UTC: unknown };
  readonly Math: object;
}

type Functions = Record<string, (...args: never[]) => unknown>;

/** The globals that each node gets its own copy of, because they provide time, randomness or output. */
const OWN_GLOBALS = [
  'setTimeout',
  'setInterval',
  'setImmediate',
  'clearTimeout',
  'clearInterval',
  'clearImmediate',
  'console',
  'Date',
  'Math',
  'performance',
  'crypto',
  'AbortController',
  'AbortSignal',
  'Event',
  'CustomEvent',
] as const satisfies readonly (keyof typeof PLATFORM | 'Date' | 'Math')[];

/** The name of a per-node global. */
export type OwnGlobal = (typeof OWN_GLOBALS)[number];

/** The list's other globals. Each platform creates `globalThis` itself. */
type SharedGlobal = Exclude<keyof typeof PLATFORM, OwnGlobal | 'globalThis'>;

/**
 * The globals that code under test sees in addition to JavaScript's built-ins. `@lockstep/api/globals` declares them.
 */
export interface Globals {
  /** The globals that all nodes share. The caller hardens them. */
  readonly shared: Readonly<Record<string, unknown>>;
  /** The names of the per-node globals. */
  readonly ownNames: readonly OwnGlobal[];
  /**
   * Creates the named globals for one boot of one node, in order. They are frozen directly, which is ten times
   * cheaper than hardening them.
   */
  own(host: Host, names: readonly OwnGlobal[]): unknown[];
}

/** The classes that code under test can reach through the globals. The caller hardens them. */
export const CLASSES = {
  AbortController,
  AbortSignal,
  CustomEvent,
  DOMException,
  Event,
  EventTarget,
  TextDecoder,
  TextEncoder,
};
// Bundlers rename classes, and `console.log` prints these names.
for (const [value, named] of Object.entries(CLASSES)) Object.defineProperty(named, 'name', { value });

/** Creates the globals. `locate` finds where an error was created, for `console`. */
export function makeGlobals(intrinsics: SharedIntrinsics, locate: Locate): Globals {
  const makeMath = mathMaker(intrinsics.Math);
  const provided = {
    ...asNative({ atob, btoa, queueMicrotask, structuredClone }),
    // Code that is evaluated once for all boots gets this one. Its events have the time 0.
    AbortController,
    DOMException,
    EventTarget,
    TextEncoder,
    TextDecoder,
  } satisfies Record<SharedGlobal, unknown> & { AbortController: unknown };
  const makers: Readonly<Record<OwnGlobal, (host: Host, timers: () => Readonly<Functions>) => unknown>> = {
    setTimeout: (_host, timers) => timers().setTimeout,
    setInterval: (_host, timers) => timers().setInterval,
    setImmediate: (_host, timers) => timers().setImmediate,
    clearTimeout: (_host, timers) => timers().clearTimeout,
    clearInterval: (_host, timers) => timers().clearInterval,
    clearImmediate: (_host, timers) => timers().clearImmediate,
    console: (host) => namespace('console', asNative(makeConsole(host, locate))),
    Date: (host) => makeDate(intrinsics.Date, wallClockOf(host)),
    Math: ({ random }) => makeMath(random),
    performance: (host) => {
      const { clock } = host;
      const timeOrigin = EPOCH_MS + wallClockOf(host)() - clock.now();
      return namespace('performance', { ...asNative({ now: () => clock.now() }), timeOrigin });
    },
    crypto: ({ random }) => {
      const getRandomValues = (array: unknown): unknown => fillRandomly(random, array);
      return namespace('crypto', asNative({ randomUUID: makeUuid(random), getRandomValues }));
    },
    AbortController: ({ clock }) => forNode(AbortController, (made) => setClock(made, clock)),
    AbortSignal: ({ clock }) =>
      forNode(AbortSignal, undefined, asNative({ timeout: (ms: unknown) => timeoutSignal(clock, ms) })),
    Event: ({ clock }) => forNode(Event, (made) => (stateOf(made).timeStamp = clock.now())),
    CustomEvent: ({ clock }) => forNode(CustomEvent, (made) => (stateOf(made).timeStamp = clock.now())),
  };
  const own: Globals['own'] = (host, names) => {
    let made: Readonly<Functions> | undefined;
    const timers = (): Readonly<Functions> => (made ??= asNative(makeTimers(host.clock)));
    return names.map((name) => makers[name](host, timers));
  };
  return { shared: { ...STAND_INS, ...provided }, ownNames: OWN_GLOBALS, own };
}

function wallClockOf({ id, clock }: Host): () => number {
  const offsetMs = wallClockOffsetMs(id);
  return () => wallClockMs(clock) + offsetMs;
}

/** The refused functions that throw when they are called. They exist, so that `instanceof` works with them. */
const STAND_INS = {
  eval: standIn('eval', EvalError),
  Function: Object.defineProperty(standIn('Function()', EvalError), 'prototype', {
    value: Function.prototype,
  }),
  Float16Array: standIn('Float16Array', TypeError),
  Float32Array: standIn('Float32Array', TypeError),
  Float64Array: standIn('Float64Array', TypeError),
};

function standIn(name: string, Kind: ErrorConstructor | EvalErrorConstructor | TypeErrorConstructor): object {
  function refused(): never {
    throw new Kind(String(refusalOf(name)));
  }
  return Object.defineProperty(refused, 'name', { value: name.replace('()', '') });
}

/** For `console` and its kind, an object with the getters that refuse Node's other members. */
const REFUSING = new Map<string, object>();

function namespace(name: string, members: object): object {
  const refusing = REFUSING.getOrInsertComputed(name, () => Object.freeze(refuseMembers({}, name)));
  return Object.freeze(Object.create(refusing, Object.getOwnPropertyDescriptors(members)) as object);
}

/**
 * Returns one node's constructor for a shared class. Its instances have the shared prototype, so `instanceof` and
 * subclasses work, and the engine's optimized code serves every boot.
 *
 * @param prepare gets each new instance.
 */
function forNode<T extends object>(
  shared: new (...args: never[]) => T,
  prepare?: (made: T) => void,
  statics: object = {},
): object {
  function OwnClass(first: unknown, second: unknown): T {
    // The bundle isn't in strict mode by default.
    'use strict';
    const target: unknown = new.target;
    if (target === undefined) throw new TypeError(`Constructor ${shared.name} requires 'new'`);
    const made = Reflect.construct(
      shared,
      [first, second],
      target === OwnClass ? shared : (target as typeof shared),
    ) as T;
    prepare?.(made);
    return made;
  }
  Object.defineProperties(OwnClass, { name: { value: shared.name }, prototype: { value: shared.prototype } });
  return Object.freeze(Object.setPrototypeOf(Object.assign(OwnClass, statics), shared) as object);
}

/** Makes functions look native: they have the right names and no readable source. */
function asNative<T extends Functions>(functions: T): Readonly<T> {
  const native: Functions = {};
  for (const name of Object.keys(functions)) {
    const bound: unknown = functions[name]?.bind(undefined);
    native[name] = Object.freeze(Object.defineProperty(bound as () => unknown, 'name', { value: name }));
  }
  return Object.freeze(native as T);
}

/** If the callback throws, the result is a rejected promise, which the simulator can attribute to the node. */
function queueMicrotask(callback: unknown): void {
  if (typeof callback !== 'function') throw new TypeError('queueMicrotask() wants a function to call');
  const call = callback as () => void;
  void Promise.resolve().then(() => call());
}
