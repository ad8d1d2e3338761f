/* Vector clocks (Fidge and Mattern) for the goroutines of all machines in one run. */

/**
 * The length of a clock. Goroutines take the slots in turn, so several may share one. They then count as ordered,
 * which can hide a race but never invents one.
 */
const SLOTS = 256;

/** For each slot, the time up to which its accesses have happened before. Clocks are shared, and never change. */
export type Clock = readonly number[];

/** Nothing has happened before this clock. */
export const START: Clock = Array.from({ length: SLOTS }, () => 0);

/** Returns the earliest clock that is after both. */
export function join(one: Clock, other: Clock): Clock {
  if (one === other || other === START) return one;
  let joined: number[] | undefined;
  for (let slot = 0; slot < SLOTS; slot++) {
    const time = other[slot] ?? 0;
    if (time > (one[slot] ?? 0)) (joined ??= one.slice())[slot] = time;
  }
  return joined ?? one;
}

/** A goroutine's place in the order. */
export interface Thread {
  readonly slot: number;
  clock: Clock;
}

/** The current time of each slot. */
export class Times {
  readonly #now = START.map(() => 1);
  #slots = 0;

  nextSlot(): number {
    return this.#slots++ % SLOTS;
  }

  /** Returns the time of an access that a goroutine makes now. */
  of({ slot }: Thread): number {
    return this.#now[slot] ?? 0;
  }

  /** Returns a clock that is after all that a goroutine has done, and before its next access. */
  release(thread: Thread): Clock {
    const clock = thread.clock.slice();
    clock[thread.slot] = this.of(thread);
    this.#now[thread.slot] = this.of(thread) + 1;
    return clock;
  }

  /** Like {@link release}, for all goroutines. */
  releaseAll(): Clock {
    const clock = this.#now.slice();
    for (const [slot, time] of clock.entries()) this.#now[slot] = time + 1;
    return clock;
  }
}

const GENERATION = 512;

/** The clocks of one program's locks, channels and timers, by address. Those that are rarely used get merged. */
export class ObjectClocks {
  #young = new Map<number, Clock>();
  #old = new Map<number, Clock>();
  #merged = START;

  get(address: number): Clock {
    return this.#young.get(address) ?? this.#old.get(address) ?? this.#merged;
  }

  add(address: number, clock: Clock): void {
    this.#young.set(address, join(clock, this.get(address)));
    this.#old.delete(address);
    if (this.#young.size < GENERATION) return;
    for (const dropped of this.#old.values()) this.#merged = join(this.#merged, dropped);
    this.#old = this.#young;
    this.#young = new Map();
  }
}
