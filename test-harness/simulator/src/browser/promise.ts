import type { RejectionListener } from '../world/engine.ts';
import { isObject } from './methods.ts';

/*
 * A browser can't run its microtasks on demand, so the simulation uses this Promise and its own job queue. It queues
 * the same jobs in the same order as ECMA-262 §27.2, which gives the same trace hashes as Node. Native async
 * functions ignore this class, so they must first be compiled to generators.
 */

type Handler = ((value: unknown) => unknown) | null | undefined;
type Settle = (value?: unknown) => void;

/** A promise of any class, with the functions that settle it. */
export interface Capability {
  readonly promise: SimPromise;
  readonly resolve: Settle;
  readonly reject: Settle;
}

/** One call of `then`. */
interface Reaction {
  readonly onFulfilled: Handler;
  readonly onRejected: Handler;
  /** Only a subclass needs a capability. */
  readonly derived: SimPromise | Capability;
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

/** A replacement for the global `Promise`. */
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

  static get [Symbol.species](): unknown {
    return this;
  }

  get [Symbol.toStringTag](): string {
    return 'Promise';
  }

  // oxlint-disable-next-line unicorn/no-thenable -- this is the promise
  then<A = unknown, B = never>(
    onFulfilled?: ((value: unknown) => A | PromiseLike<A>) | null,
    onRejected?: ((reason: unknown) => B | PromiseLike<B>) | null,
  ): Promise<A | B> {
    const species = speciesOf(this);
    const derived = species === SimPromise ? new SimPromise(INTERNAL) : capabilityOf(species);
    const reaction = { onFulfilled, onRejected, derived };
    if (this.#state !== 'pending') this.#react(reaction);
    else if (this.#reactions === undefined) this.#reactions = [reaction];
    else this.#reactions.push(reaction);
    if (this.#state === 'rejected' && !this.#isHandled && !unhandled.delete(this)) handledLate.push(this);
    this.#isHandled = true;
    return (#state in derived ? derived : derived.promise) as Promise<A | B>;
  }

  catch<B = never>(onRejected?: ((reason: unknown) => B | PromiseLike<B>) | null): Promise<unknown> {
    return this.then(undefined, onRejected);
  }

  finally(onSettled?: (() => unknown) | null): Promise<unknown> {
    const species = speciesOf(this);
    if (typeof onSettled !== 'function') return this.then(undefined, undefined);
    return this.then(
      (value) => SimPromise.#adopt(species, onSettled()).then(() => value),
      (reason) =>
        SimPromise.#adopt(species, onSettled()).then(() => {
          throw reason;
        }),
    );
  }

  static resolve(value?: unknown): SimPromise {
    if (!isObject(this)) throw new TypeError('PromiseResolve called on non-object');
    return SimPromise.#adopt(this, value);
  }

  static reject(reason?: unknown): SimPromise {
    if (!isObject(this)) throw new TypeError('PromiseReject called on non-object');
    const { promise, reject } = capabilityOf(this);
    reject(reason);
    return promise;
  }

  static withResolvers(): Capability {
    if (!isObject(this)) throw new TypeError('Promise.withResolvers called on non-object');
    return capabilityOf(this);
  }

  static try(callback: (...args: unknown[]) => unknown, ...args: unknown[]): SimPromise {
    if (!isObject(this)) throw new TypeError('Promise.try called on non-object');
    const { promise, resolve, reject } = capabilityOf(this);
    try {
      resolve(callback(...args));
    } catch (error) {
      reject(error);
    }
    return promise;
  }

  static all(items: Iterable<unknown>): SimPromise {
    return combine(this, 'all', items, ({ resolve, reject }) => ({
      watch: (promise, keep) => promise.then(keep, reject),
      finish: resolve,
    }));
  }

  static allSettled(items: Iterable<unknown>): SimPromise {
    return combine(this, 'allSettled', items, ({ resolve }) => ({
      watch: (promise, keep) =>
        promise.then(
          (value) => keep({ status: 'fulfilled', value }),
          (reason) => keep({ status: 'rejected', reason }),
        ),
      finish: resolve,
    }));
  }

  static any(items: Iterable<unknown>): SimPromise {
    return combine(this, 'any', items, ({ resolve, reject }) => ({
      watch: (promise, keep) => promise.then(resolve, keep),
      finish: (errors) => reject(new AggregateError(errors, 'All promises were rejected')),
    }));
  }

  static race(items: Iterable<unknown>): SimPromise {
    return combine(this, 'race', items, ({ resolve, reject }) => ({
      watch: (promise) => promise.then(resolve, reject),
      finish: () => undefined,
    }));
  }

  /** Returns the value if it's a promise of exactly this class, or else a new promise that follows it. */
  static #adopt(constructor: unknown, value: unknown): SimPromise {
    if (isObject(value) && #state in value && value.constructor === constructor) return value;
    if (constructor === SimPromise) {
      const promise = new SimPromise(INTERNAL);
      promise.#resolve(value);
      return promise;
    }
    const { promise, resolve } = capabilityOf(constructor);
    resolve(value);
    return promise;
  }

  static #conclude(derived: Reaction['derived'], isFulfilled: boolean, value: unknown): void {
    if (!(#state in derived)) (isFulfilled ? derived.resolve : derived.reject)(value);
    else if (isFulfilled) derived.#resolve(value);
    else derived.#settle('rejected', value);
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
    if (!isObject(value)) return this.#settle('fulfilled', value);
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
      if (typeof handler !== 'function') return SimPromise.#conclude(derived, isFulfilled, this.#value);
      let result: unknown;
      try {
        result = handler(this.#value);
      } catch (error) {
        return SimPromise.#conclude(derived, false, error);
      }
      SimPromise.#conclude(derived, true, result);
    });
  }
}
Object.defineProperty(SimPromise, 'name', { value: 'Promise' });

/** Returns the class of the promises that `then` derives from this one. */
function speciesOf({ constructor }: { readonly constructor: unknown }): unknown {
  if (constructor === SimPromise || constructor === undefined) return SimPromise;
  if (!isObject(constructor)) throw new TypeError('The .constructor property is not an object');
  return Reflect.get(constructor, Symbol.species) ?? SimPromise;
}

/** Creates a promise of any class. Its constructor must call the executor, as `Promise` does. */
function capabilityOf(constructor: unknown): Capability {
  let resolve: Settle | undefined;
  let reject: Settle | undefined;
  const promise = new (constructor as typeof SimPromise)((...given) => {
    if (resolve !== undefined || reject !== undefined)
      throw new TypeError('Promise executor has already been invoked with non-undefined arguments');
    [resolve, reject] = given;
  });
  if (typeof resolve !== 'function' || typeof reject !== 'function')
    throw new TypeError('Promise resolve or reject function is not callable');
  return { promise, resolve, reject };
}

/** How `all`, `allSettled`, `any` and `race` differ. */
interface Combinator {
  /** Subscribes to one item, and may pass its result to `keep`. */
  readonly watch: (promise: SimPromise, keep: Settle) => unknown;
  /** Gets the results in the items' order, once all of them have been kept. */
  readonly finish: (results: unknown[]) => void;
}

function combine(
  constructor: typeof SimPromise,
  name: string,
  items: Iterable<unknown>,
  combinatorOf: (capability: Capability) => Combinator,
): SimPromise {
  if (!isObject(constructor)) throw new TypeError(`Promise.${name} called on non-object`);
  const capability = capabilityOf(constructor);
  const { watch, finish } = combinatorOf(capability);
  const results: unknown[] = [];
  let missing = 1;
  try {
    for (const item of items) {
      const index = results.push(undefined) - 1;
      let isKept = false;
      missing++;
      watch(constructor.resolve(item), (result) => {
        if (isKept) return;
        isKept = true;
        results[index] = result;
        if (--missing === 0) finish(results);
      });
    }
    if (--missing === 0) finish(results);
  } catch (error) {
    capability.reject(error);
  }
  return capability.promise;
}
