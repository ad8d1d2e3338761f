import type { NodeId } from '@lockstep/api';
import { withPhrase, type Phrase, type Sentence } from '@lockstep/sentences';
import { isPhrase } from './bounded.ts';
import { say } from './words.ts';

/** The reasons why a message doesn't arrive. Each is also the id of a sentence. */
const LOSSES = ['lost', 'cut off', 'is down'] as const;

/** See {@link LOSSES}. */
export type Loss = (typeof LOSSES)[number];

/** A request or reply, as a trace records it. */
export interface Rpc {
  /** The method with its scope, such as `raft.requestVote`. */
  readonly method: string;
  readonly isReply: boolean;
  /** A preview of the argument or the result, or the error's message. */
  readonly body: string;
  /** For a reply that reports an error: its code. */
  readonly error?: string;
  /** For a reply that reports an error: the body as data, unless it's the code's own text. */
  readonly reason?: Phrase;
  /** For a lost message: the reason. */
  readonly loss?: Loss;
}

/** Turns a message into a sentence. {@link rpcOf} reverses this. */
export function describeRpc({ method, isReply, body, error, reason, loss }: Rpc): Sentence {
  const values = loss === undefined ? { method, body } : { method, body, loss };
  if (error !== undefined && reason !== undefined)
    return say('explained reply', { ...values, error, reason: withPhrase(body, reason) });
  if (error !== undefined) return say('error reply', { ...values, error });
  if (body === '') return say(isReply ? 'bare reply' : 'bare request', values);
  return say(isReply ? 'value reply' : 'request', values);
}

const REQUESTS: ReadonlySet<string> = new Set(['trace/request', 'trace/bare request']);
const REPLIES: ReadonlySet<string> = new Set([
  'trace/value reply',
  'trace/bare reply',
  'trace/error reply',
  'trace/explained reply',
]);

/** Returns the message that a phrase describes, if it describes one. */
export function rpcOf(phrase: Phrase | undefined): Rpc | undefined {
  if (phrase === undefined || !(REQUESTS.has(phrase.id) || REPLIES.has(phrase.id))) return undefined;
  const { method, body, error, reason } = phrase.values;
  if (typeof method !== 'string' || typeof body !== 'string') return undefined;
  const loss = LOSSES.find((one) => one === phrase.values['loss']);
  return {
    method,
    isReply: REPLIES.has(phrase.id),
    body,
    ...(typeof error === 'string' ? { error } : {}),
    ...(isPhrase(reason) ? { reason } : {}),
    ...(loss === undefined ? {} : { loss }),
  };
}

/** Explains why a message to `node` didn't arrive. */
export function describeLoss(loss: Loss, node: NodeId): Sentence {
  return loss === 'is down' ? say(loss, { node }) : say(loss, {});
}

/** Returns the sender and the receiver in a message id such as `n1>n2#17`. */
export function endsOf(message: string): { readonly from: NodeId; readonly to: NodeId } | undefined {
  const [, from, to] = /^(.+)>(.+)#\d+$/.exec(message) ?? [];
  return from === undefined || to === undefined ? undefined : { from, to };
}
