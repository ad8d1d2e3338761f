import type { NodeId } from '@lockstep/api';
import { cut } from '../trace/bounded.ts';
import type { ContentText } from '../trace/content-texts.ts';

/** The texts that describe a message. */
export type MessageText = Pick<ContentText, 'start' | 'preview'>;

/** The caller and the target of a call. */
export interface CallHeader {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly scope: string;
  readonly method: string;
}

/** What happened to a call. Times are virtual, in ms. */
export interface Exchange extends CallHeader {
  readonly sentMs: number;
  /** When the caller stops waiting for a reply. */
  readonly deadlineMs?: number;
  /** The beginning of the request, as text. */
  readonly request: string;
  /** The size of the request. */
  readonly bytes?: number;
  /** The request in one line, with the lengths of its lists. */
  readonly preview?: string;
  /** When the request reached the callee. The network may deliver it more than once. */
  readonly arrivalsMs: number[];
  /** The callee's first reply. */
  reply?: { readonly text: string; readonly preview?: string; readonly sentMs: number };
  /** When a reply first reached the caller. */
  returnedMs?: number;
}

/**
 * A call that stores its own history record. Keeping the records in a WeakMap would slow down the garbage collector.
 */
export interface RecordedCall {
  readonly name: string;
  readonly deadlineUs?: number;
  exchange?: Exchange | undefined;
}

/** How much of a message a sentence quotes. */
const QUOTED_CHARACTERS = 120;

/** The maximum number of calls to keep. When it's exceeded, the older half is dropped. */
const MAX_CALLS = 100_000;

/** Remembers the calls of a run. It keeps messages as text, because the receiver may change the originals. */
export class CallHistory {
  #exchanges: Exchange[] = [];

  /** The calls in the order in which they were sent. */
  get exchanges(): readonly Exchange[] {
    return this.#exchanges;
  }

  /** Records a request. `call` identifies it in {@link arrived} and {@link answered}. */
  sent(
    call: RecordedCall,
    { from, to, scope, method }: CallHeader,
    { start: request, preview }: MessageText,
    sentMs: number,
    bytes: number,
  ): void {
    const exchange = {
      from,
      to,
      scope,
      method,
      sentMs,
      deadlineMs: (call.deadlineUs ?? Infinity) / 1000,
      request,
      bytes,
      preview,
      arrivalsMs: [],
    };
    if (this.#exchanges.push(exchange) > MAX_CALLS) this.#exchanges = this.#exchanges.slice(MAX_CALLS / 2);
    call.exchange = exchange;
  }

  /** Records that a request or a reply has been delivered. */
  arrived(call: RecordedCall, isRequest: boolean, atMs: number): void {
    const exchange = call.exchange;
    if (exchange === undefined) return;
    if (isRequest) exchange.arrivalsMs.push(atMs);
    else exchange.returnedMs ??= atMs;
  }

  /** Records that the callee has sent a reply. */
  answered(call: RecordedCall, { start: text, preview }: MessageText, sentMs: number): void {
    const exchange = call.exchange;
    if (exchange !== undefined) exchange.reply ??= { text, preview, sentMs };
  }
}

/** Matches a list of ten or more items in a preview. */
const LONG_LIST = /\[\d{2,} items\]/;

/** Shortens a message to fit in a sentence. For a long list, it shows the length instead of the first item. */
export function quote(text: string, preview = ''): string {
  return cut(text.length > QUOTED_CHARACTERS && LONG_LIST.test(preview) ? preview : text, QUOTED_CHARACTERS);
}
