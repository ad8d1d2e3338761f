/*
 * The path of one RPC, in the order of this file:
 *
 * 1. `sendRequest` and `transmit` put the request on the network, which delays, loses or duplicates it.
 * 2. `Request.execute` runs the callee's handler.
 * 3. `reply` sends the handler's result or error back, through `transmit` again.
 * 4. `Reply.execute` settles the caller's promise. If no reply arrives, the call fails by itself; see call.ts.
 *
 * The calls on `world.facts`, `world.recorder` and `world.trace` only take notes for a report. You can skip them.
 */
import type { RpcErrorCode } from '@lockstep/api';
import type { Text } from '@lockstep/sentences';
import { broken } from '../suite/words.ts';
import { cut } from '../trace/bounded.ts';
import type { HandledRequest } from '../trace/line-recorder.ts';
import type { ReceivedFact, RepliedFact } from '../trace/record.ts';
import type { Rpc } from '../trace/rpc.ts';
import { say } from '../trace/words.ts';
import type { NodeCounters } from './node-counters.ts';
import type { Call } from './call.ts';
import { copyPlain, lastCopy } from './copy.ts';
import type { FactLog } from './fact-log.ts';
import type { Incarnation } from './incarnation.ts';
import { Message } from './message.ts';
import { freshFate, MAX_NODES, resetFate } from './network.ts';
import type { SimNode } from './node.ts';
import { describeRefusal, describeThrown, withName } from './thrown.ts';
import { ERRORS } from './words.ts';
import { CODE, type World } from './world.ts';

/** What the network will do to the message that is being sent. All messages reuse this object, which saves time. */
const fate = freshFate();

/** Every service inherits these, such as `toString`. Peers can't call them. */
const OBJECT_METHODS = new Set(Object.getOwnPropertyNames(Object.prototype));

/** `World.schedule` needs a number for each source of events. The links' numbers start here, above the nodes'. */
const FIRST_LINK_SOURCE = 1024;

/** Sends the request of a new call. The caller's Host has checked and copied the arguments. */
export function sendRequest(world: World, call: Call, args: unknown, bytes: number, hash: number): void {
  const from = call.caller.node;
  from.counters.calls++;
  call.counters.calls++;
  const thinning = world.recorder?.thinning;
  if (thinning !== undefined) {
    const key = `${from.id} ${call.callee.id} ${call.method}`;
    call.isOmitted = thinning.omits(key, hash, world);
    call.weight = thinning.weigh(key, call.isOmitted, world);
  }
  if (world.repeatDetector !== undefined && world.sequence >= world.repeatDetector.from)
    world.repeatDetector.count(call.caller, call.name);
  transmit(world, from, call.callee, call, new Request(call, args, bytes, hash), call.counters);
}

/** Sends a message. The network model decides what happens to it. */
function transmit(
  world: World,
  from: SimNode,
  to: SimNode,
  call: Call,
  message: Message,
  scopeAccount: NodeCounters,
): void {
  const { network } = world;
  const { bytes } = message;
  const link = from.index * MAX_NODES + to.index;
  const number = network.nextNumber(from.index, to.index);
  const draw = network.drawFor(from.index, to.index, number, bytes);

  // Count the message, and add it to the trace hash.
  from.counters.messages++;
  from.counters.bytes += bytes;
  scopeAccount.messages++;
  scopeAccount.bytes += bytes;
  checkBudget(world, from);
  world.hash.add(link, CODE.send, message.hash ^ bytes);
  world.actionLog?.add(message.isRequest ? 'call' : 'reply', link, message.hash);

  // Let the network model decide its fate.
  resetFate(fate, draw);
  if (message.isRequest) network.model.request(fate, draw);
  else network.model.reply(fate, draw);
  if (world.whatIf !== undefined) world.whatIf.refine(fate, `${from.id}>${to.id}#${number}`);

  // A large message keeps its sender busy, and leaves only when its last byte has.
  from.spend(bytes);
  const departureUs = from.departureUs;
  message.number = number;
  if (message.isRequest) call.number = number;
  message.past = world.happenedBefore?.sent(from.index);

  // In the trace, this send causes the delivery or the loss. It doesn't cause what the sender does next.
  const outerCause = world.cause;
  if (world.recorder !== undefined) world.cause = message.record(world, 'send');
  if (world.facts !== undefined) message.noteSent(world.facts);

  // A test's script may be waiting for this message, to hold it back or to drop it.
  const scripted = world.messageWaits?.meet(message);
  if (scripted === 'hold') {
    message.noteHeld();
  } else if (!network.isOpen(from.index, to.index)) {
    message.lose(world, 'cut off', network.model.unreachable(draw));
  } else if (fate.lost || scripted === 'drop') {
    world.countFault(message.isRequest ? 'requests lost' : 'replies lost');
    message.lose(world, 'lost', fate.failAfterUs);
  } else {
    // Schedule the copies now, because the next send overwrites `fate`.
    for (const delayUs of fate.copies) {
      world.countFault('messages duplicated');
      world.schedule(departureUs + delayUs, FIRST_LINK_SOURCE + link, message.duplicate());
    }
    world.schedule(departureUs + fate.delayUs, FIRST_LINK_SOURCE + link, message);
  }
  world.cause = outerCause;
}

