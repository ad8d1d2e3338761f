/**
 * Calls `use` with a factory's result, after awaiting it if it is a promise. Calling the promise's own `then` would
 * let untrusted code replace the value that `use` returns.
 */
export function withFactoryResult<Used>(made: unknown, use: (made: unknown) => Used): Used | Promise<Used> {
  return isThenable(made) ? useLater(made, use) : use(made);
}

async function useLater<Used>(made: PromiseLike<unknown>, use: (made: unknown) => Used): Promise<Used> {
  return use(await made);
}

function isThenable(value: unknown): value is PromiseLike<unknown> {
  return (
    typeof value === 'object' && value !== null && typeof (value as { then?: unknown }).then === 'function'
  );
}
