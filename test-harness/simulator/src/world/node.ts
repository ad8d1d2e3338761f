/*
 * A simulated machine, which does one thing at a time.
 *
 * 1. An event reaches `arrive`. If the node is down, the event is dropped.
 * 2. Each event costs a little virtual time. Until that has passed, later events wait in the node's inbox.
 * 3. `#execute` runs the node's code for the event, including the promises that it resolves. Then the judges look at
 *    the node.
 */
import type { CallContext, NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { TraceHash } from '../trace/hash.ts';
import { say } from '../trace/words.ts';
import { NodeCounters } from './node-counters.ts';
import type { SimDisk } from './disk.ts';
import type { Incarnation } from './incarnation.ts';
import { NodeClock } from './node-clock.ts';
import type { NodeWork } from './node-work.ts';
import { CODE, ScheduledEvent, type World } from './world.ts';

/** How long a node takes to handle an event, in µs. */
export const EVENT_COST_US = 5;

/** A node sends or receives one gigabit per second. */
export const BYTES_PER_US = 125;

/**
 * The events that can interrupt a node in the middle of a step. They include a write that finishes while other writes
 * are pending.
 */
const ARRIVALS: ReadonlySet<number> = new Set([
  CODE.request,
  CODE.reply,
  CODE.callFailure,
  CODE.timer,
  CODE.device,
  CODE.disk,
]);

/** The inbox keeps at least this many finished events before it's worth copying the rest. */
const MIN_INBOX_GARBAGE = 64;

/** What a crash did to the pending writes. */
export interface WritesAtCrash {
  readonly unfinished: number;
  /** A description of each lost write. The strings are empty unless the run is recorded. */
  readonly lost: readonly string[];
}

/** A machine. Its disk and counters survive crashes. It runs at most one incarnation at a time. */
export class SimNode {
  readonly world: World;
  readonly index: number;
  readonly id: NodeId;
  readonly role: string;
  readonly disk: SimDisk;
  /** The context that handlers get when this node calls them. */
  readonly callContext: CallContext;
  readonly clock = new NodeClock();
  readonly counters = new NodeCounters();
  readonly #scopeAccounts = new Map<string, NodeCounters>();
  /** The number of messages sent and writes submitted in all boots, until `isSpared` is set. */
  effects = 0;
  /** True once the script has cancelled the node's crash. */
  isSpared = false;
  /** A hash of the order of this node's events, without their times. Only exploration uses it. */
  orderHash: TraceHash | undefined = undefined;
  /** How many times the node has booted. */
  boots = 0;
  /** The current boot, or `undefined` while the node is down. */
  incarnation: Incarnation | undefined = undefined;
  /** When the node will finish its current work, in µs. */
  freeAtUs = 0;
  /** How many times longer than usual the node's work takes. */
  slowness = 1;
  #paused = false;
  /** When the node will next poll its inbox, in µs, or -1. */
  #wakeAt = -1;
  /** The second of virtual time in which the node last sent a message, and how many it had sent before that second. */
  #second = -1;
  #messagesBefore = 0;
  /** The waiting events start at `#inboxHead`. Removing each from the front would be slow in a flood of messages. */
  #inbox: NodeWork[] = [];
  #inboxHead = 0;

  constructor(world: World, index: number, id: NodeId, role: string, makeDisk: (node: SimNode) => SimDisk) {
    this.world = world;
    this.index = index;
    this.id = id;
    this.role = role;
    this.callContext = Object.freeze({ from: id });
    this.disk = makeDisk(this);
  }

  /** Returns how many messages the node has sent in this second of virtual time, including the current one. */
  messagesThisSecond(nowUs: number): number {
    const second = Math.floor(nowUs / 1_000_000);
    if (second !== this.#second) {
      this.#second = second;
      this.#messagesBefore = this.counters.messages - 1;
    }
    return this.counters.messages - this.#messagesBefore;
  }

  /** Returns the counters of one scope, across all boots. */
  scopeAccount(scope: string): NodeCounters {
    let counters = this.#scopeAccounts.get(scope);
    if (counters === undefined) {
      counters = new NodeCounters();
      this.#scopeAccounts.set(scope, counters);
    }
    return counters;
  }

  /** Runs an event now, or queues it if the node is busy or paused. */
  arrive(work: NodeWork): void {
    if (!this.#canReceive(work)) return work.drop(this.world);
    const isBusy = this.freeAtUs > this.world.nowUs;
    // Even a node that has just become free must not let this event overtake those in its inbox.
    if (this.#paused || isBusy || this.#hasWaitingEvents) {
      this.#inbox.push(work);
      this.#scheduleWake();
      return;
    }
    this.#execute(work);
  }

  /** Charges the node the time it takes to send or receive `bytes`. */
  spend(bytes: number): void {
    this.freeAtUs += Math.floor((bytes / BYTES_PER_US) * this.slowness);
  }

  /** When a message sent now leaves the node, in µs. */
  get departureUs(): number {
    return Math.max(this.world.nowUs, this.freeAtUs);
  }

  get isPaused(): boolean {
    return this.#paused;
  }

  pause(): void {
    this.#paused = true;
  }

  resume(): void {
    this.#paused = false;
    this.#scheduleWake();
  }

  /** Crashes the node. Don't call this while the node's code is running. */
  crash(why: 'crash' | 'crash, as asked' | 'crash in an event' = 'crash'): void {
    const incarnation = this.incarnation;
    if (incarnation === undefined) return;
    this.incarnation = undefined;
    this.#paused = false;
    const writes = this.disk.crash();
    this.world.cause = this.world.trace('crash', this.id, withPendingWrites(say(why, {}), writes));
    this.world.hash.add(this.world.nowUs, (CODE.crash << 16) ^ this.index, this.boots);
    this.world.countFault('crashes');
    incarnation.end();
    this.world.states?.crash(this.id);
    this.world.facts?.add(this.id, { kind: 'crash' });
    const waiting = this.#inbox.slice(this.#inboxHead);
    this.#inbox = [];
    this.#inboxHead = 0;
    for (const work of waiting) work.drop(this.world);
  }

  get #hasWaitingEvents(): boolean {
    return this.#inboxHead < this.#inbox.length;
  }

  /** A request may reach any boot. But a timer or a reply belongs to the boot that asked for it, and dies with it. */
  #canReceive(work: NodeWork): boolean {
    if (this.incarnation === undefined) return false;
    return work.incarnation === undefined || work.incarnation === this.incarnation;
  }

  #scheduleWake(): void {
    if (this.#paused || !this.#hasWaitingEvents) return;
    const at = this.departureUs;
    const wakesInTime = this.#wakeAt >= this.world.nowUs && this.#wakeAt <= at;
    if (wakesInTime) return;
    this.#wakeAt = at;
    this.world.schedule(at, this.index, new Wake(this));
  }

  /** Runs the next queued event if the node is free. */
  wake(): void {
    this.#wakeAt = -1;
    if (this.#paused || !this.#hasWaitingEvents) return;
    if (this.freeAtUs > this.world.nowUs) return this.#scheduleWake();
    const work = this.#takeFromInbox();
    if (work === undefined) return;
    if (this.#canReceive(work)) this.#execute(work);
    else work.drop(this.world);
    this.#scheduleWake();
  }

  #takeFromInbox(): NodeWork | undefined {
    const work = this.#inbox[this.#inboxHead++];
    if (this.#inboxHead > MIN_INBOX_GARBAGE && this.#inboxHead * 2 > this.#inbox.length) {
      this.#inbox = this.#inbox.slice(this.#inboxHead);
      this.#inboxHead = 0;
    }
    return work;
  }

  /** Runs one event on this node. */
  #execute(work: NodeWork): void {
    const { world, incarnation } = this;
    if (incarnation === undefined) return;
    const isArrival = ARRIVALS.has(work.code);

    // A test's script may be waiting for this event, and may hold it back to deliver it later.
    const awaited = isArrival ? (world.arrivals ?? world.eventWaits)?.meet(work) : undefined;
    if (awaited?.isHeld === true) return awaited.notify();

    this.#begin(work, incarnation);
    const isOverlap = world.looksForOverlaps && isArrival && this.#isInTheMiddleOfAStep(incarnation);
    const pendingWrite = isOverlap && world.recorder !== undefined ? this.disk.writing : '';
    const wasWriting = this.disk.isWriting;
    if (isOverlap) world.novelty?.overlapped(work.kind, this.#describeStep(incarnation));

    this.#runCode(work, incarnation);
    world.recorder?.end();

    // Wake the scripts that wait for such a moment. In code that polls, timers would outnumber all other overlaps.
    if (isOverlap && work.code !== CODE.timer) this.#announceOverlap(work, pendingWrite);
    const startedNextWrite = work.code === CODE.disk && !wasWriting && this.disk.isWriting;
    if (startedNextWrite)
      for (const { notify } of world.overlaps?.over(this.id, 'next write') ?? []) notify(this.id);
    awaited?.notify();

    const stackOverflow = world.crossings.broken(this.id);
    if (stackOverflow !== undefined) world.fail(stackOverflow);
  }

  /** Adds the event to the trace, and charges the node for its time. */
  #begin(work: NodeWork, incarnation: Incarnation): void {
    const { world } = this;
    world.begin(work.code, this.index, work.detail, work.parent);
    world.running = incarnation;
    world.recorder?.begin(this.id, world.nowUs / 1000, work.isOmitted(world));
    this.counters.events++;
    this.orderHash?.add(work.code, work.detail, 0);
    this.freeAtUs = world.nowUs + EVENT_COST_US * this.slowness;
    this.spend(work.bytes);
    world.onNodeEvent?.(this.id, world.nowUs / 1000);
  }

  #runCode(work: NodeWork, incarnation: Incarnation): void {
    try {
      work.execute(this.world, incarnation);
    } catch (error) {
      incarnation.failed(error);
    }
    // Run the code that waited for the promises which this event resolved. Otherwise it would run during a later event.
    this.world.drain();
    // Let the judges look at the node. If it died during the event, finish the crash now that its code has stopped.
    if (incarnation.alive) incarnation.sample();
    else if (this.incarnation === incarnation) this.crash('crash in an event');
  }

  /**
   * Reports whether the node's code is waiting for a write or a device, or hasn't finished a handler. An event that
   * arrives then is an *overlap*. Tests look for overlaps, because that's where state changes behind an `await`.
   */
  #isInTheMiddleOfAStep({ handling, calling }: Incarnation): boolean {
    return this.disk.isWriting || handling.size > 0 || calling.size > 0;
  }

  /** Returns a key that is equal for similar steps, so that a search can tell a new overlap from a known one. */
  #describeStep({ handling, calling }: Incarnation): string {
    const handlers = Math.min(handling.size, 2);
    const deviceCalls = [...calling.keys()].sort();
    return [this.disk.writing, handlers, ...deviceCalls].join(' ');
  }

  #announceOverlap(work: NodeWork, pendingWrite: string): void {
    for (const { notify } of this.world.overlaps?.over(this.id, 'arrival') ?? []) {
      this.#recordOverlap(work, pendingWrite);
      notify(this.id);
    }
  }

  /** Records an overlap, and makes it the cause of the faults that the script injects next. */
  #recordOverlap({ what }: NodeWork, pendingWrite: string): void {
    const { world } = this;
    if (world.recorder === undefined) return;
    const taken = { what: what === '' ? say('event', {}) : what };
    const text =
      pendingWrite === ''
        ? say('while at work', taken)
        : say('while it writes', { ...taken, entry: pendingWrite });
    world.cause = world.trace('note', this.id, text);
  }
}

/** The moment at which a busy node becomes free, and looks at its inbox. */
class Wake extends ScheduledEvent {
  readonly #node: SimNode;

  constructor(node: SimNode) {
    super();
    this.#node = node;
  }

  fire(): void {
    this.#node.wake();
  }
}

/**
 * Adds the interrupted writes to a crash's description. Otherwise they wouldn't be visible until the node reads its
 * disk.
 */
function withPendingWrites(crash: Sentence, { unfinished, lost }: WritesAtCrash): Sentence {
  if (unfinished === 0) return crash;
  const writes = lost.filter((batch) => batch !== '').slice(0, 3);
  const lostOnes = lost.length === unfinished ? say('lost', {}) : say('some lost', { count: lost.length });
  const known = writes.length === 0 ? lostOnes : say('lost with', { fate: lostOnes, writes });
  const fate = lost.length === 0 ? say('survived', {}) : known;
  return unfinished === 1
    ? say('crash in a write', { crash, fate })
    : say('crash in writes', { crash, count: unfinished, fate });
}
