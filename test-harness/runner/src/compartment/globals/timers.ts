import type { Clock, Timer } from '@lockstep/api';

/** Longer delays are capped at about 24 days, as on other platforms. No run lasts that long. */
const MAX_DELAY_MS = 0x7fff_ffff;

/** An immediate takes a little time, as a turn of Node's event loop does, so a loop of them can't stop time. */
const IMMEDIATE_MS = 0.1;

type Handler = (...args: unknown[]) => void;

/** Creates `setTimeout` and the related functions on a node's clock. */
export function makeTimers(clock: Clock): Record<string, (...args: never[]) => unknown> {
  const pending = new Map<number, Timer>();
  let last = 0;

  const start = (id: number, delay: number, run: () => void): void => {
    pending.set(id, clock.after(delay, run));
  };
  const clear = (id: unknown): void => {
    if (typeof id !== 'number') return;
    pending.get(id)?.cancel();
    pending.delete(id);
  };
  const once = (call: Handler, delay: number, args: readonly unknown[]): number => {
    const id = ++last;
    start(id, delay, () => {
      pending.delete(id);
      call(...args);
    });
    return id;
  };
  return {
    setTimeout: (handler: unknown, delay: unknown, ...args: unknown[]): number =>
      once(callable(handler, 'setTimeout'), milliseconds(delay), args),
    setImmediate: (handler: unknown, ...args: unknown[]): number =>
      once(callable(handler, 'setImmediate'), IMMEDIATE_MS, args),
    setInterval: (handler: unknown, delay: unknown, ...args: unknown[]): number => {
      const call = callable(handler, 'setInterval');
      const id = ++last;
      const period = milliseconds(delay);
      const tick = (): void => {
        // Reschedule first, so the interval survives a handler that throws, and a handler can clear it.
        start(id, period, tick);
        call(...args);
      };
      start(id, period, tick);
      return id;
    },
    clearTimeout: clear,
    clearInterval: clear,
    clearImmediate: clear,
  };
}

function callable(handler: unknown, name: string): Handler {
  if (typeof handler !== 'function') throw new TypeError(`${name}() wants a function to call`);
  return handler as Handler;
}

/** The delay is at least 1 ms, as in Node, so a loop of timers can't stop time. */
export function milliseconds(delay: unknown): number {
  const number = typeof delay === 'number' ? delay : Number(delay);
  return number >= 1 ? Math.min(number, MAX_DELAY_MS) : 1;
}
