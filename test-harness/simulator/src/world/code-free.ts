import type { IsProxy } from './engine.ts';

/** Deeper values can't be copied anyway. */
const MAX_DEPTH = 64;

/**
 * Reports whether a value can be read without running any getter or proxy. Only recorded runs read some values, so
 * reading them must not change the run.
 */
export function isCodeFree(value: unknown, isProxy: IsProxy, depth = 0): boolean {
  if (typeof value !== 'object' || value === null) return true;
  if (isProxy(value) || depth >= MAX_DEPTH) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  if (ArrayBuffer.isView(value)) return prototype === Uint8Array.prototype;
  if (prototype !== null && prototype !== Object.prototype && prototype !== Array.prototype) return false;
  for (const name of Object.getOwnPropertyNames(value)) {
    const descriptor = Object.getOwnPropertyDescriptor(value, name) ?? {};
    if (!('value' in descriptor && isCodeFree(descriptor.value, isProxy, depth + 1))) return false;
  }
  return true;
}
