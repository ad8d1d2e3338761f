/*
 * `host.clock`. A timer is an event in the world's queue, so waiting costs no real time. The node's own clock may run
 * fast or slow, and `NodeClock` converts between its time and the world's.
 */
import type { Clock, Timer } from '@lockstep/api';
import { WALL_CLOCKS } from '../suite/wall-clock.ts';
import { broken } from '../suite/words.ts';
import type { Action } from '../trace/source-lines.ts';
import { say } from '../trace/words.ts';
import { crossing } from './crossing.ts';
import { LONG_TIMER_MS } from './fact-log.ts';
import { hostWork, WORK_STEPS } from './host-work.ts';
import type { Incarnation } from './incarnation.ts';
import { NodeWork } from './node-work.ts';
import type { SimNode } from './node.ts';
import { CODE, type World } from './world.ts';
import { hostError } from './reasons.ts';
import { ERRORS } from './words.ts';

const TIME_PASSES = say('time passes', {});

/** About 30 years, which stands in for any longer delay. In µs, it's still an exact integer. */
const MAX_DELAY_MS = 1e12;

/** Makes the clock of one boot, for one scope. */
export function makeClock(incarnation: Incarnation, scope: string): Clock {
  const { world, node } = incarnation;
  const counters = node.scopeAccount(scope);
  // Time stands still for a boot that has crashed.
  let frozenAtMs: number | undefined;
  const wallMs = (): number => {
    const nowMs = node.clock.read(world.nowUs) / 1000;
    if (incarnation.alive) return nowMs;
    frozenAtMs ??= nowMs;
    return frozenAtMs;
  };
  const after = (ms: number, run: () => void): Timer => {
    if (typeof run !== 'function') throw hostError(TypeError, ERRORS.say('bad callback', {}));
    if (typeof ms !== 'number' || Number.isNaN(ms)) throw hostError(TypeError, ERRORS.say('bad delay', {}));
    incarnation.refuseWhenMuted();
    if (!incarnation.alive) return Object.freeze({ cancel: () => undefined });
    const delayMs = Math.min(Math.max(ms, 0), MAX_DELAY_MS);
    counters.timers++;
    return startTimer(world, incarnation, delayMs, run);
  };
  const sleep = (ms: number): Promise<void> =>
    new Promise(crossing(world.crossings, (resolve: () => void) => void after(ms, resolve)));
  const { clockShiftMs } = incarnation;
  if (clockShiftMs === undefined) return { now: wallMs, after, sleep };
  // In this test, each boot's clock starts anew, like a monotonic clock. `Date` still needs the time of day.
  const clock = { now: () => wallMs() + clockShiftMs, after, sleep };
  WALL_CLOCKS.set(clock, wallMs);
  return clock;
}

function startTimer(world: World, incarnation: Incarnation, ms: number, run: () => void): Timer {
  const { node } = incarnation;
  const dueUs = dueAt(world, node, world.nowUs + node.clock.trueUs(ms));
  const work = new TimerWork(incarnation, run, ms);
  hostWork.steps += WORK_STEPS.timer;
  world.actionLog?.add('timer', `${node.id}:${node.counters.timers}`, dueUs);
  node.counters.timers++;
  incarnation.pendingTimers++;
  if (incarnation.pendingTimers > world.limits.timers) {
    const values = { node: node.id, limit: world.limits.timers };
    world.fail(broken('bounded timers/pending', values, { kind: 'budget' }));
  }
  world.schedule(dueUs, node.index, work);
  if (
    world.repeatDetector !== undefined &&
    world.sequence >= world.repeatDetector.from &&
    incarnation.work === undefined
  )
    world.repeatDetector.count(incarnation, round(ms));
  if (world.recorder !== undefined) recordTimer(incarnation, work, ms, dueUs);
  return Object.freeze({ cancel: crossing(world.crossings, () => work.cancel()) });
}

/** A scheduler that wakes sooner than this is polling. Its timers would be most of the recorded states. */
const POLLING_MS = 20;

/** Notes a new timer for the report and the page. This has no effect on the run. */
function recordTimer(incarnation: Incarnation, work: TimerWork, ms: number, dueUs: number): void {
  const { world, node, work: name } = incarnation;
  if (!incarnation.hasScheduler)
    world.facts?.waits.begin(work, node.id, { kind: name === undefined ? 'timer' : 'work', name, ms });
  if (name !== undefined || (incarnation.hasScheduler && ms < POLLING_MS)) return;
  work.isShown = world.recorder?.isOmitting === false;
  if (work.isShown) world.states?.set(node.id, work.stateName, String(dueUs));
  if (world.facts !== undefined && ms >= LONG_TIMER_MS && !incarnation.hasScheduler) {
    const where = new Error('a timer');
    world.facts.timerSet(work, node.id, ms, () => incarnation.implementation.describeStack(where));
  }
}

