/* Remote calls over a MessagePort. The page uses them to talk to its frames and workers. */

/** The methods that one side offers. */
type Methods<T> = { [Name in keyof T]: (...args: never[]) => unknown };

/** The same methods, as the other side calls them. */
export type Remote<T> = {
  readonly [Name in keyof T]: T[Name] extends (...args: infer Args) => infer Result
    ? (...args: Args) => Promise<Awaited<Result>>
    : never;
};

interface Call {
  readonly id: number;
  readonly method: string;
  readonly args: readonly unknown[];
}

type Answer = { readonly id: number } & ({ readonly result: unknown } | { readonly error: string });

/** Calls the methods that the other end of `port` serves. */
export function remote<T extends Methods<T>>(port: MessagePort): Remote<T> {
  const waiting = new Map<number, (answer: Answer) => void>();
  let last = 0;
  port.addEventListener('message', ({ data }: MessageEvent<Answer>) => {
    waiting.get(data.id)?.(data);
    waiting.delete(data.id);
  });
  port.start();
  const call = (method: string, args: readonly unknown[]): Promise<unknown> =>
    new Promise((resolve, reject) => {
      waiting.set(++last, (answer) =>
        'error' in answer ? reject(new Error(answer.error)) : resolve(answer.result),
      );
      port.postMessage({ id: last, method, args } satisfies Call);
    });
  return new Proxy({} as Remote<T>, {
    // The proxy must not have a `then` method, or an async function couldn't return it.
    get: (_, method: string) => (method === 'then' ? undefined : (...args: unknown[]) => call(method, args)),
  });
}

/**
 * Handles the calls that arrive at `port`. It awaits a result only if the result is a promise, because a simulation's
 * worker doesn't run promise jobs between runs.
 *
 * @returns a function that replies to the current call immediately. Use it from a method that will never return.
 */
export function serve<T extends Methods<T>>(port: MessagePort, methods: T): (result: unknown) => void {
  const post: (answer: Answer) => void = port.postMessage.bind(port);
  let current = 0;
  port.onmessage = ({ data: { id, method, args } }: MessageEvent<Call>) => {
    current = id;
    const succeed = (result: unknown): void => post({ id, result });
    const fail = (error: unknown): void => post({ id, error: messageOf(error) });
    try {
      const result: unknown = Reflect.apply(methods[method as keyof T], methods, args);
      if (result instanceof Promise) result.then(succeed, fail);
      else succeed(result);
    } catch (error) {
      fail(error);
    }
  };
  return (result) => post({ id: current, result });
}

/** The message of whatever was thrown. */
export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
