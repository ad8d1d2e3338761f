/** Does nothing. */
export function ignore(): void {}

/** Returns a promise that never settles, as the Host of a stopped node does. */
export function never<T>(): Promise<T> {
  return new Promise<T>(ignore);
}

/** Marks a promise as handled, so callers don't have to await it. */
export function handled<T>(promise: Promise<T>): Promise<T> {
  promise.then(undefined, ignore);
  return promise;
}
