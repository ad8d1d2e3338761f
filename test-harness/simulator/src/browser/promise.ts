import type { RejectionListener } from '../world/engine.ts';

/*
 * A browser can't run its microtasks on demand, so the simulation uses this Promise and its own job queue. It queues
 * the same jobs in the same order as ECMA-262 §27.2, which gives the same trace hashes as Node. Native async
 * functions ignore this class, so they must first be compiled to generators.
 */

type Handler = ((value: unknown) => unknown) | null | undefined;
type Settle = (value?: unknown) => void;

/** One call of `then`. */
interface Reaction {
  readonly onFulfilled: Handler;
  readonly onRejected: Handler;
  readonly derived: SimPromise;
}

let jobs: (() => void)[] = [];
let listener: RejectionListener | undefined;
/** The promises that were rejected since the last drain and still have no handler. */
const unhandled = new Map<SimPromise, unknown>();
/** The promises that were reported as unhandled and have since been handled. */
const handledLate: SimPromise[] = [];

/** Runs all queued jobs and the jobs that they queue. Then it reports rejections, as Node does. */
export function drain(): void {
  while (jobs.length > 0) {
    const batch = jobs;
    jobs = [];
    for (const job of batch) job();
  }
  if (handledLate.length > 0) for (const promise of handledLate.splice(0)) listener?.handled(promise);
  if (unhandled.size === 0) return;
  const rejected = [...unhandled];
  unhandled.clear();
  for (const [promise, reason] of rejected) listener?.unhandled(reason, promise);
}

/** Reports unhandled rejections to `next` while `body` runs. */
export function divertRejections(next: RejectionListener, body: () => void): void {
  listener = next;
  try {
    body();
  } finally {
    listener = undefined;
  }
}

/** The executor for promises that this module settles itself. They don't need resolving functions. */
const INTERNAL = (): void => undefined;

/** A replacement for the global `Promise`. It ignores `Symbol.species`: `then` always returns a plain promise. */
export class SimPromise {
  #state: 'pending' | 'fulfilled' | 'rejected' = 'pending';
  #value: unknown;
  #reactions: Reaction[] | undefined;
  #isHandled = false;

  constructor(executor: (resolve: Settle, reject: Settle) => unknown) {
    if (typeof executor !== 'function')
      throw new TypeError(`Promise resolver ${String(executor)} is not a function`);
    if (executor !== INTERNAL) this.#execute(executor);
  }

  get [Symbol.toStringTag](): string {
    return 'Promise';
  }