/**
 * How many messages a node may send per second of virtual time. This is more than a correct cluster sends during the
 * whole of the longest test. This limit stops a message storm long before the run's budget would.
 */
const MAX_MESSAGES_PER_SECOND = 40_000;

function checkBudget(world: World, node: SimNode): void {
  const { messages, bytes } = world.limits;
  if (node.messagesThisSecond(world.nowUs) > MAX_MESSAGES_PER_SECOND)
    failForTraffic(world, node, 'storm', MAX_MESSAGES_PER_SECOND);
  else if (node.counters.messages > messages) failForTraffic(world, node, 'messages', messages);
  else if (node.counters.bytes > bytes) failForTraffic(world, node, 'bytes', bytes);
}

function failForTraffic(
  world: World,
  node: SimNode,
  what: 'storm' | 'messages' | 'bytes',
  limit: number,
): void {
  const lead = { kind: 'amount', unit: what === 'bytes' ? 'bytes' : 'messages' } as const;
  world.fail(broken(`bounded traffic/${what}`, { node: node.id, limit }, { kind: 'budget', lead }));
}

/** A request isn't tied to a boot of the callee: one that was sent before a crash may arrive after the restart. */
class Request extends Message {
  readonly code = CODE.request;
  readonly isRequest = true;
  /** This delivery, in a run that keeps a record. */
  fact: ReceivedFact | undefined = undefined;
  /** The student's handler, in a run that records lines. */
  handled: HandledRequest | undefined = undefined;

  constructor(call: Call, content: unknown, size: number, hash: number) {
    super(call.callee, undefined, call, content, size, hash);
  }

  override get from(): SimNode {
    return this.call.caller.node;
  }

  noteSent(facts: FactLog): void {
    if (this.call.weight > 0) facts.sent(this.call, this);
  }

  describe(body: string): Rpc {
    return { method: this.call.name, isReply: false, body: this.content === undefined ? '' : body };
  }

  override duplicate(): Message {
    // A handler may change its argument, so each delivery needs its own.
    const copy = new Request(this.call, copyPlain(this.content, 'a copy'), this.size, this.hash);
    copy.number = this.number;
    copy.past = this.past;
    return copy;
  }

  execute(world: World, incarnation: Incarnation): void {
    this.traceDelivery(world);
    const { call } = this;
    this.fact = world.facts?.received(call);
    const service = incarnation.scopes.get(call.scope)?.service;
    if (service === undefined) {
      world.trace('note', this.node.id, say('nothing serves', { method: call.name }));
      world.contentListener?.nothingServes(this.node.id, call);
      const reason = ERRORS.say('not serving', { node: this.node.id });
      return reply(world, incarnation, this, refusal('unavailable', reason));
    }
    const handler: unknown = (service as Record<string, unknown>)[call.method];
    if (typeof handler !== 'function' || OBJECT_METHODS.has(call.method)) {
      world.trace('note', this.node.id, say('no method', { method: call.method }));
      const reason = ERRORS.say('no method', { node: this.node.id, method: call.method });
      return reply(world, incarnation, this, refusal('unknown-method', reason));
    }
    this.markReceived(world);
    this.#recordHandlerStart(world, incarnation);

    let result: unknown;
    let isPromise: boolean;
    try {
      result = Reflect.apply(handler, service, [this.content, this.from.callContext]);
      // Even this test can throw, because the result may be a proxy.
      isPromise = typeof result === 'object' && result !== null && 'then' in result;
    } catch (error) {
      return handlerThrew(world, incarnation, this, error);
    }
    if (isPromise) void answerLater(world, incarnation, this, result);
    else answer(world, incarnation, this, result);
  }

  #recordHandlerStart(world: World, incarnation: Incarnation): void {
    const { recorder } = world;
    if (recorder?.lines === undefined) return;
    if (this.fact === undefined && recorder.isOmitting) return;
    // A lower layer's handler may call the student's code, but that code doesn't make the reply.
    const [layer = ''] = this.call.scope.split('/');
    // In another language, the layers are the student's too, and a history names the lines of their replies.
    const isOwnLayer = recorder.history !== undefined && !recorder.lines.hasStatements;
    if (isOwnLayer || !incarnation.lab.layers.includes(layer)) this.handled = recorder.lines.handlerStarts();
  }
}

/** An error that the caller gets in place of a result. */
interface Refusal {
  readonly ok: false;
  readonly code: RpcErrorCode;
  readonly reason: Text;
}

type Outcome = { readonly ok: true; readonly value: unknown } | Refusal;

function refusal(code: RpcErrorCode, reason: Text): Refusal {
  return { ok: false, code, reason };
}

function answer(world: World, incarnation: Incarnation, request: Request, value: unknown): void {
  reply(world, incarnation, request, { ok: true, value });
}

