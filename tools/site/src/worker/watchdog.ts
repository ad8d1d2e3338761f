import { broken, failedRow } from '@lockstep/runner/browser';
import type { RunOptions, RunPosition, RunResult, Violation } from '@lockstep/simulator/suite';
import type { AskedRun } from '../formats.ts';
import { realNow } from './platform.ts';

/** A loop is endless if virtual time stands still for this much real time. A thousand events usually take 10 ms. */
const STILL_MS = 2_000;
/** Memory that the code may allocate in bulk during a slice. */
const SLICE_MIB = 512;
/** Iterations of loops between two looks at the clock. */
const ITERATIONS = 1_024;

const BUFFERS = ['ArrayBuffer', 'Uint8Array', 'Uint32Array', 'Int32Array'] as const;

/**
 * Stops code that loops without end or fills the memory, and finds the place. Code could catch an exception, so the
 * watchdog reports the failure and then waits for the page to end the worker.
 *
 * A worker can't measure its heap. So the watchdog counts the calls that allocate much at once, and catches slower
 * growth as a loop.
 */
export class Watchdog {
  /** Constructors of buffers that count what they allocate. */
  readonly buffers: Readonly<Record<string, unknown>>;
  readonly #report: (row: RunResult) => void;
  readonly #beat: () => void;
  readonly #stacks: ((error: unknown) => string)[] = [];
  #slice: { readonly run: AskedRun; readonly position: () => RunPosition } | undefined;
  /** When to look at the virtual time next, and what it was at the last look. */
  #look = { dueMs: Infinity, atMs: NaN };
  #iterations = 0;
  #bytes = 0;

  /** @param beat shows the page that the worker is alive. */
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

  /** Adds an implementation whose frames a report may show. */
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
    // The run advances, so the machine is only slow.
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
    // Small arrays are mostly garbage, which the engine frees at once.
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
