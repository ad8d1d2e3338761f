/* The host's side of guest/race and glue/race-runtime.go. */
import type { NodeId } from '@lockstep/api';
import type { Violation } from '@lockstep/test-harness/suite';
import type { SourcePlace } from '@lockstep/test-harness/trace';
import type { RaceHooks } from '../run/machine.ts';
import type { Output, Packet } from '../run/protocol.ts';
import { join, ObjectClocks, START, type Clock, type Thread } from './clocks.ts';
import { keyOf, MessageOrder, type RunOrder } from './messages.ts';
import { describeRace, usesEntries, type HeldLock, type ShownAccess } from './report.ts';
import { conflict, Shadow, type Access } from './shadow.ts';
import { stackAt } from './stack.ts';

const EVENT = { acquires: 0, releases: 1, fires: 2, runs: 3, ends: 4, locks: 5, rLocks: 6, unlocks: 7 };
const LIBRARY_EVENT = { enters: 8, leaves: 9 };
/** Each kind of read is followed by its kind of write. The kinds after these are a map's read and write. */
const KINDS = ['reads', 'writes', 'encodes', 'decodes', 'loads', 'stores', 'sends', 'closes'] as const;
/** Go's runtime reports this kind before any code iterates over a map or clones it. */
const LIBRARY_READ = 10;
/** A line gets a pause the first few times that it's suspect, and then ever more rarely. */
const PAUSE = { ms: 25, first: 8, every: 16, last: 512 };

interface Goroutine extends Thread {
  locks: readonly HeldLock[];
  /** The locks that libraries hold for it, innermost last. */
  readonly guards: number[];
  /** The lines of its latest access. */
  stack: readonly SourcePlace[];
}

interface Recorded extends Access, Omit<ShownAccess, 'name'> {
  /** The name is a constant in the program's memory. */
  readonly nameAt: number;
  readonly nameSize: number;
}

function shownKind(kind: number): ShownAccess['kind'] {
  return kind === LIBRARY_READ ? 'passes' : (KINDS[kind % KINDS.length] ?? 'reads');
}

/** Looks for a data race in one boot of a program. It does nothing unless the program was built for that. */
export class RaceWatcher implements RaceHooks {
  readonly #program: string;
  readonly #node: NodeId;
  readonly #run: RunOrder;
  readonly #fail: (violation: Violation) => void;
  readonly #goroutines = new Map<number, Goroutine>();
  readonly #objects = new ObjectClocks();
  readonly #shadow = new Shadow<Recorded>();
  /** A library's lock orders nothing until the solution's code has run under it. So printing hides no race. */
  readonly #usedGuards = new Set<number>();
  readonly #lockNames = new Map<number, string>();
  readonly #suspicions = new Map<SourcePlace, number>();
  readonly #messages: MessageOrder;
  /** The clocks of the goroutines that are handing an input on. Meanwhile, each has the clock of its input. */
  readonly #ownClocks = new Map<Goroutine, Clock>();
  #running: Goroutine = { slot: 0, clock: START, locks: [], guards: [], stack: [] };
  #started = 0;
  #collections = 0;

  constructor(program: string, node: NodeId, run: RunOrder, fail: (violation: Violation) => void) {
    this.#program = program;
    this.#node = node;
    this.#run = run;
    this.#fail = fail;
    this.#messages = new MessageOrder(run, {
      running: () => run.times.release(this.#running),
      all: () => [...this.#goroutines.values()].map((one) => run.times.release(one)).reduce(join, START),
    });
  }

  /** True if the program was built for the check. */
  get isActive(): boolean {
    return this.#started > 0;
  }

  /** Call this when the program's call with this id enters the network. */
  sending(id: number, receiver: NodeId, method: string, payload: unknown): void {
    if (this.isActive) this.#messages.sending(id, keyOf(receiver, method, payload));
  }

  /** Call this before the program gets the request with this id. */
  serving(id: number, method: string, payload: unknown): void {
    if (this.isActive) this.#messages.serving(id, keyOf(this.#node, method, payload));
  }

  emitted(output: Output): void {
    if (this.isActive) this.#messages.emitted(output);
  }

  taking(input: Packet): void {
    if (!this.isActive) return;
    const cause = this.#messages.causeOf(input);
    this.#ownClocks.set(this.#running, this.#running.clock);
    this.#running.clock = cause;
  }

  peeking(): void {
    if (!this.isActive) return;
    this.#running.clock = this.#ownClocks.get(this.#running) ?? this.#running.clock;
    this.#ownClocks.delete(this.#running);
  }

