import type { CallContext, NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Implementation } from '../suite/run.ts';
import type { BootContext, Lab } from '../suite/types.ts';
import { ViolationError } from '../suite/verdict.ts';
import { broken } from '../suite/words.ts';
import type { TraceHash } from '../trace/hash.ts';
import { say } from '../trace/words.ts';
import { Account } from './accounts.ts';
import type { Call } from './call.ts';
import type { SimDisk } from './disk.ts';
import { NodeClock } from './node-clock.ts';
import { atTestLine, thrownByTest } from './test-errors.ts';
import { describeThrown } from './thrown.ts';
import { CODE, Scheduled } from './world.ts';
import type { CrashTime, Failure, World } from './world.ts';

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

/** An event on a node. It waits in a queue while the node is busy. */
export abstract class NodeWork extends Scheduled {
  readonly node: SimNode;
  /** The boot that this event is for. A reboot cancels the event. If undefined, any boot can receive it. */
  readonly incarnation: Incarnation | undefined;

  constructor(node: SimNode, incarnation: Incarnation | undefined) {
    super();
    this.node = node;
    this.incarnation = incarnation;
  }

  /** See `CODE`. */
  abstract readonly code: number;
  /** What the event adds to the trace hash. */
  abstract readonly detail: number;
  /** For a message: its method. */
  get what(): string {
    return '';
  }

  /** A key that is equal for similar events. Searches use it to classify events. */
  get kind(): string {
    return `${this.code} ${this.what}`;
  }

  /** How many bytes the node must receive. */
  get bytes(): number {
    return 0;
  }

  /** For a message: its sender. */
  get from(): SimNode | undefined {
    return undefined;
  }

  /** For a message: its call and its content. */
  get message(): { readonly call: Call; readonly content: unknown } | undefined {
    return undefined;
  }

  /** For a message: returns a copy. */
  duplicate(): NodeWork | undefined {
    return undefined;
  }

  /** Decides whether a thin trace leaves out this event's step. */
  isOmitted(world: World): boolean {
    return world.recorder?.thinning?.omits(`${this.node.id} ${this.kind}`, world.sequence, world) === true;
  }

  /** Records that the message was held back. */
  noteHeld(): void {
    const { node, from } = this;
    node.world.countFault('messages held back');
    node.world.fault(node, say('held back', { method: this.what, from: from?.id ?? node.id }));
  }

  /** Delivers the event now. */
  deliver(): void {
    const { world, index } = this.node;
    world.schedule(world.nowUs, index, this);
  }

  fire(_world: World): void {
    this.node.arrive(this);
  }

  abstract execute(world: World, incarnation: Incarnation): void;

  /** Called if the node is down, or crashes while the event is queued. */
  drop(_world: World): void {}
}

/** What a crash did to the pending writes. */
export interface WritesAtCrash {
  readonly unfinished: number;
  /** A description of each lost write. The strings are empty unless the run is recorded. */
  readonly lost: readonly string[];
}

/** The service and the counters of one scope in one boot. */
export interface ScopeState {
  service: object | undefined;
  readonly account: Account;
}

/** A call whose handler is still running. */
export interface HandledCall {
  /** Called if the node crashes before it replies. */
  loseReply(): void;
  checkLink(): void;
}

/** A script that waits for a node. A crash interrupts it. */
export interface Waiter {
  interrupt(): void;
}

/**
 * One boot of a node. Once `alive` is false, the rest of the current event has no effect and none of the boot's code
 * runs again.
 */
export class Incarnation {
  readonly node: SimNode;
  readonly world: World;
  readonly boot: number;
  readonly lab: Lab;
  readonly implementation: Implementation;
  readonly scopes = new Map<string, ScopeState>();
  /** Calls that this node is still handling. After a crash, their callers must not wait forever. */
  readonly handling = new Set<HandledCall>();
  /** The number of device calls in flight, by device and method. Methods that wait for an event don't count. */
  readonly calling = new Map<string, number>();
  readonly waiters = new Set<Waiter>();
  alive = true;
  /** The lab's driver for the node, once it has booted. */
  driver: unknown = undefined;
  context: BootContext | undefined = undefined;
  isBooted = false;
  /** With `Test.resetsClocks`, how far this boot's `host.clock` is ahead of the node's clock, in ms. */
  clockShiftMs: number | undefined = undefined;
  bootSequence = 0;
  pendingTimers = 0;
  logLines = 0;
  diskOperations = 0;
  randomDraws = 0;
  /** True during status() and inspect(), which may not use the Host. */
  muted = false;
  /** See `BootContext.switched`. */
  hasScheduler = false;
  /** Set during `BootContext.asWork`. */
  work: string | undefined = undefined;
  /** How many more effects this boot may have before it crashes. */
  #effectsLeft = Infinity;

