import { types } from 'node:util';
import type { Drain, Engine, RejectionListener } from '../world/engine.ts';

interface TickingProcess {
  // This is undocumented, but Node has no other way to drain synchronously. `makeDrain` checks that it works.
  readonly _tickCallback?: () => void;
}

// Only the real `process` object can drain its microtasks.
const ticking: TickingProcess = process as unknown as TickingProcess;
const tick = ticking._tickCallback;

/**
 * Runs simulations on Node. `makeDrain` tests the drain first. It throws if it's called inside a microtask (at a
 * module's top level or after an `await`), or if Node's internals have changed.
 */
export const NODE_ENGINE: Engine = {
  makeDrain,
  // This only gets us out of the caller's microtask. The simulation doesn't depend on the timing.
  asMacrotask: (run) => void setImmediate(run),
  divertRejections,
  isProxy: types.isProxy,
};

function makeDrain(): Drain {
  if (typeof tick !== 'function')
    throw new Error(`Node ${process.version} can't drain microtasks. Use a supported version.`);
  const drain = (): void => tick.call(process);
  let steps = 0;
  void Promise.resolve()
    .then(() => steps++)
    .then(() => steps++);
  drain();
  if (steps !== 2) throw new Error('microtasks do not drain here: run the simulation from a macrotask');
  return drain;
}

/**
 * Removes the process's own listeners while `body` runs. Unhandled rejections of the code under test belong to the
 * simulation and must not end the process.
 */
function divertRejections(listener: RejectionListener, body: () => void): void {
  const names = ['unhandledRejection', 'rejectionHandled'] as const;
  const others = names.map((name) => process.rawListeners(name));
  const unhandled = (reason: unknown, promise: Promise<unknown>): void => listener.unhandled(reason, promise);
  const handled = (promise: Promise<unknown>): void => listener.handled(promise);
  for (const name of names) process.removeAllListeners(name);
  process.on('unhandledRejection', unhandled);
  process.on('rejectionHandled', handled);
  try {
    body();
  } finally {
    for (const name of names) process.removeAllListeners(name);
    for (const other of others[0] ?? [])
      process.on('unhandledRejection', other as NodeJS.UnhandledRejectionListener);
    for (const other of others[1] ?? [])
      process.on('rejectionHandled', other as NodeJS.RejectionHandledListener);
  }
}
