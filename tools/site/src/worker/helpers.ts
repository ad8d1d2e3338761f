import {
  addResource,
  AsyncIteration,
  Await,
  Delegate,
  disposeAll,
  Inline,
  runAsync,
  SimAsyncGenerator,
  type Scope,
  type Steps,
} from '@lockstep/simulator/browser';

type Body = (...args: unknown[]) => Steps;

/**
 * TypeScript's generated code looks up its helper functions on `this`. These replace the inexact ones. Most of
 * TypeScript's own take another number of jobs than the language does, which would reorder a run.
 */
export const HELPERS: object = Object.freeze({
  __rest: rest,
  __importStar: importStar,
  __awaiter: (self: unknown, args: unknown[] | undefined, _: unknown, body: Body) =>
    runAsync(() => body.apply(self, args ?? [])),
  __asyncGenerator: (self: unknown, args: unknown[] | undefined, body: Body) =>
    new SimAsyncGenerator(body.apply(self, args ?? [])),
  __await: (value: unknown) => new Await(value),
  __asyncValues: asyncValues,
  __asyncDelegator: asyncDelegator,
  __addDisposableResource: addResource,
  __disposeResources: disposeResources,
});

/** Implements `const { a, ...others } = source`. TypeScript's own helper would drop a key named `__proto__`. */
function rest(source: object, taken: readonly PropertyKey[]): object {
  const others = { ...source };
  for (const key of taken) Reflect.deleteProperty(others, key);
  return others;
}

/** Implements `import * as`. A namespace lists its names in alphabetical order. */
function importStar(exports: object): object {
  // A copy of a module would miss what it exports later, in a cycle of imports.
  const namespace = '__esModule' in exports ? exports : { ...exports, default: exports };
  return new Proxy(namespace, { ownKeys: (target) => Object.getOwnPropertyNames(target).sort() });
}

/** Returns the iterator of a `for await`. The generated loop awaits the result of each of its methods. */
function asyncValues(iterable: unknown): { iteration: AsyncIteration; next(): Inline; return(): Inline } {
  const iteration = new AsyncIteration(iterable);
  return {
    iteration,
    next: () => new Inline(iteration.next()),
    return: () => new Inline(iteration.call('return')),
  };
}

/** Implements `yield*`. The generated code awaits the result, but the language doesn't. */
function* asyncDelegator({ iteration }: ReturnType<typeof asyncValues>): Steps<Inline> {
  return new Inline(atOnce(yield new Delegate(iteration)));
}

// oxlint-disable-next-line require-yield -- these steps await nothing
function* atOnce(value: unknown): Steps {
  return value;
}

/** Ends a block. The generated code awaits the result only if the block has an `await using`. */
function disposeResources(scope: Scope): Inline | undefined {
  const steps = disposeAll(scope);
  if (scope.stack.some(({ isAsync }) => isAsync)) return new Inline(steps);
  steps.next();
  return undefined;
}
