import type { NodeId } from '@lockstep/api';
import type { Violation } from '@lockstep/simulator/suite';
import { hostWork, WORK_STEPS } from '@lockstep/simulator/world';
import { STEP_KIND, STEP_KINDS } from '../compartment/inserted-text.ts';
import { broken } from '../run/words.ts';

/** How much code may compute in one event. */
export interface StepBudget {
  readonly steps: number;
  /** The backstop for work that takes time but few steps, such as a regular expression. In ms of CPU time. */
  readonly cpuMs: number;
}

/** The budget of the grader, the command line and the site. */
export const STEP_BUDGET: StepBudget = { steps: 1_000_000_000, cpuMs: 60_000 };

/** A whole run may use this many times the budget of one event. */
export const RUN_FACTOR = { steps: 20, cpuMs: 5 } as const;

/** We assume that no machine executes more steps than this in 1 ms. It's one step for each cycle at 5 GHz. */
export const MAX_STEPS_PER_MS = 5_000_000;

/**
 * An `await`, a caught exception and a loop condition that reads the clock count as several steps. Otherwise an
 * endless loop of them would need minutes to use up the budget. Each takes longer than its steps would at
 * {@link MAX_STEPS_PER_MS}.
 */
const AWAIT_STEPS = 50;
const CATCH_STEPS = 500;
const POLL_STEPS = 20;

/** The number of steps between two checks of the budget. */
const BATCH = 256;
/** We look for the code to blame in the last part of the budget. */
const SAMPLED = { steps: 0.001, work: 0.02, cpuMs: 0.2 } as const;

/** Which budget the code has exceeded, and where. */
export interface Overrun {
  readonly of: 'event' | 'run';
  /** Empty if the location is unknown. */
  readonly stack: string;
}

/** What a counter needs from its platform. */
export interface CounterPlatform {
  /** The CPU time so far, in ms. It's called often, and may lag by a fraction of the backstop. */
  cpuMs(): number;
  /** Reports the overrun. It must neither return nor throw, because the code could catch an error and continue. */
  stop(overrun: Overrun): never;
}

type DescribeStack = (error: unknown) => string;

/** A place that ran shortly before the budget was used up. */
interface Sample {
  readonly stack: string;
  /** The lowest rank gets the blame. */
  readonly rank: number;
}

/**
 * Counts the steps of code from `instrumentSteps`, and stops the code when it exceeds the budget. In each event, the
 * code's own steps and its {@link hostWork} must both fit the budget. The budget of a run counts only its own steps.
 */
export class StepCounter {
  readonly #platform: CounterPlatform;
  #budget = STEP_BUDGET;
  /** The size of the current batch of steps, and how many of them are left. */
  #batch = 0;
  #left = 0;
  /** The steps of the event before the current batch, and of the run before the current event. */
  #eventSteps = 0;
  #runSteps = 0;
  #eventBeganMs = 0;
  #runBeganMs = 0;
  #isLooking = false;
  /** The limit whose end is near. */
  #sampling: keyof StepBudget | undefined = undefined;
  readonly #sampled = new Map<DescribeStack, Set<number>>();
  #blamed: Sample | undefined = undefined;

  constructor(platform: CounterPlatform) {
    this.#platform = platform;
  }

  /** The stack trace of the code that keeps the event running. It's empty until the budget is almost used up. */
  get stack(): string {
    return this.#blamed?.stack ?? '';
  }

  /** The CPU time of the current event, in ms. */
  get eventCpuMs(): number {
    return this.#platform.cpuMs() - this.#eventBeganMs;
  }

  beginRun(budget: StepBudget): void {
    this.#budget = budget;
    this.#runBeganMs = this.#platform.cpuMs();
    this.#reset(false);
    this.#runSteps = 0;
  }

