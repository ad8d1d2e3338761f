import type { NodeId } from '@lockstep/api';
import type { Phrase, Sentence } from '@lockstep/linearizability';
import { cut } from './bounded.ts';
import type { TraceEvent } from './event.ts';
import { upgradeEvent } from './legacy.ts';
import { endsOf, rpcOf, sayLoss, sayRpc, type Rpc } from './rpc.ts';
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
  const ends = endsOf(event.message);
  const rpc = rpcOf(event.phrase ?? upgradeEvent(event).phrase);
  if (ends === undefined || rpc === undefined) return undefined;
  const why = rpc.loss === undefined ? undefined : String(sayLoss(rpc.loss, ends.to));
  const part = { ...rpc, ...ends, content: String(sayRpc(rpc)), why };
  parts.set(event, part);
  return part;
}

/** Returns the `text` and `phrase` of a message event. */
export function describeMessage(
  kind: TraceEvent['kind'],
  rpc: Rpc,
  { from, to }: Pick<MessagePart, 'from' | 'to'>,
): { readonly text: string; readonly phrase: Phrase } {
  const said = sayRpc(rpc);
  const loss = rpc.loss === undefined ? '' : String(sayLoss(rpc.loss, to));
  const arrow = kind === 'send' ? `→ ${to}` : kind === 'deliver' ? `← ${from}` : `✗ ${to}: ${loss}`;
  return { text: `${String(said)} ${arrow}`, phrase: { id: said.id, values: said.values } };
}

/** Blanks a message event's text, which its phrase determines. This halves the size of a trace in transit. */
export function withoutMessageText(event: TraceEvent): TraceEvent {
  return event.message === undefined || event.phrase === undefined ? event : { ...event, text: '' };
}

/** Reverses {@link withoutMessageText}. */
export function withMessageText(event: TraceEvent): TraceEvent {
  const ends = event.text === '' ? endsOf(event.message ?? '') : undefined;
  const rpc = rpcOf(event.phrase);
  if (ends === undefined || rpc === undefined) return event;
  return { ...event, text: cut(describeMessage(event.kind, rpc, ends).text) };
}

/** Names a message without its body: `requestVote` or `requestVote reply`. */
export function sayShape({ method, isReply }: Rpc): string | Sentence {
  return isReply ? say('reply', { method, content: '' }) : method;
}

/** Describes a message in about `characters` characters, by shortening its body. */
export function sayBriefly(rpc: Rpc, characters: number): Sentence {
  const fixed = String(sayRpc({ ...rpc, body: '…' })).length - 1;
  return sayRpc({ ...rpc, body: cut(rpc.body, Math.max(1, characters - fixed)) });
}

/** Returns a key that is equal for all requests of one method, or for all its replies. */
export function shapeKey({ method, isReply }: Rpc): string {
  return `${isReply ? '<' : '>'}${method}`;
}

/** Returns the scope of a message's method (`raft` for `raft.requestVote`), or an empty string. */
export function scopeOf({ method }: Rpc): string {
  return method.slice(0, Math.max(0, method.indexOf('.')));
}
