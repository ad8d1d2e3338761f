import type { Host } from '@lockstep/api';
import { AbortController } from './abort.ts';
import { structuredClone } from './clone.ts';
import { makeConsole } from './console.ts';
import { makeDate, wallClockOffsetMs } from './date.ts';
import type { Locate } from './format.ts';
import { makeUuid, mathMaker } from './random.ts';
import { TextDecoder, TextEncoder } from './text.ts';
import { makeTimers } from './timers.ts';

/** The intrinsics of the language that all compartments share and that give away neither time nor chance. */
export interface SharedIntrinsics {
  readonly Date: { readonly prototype: object; readonly parse: unknown; readonly UTC: unknown };
  readonly Math: object;
}

type Functions = Record<string, (...args: never[]) => unknown>;

/** Globals of which each node has its own: they give time and chance, or have a place for output. */
const OWN_GLOBALS = [
  'setTimeout',
  'setInterval',
  'clearTimeout',
  'clearInterval',
  'console',
  'Date',
  'Math',
  'performance',
  'crypto',
] as const;

/** The name of one of them. */
export type OwnGlobal = (typeof OWN_GLOBALS)[number];

/** The names that code under test sees beside the language's own: those that `@lockstep/api/globals` declares. */
export interface Globals {
  /** Those that give away neither time nor chance: one set for all nodes. The caller hardens them. */
  readonly shared: Readonly<Record<string, unknown>>;
  /** Names of those that are each node's own: time, chance and output. */
  readonly ownNames: readonly OwnGlobal[];
  /**
   * Makes those of `names` for one boot of one node, in this order. Frozen on the spot, which costs a tenth of having
   * all that is made searched and hardened.
   */
  own(host: Host, names: readonly OwnGlobal[]): unknown[];
}

/** @param locate says where an error was made, for `console`. */
export function makeGlobals(intrinsics: SharedIntrinsics, locate: Locate): Globals {
  const makeMath = mathMaker(intrinsics.Math);
  const shared = {
    ...REPLACED,
    ...asNative({ queueMicrotask, structuredClone }),
    AbortController,
    TextEncoder,
    TextDecoder,
  };
  const makers: Readonly<Record<OwnGlobal, (host: Host, timers: () => Readonly<Functions>) => unknown>> = {
    setTimeout: (_host, timers) => timers().setTimeout,
    setInterval: (_host, timers) => timers().setInterval,
    clearTimeout: (_host, timers) => timers().clearTimeout,
    clearInterval: (_host, timers) => timers().clearInterval,
    console: (host) => asNative(makeConsole(host, locate)),
    Date: ({ id, clock }) => {
      const offsetMs = wallClockOffsetMs(id);
      return makeDate(intrinsics.Date, () => clock.now() + offsetMs);
    },
    Math: ({ random }) => makeMath(random),
    performance: ({ clock }) => asNative({ now: () => clock.now() }),
    crypto: ({ random }) => asNative({ randomUUID: makeUuid(random) }),
  };
  const own: Globals['own'] = (host, names) => {
    let made: Readonly<Functions> | undefined;
    const timers = (): Readonly<Functions> => (made ??= asNative(makeTimers(host.clock)));
    return names.map((name) => makers[name](host, timers));
  };
  return { shared, ownNames: OWN_GLOBALS, own };
}

/** Names that the compartment would have by itself, and code under test has no use for. */
const REPLACED = {
  Compartment: undefined,
  harden: undefined,
  lockdown: undefined,
  assert: undefined,
  // Code made of text would be evaluated outside of every node, with no clock, no chance and no console.
  eval: refuseText('eval'),
  Function: Object.defineProperty(refuseText('Function'), 'prototype', { value: Function.prototype }),
  // NaN is one value with many bit patterns, and which one an operation gives changes once it has been compiled. SES
  // sees to what a DataView stores, and leaves these out, because what they do cannot be controlled.
  Float32Array: refuseFloats('Float32Array'),
  Float64Array: refuseFloats('Float64Array'),
};

function refuseText(name: string): object {
  return refuse(name, () => new EvalError(`${name}() is not available here: code can't be made of text`));
}

function refuseFloats(name: string): object {
  const why = 'it shows the bits of NaN, which no seed repeats';
  return refuse(
    name,
    () => new TypeError(`${name} is not available here: ${why}; take an array, or a DataView`),
  );
}

function refuse(name: string, makeError: () => Error): object {
  function refused(): never {
    throw makeError();
  }
  return Object.defineProperty(refused, 'name', { value: name });
}

/** Functions that look like the platform's own: with their names, and without a text that could be read. */
function asNative(functions: Functions): Readonly<Functions> {
  const native: Functions = {};
  for (const name of Object.keys(functions)) {
    const bound: unknown = functions[name]?.bind(undefined);
    native[name] = Object.freeze(Object.defineProperty(bound as () => unknown, 'name', { value: name }));
  }
  return Object.freeze(native);
}

/** A rejected promise rather than an exception outside of everything: the world knows whose it is. */
function queueMicrotask(callback: unknown): void {
  if (typeof callback !== 'function') throw new TypeError('queueMicrotask() wants a function to call');
  const call = callback as () => void;
  void Promise.resolve().then(() => call());
}
