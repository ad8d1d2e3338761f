/* Async generators, with the jobs of ECMA-262 §27.6. */
import { NO_THROW, type AsyncIteration, type Result } from './async-iteration.ts';
import { SimPromise, type Capability } from './promise.ts';
import { runAsync, type Steps } from './steps.ts';

/** A body yields this in place of `await value`. */
export class Await {
  readonly value: unknown;

  constructor(value: unknown) {
    this.value = value;
  }
}

/** A body yields this in place of `yield* iterable`. */
export class Delegate {
  readonly iteration: AsyncIteration;

  constructor(iteration: AsyncIteration) {
    this.iteration = iteration;
  }
}

/** How a generator is resumed. */
interface Resumption {
  readonly how: 'next' | 'return' | 'throw';
  readonly value: unknown;
}

/** An async generator whose body was compiled to a synchronous one. The body awaits a value before it yields it. */
export class SimAsyncGenerator {
  readonly #body: Generator;
  /** The first request is being answered. */
  readonly #requests: (Resumption & Capability)[] = [];
  /** The iteration of the `yield*` at which the body stands. */
  #inner: AsyncIteration | undefined;

  constructor(body: Generator) {
    this.#body = body;
  }

  get [Symbol.toStringTag](): string {
    return 'AsyncGenerator';
  }

  next(value?: unknown): SimPromise {
    return this.#enqueue({ how: 'next', value });
  }

  return(value?: unknown): SimPromise {
    return this.#enqueue({ how: 'return', value });
  }

  throw(value?: unknown): SimPromise {
    return this.#enqueue({ how: 'throw', value });
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  [Symbol.asyncDispose](): SimPromise {
    const closing = this.return();
    return runAsync(function* () {
      yield closing;
    });
  }

  #enqueue(resumption: Resumption): SimPromise {
    const capability = SimPromise.withResolvers();
    if (this.#requests.push({ ...resumption, ...capability }) === 1) void runAsync(() => this.#answerAll());
    return capability.promise;
  }

  *#answerAll(): Steps<void> {
    for (let request = this.#requests[0]; request !== undefined; request = this.#requests[0]) {
      try {
        request.resolve(yield* this.#answer(request));
      } catch (error) {
        request.reject(error);
      }
      this.#requests.shift();
    }
  }

  /** Runs the body until it yields or ends. */
  *#answer(request: Resumption): Steps<Result> {
    let resumption = request.how === 'return' ? yield* awaiting('return', request.value) : request;
    // If the value of `return` is rejected in a `yield*`, the standard calls the inner `throw`. V8 calls `next`.
    if (this.#inner !== undefined && resumption.how !== request.how)
      resumption = { ...resumption, how: 'next' };
    for (;;) {
      if (this.#inner !== undefined) {
        const passed = yield* passOn(this.#inner, resumption);
        if ('done' in passed) return passed;
        this.#inner = undefined;
        resumption = passed;
      }
      const { value, done = false } = this.#body[resumption.how](resumption.value);
      if (value instanceof Await) resumption = yield* awaiting('next', value.value);
      else if (value instanceof Delegate) {
        this.#inner = value.iteration;
        resumption = { how: 'next', value: undefined };
      } else return { value, done };
    }
  }
}
Object.defineProperty(SimAsyncGenerator, 'name', { value: 'AsyncGenerator' });

/** Awaits a value. A rejection is thrown into the body. */
function* awaiting(how: Resumption['how'], value: unknown): Steps<Resumption> {
  try {
    return { how, value: yield value };
  } catch (error) {
    return { how: 'throw', value: error };
  }
}

/** Passes a request on to the iterator of a `yield*`. Returns its answer, or how the body continues if it has ended. */
function* passOn(inner: AsyncIteration, { how, value }: Resumption): Steps<Result | Resumption> {
  try {
    const result = yield* how === 'next' ? inner.next(value) : inner.call(how, value);
    if (result === undefined) {
      if (how === 'return') return yield* awaiting('return', value);
      yield* inner.call('return');
      throw new TypeError(NO_THROW);
    }
    if (!result.done) return { value: result.value, done: false };
    return { how: how === 'return' ? 'return' : 'next', value: result.value };
  } catch (error) {
    return { how: 'throw', value: error };
  }
}