  // oxlint-disable-next-line unicorn/no-thenable -- this is the promise
  then<A = unknown, B = never>(
    onFulfilled?: ((value: unknown) => A | PromiseLike<A>) | null,
    onRejected?: ((reason: unknown) => B | PromiseLike<B>) | null,
  ): Promise<A | B> {
    const reaction = { onFulfilled, onRejected, derived: new SimPromise(INTERNAL) };
    if (this.#state !== 'pending') this.#react(reaction);
    else if (this.#reactions === undefined) this.#reactions = [reaction];
    else this.#reactions.push(reaction);
    if (this.#state === 'rejected' && !this.#isHandled && !unhandled.delete(this)) handledLate.push(this);
    this.#isHandled = true;
    return reaction.derived as Promise<A | B>;
  }

  catch<B = never>(onRejected?: ((reason: unknown) => B | PromiseLike<B>) | null): Promise<unknown> {
    return this.then(undefined, onRejected);
  }

  finally(onSettled?: (() => unknown) | null): Promise<unknown> {
    if (typeof onSettled !== 'function') return this.then(undefined, undefined);
    return this.then(
      (value) => SimPromise.resolve(onSettled()).then(() => value),
      (reason) =>
        SimPromise.resolve(onSettled()).then(() => {
          throw reason;
        }),
    );
  }

  static resolve(value?: unknown): SimPromise {
    if (value instanceof SimPromise) return value;
    const promise = new SimPromise(INTERNAL);
    promise.#resolve(value);
    return promise;
  }

  static reject(reason?: unknown): SimPromise {
    return new SimPromise((_, reject) => reject(reason));
  }

  static all(items: Iterable<unknown>): SimPromise {
    return new SimPromise((resolve, reject) =>
      gather(items, (promise, keep) => promise.then(keep, reject), resolve),
    );
  }

  static allSettled(items: Iterable<unknown>): SimPromise {
    const watch = (promise: SimPromise, keep: Settle): unknown =>
      promise.then(
        (value) => keep({ status: 'fulfilled', value }),
        (reason) => keep({ status: 'rejected', reason }),
      );
    return new SimPromise((resolve) => gather(items, watch, resolve));
  }

  static any(items: Iterable<unknown>): SimPromise {
    return new SimPromise((resolve, reject) =>
      gather(
        items,
        (promise, keep) => promise.then(resolve, keep),
        (errors) => reject(new AggregateError(errors, 'All promises were rejected')),
      ),
    );
  }

  static race(items: Iterable<unknown>): SimPromise {
    return new SimPromise((resolve, reject) => {
      for (const item of items) void SimPromise.resolve(item).then(resolve, reject);
    });
  }

  /** Calls `executor` with `resolve` and `reject` functions. Only the first call to either one has any effect. */
  #execute(executor: (resolve: Settle, reject: Settle) => unknown): void {
    let isDone = false;
    const resolve: Settle = (value) => {
      if (isDone) return;
      isDone = true;
      this.#resolve(value);
    };
    const reject: Settle = (reason) => {
      if (isDone) return;
      isDone = true;
      this.#settle('rejected', reason);
    };
    try {
      executor(resolve, reject);
    } catch (error) {
      reject(error);
    }
  }

  #resolve(value: unknown): void {
    if ((typeof value !== 'object' || value === null) && typeof value !== 'function')
      return this.#settle('fulfilled', value);
    if (value === this)
      return this.#settle('rejected', new TypeError('Chaining cycle detected for promise #<Promise>'));
    let then: unknown;
    try {
      then = (value as { readonly then?: unknown }).then;
    } catch (error) {
      return this.#settle('rejected', error);
    }
    if (typeof then !== 'function') return this.#settle('fulfilled', value);
    jobs.push(() => this.#execute((resolve, reject) => Reflect.apply(then, value, [resolve, reject])));
  }

  #settle(state: 'fulfilled' | 'rejected', value: unknown): void {
    const reactions = this.#reactions;
    this.#state = state;
    this.#value = value;
    this.#reactions = undefined;
    if (reactions !== undefined) for (const reaction of reactions) this.#react(reaction);
    else if (state === 'rejected') unhandled.set(this, value);
  }

  #react({ onFulfilled, onRejected, derived }: Reaction): void {
    jobs.push(() => {
      const isFulfilled = this.#state === 'fulfilled';
      const handler = isFulfilled ? onFulfilled : onRejected;
      if (typeof handler !== 'function')
        return isFulfilled ? derived.#resolve(this.#value) : derived.#settle('rejected', this.#value);
      let result: unknown;
      try {
        result = handler(this.#value);
      } catch (error) {
        return derived.#settle('rejected', error);
      }
      derived.#resolve(result);
    });
  }
}
Object.defineProperty(SimPromise, 'name', { value: 'Promise' });

/** Calls `finish` with each item's result, in order, once `watch` has collected them all. */
function gather(
  items: Iterable<unknown>,
  watch: (promise: SimPromise, keep: Settle) => unknown,
  finish: (results: unknown[]) => void,
): void {
  const results: unknown[] = [];
  let missing = 1;
  for (const item of items) {
    const index = results.push(undefined) - 1;
    missing++;
    watch(SimPromise.resolve(item), (result) => {
      results[index] = result;
      if (--missing === 0) finish(results);
    });
  }
  if (--missing === 0) finish(results);
}
