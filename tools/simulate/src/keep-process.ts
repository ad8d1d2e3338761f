/* Keeps simulated code from ending the test runner's process. Node has no documented way to do all of this. */
import { createHook } from 'node:async_hooks';
import { runInThisContext } from 'node:vm';
import { refuseExit } from './guard.ts';

interface Internals {
  /** Node passes it each uncaught exception, and exits unless it returns true. */
  _fatalException: (error: unknown) => boolean;
  _kill: (pid: number, signal: number) => number;
  _exiting: boolean;
}

// Jest gives tests a copy of `process`.
const realProcess: NodeJS.Process & Internals = runInThisContext('process');

let uncaught: ((error: unknown) => void) | undefined;

/** An exception in a tick would unwind through the simulator, and corrupt Node's stack of async contexts. */
const ticks = createHook({
  trackPromises: false,
  init(_id, type, _trigger, tick: { callback: (...args: unknown[]) => void }) {
    if (type !== 'TickObject') return;
    const { callback } = tick;
    tick.callback = (...args) => {
      try {
        callback(...args);
      } catch (error) {
        if (uncaught === undefined) throw error;
        uncaught(error);
      }
    };
  },
});

/**
 * Real work can't be cancelled, so its callback may throw or exit before the report is ready. If it does, this prints
 * `text` and fails the process. Returns a function that stops watching.
 */
export function printIfInterrupted(text: () => string): () => void {
  const stop = (): void => void realProcess.off('exit', print).off('uncaughtExceptionMonitor', print);
  const print = (): void => {
    stop();
    realProcess.stderr.write(`${text()}\n`);
    realProcess.exitCode ||= 1;
  };
  realProcess.on('exit', print).on('uncaughtExceptionMonitor', print);
  return stop;
}

/** Runs simulated code. Exceptions in Node's own callbacks go to `listener`, and signals and exits are refused. */
export function keepingProcess(body: () => void, listener: (error: unknown) => void): void {
  const { _fatalException, _kill, exitCode } = realProcess;
  // A saved `process.exit` gets past its trap.
  const cancelExit = (): void => {
    Object.assign(realProcess, { _exiting: false, exitCode });
    refuseExit('process.exit');
  };
  uncaught = listener;
  realProcess._fatalException = (error) => (listener(error), true);
  // Signal 0 only asks whether a process exists.
  realProcess._kill = (pid, signal) => (signal === 0 ? _kill(pid, signal) : refuseExit('process.kill'));
  realProcess.prependListener('exit', cancelExit);
  ticks.enable();
  try {
    body();
  } finally {
    ticks.disable();
    realProcess.off('exit', cancelExit);
    Object.assign(realProcess, { _fatalException, _kill });
    uncaught = undefined;
  }
}
