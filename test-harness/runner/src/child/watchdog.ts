import { Script } from 'node:vm';
import type { RunOptions, RunPosition } from '@lockstep/simulator/suite';
import { cpuMs } from './cpu-clock.ts';
import { MAX_STEPS_PER_MS, RUN_FACTOR, StepCounter, type Overrun, type StepBudget } from './step-counter.ts';

// Captured before any untrusted code runs.
const nowMs = performance.now.bind(performance);

/**
 * Starting a timeout takes half a millisecond, so consecutive events share one. We start a new timeout after this
 * many ms.
 */
const TOGETHER_MS = 50;
/** An ordinary run reads the clock after this many events. */
const TIMED_TOGETHER = 8;

const SLICE_NAME = '__lockstepSlice';

/** How to watch one run. */
export interface Watch {
  readonly budget: StepBudget;
  /** True if the code is instrumented to count its steps. */
  readonly isCounted: boolean;
  /** An event is interrupted after this much wall time, in ms. That alone says nothing about the code. */
  readonly interruptMs: number;
  /** Sends a heartbeat. */
  readonly beat: () => void;
  /** Reports a hang and ends the process. */
  readonly onHang: (overrun: Overrun, position: RunPosition) => never;
  /** Reports the CPU time that an interrupted event had used, and ends the process. Its state can't be trusted. */
  readonly onInterrupt: (eventCpuMs: number) => never;
}

/** The options with which a run reports to the watchdog. */
type Hooks = Required<Pick<RunOptions, 'guard' | 'afterEvent'>> & Pick<RunOptions, 'onInspect'>;

/**
 * Watches for code that never yields. In an ordinary run, it only notes that an event was slow enough to have
 * exceeded the budget. The parent then repeats the run with counted steps, and only such a run can be a hang.
 */
export class Watchdog {
  /** Instrumented code reports its steps to this counter. */
  readonly counter = new StepCounter({
    cpuMs: () => {
      const atMs = nowMs();
      if (atMs > this.#beatAtMs) this.#beat(atMs);
      return cpuMs(atMs);
    },
    stop: (overrun) => this.#hang(overrun),
  });
  readonly #script = new Script(`${SLICE_NAME}()`);
  #watch: Watch | undefined;
  #position: () => RunPosition = () => ({ atMs: 0 });
  #beatAtMs = 0;
  /** When the current timeout stops taking further events. */
  #untilMs = 0;
  #events = 0;
  /** The two clocks at the last reading, and the CPU time when the run began. */
  #readAtMs = 0;
  #readCpuMs = 0;
  #runBeganMs = 0;
  #isSuspect = false;

  /** True if the last run wasn't counted, and may have exceeded the budget. Its result must not be used. */
  get isSuspect(): boolean {
    return this.#isSuspect;
  }

  /** Starts to watch a run, and returns the options to pass to it. */
  begin(watch: Watch): Hooks {
    this.#watch = watch;
    this.#isSuspect = false;
    this.#runBeganMs = cpuMs();
    this.counter.beginRun(watch.budget);
    const guard: Hooks['guard'] = (slice, position) => this.#guard(watch, slice, position);
    if (!watch.isCounted)
      return { guard, afterEvent: () => ++this.#events % TIMED_TOGETHER !== 0 || this.#time(watch) };
    const afterEvent = (): boolean => {
      this.counter.beginEvent();
      return nowMs() < this.#untilMs;
    };
    return { guard, afterEvent, onInspect: () => this.counter.beginInspect() };
  }

  #guard(watch: Watch, slice: () => boolean, position: () => RunPosition): void {
    this.#position = position;
    watch.beat();
    this.#readAtMs = nowMs();
    this.#readCpuMs = cpuMs(this.#readAtMs);
    this.#untilMs = this.#readAtMs + TOGETHER_MS;
    if (watch.isCounted) this.counter.beginEvent();
    Reflect.set(globalThis, SLICE_NAME, () => {
      while (slice() && nowMs() < this.#untilMs);
    });
    try {
      this.#script.runInThisContext({ timeout: Math.ceil(TOGETHER_MS + watch.interruptMs) });
    } catch (error) {
      if (!isTimeout(error)) throw error;
      const { eventCpuMs, stack } = this.counter;
      if (watch.isCounted && eventCpuMs > watch.budget.cpuMs) this.#hang({ of: 'event', stack });
      watch.onInterrupt(eventCpuMs);
    }
    if (!watch.isCounted) this.#time(watch);
  }

  /** Times the events since the last reading. Returns false if the slice should end. */
  #time({ budget, onInterrupt }: Watch): boolean {
    const atMs = nowMs();
    const usedMs = cpuMs(atMs);
    // Both clocks overestimate: wall time includes other processes, and CPU time includes our other threads.
    const tookMs = Math.min(atMs - this.#readAtMs, usedMs - this.#readCpuMs);
    const fastestMs = budget.steps / MAX_STEPS_PER_MS;
    if (tookMs > fastestMs) this.#isSuspect = true;
    // The run will be repeated anyway, and it may never end.
    if (usedMs - this.#runBeganMs > RUN_FACTOR.steps * fastestMs) onInterrupt(tookMs);
    this.#readAtMs = atMs;
    this.#readCpuMs = usedMs;
    return atMs < this.#untilMs;
  }

  #beat(atMs: number): void {
    this.#beatAtMs = atMs + TOGETHER_MS;
    this.#watch?.beat();
  }

  #hang(overrun: Overrun): never {
    if (this.#watch === undefined) throw new Error('code ran outside a run');
    return this.#watch.onHang(overrun, this.#position());
  }
}

function isTimeout(error: unknown): boolean {
  return error instanceof Error && 'code' in error && error.code === 'ERR_SCRIPT_EXECUTION_TIMEOUT';
}
