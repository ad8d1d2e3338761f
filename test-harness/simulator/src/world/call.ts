import { RpcError, type RpcErrorCode } from '@lockstep/api';
import type { Text } from '@lockstep/sentences';
import { cut, MAX_NAME } from '../trace/bounded.ts';
import type { SentFact } from '../trace/record.ts';
import { say } from '../trace/words.ts';
import type { NodeCounters } from './node-counters.ts';
import type { Incarnation } from './incarnation.ts';
import { NodeWork } from './node-work.ts';
import type { SimNode } from './node.ts';
import { withReason } from './reasons.ts';
import { ERRORS } from './words.ts';
import { CODE, type World } from './world.ts';

function ignore(): void {}

/** How often labrpc checks whether a handler can still reply. */
const HANDLER_CHECK_MS = 100;

/** A call in flight. It is `done` once it has succeeded or failed. */
export class Call {
  readonly caller: Incarnation;
  readonly callee: SimNode;
  readonly scope: string;
  readonly method: string;
  /** The counters of the caller's scope. */
  readonly counters: NodeCounters;
  /** When the call times out, in µs. */
  deadlineUs: number;
  /** The promise that the caller awaits. */
  readonly promise: Promise<unknown>;
  /** The request's number on its link. */
  number = 0;
  /** True if a thin recording leaves out this call's messages. */
  isOmitted = false;
  /** See `Sent.weight`. With 0, the record leaves the call out too. */
  weight = 1;
  done = false;
  /** Set only in a run that keeps a record. */
  fact: SentFact | undefined = undefined;
  #resolve: (value: unknown) => void = ignore;
  #reject: (error: RpcError) => void = ignore;

  constructor(caller: Incarnation, callee: SimNode, scope: string, method: string, deadlineUs: number) {
    this.caller = caller;
    this.callee = callee;
    this.scope = scope;
    this.method = method;
    this.deadlineUs = deadlineUs;
    this.counters = caller.node.scopeAccount(scope);
    this.promise = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
  }

  succeed(value: unknown): void {
    if (this.done) return;
    this.done = true;
    this.#resolve(value);
  }

  /** @param explain returns the message as a sentence, for a report. */
  fail(code: RpcErrorCode, message: string, explain: () => Text): void {
    if (this.done) return;
    this.done = true;
    if (this.caller.alive) this.caller.world.facts?.failed(this);
    // Callers don't have to await the promise. Losing a fire-and-forget call must not crash the node.
    this.promise.then(undefined, ignore);
    this.#reject(withReason(makeRpcError(code, message), explain));
  }

  get isWaiting(): boolean {
    return !this.done && this.caller.alive;
  }

  /** Fails the call after `afterUs`. If that is undefined or too late, the call times out instead. */
  failAfter(afterUs: number | undefined): void {
    if (afterUs === undefined || !this.isWaiting) return;
    const { world, node } = this.caller;
    const at = world.nowUs + afterUs;
    if (at < this.deadlineUs) world.schedule(at, node.index, new CallFailure(this));
  }

  /** Called when the callee has crashed or is unreachable. */
  loseReply(): void {
    const { world, node } = this.caller;
    if (!this.isWaiting) return;
    const draw = world.network.drawFor(node.index, this.callee.index, this.number, 0);
    if (this.caller.lab.waitsForHandlers) this.failAfter(draw.below('dead-call', HANDLER_CHECK_MS) * 1000);
    else this.failAfter(world.network.model.unreachable(draw));
  }

  /** Called when the network changes while the handler is running. */
  checkLink(): void {
    if (this.caller.lab.waitsForHandlers && !this.#canReply) this.loseReply();
  }

  /** True if the call must not time out yet. See `Lab.waitsForHandlers`. */
  get isAwaitingHandler(): boolean {
    const isHandled = this.callee.incarnation?.handling.has(this) === true;
    return this.caller.lab.waitsForHandlers === true && isHandled && this.#canReply;
  }

  get #canReply(): boolean {
    return this.caller.world.network.isOpen(this.callee.index, this.caller.node.index);
  }

  /** The name to display. It's shortened, because code can call a method with a name of any length. */
  get name(): string {
    return cut(this.scope === '' ? this.method : `${this.scope}.${this.method}`, MAX_NAME);
  }
}

/**
 * Makes an `RpcError` without a stack. The stack wouldn't contain any of the caller's frames, and capturing it would
 * take longer than the rest of a lost call. We set the prototype last, because assignments to hardened errors are
 * slow.
 */
function makeRpcError(code: RpcErrorCode, message: string): RpcError {
  return Object.setPrototypeOf({ name: 'RpcError', message, code }, RpcError.prototype) as RpcError;
}

/** Fails a call because of the network or a timeout. */
export class CallFailure extends NodeWork {
  readonly code = CODE.callFailure;
  readonly #call: Call;

  constructor(call: Call) {
    super(call.caller.node, call.caller);
    this.#call = call;
  }

  get detail(): number {
    return this.#call.callee.index;
  }

  override isOmitted(world: World): boolean {
    return this.#call.isOmitted && world.recorder?.thinning?.appliesAt(world) === true;
  }

  override fire(): void {
    if (this.#call.isWaiting) this.node.arrive(this);
  }

  execute(world: World): void {
    if (this.#call.done) return;
    if (world.recorder !== undefined) {
      const { name, callee, fact } = this.#call;
      world.cause = fact?.event ?? world.cause;
      world.cause = world.trace(
        'timeout',
        this.node.id,
        say('unavailable', { method: name, node: callee.id }),
      );
      if (fact !== undefined) world.facts?.waits.timedOut(fact);
      else world.facts?.waits.wakes();
    }
    // Calls are lost all the time, so this message is made without its sentence.
    const method = this.#call.name;
    const node = this.#call.callee.id;
    const explain = (): Text => ERRORS.say('no reply', { method, node });
    this.#call.fail('unavailable', `no reply to ${method} from ${node}`, explain);
  }
}