  fork(parentId: number): number {
    const { times } = this.#run;
    const parent = this.#goroutines.get(parentId);
    const clock = parent === undefined ? START : times.release(parent);
    this.#goroutines.set(++this.#started, {
      slot: times.nextSlot(),
      clock,
      locks: [],
      guards: [],
      stack: [],
    });
    return this.#started;
  }

  event(event: number, id: number, address: number): void {
    const goroutine = this.#goroutines.get(id);
    if (goroutine === undefined) return;
    switch (event) {
      case EVENT.acquires:
        goroutine.clock = join(goroutine.clock, this.#objects.get(address));
        break;
      case EVENT.releases:
        this.#objects.add(address, this.#run.times.release(goroutine));
        break;
      // All timers fire in one context, but none comes after another.
      case EVENT.fires:
        goroutine.clock = this.#objects.get(address);
        break;
      case EVENT.runs:
        this.#running = goroutine;
        break;
      case EVENT.ends:
        this.#goroutines.delete(id);
        break;
      case EVENT.unlocks:
        this.#unlock(goroutine, address);
        break;
      case LIBRARY_EVENT.enters:
        goroutine.guards.push(address);
        if (this.#usedGuards.has(address)) this.event(EVENT.acquires, id, address);
        break;
      case LIBRARY_EVENT.leaves: {
        const guard = goroutine.guards.pop() ?? 0;
        if (this.#usedGuards.has(guard)) this.event(EVENT.releases, id, guard);
        break;
      }
      default:
        goroutine.locks = [
          ...goroutine.locks,
          { address, isShared: event === EVENT.rLocks, name: this.#lockNames.get(address) },
        ];
    }
  }

  nameLock(memory: Buffer, nameAt: number, nameSize: number): void {
    const lock = this.#running.locks.at(-1);
    if (lock === undefined || lock.name !== undefined) return;
    lock.name = memory.toString('utf8', nameAt, nameAt + nameSize);
    this.#lockNames.set(lock.address, lock.name);
  }

  access(memory: Buffer, ...values: number[]): number {
    const [kind = 0, from = 0, size = 0, nameAt = 0, nameSize = 0, collections = 0, stackPointer = 0] =
      values;
    if (size === 0) return 0;
    const isByLibrary = kind === LIBRARY_READ || KINDS[kind] === 'encodes' || KINDS[kind] === 'decodes';
    if (!isByLibrary) this.#useGuards(this.#running);
    // A collection frees memory, which then holds other variables.
    if (collections !== this.#collections) this.#shadow.clear();
    this.#collections = collections;
    const goroutine = this.#running;
    const stack = stackAt(this.#program, memory, stackPointer);
    // Our own packages read maps too. And the hook of a loop or an encoding has already given a better description.
    if (kind === LIBRARY_READ && (stack.length === 0 || this.#hasJustRead(goroutine, from))) return 0;
    // A reply is encoded after its handler has returned.
    const isReply = stack.length === 0 && KINDS[kind] === 'encodes';
    if (!isReply) goroutine.stack = stack;
    const access: Recorded = {
      kind: isReply ? 'replies' : shownKind(kind),
      isOnMap: kind >= KINDS.length,
      from,
      to: from + size,
      isWrite: kind % 2 === 1,
      isAtomic: KINDS[kind] === 'loads' || KINDS[kind] === 'stores',
      slot: goroutine.slot,
      time: this.#run.times.of(goroutine),
      locks: goroutine.locks,
      stack: goroutine.stack,
      nameAt,
      nameSize,
    };
    const pauseMs = this.#pauseAfter(access);
    const rival = this.#shadow.add(access, goroutine.clock);
    if (rival === undefined) return pauseMs;
    const named = (one: Recorded): ShownAccess => ({
      ...one,
      name: memory.toString('utf8', one.nameAt, one.nameAt + one.nameSize),
    });
    this.#fail(describeRace(this.#node, named(rival), named(access)));
    return 0;
  }

  /**
   * A goroutine runs until it blocks, so its next `Lock` would order an access before any other goroutine gets to run.
   * If others use a lock for this variable, a pause gives them time to race.
   */
  #pauseAfter(access: Recorded): number {
    const [place] = access.stack;
    if (place === undefined || access.locks.length > 0 || access.isAtomic) return 0;
    if (
      !this.#shadow.at(access.from).some((earlier) => earlier.locks.length > 0 && conflict(earlier, access))
    )
      return 0;
    const count = (this.#suspicions.get(place) ?? 0) + 1;
    this.#suspicions.set(place, count);
    return count <= PAUSE.first || (count % PAUSE.every === 0 && count <= PAUSE.last) ? PAUSE.ms : 0;
  }

  /** Reports whether a goroutine has read a map's entries since it last synchronized. */
  #hasJustRead(goroutine: Goroutine, table: number): boolean {
    const now = this.#run.times.of(goroutine);
    return this.#shadow
      .at(table)
      .some((known) => known.slot === goroutine.slot && known.time === now && usesEntries(known));
  }

  #useGuards(goroutine: Goroutine): void {
    for (const guard of goroutine.guards) {
      if (this.#usedGuards.has(guard)) continue;
      this.#usedGuards.add(guard);
      goroutine.clock = join(goroutine.clock, this.#objects.get(guard));
    }
  }

  /** Go lets any goroutine unlock a mutex. */
  #unlock(running: Goroutine, address: number): void {
    const holds = ({ locks }: Goroutine): boolean => locks.some((lock) => lock.address === address);
    const holder = holds(running) ? running : [...this.#goroutines.values()].find(holds);
    if (holder !== undefined) holder.locks = holder.locks.filter((lock) => lock.address !== address);
  }
}
