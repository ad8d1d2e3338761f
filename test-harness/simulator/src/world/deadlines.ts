import { CallFailure, type Call } from './call.ts';
import { ScheduledEvent } from './world.ts';
import type { World } from './world.ts';

/**
 * Tracks the deadlines of calls. We don't put every call in the event heap, because nearly all calls finish early and
 * would leave dead entries. Calls with the same timeout expire in the order they were made. So we keep a FIFO queue
 * for each timeout value, and put only its first pending call in the heap.
 */
export class Deadlines {
  readonly #world: World;
  readonly #byDuration = new Map<number, DurationQueue>();

  constructor(world: World) {
    this.#world = world;
  }

  add(call: Call, durationUs: number): void {
    let queue = this.#byDuration.get(durationUs);
    if (queue === undefined) {
      queue = new DurationQueue(this.#world, durationUs);
      this.#byDuration.set(durationUs, queue);
    }
    queue.add(call);
  }
}

class DurationQueue extends ScheduledEvent {
  readonly #world: World;
  readonly #durationUs: number;
  #calls: Call[] = [];
  #head = 0;
  #isArmed = false;
  /** The queue length that triggers a sweep: twice the number of live calls at the last sweep. */
  #sweepAt = MIN_SWEEP;

  constructor(world: World, durationUs: number) {
    super();
    this.#world = world;
    this.#durationUs = durationUs;
  }

  add(call: Call): void {
    if (this.#calls.length >= this.#sweepAt) this.#sweep();
    this.#calls.push(call);
    if (!this.#isArmed) this.#arm();
  }

  /** Drops finished calls, so their data can be garbage-collected before their deadlines. */
  #sweep(): void {
    const alive: Call[] = [];
    for (let i = this.#head; i < this.#calls.length; i++) {
      const call = this.#calls[i];
      if (call?.isWaiting === true) alive.push(call);
    }
    this.#calls = alive;
    this.#head = 0;
    this.#sweepAt = Math.max(MIN_SWEEP, 2 * alive.length);
  }

  /** Schedules the deadline of the first unfinished call. */
  #arm(): void {
    const calls = this.#calls;
    while (this.#head < calls.length && calls[this.#head]?.isWaiting !== true) this.#head++;
    const first = calls[this.#head];
    this.#isArmed = first !== undefined;
    if (first !== undefined) this.#world.schedule(first.deadlineUs, first.caller.node.index, this);
  }

  override fire(world: World): void {
    for (;;) {
      const call = this.#calls[this.#head];
      if (call === undefined || call.deadlineUs > world.nowUs) break;
      this.#head++;
      if (!call.isWaiting) continue;
      if (call.isAwaitingHandler) {
        call.deadlineUs = world.nowUs + this.#durationUs;
        this.#calls.push(call);
      } else world.schedule(world.nowUs, call.caller.node.index, new CallFailure(call));
    }
    this.#arm();
  }
}

const MIN_SWEEP = 64;
