import type { NodeId } from '@lockstep/api';
import type { Phrase, Sentence } from '@lockstep/sentences';
import { cut, cutPhrase } from './bounded.ts';
import type { TraceEvent } from './event.ts';
import { endsOf, rpcOf, describeLoss, describeRpc, type Rpc } from './rpc.ts';
import { say } from './words.ts';

/** The parts of a `send`, `deliver` or `lost` event. */
export interface MessagePart extends Rpc {
  readonly from: NodeId;
  readonly to: NodeId;
  /** The method and the body, in English. */
  readonly content: string;
  /** For a lost message: the reason, in English. */
  readonly why: string | undefined;
}

/** The analysis of a failure asks for the same event many times. */
const parts = new WeakMap<TraceEvent, MessagePart>();

/** Returns the parts of a message event, or `undefined` for any other event. */
export function readMessage(event: TraceEvent): MessagePart | undefined {
  if (event.message === undefined) return undefined;
  const known = parts.get(event);
  if (known !== undefined) return known;
  const part = partOf(event.message, event.phrase);
  if (part !== undefined) parts.set(event, part);
  return part;
}

function partOf(message: string, phrase: Phrase | undefined): MessagePart | undefined {
  const [ends, rpc] = [endsOf(message), rpcOf(phrase)];
  if (ends === undefined || rpc === undefined) return undefined;
  const { from, to } = ends;
  const { method, isReply, body, error, loss } = rpc;
  const why = loss === undefined ? undefined : String(describeLoss(loss, to));
  const part = { method, isReply, body, from, to, content: String(describeRpc(rpc)), why };
  // Spreading is slow, and most messages have no optional field.
  return error === undefined && loss === undefined ? part : { ...rpc, ...part };
}

function textOf(
  kind: TraceEvent['kind'],
  { content, from, to, why = '' }: Omit<MessagePart, keyof Rpc>,
): string {
  return `${content} ${kind === 'send' ? `→ ${to}` : kind === 'deliver' ? `← ${from}` : `✗ ${to}: ${why}`}`;
}

/**
 * Returns the `text` and `phrase` of a message event. Passing the same `sentence` for several events lets them share
 * one copy of the text.
 */
export function describeMessage(
  kind: TraceEvent['kind'],
  rpc: Rpc,
  { from, to }: Pick<MessagePart, 'from' | 'to'>,
  sentence: Sentence = describeRpc(rpc),
): { readonly text: string; readonly phrase: Phrase } {
  const why = rpc.loss === undefined ? undefined : String(describeLoss(rpc.loss, to));
  const text = textOf(kind, { content: String(sentence), from, to, why });
  // An error that passed through many handlers has a deeply nested reason.
  const phrase =
    rpc.reason === undefined ? { id: sentence.id, values: sentence.values } : cutPhrase(sentence);
  return { text, phrase };
}

/** Clears a message event's text, which can be rebuilt from its phrase. This halves the size of a trace in transit. */
export function withoutMessageText(event: TraceEvent): TraceEvent {
  return event.message === undefined || event.phrase === undefined ? event : { ...event, text: '' };
}

/** Reverses {@link withoutMessageText}. */
export function withMessageText(event: TraceEvent): TraceEvent {
  const part = event.text === '' ? partOf(event.message ?? '', event.phrase) : undefined;
  if (part === undefined) return event;
  const whole = { ...event, text: cut(textOf(event.kind, part)) };
  parts.set(whole, part);
  return whole;
}

/** Names a message without its body: `requestVote` or `requestVote reply`. */
export function describeMessageKind({ method, isReply }: Rpc): string | Sentence {
  return isReply ? say('reply', { method, content: '' }) : method;
}

/** Describes a message in about `characters` characters, by shortening its body. */
export function describeRpcBriefly(rpc: Rpc, characters: number): Sentence {
  const fixed = String(describeRpc({ ...rpc, body: '…' })).length - 1;
  return describeRpc({ ...rpc, body: cut(rpc.body, Math.max(1, characters - fixed)) });
}

/** Returns a grouping key: one for all requests to a method, and another for all of its replies. */
export function shapeKey({ method, isReply }: Rpc): string {
  return `${isReply ? '<' : '>'}${method}`;
}

/** Returns the scope of a message's method (`raft` for `raft.requestVote`), or an empty string. */
export function scopeOf({ method }: Rpc): string {
  return method.slice(0, Math.max(0, method.indexOf('.')));
}
