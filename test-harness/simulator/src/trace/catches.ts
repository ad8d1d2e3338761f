/** Gets an error that the code has caught, and the id of the line that caught it. */
type Listener = (error: unknown, line: number) => void;

/** Instrumented code passes values through these methods wherever it catches errors. */
export class Catches {
  listener: Listener | undefined = undefined;

  /** Takes the error of a catch clause. */
  clause(line: number, error: unknown): unknown {
    this.listener?.(error, line);
    return error;
  }

  /** Takes a promise's rejection handler. */
  handler(line: number, handle: unknown): unknown {
    if (typeof handle !== 'function') return handle;
    return (error: unknown, ...rest: unknown[]): unknown => handle(this.clause(line, error), ...rest);
  }

  /** Takes the argument of `Promise.allSettled` or `Promise.any`. Other iterables than arrays can't be read twice. */
  promises(line: number, all: unknown): unknown {
    for (const one of Array.isArray(all) ? all : [])
      if (one instanceof Promise) one.catch((error: unknown) => this.listener?.(error, line));
    return all;
  }
}
