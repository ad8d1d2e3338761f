import type { RpcErrorCode } from '@lockstep/api';
import { broken } from '../suite/words.ts';
import { cut } from '../trace/bounded.ts';
import type { Sentence } from '@lockstep/sentences';
import { describeMessage } from '../trace/message-event.ts';
import type { ContentText } from '../trace/content-texts.ts';
import type { HandledRequest } from '../trace/line-recorder.ts';
import type { Recorder } from '../trace/recorder.ts';
import type { Received, Replied } from '../trace/record.ts';
import { sayRpc, type Loss, type Rpc } from '../trace/rpc.ts';
import { say } from '../trace/words.ts';
import type { Account } from './accounts.ts';
import type { Call } from './call.ts';
import { copyPlain, lastCopy } from './copy.ts';
import type { FactLog } from './fact-log.ts';
import type { Past } from './happened-before.ts';
import { NodeWork, type Incarnation, type SimNode } from './node.ts';
import { freshFate, MAX_NODES, resetFate } from './network.ts';
import { describeRefusal, describeThrown } from './thrown.ts';
import { CODE, type World } from './world.ts';

const fate = freshFate();

/** The methods of `Object.prototype`. Peers can't call them. */
const COMMON = new Set(Object.getOwnPropertyNames(Object.prototype));

/** Sends the request of a new call. The caller's Host has checked and copied the arguments. */
export function sendRequest(world: World, call: Call, args: unknown, bytes: number, hash: number): void {
  const from = call.caller.node;
  from.account.calls++;
  call.account.calls++;
  const thinning = world.recorder?.thinning;
  if (thinning !== undefined) {
    const key = `${from.id} ${call.callee.id} ${call.method}`;
    call.isOmitted = thinning.omits(key, hash, world);
    call.weight = thinning.weigh(key, call.isOmitted, world);
  }
  if (world.census !== undefined && world.sequence >= world.census.from)
    world.census.count(call.caller, call.name);
  transmit(world, from, call.callee, call, new Request(call, args, bytes, hash), call.account);
}

