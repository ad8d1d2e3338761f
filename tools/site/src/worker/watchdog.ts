import { broken, failedRow, overrunViolation, STEP_BUDGET, StepCounter } from '@lockstep/runner/browser';
import type { RunOptions, RunPosition, RunResult, Violation } from '@lockstep/simulator/suite';
import type { RequestedRun } from '../formats.ts';
import { WorkClock } from '../work-clock.ts';
import { realNow } from './platform.ts';

/** How much memory the code may allocate in large blocks during one slice. */
const SLICE_MIB = 512;
/** The interval between heartbeats, in ms. */
const BEAT_MS = 500;
/** The counter asks for the time several times in each event, and a browser's clock is slow. */
const ASKS_PER_READING = 16;

const BUFFERS = ['ArrayBuffer', 'Uint8Array', 'Uint32Array', 'Int32Array'] as const;

/**
 * Stops code that loops forever or uses too much memory, and reports where it was. The code could catch an exception,
 * so the watchdog doesn't throw. It reports the failure and then waits for the page to terminate the worker.
 *
 * A worker can't interrupt its own code, so a student's code always counts its steps here.
 *
 * A worker can't measure its heap, so the watchdog counts only large allocations. Code that grows more slowly is
 * caught as an infinite loop.
 */
export class Watchdog {
  /** Replacements for the buffer constructors that count the allocated bytes. */
  readonly buffers: Readonly<Record<string, unknown>>;
  /** Compiled code reports its steps to this counter. */
  readonly counter = new StepCounter({
    cpuMs: () => this.#workMs(),
    stop: ({ of, stack }) =>
      this.#stop(overrunViolation(of, STEP_BUDGET, this.#slice?.position().node), stack),
  });
  readonly #clock = new WorkClock(realNow);
  readonly #report: (row: RunResult) => void;
  readonly #beat: () => void;
  readonly #stacks: ((error: unknown) => string)[] = [];
  #slice: { readonly run: RequestedRun; readonly position: () => RunPosition } | undefined;
  #beatAtMs = 0;
  #asked = 0;
  #readMs = 0;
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

  /** Starts to watch a run, and returns the options to pass to it. */
  begin(run: RequestedRun): Pick<RunOptions, 'guard' | 'afterEvent' | 'onInspect'> {
    this.#clock.skip();
    this.counter.beginRun(STEP_BUDGET);
    return {
      guard: (slice, position) => {
        this.#slice = { run, position };
        this.#bytes = 0;
        this.counter.beginEvent();
        slice();
        this.#slice = undefined;
      },
      afterEvent: () => {
        this.counter.beginEvent();
        return true;
      },
      onInspect: () => this.counter.beginInspect(),
    };
  }

  #workMs(): number {
    if (++this.#asked % ASKS_PER_READING !== 0) return this.#readMs;
    if (realNow() > this.#beatAtMs) {
      this.#beatAtMs = realNow() + BEAT_MS;
      this.#beat();
    }
    return (this.#readMs = this.#clock.read());
  }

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
    if (this.#bytes <= SLICE_MIB << 20 || this.#slice === undefined) return;
    const here = new Error();
    const stack = this.#stacks.map((describe) => describe(here)).find((frames) => frames !== '') ?? '';
    this.#stop(broken('bounded memory/full', { limit: SLICE_MIB }, { kind: 'crash' }), stack);
  }

  #stop(violation: Violation, stack: string): never {
    if (this.#slice === undefined) throw new Error('code ran outside a run');
    const { run, position } = this.#slice;
    this.#slice = undefined;
    this.#report(failedRow(run, { ...violation, ...position(), stack }));
    for (;;);
  }
}
