import { SimPromise } from './promise.ts';

/** Async code as a generator: each `yield` is an `await`. */
export type Steps<T = unknown> = Generator<unknown, T, unknown>;

/**
 * Steps that run as part of the code that awaits them. Awaiting a promise for their result would take more jobs than
 * the language does.
 */
export class Inline {
  readonly steps: Steps;

  constructor(steps: Steps) {
    this.steps = steps;
  }
}

/** Runs steps as the body of an async function. If `start` throws, the promise is rejected. */
export function runAsync(start: () => Steps): SimPromise {
  return new SimPromise((resolve, reject) => {
    // A stack of our own, because a long loop of inline steps that never await would overflow the engine's.
    const stack = [start()];
    const resume = (how: 'next' | 'throw', value: unknown): void => {
      for (let top = stack.at(-1); top !== undefined; top = stack.at(-1))
        try {
          const step = top[how](value);
          how = 'next';
          value = step.value;
          if (step.done === true) stack.pop();
          else if (value instanceof Inline) stack.push(value.steps);
          else return void SimPromise.resolve(value).then(onFulfilled, onRejected);
        } catch (error) {
          how = 'throw';
          value = error;
          stack.pop();
        }
      if (how === 'next') resolve(value);
      else reject(value);
    };
    const onFulfilled = (value: unknown): void => resume('next', value);
    const onRejected = (reason: unknown): void => resume('throw', reason);
    onFulfilled(undefined);
  });
}