/** Sends a message. The network model decides what happens to it. */
function transmit(
  world: World,
  from: SimNode,
  to: SimNode,
  call: Call,
  message: Message,
  scopeAccount: Account,
): void {
  const { network } = world;
  const bytes = message.bytes;
  const number = network.nextNumber(from.index, to.index);
  const draw = network.drawFor(from.index, to.index, number, bytes);
  from.account.messages++;
  from.account.bytes += bytes;
  scopeAccount.messages++;
  scopeAccount.bytes += bytes;
  checkBudget(world, from);
  world.hash.add(from.index * MAX_NODES + to.index, CODE.send, message.hash ^ bytes);
  world.actionLog?.add(message.isRequest ? 'call' : 'reply', from.index * MAX_NODES + to.index, message.hash);
  resetFate(fate, draw);
  if (message.isRequest) network.model.request(fate, draw);
  else network.model.reply(fate, draw);
  if (world.whatIf !== undefined) world.whatIf.refine(fate, `${from.id}>${to.id}#${number}`);
  from.spend(bytes);
  const departure = from.departureUs;
  const isRecording = world.recorder !== undefined;
  message.number = number;
  if (message.isRequest) call.number = number;
  message.past = world.happenedBefore?.sent(from.index);
  const outerCause = world.cause;
  if (isRecording) world.cause = message.record(world, 'send');
  if (world.facts !== undefined) message.noteSent(world.facts);
  const action = world.messageWaits?.meet(message);
  if (action === 'hold') {
    message.noteHeld();
  } else if (!network.isOpen(from.index, to.index)) {
    message.lose(world, 'cut off', network.model.unreachable(draw));
  } else if (fate.lost || action === 'drop') {
    world.countFault(message.isRequest ? 'requests lost' : 'replies lost');
    message.lose(world, 'lost', fate.failAfterUs);
  } else {
    const source = 1024 + from.index * MAX_NODES + to.index;
    // Schedule the copies now. All messages share the `fate` object, so the next send overwrites it.
    for (const delay of fate.copies) {
      world.countFault('messages duplicated');
      world.schedule(departure + delay, source, message.duplicate());
    }
    world.schedule(departure + fate.delayUs, source, message);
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
  const isStorm = node.messagesThisSecond(world.nowUs) > MAX_MESSAGES_PER_SECOND;
  if (!isStorm && node.account.messages <= messages && node.account.bytes <= bytes) return;
  const [what, limit] = isStorm
    ? (['storm', MAX_MESSAGES_PER_SECOND] as const)
    : node.account.messages > messages
      ? (['messages', messages] as const)
      : (['bytes', bytes] as const);
  const lead = { kind: 'amount', unit: what === 'bytes' ? what : 'messages' } as const;
  world.fail(broken(`bounded traffic/${what}`, { node: node.id, limit }, { kind: 'budget', lead }));
}

/** A request or a reply on its way. */
export abstract class Message extends NodeWork {
  readonly call: Call;
  readonly content: unknown;
  readonly size: number;
  readonly hash: number;
  number = 0;
  /** What the sender knew. */
  past: Past | undefined = undefined;
  private text: ContentText | undefined = undefined;
  private described: { readonly rpc: Rpc; readonly said: Sentence } | undefined = undefined;

  constructor(
    node: SimNode,
    incarnation: Incarnation | undefined,
    call: Call,
    content: unknown,
    size: number,
    hash: number,
  ) {
    super(node, incarnation);
    this.call = call;
    this.content = content;
    this.size = size;
    this.hash = hash;
  }

  abstract readonly isRequest: boolean;
  abstract noteSent(facts: FactLog): void;
  abstract describe(body: string): Rpc;
  abstract override duplicate(): Message;
  abstract override get from(): SimNode;

  /** True for a reply that carries an error instead of a result. */
  get isError(): boolean {
    return false;
  }

  override get what(): string {
    return this.call.method;
  }

  override get message(): this {
    return this;
  }

  override get bytes(): number {
    return this.size;
  }

  get detail(): number {
    return this.hash;
  }

  override fire(world: World): void {
    if (!world.network.isOpen(this.from.index, this.node.index)) {
      this.parentIsCause(world);
      return this.lose(world, 'cut off', this.unreachable(world));
    }
    this.node.arrive(this);
  }

  override drop(world: World): void {
    this.parentIsCause(world);
    this.lose(world, 'is down', this.unreachable(world));
  }

  /** Drops the message. */
  lose(world: World, loss: Loss, failAfterUs: number | undefined): void {
    this.record(world, 'lost', loss);
    this.call.failAfter(failAfterUs);
  }

  /** Records that the receiver's code has seen the message. */
  markReceived(world: World): void {
    world.actionLog?.add('receive', this.from.index, this.hash);
    if (this.past !== undefined) world.happenedBefore?.received(this.node.index, this.from.index, this.past);
  }

  parentIsCause(world: World): void {
    world.cause = this.parent;
  }

  unreachable(world: World): number | undefined {
    const draw = world.network.drawFor(this.from.index, this.node.index, this.number, 0);
    return world.network.model.unreachable(draw);
  }

  /** Records the delivery, and makes it the cause of what the node does next. */
  traceDelivery(world: World): void {
    if (world.recorder === undefined) return;
    world.cause = this.record(world, 'deliver');
    if (this.call.weight === 0) world.facts?.waits.wakes();
    if (!this.isOmitted(world))
      world.states?.received(this.node.id, this.content, this.textIn(world.recorder));
  }

  /** A storm's messages may wait in a long queue, but the end of the run is always recorded in full. */
  override isOmitted(world: World): boolean {
    return this.call.isOmitted && world.recorder?.thinning?.appliesAt(world) === true;
  }

  /** Returns the content as a recording shows it. */
  textIn({ contents }: Recorder): ContentText {
    return (this.text ??= contents.of(this.content, this.hash, this.size));
  }

  /** Adds an event for this message to the recording, if there is one, and returns its sequence number. */
  record(world: World, kind: 'send' | 'deliver' | 'lost', loss?: Loss): number {
    const { recorder, nowUs, cause } = world;
    if (recorder === undefined) return 0;
    if (this.isOmitted(world)) return recorder.omit();
    const ends = { from: this.from.id, to: this.node.id };
    // The send and the delivery share one sentence, which saves time and memory.
    const rpc = this.described?.rpc ?? this.describe(this.textIn(recorder).preview);
    this.described ??= { rpc, said: sayRpc(rpc) };
    const node = kind === 'deliver' ? ends.to : ends.from;
    const { text, phrase } =
      loss === undefined
        ? describeMessage(kind, rpc, ends, this.described.said)
        : describeMessage(kind, { ...rpc, loss }, ends);
    return recorder.add({
      atUs: nowUs,
      kind,
      node,
      parent: cause,
      message: `${ends.from}>${ends.to}#${this.number}`,
      text,
      phrase,
    });
  }
}

class Request extends Message {
  readonly code = CODE.request;
  readonly isRequest = true;
  /** This delivery, in a run that keeps a record. */
  fact: Received | undefined = undefined;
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
      return reply(world, incarnation, this, refusal('unavailable', `${this.node.id} does not serve yet`));
    }
    const handler: unknown = (service as Record<string, unknown>)[call.method];
    if (typeof handler !== 'function' || COMMON.has(call.method)) {
      world.trace('note', this.node.id, say('no method', { method: call.method }));
      return reply(
        world,
        incarnation,
        this,
        refusal('unknown-method', `${this.node.id} serves no method "${call.method}"`),
      );
    }
    this.markReceived(world);
    const lines = this.fact === undefined && world.recorder?.isOmitting ? undefined : world.recorder?.lines;
    // A lower layer's handler may call the student's code, but that code doesn't make the reply.
    if (lines !== undefined && !incarnation.lab.layers.includes(call.scope.split('/')[0] ?? ''))
      this.handled = lines.handlerStarts();
    let result: unknown;
    let isLater: boolean;
    try {
      result = Reflect.apply(handler, service, [this.content, this.from.callContext]);
      isLater = typeof result === 'object' && result !== null && 'then' in result;
    } catch (error) {
      return handlerThrew(world, incarnation, this, error);
    }
    if (isLater) void answerLater(world, incarnation, this, result);
    else answer(world, incarnation, this, result);
  }
}

