/* `node:timers/promises`, on the timers of the node that evaluates it. */
import { abortErrorFor, checkArgumentType, liveSignalOf } from './errors.ts';

interface TimerOptions {
  readonly signal?: AbortSignal | undefined;
  readonly ref?: boolean | undefined;
}

function checkTimerArguments(delay: number | undefined, options: TimerOptions): void {
  if (delay !== undefined) checkArgumentType('delay', delay, 'number');
  if (options?.ref !== undefined) checkArgumentType('options.ref', options.ref, 'boolean');
  liveSignalOf(options);
}

/** Only a real process has timers that keep it alive. In the simulator, a timer is a number. */
function withRefOption<T>(timer: T, { ref = true }: TimerOptions): T {
  if (!ref) (timer as { unref?(): void }).unref?.();
  return timer;
}

/** This isn't async, so that the promise of a timer without a signal settles as soon as the timer fires. */
function promiseOfTimer<T, Timer>(
  delay: number | undefined,
  value: T,
  options: TimerOptions,
  start: (fire: () => void) => Timer,
  clear: (timer: Timer) => void,
): Promise<T> {
  const { promise, resolve, reject } = Promise.withResolvers<T>();
  try {
    checkTimerArguments(delay, options);
  } catch (error) {
    reject(error);
    return promise;
  }
  const timer = withRefOption(
    start(() => resolve(value)),
    options,
  );
  const { signal } = options;
  if (signal === undefined) return promise;
  const onAbort = (): void => {
    clear(timer);
    reject(abortErrorFor(signal));
  };
  signal.addEventListener('abort', onAbort);
  return promise.finally(() => signal.removeEventListener('abort', onAbort));
}

/** Resolves to the value after the delay. */
function timeoutPromise<T = void>(delay?: number, value?: T, options: TimerOptions = {}): Promise<T> {
  return promiseOfTimer(delay, value as T, options, (fire) => setTimeout(fire, delay), clearTimeout);
}

/** Resolves to the value in a later event. */
function immediatePromise<T = void>(value?: T, options: TimerOptions = {}): Promise<T> {
  return promiseOfTimer(undefined, value as T, options, (fire) => setImmediate(fire), clearImmediate);
}

/** A consumer that is slower than the interval gets every tick that it missed. */
async function* intervalIterator<T = void>(
  delay?: number,
  value?: T,
  options: TimerOptions = {},
): AsyncGenerator<T> {
  checkTimerArguments(delay, options);
  const { signal } = options;
  let ticks = 0;
  let wake = (): void => {};
  const onTick = (): void => {
    ticks++;
    wake();
  };
  const timer = withRefOption(setInterval(onTick, delay), options);
  const onAbort = (): void => {
    clearInterval(timer);
    wake();
  };
  signal?.addEventListener('abort', onAbort);
  try {
    while (!signal?.aborted) {
      if (ticks === 0) await new Promise<void>((resolve) => (wake = resolve));
      for (; ticks > 0; ticks--) yield value as T;
    }
    throw abortErrorFor(signal);
  } finally {
    clearInterval(timer);
    signal?.removeEventListener('abort', onAbort);
  }
}

/** The same timers, under the names of the Scheduling API. */
const timerScheduler = {
  wait: (delay: number, options?: TimerOptions): Promise<void> => timeoutPromise(delay, undefined, options),
  yield: (): Promise<void> => immediatePromise(),
};

export {
  immediatePromise as setImmediate,
  intervalIterator as setInterval,
  timeoutPromise as setTimeout,
  timerScheduler as scheduler,
};

/** Everything that the module exports by name. */
// oxlint-disable-next-line import/no-default-export -- Node's module has one
export default {
  setTimeout: timeoutPromise,
  setImmediate: immediatePromise,
  setInterval: intervalIterator,
  scheduler: timerScheduler,
};
