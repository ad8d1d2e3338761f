/* Node's timers on a simulated clock. The labs' timers are plain numbers, but libraries expect Node's objects. */
import type { Clock, Timer } from '@lockstep/api';
import { AsyncResource } from 'node:async_hooks';
import type { TimerOptions } from 'node:timers';

type Kind = 'timeout' | 'interval' | 'immediate';

const MAX_DELAY_MS = 0x7fff_ffff;

/** The timers that code has converted to numbers. A timer's number is its position, counted from 1. */
const NUMBERED = new WeakMap<Clock, NodeTimer[]>();

/** Node's `Timeout` or `Immediate`. It fires after `unref` too, because a node never exits for lack of work. */
export class NodeTimer {
  /** Otherwise the real `clearImmediate`, in a cleanup after the test, would stop the runner's own immediates. */
  readonly _destroyed: boolean;
  readonly #clock: Clock;
  readonly #ms: number;
  #fire: (() => void) | undefined;
  #pending: Timer | undefined;
  #hasRef = true;
  #number: number | undefined;

  constructor(clock: Clock, kind: Kind, run: unknown, delay?: unknown, args: unknown[] = []) {
    if (typeof run !== 'function') throw new TypeError('The "callback" argument must be of type function.');
    const ms = Math.trunc(Number(delay));
    // This carries an `AsyncLocalStorage` over to the callback.
    const context = new AsyncResource(kind);
    this._destroyed = kind === 'immediate';
    this.#clock = clock;
    this.#ms = ms >= 1 && ms <= MAX_DELAY_MS ? ms : Number(kind !== 'immediate');
    this.#fire = () => {
      context.runInAsyncScope(() => Reflect.apply(run, this, args));
      if (kind === 'interval') this.refresh();
    };
    this.refresh();
  }

  refresh(): this {
    this.#pending?.cancel();
    this.#pending = this.#fire && this.#clock.after(this.#ms, this.#fire);
    return this;
  }

  close(): this {
    this.#fire = undefined;
    return this.refresh();
  }

  ref(): this {
    this.#hasRef = true;
    return this;
  }

  unref(): this {
    this.#hasRef = false;
    return this;
  }

  hasRef(): boolean {
    return this.#hasRef;
  }

  [Symbol.dispose](): void {
    this.close();
  }

  [Symbol.toPrimitive](): number {
    const timers = NUMBERED.getOrInsert(this.#clock, []);
    return (this.#number ??= timers.push(this));
  }
}

/** Finds the simulated timer for an argument of `clearTimeout`. */
export function timerOf(given: unknown, clock: Clock | undefined): NodeTimer | undefined {
  if (typeof given === 'object') return given instanceof NodeTimer ? given : undefined;
  return clock && NUMBERED.get(clock)?.[Number(given) - 1];
}

/** Yields `value` each time that a timer has fired, as `setInterval` of `timers/promises` does. */
export async function* ticks(clock: Clock, kind: Kind, [ms, value, options]: unknown[]): AsyncGenerator {
  const { signal }: TimerOptions = options ?? {};
  let due = 0;
  let wake: (() => void) | undefined;
  const timer = new NodeTimer(clock, kind, () => (due++, wake?.()), ms);
  const abort = (): void => (timer.close(), wake?.());
  signal?.addEventListener('abort', abort);
  try {
    while (signal?.aborted !== true) {
      await new Promise<void>((resolve) => (wake = resolve));
      for (; due > 0; due--) yield value;
    }
    const error = new Error('The operation was aborted', { cause: signal.reason });
    throw Object.assign(error, { name: 'AbortError', code: 'ABORT_ERR' });
  } finally {
    timer.close();
    signal?.removeEventListener('abort', abort);
  }
}

/** Resolves with the first of the {@link ticks}. */
export async function firstTick(clock: Clock, kind: Kind, args: unknown[]): Promise<unknown> {
  for await (const value of ticks(clock, kind, args)) return value;
  return undefined;
}
