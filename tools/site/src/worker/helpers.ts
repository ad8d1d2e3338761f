import { SimPromise } from '@lockstep/simulator/browser';

/** TypeScript's generated code looks up its helper functions on `this`. These replace the inexact ones. */
export const HELPERS: object = Object.freeze({ __rest: rest, __awaiter: awaiter });

/** Implements `const { a, ...others } = source`. TypeScript's own helper would drop a key named `__proto__`. */
function rest(source: object, taken: readonly PropertyKey[]): object {
  const others = { ...source };
  for (const key of taken) Reflect.deleteProperty(others, key);
  return others;
}

/**
 * Runs an async function that was compiled to a generator. TypeScript's own helper would await a subclass of Promise
 * in fewer jobs than the language does.
 */
function awaiter(
  self: unknown,
  args: readonly unknown[] | undefined,
  _: unknown,
  body: () => Generator<unknown, unknown, unknown>,
): SimPromise {
  return new SimPromise((resolve, reject) => {
    const generator: ReturnType<typeof body> = Reflect.apply(body, self, args ?? []);
    const resume = (how: 'next' | 'throw', given: unknown): void => {
      try {
        const { done, value } = generator[how](given);
        if (done === true) resolve(value);
        else void SimPromise.resolve(value).then(onFulfilled, onRejected);
      } catch (error) {
        reject(error);
      }
    };
    const onFulfilled = (value: unknown): void => resume('next', value);
    const onRejected = (reason: unknown): void => resume('throw', reason);
    onFulfilled(undefined);
  });
}