interface Refusal {
  readonly ok: false;
  readonly code: RpcErrorCode;
  readonly message: string;
}

type Outcome = { readonly ok: true; readonly value: unknown } | Refusal;

function refusal(code: RpcErrorCode, message: string): Refusal {
  return { ok: false, code, message };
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

function handlerThrew(world: World, incarnation: Incarnation, request: Request, error: unknown): void {
  const { call } = request;
  if (!incarnation.alive) return;
  const { text, notImplemented } = describeThrown(error, world.isProxy);
  if (notImplemented) return incarnation.failed(error);
  world.countFault('handlers that threw');
  if (world.recorder !== undefined) {
    const stack = incarnation.implementation.describeStack(error);
    const what = `${text}${stack === '' ? '' : ` ${firstLine(stack)}`}`;
    world.trace('threw', incarnation.node.id, say('threw', { method: call.name, error: what }));
    const thrown = { where: 'handler', method: call.name, error: text, stack: () => stack } as const;
    const reason = incarnation.implementation.explain?.(error);
    world.facts?.add(incarnation.node.id, { kind: 'threw', ...thrown, reason });
  }
  reply(
    world,
    incarnation,
    request,
    refusal('handler-failed', `the handler of ${call.name} on ${incarnation.node.id} threw ${text}`),
  );
}

function firstLine(text: string): string {
  const end = text.indexOf('\n');
  return end < 0 ? text : text.slice(0, end);
}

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
    content = copyPlain(outcome.ok ? outcome.value : outcome.message, RESULT);
  } catch (thrown) {
    const why = describeRefusal(thrown, world.isProxy);
    world.facts?.unsendable(incarnation.node.id, call.method, why);
    const message = `${call.name}: ${why}`;
    content = copyPlain(message, RESULT);
    error = { ok: false, code: 'handler-failed', message };
  }
  const { node } = incarnation;
  const message = new Reply(call, content, lastCopy.bytes, lastCopy.hash, error);
  message.received = fact;
  if (handled !== undefined) world.recorder?.lines?.handlerEnded(handled, outcome.ok);
  message.lines = world.recorder?.lines?.returnLines;
  transmit(world, node, call.caller.node, call, message, node.scopeAccount(call.scope));
  incarnation.afterEffect();
}

const RESULT = 'the result';

class Reply extends Message {
  readonly code = CODE.reply;
  readonly isRequest = false;
  readonly #error: Refusal | undefined;
  /** The delivery that this reply answers, and the reply itself, in a run that keeps a record. */
  received: Received | undefined = undefined;
  lines: Replied['lines'] = undefined;
  #fact: Replied | undefined = undefined;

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
    return { ...head, error: this.#error.code, body: cut(this.#error.message) };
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
    if (!this.call.done && (this.#error?.code ?? 'handler-failed') === 'handler-failed')
      this.markReceived(world);
    if (this.#error === undefined) this.call.succeed(this.content);
    else this.call.fail(this.#error.code, this.#error.message);
  }
}
