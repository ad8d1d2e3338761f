import { AsyncIteration } from './async-iteration.ts';
import { methodOf, type Method } from './methods.ts';
import { SimPromise } from './promise.ts';
import { runAsync, type Steps } from './steps.ts';

/** A replacement for `Array.fromAsync`, with the same jobs. */
export function fromAsync(this: unknown, items: unknown, map?: Method, self?: unknown): SimPromise {
  const List = (typeof this === 'function' ? this : Array) as ArrayConstructor;
  return runAsync(function* () {
    if (map !== undefined && typeof map !== 'function')
      throw new TypeError(`${String(map)} is not a function`);
    const list = new List<unknown>();
    function* add(value: unknown): Steps<void> {
      list.push(map === undefined ? value : yield map.call(self, value, list.length));
    }
    if ((methodOf(items, Symbol.asyncIterator) ?? methodOf(items, Symbol.iterator)) !== undefined)
      yield* forEach(new AsyncIteration(items), add);
    else {
      const like = items as ArrayLike<unknown>;
      const length = Math.trunc(like.length);
      for (let index = 0; index < length; index++) yield* add(yield like[index]);
    }
    return list;
  });
}

function* forEach(iteration: AsyncIteration, add: (value: unknown) => Steps<void>): Steps<void> {
  try {
    for (let result = yield* iteration.next(); !result.done; result = yield* iteration.next())
      yield* add(result.value);
  } catch (error) {
    throw yield* close(iteration.iterator, error);
  }
}

/**
 * Closes the iterator after an error, and returns the error to report. V8 departs from the standard here, and we
 * follow V8: it also closes an iterator whose `next` has failed, starts again if closing is rejected, and never
 * settles if `return` throws.
 */
function* close(iterator: object, error: unknown): Steps {
  let closing: unknown;
  try {
    const method = methodOf(iterator, 'return');
    if (method === undefined) return error;
    closing = method.call(iterator);
  } catch {
    closing = SimPromise.withResolvers().promise;
  }
  try {
    yield closing;
    return error;
  } catch (reason) {
    return yield* close(iterator, reason);
  }
}