  constructor(node: SimNode, lab: Lab, implementation: Implementation) {
    this.node = node;
    this.world = node.world;
    this.boot = node.boots;
    this.lab = lab;
    this.implementation = implementation;
  }

  /**
   * Call this before an effect (sending a message or submitting a write). It returns false if the node has crashed or
   * crashes now. A scheduled crash happens right after the last allowed effect.
   */
  effect(): boolean {
    this.refuseWhenMuted();
    if (!this.alive) return false;
    if (this.#effectsLeft === 0) {
      this.alive = false;
      return false;
    }
    this.#effectsLeft--;
    if (!this.node.isSpared) this.node.effects++;
    return true;
  }

  /** Call this after an effect. The node crashes if that was the last one allowed. */
  afterEffect(): void {
    if (this.#effectsLeft === 0) this.alive = false;
  }

  /** See `BootContext.asWork`. */
  asWork<T>(name: string, act: () => T): T {
    this.work = name;
    try {
      return act();
    } finally {
      this.work = undefined;
    }
  }

  crashAfter(effects: number): void {
    this.#effectsLeft = effects;
  }

  refuseWhenMuted(): void {
    if (this.muted) throw new TypeError('status() and inspect() must only look: they may not touch the Host');
  }

  /** Fails the run because the node's code threw an uncaught error. */
  failed(error: unknown, when: CrashTime = 'running'): void {
    if (this.alive || ViolationError.violationOf(error) !== undefined)
      this.world.fail(this.crashOf(error, when));
  }

  crashOf(error: unknown, when: CrashTime): Failure {
    const violation = ViolationError.violationOf(error);
    if (violation !== undefined) return atTestLine(this.world, violation, error);
    // A test's tasks run on client machines.
    if (this.world.testFrames?.(error).isThrower === true) return thrownByTest(this.world, error);
    const { text, notImplemented, isAnonymous } = describeThrown(error, this.world.isProxy);
    const { explain, describeStack } = this.implementation;
    const what = explain?.(error) ?? (isAnonymous ? `threw ${text}` : text);
    const described = describeStack(error);
    const stack = described === '' ? {} : { stack: described };
    const { id: node } = this.node;
    return notImplemented
      ? { kind: 'crash', property: 'not implemented', message: text, node, notImplemented: true, ...stack }
      : { ...broken(`no crash/${when}`, { node, error: what }, { kind: 'crash' }), ...stack };
  }

  /** Lets the lab look at the node. This runs after each of the node's events. */
  sample(): void {
    if (!this.isBooted || this.lab.sample === undefined || this.context === undefined) return;
    this.world.onNodeLook?.();
    this.world.recorder?.lines?.look();
    this.muted = true;
    try {
      this.lab.sample(this.driver, this.context);
    } catch (error) {
      this.failed(error);
    } finally {
      this.muted = false;
    }
    this.world.drain();
  }

  /** Ends the boot after a crash, and notifies the scripts and callers that wait for it. */
  end(): void {
    this.alive = false;
    for (const waiter of this.waiters) waiter.interrupt();
    this.waiters.clear();
    for (const call of this.handling) call.loseReply();
    this.handling.clear();
    this.scopes.clear();
  }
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
  readonly account = new Account();
  readonly #scopeAccounts = new Map<string, Account>();
  /**
   * The number of messages sent and writes submitted in all boots. Counting stops when the script cancels the node's
   * crash.
   */
  effects = 0;
  isSpared = false;
  /** A hash of the order of this node's events, without their times. Only exploration uses it. */
  orderHash: TraceHash | undefined = undefined;
  /** How many times the node has booted. */
  boots = 0;
  incarnation: Incarnation | undefined = undefined;
  /** When the node will finish its current work, in µs. */
  freeAtUs = 0;
  slowness = 1;
  #paused = false;
  #wakeAt = -1;
  #second = -1;
  #messagesBefore = 0;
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
      this.#messagesBefore = this.account.messages - 1;
    }
    return this.account.messages - this.#messagesBefore;
  }

  /** Returns the counters of one scope, across all boots. */
  scopeAccount(scope: string): Account {
    let account = this.#scopeAccounts.get(scope);
    if (account === undefined) {
      account = new Account();
      this.#scopeAccounts.set(scope, account);
    }
    return account;
  }

  /** Runs an event now, or queues it if the node is busy or paused. */
  arrive(work: NodeWork): void {
    if (this.#isVoid(work)) return work.drop(this.world);
    if (this.#paused || this.freeAtUs > this.world.nowUs || this.#inboxHead < this.#inbox.length) {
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

  #isVoid(work: NodeWork): boolean {
    return (
      this.incarnation === undefined ||
      (work.incarnation !== undefined && work.incarnation !== this.incarnation)
    );
  }

  #scheduleWake(): void {
    if (this.#paused || this.#inboxHead >= this.#inbox.length) return;
    const at = this.departureUs;
    if (this.#wakeAt >= this.world.nowUs && this.#wakeAt <= at) return;
    this.#wakeAt = at;
    this.world.schedule(at, this.index, new Wake(this));
  }

  /** Runs the next queued event if the node is free. */
  wake(): void {
    this.#wakeAt = -1;
    if (this.#paused || this.#inboxHead >= this.#inbox.length) return;
    if (this.freeAtUs > this.world.nowUs) return this.#scheduleWake();
    const work = this.#inbox[this.#inboxHead++];
    if (this.#inboxHead > 64 && this.#inboxHead * 2 > this.#inbox.length) {
      this.#inbox = this.#inbox.slice(this.#inboxHead);
      this.#inboxHead = 0;
    }
    if (work === undefined) return;
    if (this.#isVoid(work)) work.drop(this.world);
    else this.#execute(work);
    this.#scheduleWake();
  }

  /** Reports whether the node is writing, handling a request or waiting for a device. */
  #isBusy({ handling, calling }: Incarnation): boolean {
    return this.disk.isWriting || handling.size > 0 || calling.size > 0;
  }

  #stepOf({ handling, calling }: Incarnation): string {
    return [this.disk.writing, Math.min(handling.size, 2), ...[...calling.keys()].sort()].join(' ');
  }

  /** Records an overlap, and makes it the cause of the faults that the script injects next. */
  #noteOverlap({ what }: NodeWork, writing: string): void {
    const { world } = this;
    if (world.recorder === undefined) return;
    const taken = { what: what === '' ? say('event', {}) : what };
    const text =
      writing === '' ? say('while at work', taken) : say('while it writes', { ...taken, entry: writing });
    world.cause = world.trace('note', this.id, text);
  }

  #execute(work: NodeWork): void {
    const { world, incarnation } = this;
    if (incarnation === undefined) return;
    const awaited = ARRIVALS.has(work.code) ? (world.arrivals ?? world.eventWaits)?.meet(work) : undefined;
    if (awaited?.isHeld === true) return awaited.notify();
    world.begin(work.code, this.index, work.detail, work.parent);
    world.running = incarnation;
    world.recorder?.begin(this.id, world.nowUs / 1000, work.isOmitted(world));
    this.account.events++;
    this.orderHash?.add(work.code, work.detail, 0);
    this.freeAtUs = world.nowUs + EVENT_COST_US * this.slowness;
    this.spend(work.bytes);
    world.onNodeEvent?.(this.id, world.nowUs / 1000);
    const isOverlap = world.looksForOverlaps && ARRIVALS.has(work.code) && this.#isBusy(incarnation);
    const writing = isOverlap && world.recorder !== undefined ? this.disk.writing : '';
    const wasWriting = this.disk.isWriting;
    if (isOverlap) world.novelty?.overlapped(work.kind, this.#stepOf(incarnation));
    try {
      work.execute(world, incarnation);
    } catch (error) {
      incarnation.failed(error);
    }
    world.drain();
    if (incarnation.alive) incarnation.sample();
    else if (this.incarnation === incarnation) this.crash('crash in an event');
    world.recorder?.end();
    // Ignore timers. In code that polls, they would outnumber all other overlaps.
    if (isOverlap && work.code !== CODE.timer)
      for (const { notify } of world.overlaps?.over(this.id, 'arrival') ?? []) {
        this.#noteOverlap(work, writing);
        notify(this.id);
      }
    if (work.code === CODE.disk && !wasWriting && this.disk.isWriting)
      for (const { notify } of world.overlaps?.over(this.id, 'next write') ?? []) notify(this.id);
    awaited?.notify();
    const broken = world.crossings.broken(this.id);
    if (broken !== undefined) world.fail(broken);
  }
}

class Wake extends Scheduled {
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
