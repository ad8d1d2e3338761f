/** What a program can tell about an error without reading its message. */
export function factsOf(error: unknown): unknown {
  if (!(error instanceof Error)) return { thrown: error };
  const { name, cause } = error;
  const keys = ['code', 'actual', 'expected', 'operator', 'context'];
  return { name, cause, ...Object.fromEntries(keys.map((key) => [key, Reflect.get(error, key)])) };
}

/** Runs a function, and returns its result or the facts of its error. */
export async function outcomeOf(run: () => unknown): Promise<unknown> {
  try {
    return { result: await run() };
  } catch (error) {
    return factsOf(error);
  }
}

/** Counts the microtasks that pass until a promise settles. */
export async function microtasksUntil(promise: Promise<unknown>): Promise<number> {
  const state = { isSettled: false };
  const settle = (): void => void (state.isSettled = true);
  promise.then(settle, settle);
  let count = 0;
  for (; !state.isSettled && count < 50; count++) await Promise.resolve();
  return count;
}
