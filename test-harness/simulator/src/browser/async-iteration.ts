/* The protocol behind `for await` and `yield*`, with the jobs of ECMA-262 §7.4 and §27.1.6. */
import { isObject, methodOf, type Method } from './methods.ts';
import { runAsync, type Steps } from './steps.ts';

/** The error if `yield*` can't pass an exception on. */
export const NO_THROW = "The iterator does not provide a 'throw' method.";

/** What an iterator's method results in. */
export interface Result {
  readonly value: unknown;
  readonly done: boolean;
}

/** One pass over an async or a synchronous iterable. */
export class AsyncIteration {
  readonly iterator: object;
  readonly #next: Method;

  constructor(iterable: unknown) {
    const startAsync = methodOf(iterable, Symbol.asyncIterator);
    const start = startAsync ?? methodOf(iterable, Symbol.iterator);
    if (start === undefined) throw new TypeError(`${typeof iterable} is not async iterable`);
    const iterator = start.call(iterable);
    if (!isObject(iterator)) throw new TypeError('Result of the iterator method is not an object');
    this.iterator = startAsync === undefined ? asAsync(iterator) : iterator;
    this.#next = Reflect.get(this.iterator, 'next');
  }

  *next(...args: unknown[]): Steps<Result> {
    return resultOf(yield Reflect.apply(this.#next, this.iterator, args));
  }

  /** Calls one of the optional methods. Returns `undefined` without awaiting if the iterator lacks it. */
  *call(name: 'return' | 'throw', ...args: unknown[]): Steps<Result | undefined> {
    const method = methodOf(this.iterator, name);
    return method && resultOf(yield method.apply(this.iterator, args));
  }
}

function resultOf(result: unknown): Result {
  if (!isObject(result)) throw new TypeError(`Iterator result ${String(result)} is not an object`);
  return result as Result;
}

/** Wraps a synchronous iterator in one that awaits each value. */
function asAsync(iterator: object): object {
  const next: Method = Reflect.get(iterator, 'next');
  const close = (): void => {
    const method = methodOf(iterator, 'return');
    if (method !== undefined) resultOf(method.call(iterator));
  };
  function* awaited(method: Method, args: unknown[], isOver = false): Steps<Result> {
    try {
      const { done, value } = resultOf(Reflect.apply(method, iterator, args));
      isOver ||= Boolean(done);
      return { value: yield value, done: Boolean(done) };
    } catch (reason) {
      // The standard closes the iterator only after a rejected value. V8 also closes it if the method fails.
      try {
        if (!isOver) close();
      } catch {
        // The other error came first, so the caller gets that.
      }
      throw reason;
    }
  }
  return {
    next: (...args: unknown[]) => runAsync(() => awaited(next, args)),
    return: (...args: unknown[]) =>
      runAsync(function* () {
        const method = methodOf(iterator, 'return');
        if (method === undefined) return { value: args[0], done: true };
        return yield* awaited(method, args, true);
      }),
    throw: (...args: unknown[]) =>
      runAsync(() => {
        const method = methodOf(iterator, 'throw');
        if (method !== undefined) return awaited(method, args);
        close();
        throw new TypeError(NO_THROW);
      }),
  };
}
