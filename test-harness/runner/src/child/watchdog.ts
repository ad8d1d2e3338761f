import { Script } from 'node:vm';
import type { LoopFinder } from './watchers.ts';
import type { ResultChannel } from './result-channel.ts';
import type { RunPosition } from '@lockstep/simulator/suite';

// Captured before any untrusted code runs.
const processorTime = process.cpuUsage.bind(process);
const memoryUsage = process.memoryUsage.bind(process);
const nowMs = performance.now.bind(performance);

/**
 * Starting a timeout takes half a millisecond, so consecutive slices share one. We start a new timeout after this
 * fraction of the limit.
 */
const SHARE = 0.1;

/** The heap limit in bytes. `node:v8` also reports it, but loading that module would slow start-up by 10%. */
const HEAP_LIMIT = Number(/--max-old-space-size=(\d+)/.exec(process.execArgv.join(' '))?.[1]) * 2 ** 20;

const SLICE_NAME = '__lockstepSlice';

/** Interrupts code that never yields: endless loops, endless microtasks and runaway regular expressions. */
export class Watchdog {
  /** Where the run was when a slice timed out. The process's state can't be trusted after that. */
  timedOutAt:
    | (RunPosition & { readonly cpuMs: number; readonly isFilling?: boolean; readonly stack?: string })
    | undefined;
  readonly #limitMs: number | undefined;
  readonly #channel: Pick<ResultChannel, 'beat'>;
  readonly #loops: LoopFinder | undefined;
  readonly #script = new Script(`${SLICE_NAME}()`);

  /**
   * @param limitMs the time limit for one slice. There is none when debugging.
   * @param loops finds the running loop, if loops are instrumented.
   */
  constructor(limitMs: number | undefined, channel: Pick<ResultChannel, 'beat'>, loops?: LoopFinder) {
    this.#loops = loops;
    this.#limitMs = limitMs;
    this.#channel = channel;
  }

  /** Runs slices under the time limit. `slice` returns true if another one follows. */
  run(slice: () => boolean, position: () => RunPosition): void {
    this.#channel.beat();
    if (this.#limitMs === undefined) return void slice();
    const togetherMs = Math.ceil(this.#limitMs * SHARE);
    const untilMs = nowMs() + togetherMs;
    Reflect.set(globalThis, SLICE_NAME, () => {
      while (slice() && nowMs() < untilMs);
    });
    this.#loops?.begin(this.#limitMs);
    const begun = processorTime();
    try {
      this.#script.runInThisContext({ timeout: togetherMs + this.#limitMs });
    } catch (error) {
      if (isTimeout(error)) {
        const { user, system } = processorTime(begun);
        const stack = this.#loops?.stack ?? '';
        const cpuMs = (user + system) / 1000;
        this.timedOutAt = {
          ...position(),
          cpuMs,
          ...(isHeapFilling() ? { isFilling: true } : {}),
          ...(stack === '' ? {} : { stack }),
        };
      }
      throw error;
    }
  }
}

/**
 * Reports whether more than half of the heap is in use. Garbage alone never takes that much, so it must be live data.
 */
function isHeapFilling(): boolean {
  return memoryUsage().heapUsed > HEAP_LIMIT / 2;
}

function isTimeout(error: unknown): boolean {
  return error instanceof Error && 'code' in error && error.code === 'ERR_SCRIPT_EXECUTION_TIMEOUT';
}
