import type { Sentence } from '@lockstep/sentences';
import type { ContentText } from '../trace/content-texts.ts';
import { describeMessage } from '../trace/message-event.ts';
import type { Recorder } from '../trace/recorder.ts';
import { describeRpc, type Loss, type Rpc } from '../trace/rpc.ts';
import type { Call } from './call.ts';
import type { FactLog } from './fact-log.ts';
import type { CausalPast } from './happened-before.ts';
import type { Incarnation } from './incarnation.ts';
import { NodeWork } from './node-work.ts';
import type { SimNode } from './node.ts';
import type { World } from './world.ts';

/** A request or a reply on its way. */
export abstract class Message extends NodeWork {
  readonly call: Call;
  readonly content: unknown;
  /** The content's size in bytes. */
  readonly size: number;
  readonly hash: number;
  /** The message's position among those on its link. */
  number = 0;
  /** The events that happened before the send, if a judge asks for them. */
  past: CausalPast | undefined = undefined;
  private text: ContentText | undefined = undefined;
  private described: { readonly rpc: Rpc; readonly sentence: Sentence } | undefined = undefined;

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

  /** The link is checked again on arrival, so a partition also cuts off the messages that are on their way. */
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

  /** Drops the message. Its call fails after `failAfterUs`, or without that at its deadline. */
  lose(world: World, loss: Loss, failAfterUs: number | undefined): void {
    this.record(world, 'lost', loss);
    this.call.failAfter(failAfterUs);
  }

  /** Records that the receiver's code has seen the message. */
  markReceived(world: World): void {
    world.actionLog?.add('receive', this.from.index, this.hash);
    if (this.past !== undefined) world.happenedBefore?.received(this.node.index, this.from.index, this.past);
  }

  /** Makes the send the cause of what the trace records next. */
  parentIsCause(world: World): void {
    world.cause = this.parent;
  }

  /** Returns how soon the caller learns that the message can't arrive, in µs. On a silent network, it never does. */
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
    this.described ??= { rpc, sentence: describeRpc(rpc) };
    const node = kind === 'deliver' ? ends.to : ends.from;
    const { text, phrase } =
      loss === undefined
        ? describeMessage(kind, rpc, ends, this.described.sentence)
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
