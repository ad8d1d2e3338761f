/** A function that takes any receiver and arguments. */
export type Method = (this: unknown, ...args: unknown[]) => unknown;

/** Reports whether the language counts the value as an object. */
export function isObject(value: unknown): value is object {
  return (typeof value === 'object' && value !== null) || typeof value === 'function';
}

/** Returns an optional method of a value, and throws if the property holds something else. */
export function methodOf(value: unknown, key: string | symbol): Method | undefined {
  const method = (value as Record<string | symbol, unknown>)[key];
  if (method === undefined || method === null) return undefined;
  if (typeof method !== 'function') throw new TypeError(`${String(key)} is not a function`);
  return method as Method;
}