  /** Gives the next event its own budget. */
  beginEvent(): void {
    this.#reset(false);
    if (this.#eventBeganMs - this.#runBeganMs > RUN_FACTOR.cpuMs * this.#budget.cpuMs)
      this.#platform.stop({ of: 'run', stack: '' });
  }

  /**
   * Call this before the lab inspects a node. Only recorded runs call `inspect()`, so each gets its own budget, and
   * doesn't count towards the run's.
   */
  beginInspect(): void {
    this.#reset(true);
  }

  /**
   * Returns the function that one piece of instrumented code calls for each step.
   *
   * @param describeStack maps a stack trace of this code to its sources.
   */
  hook(describeStack: DescribeStack): (place: unknown, value?: unknown) => void {
    return (given, value) => {
      // Untrusted code could pass anything.
      const place = typeof given === 'number' ? given : 0;
      const kind = place & (STEP_KINDS - 1);
      if (kind <= STEP_KIND.loop) this.#left--;
      else if (kind >= STEP_KIND.copy) hostWork.steps += allocationSteps(value, kind);
      else if (kind === STEP_KIND.catch) {
        this.#left -= CATCH_STEPS;
        hostWork.steps += WORK_STEPS.error;
      } else this.#left -= kind === STEP_KIND.await ? AWAIT_STEPS : POLL_STEPS;
      if (this.#left < 0) this.#check(place, describeStack);
    };
  }

  #reset(isLooking: boolean): void {
    if (!this.#isLooking) this.#runSteps += this.#eventSteps + this.#batch - this.#left;
    this.#isLooking = isLooking;
    this.#eventSteps = this.#batch = this.#left = hostWork.steps = 0;
    this.#eventBeganMs = this.#platform.cpuMs();
    this.#sampleFor(undefined);
  }

  #check(place: number, describeStack: DescribeStack): void {
    const { steps, cpuMs } = this.#budget;
    const used = (this.#eventSteps += this.#batch - this.#left);
    this.#batch = this.#left = 0;
    const usedMs = this.eventCpuMs;
    const work = hostWork.steps;
    if (used > steps * (1 - SAMPLED.steps) || work > steps * (1 - SAMPLED.work)) this.#sampleFor('steps');
    else if (usedMs > cpuMs * (1 - SAMPLED.cpuMs)) this.#sampleFor('cpuMs');
    if (this.#sampling === undefined) this.#batch = this.#left = Math.min(BATCH, steps - used);
    else this.#sample(place, describeStack);
    if (used > steps || work > steps || usedMs > cpuMs)
      this.#platform.stop({ of: 'event', stack: this.stack });
    if (!this.#isLooking && this.#runSteps + used > RUN_FACTOR.steps * steps)
      this.#platform.stop({ of: 'run', stack: describeStack(new Error('a step')) });
  }

  #sampleFor(limit: keyof StepBudget | undefined): void {
    if (this.#sampling === limit) return;
    this.#sampling = limit;
    this.#sampled.clear();
    this.#blamed = undefined;
  }

  /**
   * The last step is often in an innocent function that the endless loop calls. So we blame the place with the
   * shortest stack. If there are several, we prefer a loop, and then the first place, which is the outer loop.
   */
  #sample(place: number, describeStack: DescribeStack): void {
    const places = this.#sampled.getOrInsertComputed(describeStack, () => new Set());
    if (places.has(place)) return;
    places.add(place);
    // Only some engines list the functions that await this one.
    const frames = describeStack(new Error('a step'))
      .split('\n')
      .filter((frame) => frame !== '' && !frame.startsWith('at async '));
    if (frames.length === 0) return;
    const isLoop = [STEP_KIND.loop, STEP_KIND.poll].some((kind) => kind === place % STEP_KINDS);
    const rank = (2 * frames.length + (isLoop ? 0 : 1)) * 0x1_0000_0000 + place;
    if (rank < (this.#blamed?.rank ?? Infinity)) this.#blamed = { stack: frames.join('\n'), rank };
  }
}

/** What an allocation adds to {@link hostWork}. */
function allocationSteps(value: unknown, kind: number): number {
  if (ArrayBuffer.isView(value)) return 20 + (kind === STEP_KIND.object ? 0 : value.byteLength >>> 4);
  // A new array may be sparse, and a slice of a string shares its characters. Their lengths say nothing.
  const elements = kind !== STEP_KIND.object && Array.isArray(value) ? value.length >>> 0 : 0;
  if (kind !== STEP_KIND.built) return 4 + elements;
  return typeof value === 'string' ? 200 + value.length : 40 + 3 * elements;
}

/**
 * Describes an overrun. The sentence names both limits, so an endless loop gets the same verdict whichever limit it
 * reaches first.
 */
export function overrunViolation(of: Overrun['of'], budget: StepBudget, node: NodeId | undefined): Violation {
  const factor = of === 'run' ? RUN_FACTOR : { steps: 1, cpuMs: 1 };
  const limits = {
    steps: String(budget.steps * factor.steps).replace(/\B(?=(\d{3})+$)/g, ','),
    seconds: (budget.cpuMs * factor.cpuMs) / 1000,
  };
  const hang = { kind: 'hang' } as const;
  if (of === 'run')
    return { ...broken('yields control/run', limits, hang), ...(node === undefined ? {} : { node }) };
  return node === undefined
    ? broken('yields control/event', limits, hang)
    : broken('yields control/event on node', { node, ...limits }, hang);
}
