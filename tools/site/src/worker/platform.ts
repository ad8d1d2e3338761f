/*
 * Sets up a worker so that nodes can run in it. They get the same globals as in the grader and our own Promise, but
 * no browser APIs. Import this module first, so that all other modules see these changes.
 */
import './built-ins.ts';
import { ignoreLocales } from '@lockstep/runner/language';
import { LANGUAGE, restrictMembers } from '@lockstep/runner/browser';
import { SimPromise } from '@lockstep/simulator/browser';

/** Globals that we keep because the harness needs them. Nodes get a replacement, or don't see them at all. */
const HARNESS = 'Float32Array Float64Array TextDecoder TextEncoder atob eval globalThis'.split(' ');

/** Real time in ms. */
export const realNow: () => number = performance.now.bind(performance);

/** Removes the browser's globals, and then calls `start` with the ports that the page sends. */
export function onConnect(start: (ports: readonly MessagePort[]) => void): void {
  addEventListener('message', ({ ports }: MessageEvent) => {
    const kept = new Set([...Object.keys(LANGUAGE), ...HARNESS]);
    for (let holder: object = globalThis; holder !== Object.prototype; holder = Object.getPrototypeOf(holder))
      for (const name of Object.getOwnPropertyNames(holder))
        if (!kept.has(name)) Reflect.deleteProperty(holder, name);
    start(ports);
  });
}

Object.assign(globalThis, { Promise: SimPromise });
ignoreLocales();
restrictMembers(globalThis);
Error.stackTraceLimit = 30;
