/*
 * Sets up a worker so that nodes can run in it. They get the same globals as in the grader and our own Promise, but
 * no browser APIs. Import this module first, so that all other modules see these changes.
 */
import './built-ins.ts';
import '@lockstep/runner/language';
import { localeCompare } from '@lockstep/runner/browser';
import { SimPromise } from '@lockstep/simulator/browser';

/** The ES2023 globals that the grader's compartment also provides. */
export const LANGUAGE: readonly string[] = (
  'AggregateError Array ArrayBuffer BigInt BigInt64Array BigUint64Array Boolean DataView Error EvalError Infinity ' +
  'Int16Array Int32Array Int8Array JSON Map NaN Number Object Promise Proxy RangeError ReferenceError Reflect RegExp ' +
  'Set String Symbol SyntaxError TypeError URIError Uint16Array Uint32Array Uint8Array Uint8ClampedArray WeakMap ' +
  'WeakSet decodeURI decodeURIComponent encodeURI encodeURIComponent escape isFinite isNaN parseFloat parseInt ' +
  'undefined unescape'
).split(' ');

/** Globals that we keep because the harness needs them. Nodes get a replacement, or don't see them at all. */
const HARNESS =
  'Date Float32Array Float64Array Function Math TextDecoder TextEncoder atob eval globalThis'.split(' ');

/** Real time in ms. */
export const realNow: () => number = performance.now.bind(performance);

/** Removes the browser's globals, and then calls `start` with the ports that the page sends. */
export function onConnect(start: (ports: readonly MessagePort[]) => void): void {
  addEventListener('message', ({ ports }: MessageEvent) => {
    const kept = new Set([...LANGUAGE, ...HARNESS]);
    for (let holder: object = globalThis; holder !== Object.prototype; holder = Object.getPrototypeOf(holder))
      for (const name of Object.getOwnPropertyNames(holder))
        if (!kept.has(name)) Reflect.deleteProperty(holder, name);
    start(ports);
  });
}

// The grader's Node runs with `--disable-proto=delete`, so `__proto__` is an ordinary key there.
Reflect.deleteProperty(Object.prototype, '__proto__');
Object.assign(globalThis, { Promise: SimPromise });
Object.defineProperty(String.prototype, 'localeCompare', { value: localeCompare });
Error.stackTraceLimit = 30;
