/** If a block and the disposal after it have both thrown, returns the block's error, which is usually the cause. */
export function firstError(error: unknown): unknown {
  return error instanceof SuppressedError ? firstError(error.suppressed) : error;
}

/** Returns an error's message, or the text of any other thrown value. */
export function messageOf(error: unknown): string {
  const first = firstError(error);
  return Error.isError(first) ? first.message : String(first);
}
