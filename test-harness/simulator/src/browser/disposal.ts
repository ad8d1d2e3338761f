/* What `using`, `await using` and `AsyncDisposableStack` do with their resources, with the same jobs as V8. */
import { isObject, methodOf } from './methods.ts';
import { SimPromise } from './promise.ts';
import { runAsync, type Steps } from './steps.ts';

interface Resource {
  /** `await using x = null` has none, and still awaits. */
  readonly dispose?: () => unknown;
  readonly isAsync: boolean;
}

/** The resources of a block, and the error with which it ends. TypeScript's generated code has these names. */
export interface Scope {
  readonly stack: Resource[];
  error: unknown;
  hasError: boolean;
}

/** Registers the value of a `using` or an `await using`, and returns it. */
export function addResource<T>({ stack }: Scope, value: T, isAsync: boolean): T {
  if (value !== null && value !== undefined) stack.push({ dispose: disposerOf(value, isAsync), isAsync });
  else if (isAsync) stack.push({ isAsync });
  return value;
}

function disposerOf(value: unknown, isAsync: boolean): () => unknown {
  if (!isObject(value)) throw new TypeError('An object is expected with `using` declarations');
  const asyncMethod = isAsync ? methodOf(value, Symbol.asyncDispose) : undefined;
  if (asyncMethod !== undefined) return () => asyncMethod.call(value);
  const method = methodOf(value, Symbol.dispose);
  if (method === undefined)
    throw new TypeError(`Symbol(Symbol.${isAsync ? 'asyncDispose' : 'dispose'}) is not a function`);
  const dispose = (): void => void method.call(value);
  return isAsync ? () => SimPromise.try(dispose) : dispose;
}

/** Disposes of the resources, last first, and then throws the scope's error. Awaits only if a resource is async. */
export function* disposeAll(scope: Scope): Steps<void> {
  const { stack } = scope;
  let [needsAwait, hasAwaited] = [false, false];
  /** The resources that have thrown at once since the last one that didn't. */
  let thrown: Resource[] = [];
  for (let resource = stack.pop(); resource !== undefined; resource = stack.pop()) {
    const { dispose, isAsync } = resource;
    if (!isAsync && needsAwait && !hasAwaited) {
      needsAwait = false;
      yield;
      // Unlike the standard, V8 now calls those a second time.
      stack.push(resource, ...thrown.splice(0));
      continue;
    }
    try {
      thrown.unshift(resource);
      const result = dispose?.();
      thrown = [];
      if (dispose === undefined) needsAwait = true;
      else if (isAsync) {
        hasAwaited = true;
        yield result;
      }
    } catch (error) {
      scope.error = scope.hasError
        ? new SuppressedError(error, scope.error, 'An error was suppressed during disposal')
        : error;
      scope.hasError = true;
    }
  }
  if (needsAwait && !hasAwaited) yield;
  if (scope.hasError) throw scope.error;
}

/** A replacement for the global `AsyncDisposableStack`. */
export class SimAsyncDisposableStack {
  #scope: Scope | undefined = { stack: [], error: undefined, hasError: false };

  get [Symbol.toStringTag](): string {
    return 'AsyncDisposableStack';
  }

  get disposed(): boolean {
    return this.#scope === undefined;
  }

  use<T>(value: T): T {
    return addResource(this.#open('use'), value, true);
  }

  adopt<T>(value: T, onDispose: (value: T) => unknown): T {
    this.#open('adopt').stack.push({ dispose: checked(onDispose).bind(undefined, value), isAsync: true });
    return value;
  }

  defer(onDispose: () => unknown): void {
    this.#open('defer').stack.push({ dispose: checked(onDispose), isAsync: true });
  }

  move(): SimAsyncDisposableStack {
    const moved = new SimAsyncDisposableStack();
    moved.#scope = this.#open('move');
    this.#scope = undefined;
    return moved;
  }

  disposeAsync(): SimPromise {
    const scope = this.#scope;
    this.#scope = undefined;
    return scope === undefined ? SimPromise.resolve() : runAsync(() => disposeAll(scope));
  }

  [Symbol.asyncDispose](): SimPromise {
    return this.disposeAsync();
  }

  #open(method: string): Scope {
    if (this.#scope !== undefined) return this.#scope;
    throw new ReferenceError(
      `Cannot call AsyncDisposableStack.prototype.${method} on an already-disposed DisposableStack`,
    );
  }
}
Object.defineProperty(SimAsyncDisposableStack, 'name', { value: 'AsyncDisposableStack' });

function checked<F>(callback: F): F {
  if (typeof callback !== 'function') throw new TypeError(`${String(callback)} is not a function`);
  return callback;
}
