import { broken, failedRow } from '@lockstep/runner/browser';
import type { RunOptions, RunPosition, RunResult, Violation } from '@lockstep/simulator/suite';
import type { AskedRun } from '../formats.ts';
import { realNow } from './platform.ts';

/**
 * A loop counts as infinite if virtual time doesn't advance for this much real time. A thousand events usually take
 * 10 ms.
 */
const STILL_MS = 2_000;
/** How much memory the code may allocate in large blocks during one slice. */
const SLICE_MIB = 512;
/** The number of loop iterations between checks of the clock. */
const ITERATIONS = 1_024;

const BUFFERS = ['ArrayBuffer', 'Uint8Array', 'Uint32Array', 'Int32Array'] as const;

/**
 * Stops code that loops forever or uses too much memory, and reports where it was. The code could catch an exception,
 * so the watchdog doesn't throw. It reports the failure and then waits for the page to terminate the worker.
 *
 * A worker can't measure its heap, so the watchdog counts only large allocations. Code that grows more slowly is
 * caught as an infinite loop.
 */
export class Watchdog {
  /** Replacements for the buffer constructors that count the allocated bytes. */
  readonly buffers: Readonly<Record<string, unknown>>;
  readonly #report: (row: RunResult) => void;
  readonly #beat: () => void;
  readonly #stacks: ((error: unknown) => string)[] = [];
  #slice: { readonly run: AskedRun; readonly position: () => RunPosition } | undefined;
  /** When to check the virtual time next, and its value at the last check. */
  #look = { dueMs: Infinity, atMs: NaN };
  #iterations = 0;
  #bytes = 0;

  /** @param beat sends the page a heartbeat. */
  constructor(report: (row: RunResult) => void, beat: () => void) {
    this.#report = report;
    this.#beat = beat;
    const counting: ProxyHandler<new (...args: never[]) => { readonly byteLength: number }> = {
      construct: (target, args, newTarget) => {
        const made: { readonly byteLength: number } = Reflect.construct(target, args, newTarget);
        if (typeof args[0] === 'number') this.#allocated(made.byteLength);
        return made;
      },
    };
    this.buffers = Object.fromEntries(BUFFERS.map((name) => [name, new Proxy(globalThis[name], counting)]));
    Array.prototype.fill = this.#counted(Array.prototype.fill);
    Array.from = this.#counted(Array.from);
  }

  /** Registers an implementation, so that reports can show its stack frames. */
  watch(describeStack: (error: unknown) => string): void {
    this.#stacks.push(describeStack);
  }

  /** The guard of one run; see `RunOptions.guard`. */
  guard(run: AskedRun): NonNullable<RunOptions['guard']> {
    return (slice, position) => {
      this.#beat();
      this.#slice = { run, position };
      this.#look = { dueMs: realNow() + STILL_MS / 4, atMs: NaN };
      this.#bytes = 0;
      slice();
      this.#slice = undefined;
    };
  }

  /** Compiled code calls this in each iteration of a loop. */
  readonly loop = (): void => {
    if (++this.#iterations % ITERATIONS !== 0 || realNow() < this.#look.dueMs || this.#slice === undefined)
      return;
    const { node = '', atMs } = this.#slice.position();
    if (atMs === this.#look.atMs)
      this.#stop(broken('yields control/node', { node, limit: STILL_MS / 1000 }, { kind: 'hang' }));
    // Virtual time has advanced, so the machine is just slow.
    this.#look = { dueMs: realNow() + STILL_MS, atMs };
    this.#beat();
  };

  #counted<F extends (...args: never[]) => { readonly length: number }>(make: F): F {
    return new Proxy(make, {
      apply: (target, self, args) => {
        const made: { readonly length: number } = Reflect.apply(target, self, args);
        this.#allocated(8 * made.length);
        return made;
      },
    });
  }

  #allocated(bytes: number): void {
    // Most small arrays are short-lived, and the engine frees them quickly.
    if (bytes < 0x10000) return;
    this.#bytes += bytes;
    if (this.#bytes > SLICE_MIB << 20)
      this.#stop(broken('bounded memory/full', { limit: SLICE_MIB }, { kind: 'crash' }));
  }

  #stop(violation: Violation): void {
    if (this.#slice === undefined) return;
    const { run, position } = this.#slice;
    this.#slice = undefined;
    const here = new Error();
    const stack = this.#stacks.map((describe) => describe(here)).find((frames) => frames !== '') ?? '';
    this.#report(failedRow(run, { ...violation, ...position(), stack }));
    for (;;);
  }
}