/** Awaits a handler's result. Even a misbehaving thenable produces only one reply. */
async function answerLater(
  world: World,
  incarnation: Incarnation,
  request: Request,
  result: unknown,
): Promise<void> {
  const { call } = request;
  incarnation.handling.add(call);
  let value: unknown;
  try {
    value = await result;
  } catch (error) {
    incarnation.handling.delete(call);
    return handlerThrew(world, incarnation, request, error);
  }
  incarnation.handling.delete(call);
  answer(world, incarnation, request, value);
}

/** As in a real RPC server, a handler's error fails the call and not the node. Only unwritten code ends the run. */
function handlerThrew(world: World, incarnation: Incarnation, request: Request, error: unknown): void {
  const { call } = request;
  if (!incarnation.alive) return;
  const { text, notImplemented } = describeThrown(error, world.isProxy);
  if (notImplemented) return incarnation.failed(error);
  world.countFault('handlers that threw');
  if (world.recorder !== undefined) {
    const stack = incarnation.implementation.describeStack(error);
    const what = stack === '' ? text : ERRORS.say('with place', { error: text, frame: firstLine(stack) });
    world.trace('threw', incarnation.node.id, say('threw', { method: call.name, error: what }));
    const thrown = { where: 'handler', method: call.name, error: text, stack: () => stack } as const;
    const reason = incarnation.implementation.explain?.(error);
    world.facts?.add(incarnation.node.id, { kind: 'threw', ...thrown, reason });
  }
  const why = ERRORS.say('handler threw', { method: call.name, node: incarnation.node.id, error: text });
  reply(world, incarnation, request, refusal('handler-failed', why));
}

function firstLine(text: string): string {
  const end = text.indexOf('\n');
  return end < 0 ? text : text.slice(0, end);
}

/** Sends a handler's outcome to the caller. A result that isn't plain data becomes an error. */
function reply(
  world: World,
  incarnation: Incarnation,
  { call, fact, handled }: Request,
  outcome: Outcome,
): void {
  if (!incarnation.effect()) return;
  let content: unknown;
  let error = outcome.ok ? undefined : outcome;
  try {
    content = copyPlain(outcome.ok ? outcome.value : String(outcome.reason), 'the result');
  } catch (thrown) {
    const why = describeRefusal(thrown, world.isProxy);
    world.facts?.unsendable(incarnation.node.id, call.method, why);
    world.contentListener?.resultRefused(incarnation.node.id, call, thrown);
    error = refusal('handler-failed', withName(call.name, why));
    content = copyPlain(String(error.reason), 'the result');
  }
  const { node } = incarnation;
  const message = new Reply(call, content, lastCopy.bytes, lastCopy.hash, error);
  if (lastCopy.hasByteArray && outcome.ok) world.contentListener?.replyHasBytes(node.id, call, outcome.value);
  message.received = fact;
  if (handled !== undefined) world.recorder?.lines?.handlerEnded(handled, outcome.ok);
  message.lines = world.recorder?.lines?.returnLines;
  transmit(world, node, call.caller.node, call, message, node.scopeAccount(call.scope));
  incarnation.afterEffect();
}

/** A reply belongs to the boot that made the call. After a restart, nobody is waiting for it. */
class Reply extends Message {
  readonly code = CODE.reply;
  readonly isRequest = false;
  readonly #error: Refusal | undefined;
  /** The delivery that this reply answers, and the reply itself, in a run that keeps a record. */
  received: ReceivedFact | undefined = undefined;
  lines: RepliedFact['lines'] = undefined;
  #fact: RepliedFact | undefined = undefined;

  constructor(call: Call, content: unknown, size: number, hash: number, error: Refusal | undefined) {
    super(call.caller.node, call.caller, call, content, size, hash);
    this.#error = error;
  }

  override get from(): SimNode {
    return this.call.callee;
  }

  override get isError(): boolean {
    return this.#error !== undefined;
  }

  noteSent(facts: FactLog): void {
    this.#fact = this.received && facts.replied(this.received, this, this.#error?.code);
  }

  describe(body: string): Rpc {
    const head = { method: this.call.name, isReply: true };
    if (this.#error === undefined) return { ...head, body };
    const { code, reason } = this.#error;
    const failed = { ...head, error: code, body: cut(String(reason)) };
    return typeof reason === 'string' ? failed : { ...failed, reason };
  }

  override duplicate(): Message {
    // A duplicate reply has no effect except to use up some of the caller's time, because the call has already
    // finished.
    const copy = new Reply(this.call, this.content, this.size, this.hash, this.#error);
    copy.#fact = this.#fact;
    copy.number = this.number;
    copy.past = this.past;
    return copy;
  }

  execute(world: World): void {
    this.traceDelivery(world);
    if (this.#fact !== undefined) world.facts?.returned(this.#fact, !this.call.done);
    // Only a result or a handler's error carries information from the callee. Other errors come from the network.
    const isFromHandler = this.#error === undefined || this.#error.code === 'handler-failed';
    if (isFromHandler && !this.call.done) this.markReceived(world);
    if (this.#error === undefined) this.call.succeed(this.content);
    else failCall(this.call, this.#error);
  }
}

function failCall(call: Call, { code, reason }: Refusal): void {
  call.fail(code, String(reason), () => reason);
}
