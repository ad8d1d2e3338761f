import type { LockHolder, LockReporter, LockUse, LockWait } from '@lockstep/test-harness/trace';
import { stackAt } from '../races/stack.ts';
import type { Goroutines } from './goroutines.ts';
import type { Machine } from './machine.ts';

/** They match the constants in glue/locks-runtime.go. */
const EVENT = {
  awaitsWriter: 0,
  awaitsReaders: 1,
  proceeds: 2,
  locked: 3,
  unlocks: 4,
  rLocked: 5,
  rUnlocks: 6,
};

/** What a program passes to the host at each use of a lock. All but the event and the id are addresses. */
export type LockEvent = [event: number, lock: number, id: number, goroutine: number, stackPointer: number];

interface Hold extends LockUse {
  /** The address of the goroutine. */
  readonly address: number;
}

interface Attempt extends Hold {
  readonly lock: number;
  readonly awaitsReaders: boolean;
}

/** Records who holds each lock of one boot, and who waits for it. It only reads the instance's memory. */
export class Locks {
  readonly #program: string;
  readonly #reporter: LockReporter;
  readonly #goroutines: Goroutines;
  /** These two go by the lock's address. */
  readonly #writers = new Map<number, Hold>();
  readonly #readers = new Map<number, Hold[]>();
  /** The calls of `Lock` and `RLock` that haven't returned, by goroutine. */
  readonly #attempts = new Map<number, Attempt>();

  constructor(program: string, reporter: LockReporter, goroutines: Goroutines) {
    this.#program = program;
    this.#reporter = reporter;
    this.#goroutines = goroutines;
  }

  /** The running goroutine has used a lock. */
  used(machine: Machine, [event, lock, goroutine, address, stackPointer]: LockEvent): void {
    const here = (): Hold => ({
      goroutine,
      address,
      since: this.#reporter.now(),
      stack: this.#attempts.get(goroutine)?.stack ?? this.#stackAt(machine, stackPointer),
    });
    switch (event) {
      case EVENT.awaitsWriter:
      case EVENT.awaitsReaders:
        this.#attempts.set(goroutine, { ...here(), lock, awaitsReaders: event === EVENT.awaitsReaders });
        return;
      case EVENT.locked:
        this.#writers.set(lock, here());
        break;
      case EVENT.rLocked:
        this.#readers.getOrInsert(lock, []).push(here());
        break;
      case EVENT.unlocks:
        this.#writers.delete(lock);
        break;
      case EVENT.rUnlocks:
        this.#removeReader(lock, goroutine);
        break;
    }
    this.#attempts.delete(goroutine);
  }

  /** Returns the solution's goroutines that are waiting for a lock, longest first. */
  waits(machine: Machine): LockWait[] {
    // The program has ended in the middle of a step, so nothing waits any more.
    if (machine.isInside) return [];
    try {
      return this.#waits(machine);
    } catch {
      // A new runtime may have other fields. The report then lacks the holders.
      return [];
    }
  }

  #waits(machine: Machine): LockWait[] {
    const own = [...this.#attempts.values()].filter(({ stack }) => stack.length > 0);
    return own.map(({ goroutine, since, stack, lock, awaitsReaders }) => {
      const holds = (awaitsReaders ? this.#readers : this.#writers).get(lock) ?? [];
      const holders = [holds].flat().filter((hold) => hold.stack.length > 0);
      return { goroutine, since, stack, holders: holders.map((hold) => this.#holder(machine, lock, hold)) };
    });
  }

  #holder(machine: Machine, lock: number, hold: Hold): LockHolder {
    const { goroutine, address, since, stack } = hold;
    const attempt = this.#attempts.get(goroutine);
    const isQueued = attempt?.lock === lock && attempt.awaitsReaders && this.#writers.get(lock) === hold;
    return {
      goroutine,
      since,
      stack,
      isQueued,
      now: this.#goroutines.placeOf(machine.words, address, goroutine),
    };
  }

  /** Go lets one goroutine release another's lock. We then assume that the oldest reader is done. */
  #removeReader(lock: number, goroutine: number): void {
    const readers = this.#readers.get(lock) ?? [];
    const own = readers.findLastIndex((hold) => hold.goroutine === goroutine);
    readers.splice(Math.max(own, 0), 1);
    if (readers.length === 0) this.#readers.delete(lock);
  }

  #stackAt({ bytes }: Machine, stackPointer: number): Hold['stack'] {
    try {
      return stackAt(this.#program, bytes, stackPointer);
    } catch {
      // A solution that uses `unsafe` can mislead us. That must not change its run.
      return [];
    }
  }
}
