import type { Host } from '@lockstep/api';
import { wallClockMs } from '@lockstep/simulator/suite';
import { AbortController } from './abort.ts';
import { structuredClone } from './clone.ts';
import { makeConsole } from './console.ts';
import { makeDate, wallClockOffsetMs } from './date.ts';
import type { Locate } from './format.ts';
import { makeUuid, mathMaker } from './random.ts';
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
  'clearTimeout',
  'clearInterval',
  'console',
  'Date',
  'Math',
  'performance',
  'crypto',
] as const;

/** The name of a per-node global. */
export type OwnGlobal = (typeof OWN_GLOBALS)[number];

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

/** Creates the globals. `locate` finds where an error was created, for `console`. */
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
      return makeDate(intrinsics.Date, () => wallClockMs(clock) + offsetMs);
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

/** Names that a compartment has by default, but that code under test must not use. */
const REPLACED = {
  Compartment: undefined,
  harden: undefined,
  lockdown: undefined,
  assert: undefined,
  // Code evaluated from a string would run outside any node, without its clock, randomness or console.
  eval: refuseText('eval'),
  Function: Object.defineProperty(refuseText('Function'), 'prototype', { value: Function.prototype }),
  // NaN has many bit patterns, and an operation can return a different one after it's optimized. SES normalizes what
  // a DataView stores, but it can't do that for float arrays.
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

/** Makes functions look native: they have the right names and no readable source. */
function asNative(functions: Functions): Readonly<Functions> {
  const native: Functions = {};
  for (const name of Object.keys(functions)) {
    const bound: unknown = functions[name]?.bind(undefined);
    native[name] = Object.freeze(Object.defineProperty(bound as () => unknown, 'name', { value: name }));
  }
  return Object.freeze(native);
}

/** If the callback throws, the result is a rejected promise, which the simulator can attribute to the node. */
function queueMicrotask(callback: unknown): void {
  if (typeof callback !== 'function') throw new TypeError('queueMicrotask() wants a function to call');
  const call = callback as () => void;
  void Promise.resolve().then(() => call());
}