/** Returns when the node's new timer fires. A what-if override can move it. */
function dueAt({ whatIf, nowUs }: World, { id, counters }: SimNode, dueUs: number): number {
  return whatIf === undefined ? dueUs : whatIf.timerDueUs(id, counters.timers, dueUs, nowUs);
}

/** The Raft paper's shortest election timeout. Shorter timers are for heartbeats, retries and polling. */
const SHORTEST_TIMEOUT_MS = 150;

/** Makes a node's latest long timer fire now. Code doesn't label its timers, so that's our guess at its timeout. */
export function fireTimeout(world: World, node: SimNode): void {
  let latest: TimerWork | undefined;
  world.forEachScheduled((event) => {
    const isOwnTimer = event instanceof TimerWork && event.node === node;
    if (!isOwnTimer) return;
    if (event.rank > (latest?.rank ?? 0)) latest = event;
  });
  if (latest !== undefined) world.schedule(world.nowUs, node.index, latest);
}

/** A timer. A cancelled one stays in the event queue, and does nothing when its time comes. */
class TimerWork extends NodeWork {
  readonly code = CODE.timer;
  readonly detail = 0;
  /** True if the recorded states have this timer. */
  isShown = false;
  readonly #owner: Incarnation;
  /** The timer's number on its node. */
  readonly #number: number;
  readonly #ms: number;
  readonly #setAtUs: number;
  readonly #setBy: Action | undefined;
  /** The lab's function that this timer stands for, if any. */
  readonly #work: string | undefined;
  /** The code to run, or `undefined` once the timer has fired or was cancelled. */
  #run: (() => void) | undefined;

  constructor(incarnation: Incarnation, run: () => void, ms: number) {
    super(incarnation.node, incarnation);
    this.#owner = incarnation;
    this.#run = run;
    this.#ms = ms;
    this.#setAtUs = incarnation.world.nowUs;
    this.#work = incarnation.work;
    const lines = incarnation.world.recorder?.lines;
    this.#setBy = this.#work === undefined ? lines?.timerSet() : lines?.called();
    this.#number = incarnation.node.counters.timers;
  }

  /** The timer's name in the recorded states. */
  get stateName(): string {
    return `timers/${this.#number}`;
  }

  /** For a pending long timer: a number that is higher for later ones. Otherwise 0. */
  get rank(): number {
    const isPending = this.#run !== undefined && this.#owner.alive;
    return isPending && this.#ms >= SHORTEST_TIMEOUT_MS ? this.#number + 1 : 0;
  }

  cancel(): void {
    if (this.#run === undefined) return;
    this.#run = undefined;
    this.#owner.pendingTimers--;
    this.#owner.world.facts?.timerEnded(this);
    if (this.isShown && this.#owner.alive)
      this.#owner.world.states?.set(this.node.id, this.stateName, undefined);
  }

  override fire(): void {
    if (this.#run !== undefined && this.#owner.alive) this.node.arrive(this);
  }

  execute(world: World): void {
    const run = this.#run;
    if (run === undefined) return;
    if (world.recorder !== undefined) this.#record(world);
    // `fireTimeout` may have scheduled this timer a second time, and it must run only once.
    this.cancel();
    run();
  }

  /** Random delays are all different, so timers are similar if their delays have the same power of two. */
  override isOmitted(world: World): boolean {
    return (
      world.recorder?.thinning?.omits(`${this.node.id} ${Math.clz32(this.#ms)}`, this.#ms, world) === true
    );
  }

  #record(world: World): void {
    if (world.recorder?.isOmitting === true) world.cause = world.recorder.omit();
    else if (this.#work !== undefined) {
      world.recorder?.lines?.returns(this.#setBy);
      world.cause = world.trace(
        'device',
        this.node.id,
        say('worked', { name: this.#work, ms: round(this.#ms) }),
      );
    } else if (this.#owner.hasScheduler) {
      world.cause = world.trace('timer', this.node.id, TIME_PASSES);
    } else {
      const text = say('timer', { ms: round(this.#ms), at: round(this.#setAtUs / 1000) });
      world.recorder?.lines?.timerFires(this.#setBy);
      world.cause = world.trace('timer', this.node.id, text);
    }
    if (this.#owner.hasScheduler && this.#work === undefined) world.facts?.waits.wakes();
    world.facts?.waits.end(this);
  }
}

function round(ms: number): number {
  return Math.round(ms * 10) / 10;
}
