import type { Implementation } from '../suite/run.ts';
import type { BootContext, Lab } from '../suite/types.ts';
import { ViolationError } from '../suite/verdict.ts';
import { broken } from '../suite/words.ts';
import type { NodeCounters } from './node-counters.ts';
import type { SimNode } from './node.ts';
import { atTestLine, thrownByTest } from './test-errors.ts';
import { describeThrown } from './thrown.ts';
import type { CrashTime, Failure, World } from './world.ts';
import { hostError } from './reasons.ts';
import { ERRORS } from './words.ts';

/** The service and the counters of one scope in one boot. */
export interface ScopeState {
  service: object | undefined;
  readonly counters: NodeCounters;
}

/** A call whose handler is still running. */
export interface HandledCall {
  /** Called if the node crashes before it replies. */
  loseReply(): void;
  /** Called when the network changes, because the reply may no longer get through. */
  checkLink(): void;
}

/** A script that waits for a node. A crash interrupts it. */
export interface Waiter {
  interrupt(): void;
}

/**
 * One boot of a node: everything that a crash erases.
 *
 * A test may crash a node in the middle of an event, say after it has sent two of four messages. JavaScript can't stop
 * a function there, so we count *effects* instead: the messages that the node sends, and the writes that it submits.
 * After the last allowed effect, `alive` turns false. The code runs on to the end of the event, but nothing that it
 * does reaches the world. None of it runs again after that.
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
   * Asks for permission to have an effect. Returns false if the node has crashed or crashes now, and the caller must
   * then leave the effect out.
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

  /** Makes this boot crash once it has had this many more effects. */
  crashAfter(effects: number): void {
    this.#effectsLeft = effects;
  }

  /** True if {@link crashAfter} has set a limit. */
  get willCrash(): boolean {
    return this.#effectsLeft < Infinity;
  }

  /** The judges call `status()` after every event. If it could set a timer or send, looking would change the run. */
  refuseWhenMuted(): void {
    if (this.muted) throw hostError(TypeError, ERRORS.say('muted', {}));
  }

  /** Fails the run because the node's code threw an uncaught error. */
  failed(error: unknown, when: CrashTime = 'running'): void {
    // Code that runs on after its crash may well throw, but in reality it wouldn't have run.
    if (this.alive || ViolationError.violationOf(error) !== undefined)
      this.world.fail(this.crashOf(error, when));
  }

  /** Says whose fault an uncaught error is: a judge may have thrown it, or the test, or the code under test. */
  crashOf(error: unknown, when: CrashTime): Failure {
    const violation = ViolationError.violationOf(error);
    if (violation !== undefined) return atTestLine(this.world, violation, error);
    // A test's tasks run on client machines.
    if (this.world.testFrames?.(error).isThrower === true) return thrownByTest(this.world, error);
    const { text, notImplemented, isAnonymous } = describeThrown(error, this.world.isProxy);
    const { explain, describeStack } = this.implementation;
    const what = explain?.(error) ?? (isAnonymous ? ERRORS.say('threw', { error: text }) : text);
    const described = describeStack(error);
    const stack = described === '' ? {} : { stack: described };
    const { id: node } = this.node;
    return notImplemented
      ? {
          kind: 'crash',
          property: 'not implemented',
          message: String(text),
          node,
          notImplemented: true,
          ...stack,
        }
      : { ...broken(`no crash/${when}`, { node, error: what }, { kind: 'crash' }), ...stack };
  }

  /** Lets the lab look at the node. This runs after each of the node's events. */
  sample(): void {
    if (!this.isBooted || this.lab.sample === undefined || this.context === undefined) return;
    this.world.onInspect?.();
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
