/*
 * Turns a worker into the place that a node runs in: the language of the grader, our Promise, and nothing of the
 * browser. Import this first, so that all later modules see the result.
 */
import '@lockstep/runner/language';
import { localeCompare } from '@lockstep/runner/browser';
import { SimPromise } from '@lockstep/simulator/browser';

/** The globals of ES2023 that the grader's compartment has, too. */
export const LANGUAGE: readonly string[] = (
  'AggregateError Array ArrayBuffer BigInt BigInt64Array BigUint64Array Boolean DataView Error EvalError Infinity ' +
  'Int16Array Int32Array Int8Array JSON Map NaN Number Object Promise Proxy RangeError ReferenceError Reflect RegExp ' +
  'Set String Symbol SyntaxError TypeError URIError Uint16Array Uint32Array Uint8Array Uint8ClampedArray WeakMap ' +
  'WeakSet decodeURI decodeURIComponent encodeURI encodeURIComponent escape isFinite isNaN parseFloat parseInt ' +
  'undefined unescape'
).split(' ');

/** The harness needs these. Nodes get their own versions, or none. */
const HARNESS =
  'Date Float32Array Float64Array Function Math TextDecoder TextEncoder atob eval globalThis'.split(' ');

/** Real time in ms. */
export const realNow: () => number = performance.now.bind(performance);

/** Calls `start` with the ports that the page sends, and removes the browser's globals before that. */
export function onConnect(start: (ports: readonly MessagePort[]) => void): void {
  addEventListener('message', ({ ports }: MessageEvent) => {
    const kept = new Set([...LANGUAGE, ...HARNESS]);
    for (let holder: object = globalThis; holder !== Object.prototype; holder = Object.getPrototypeOf(holder))
      for (const name of Object.getOwnPropertyNames(holder))
        if (!kept.has(name)) Reflect.deleteProperty(holder, name);
    start(ports);
  });
}

Object.assign(globalThis, { Promise: SimPromise });
Object.defineProperty(String.prototype, 'localeCompare', { value: localeCompare });
Error.stackTraceLimit = 30;
