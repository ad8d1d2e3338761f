import type { Message } from './run.ts';

/** Messages of one kind that are too close together to tell apart. The places are in pixels. */
export interface Burst {
  readonly first: Message;
  readonly messages: Message[];
  readonly startLeft: number;
  startRight: number;
  endLeft: number;
  endRight: number;
}

/** Arrows that start within this many pixels of each other merge. */
const GAP = 4;

/** Groups messages by their link, method and fate, as long as each one starts right beside the one before it. */
export function burstsOf(messages: readonly Message[], xOf: (atUs: number) => number): Burst[] {
  const bursts: Burst[] = [];
  const latest = new Map<string, Burst>();
  for (const message of messages) {
    const { from, to, method, isReply, fate, isCopy } = message;
    const key = `${from} ${to} ${method} ${isReply} ${fate} ${isCopy}`;
    const start = xOf(message.sentUs);
    const end = xOf(message.endUs);
    const burst = latest.get(key);
    if (burst !== undefined && start >= burst.startLeft - GAP && start <= burst.startRight + GAP) {
      burst.messages.push(message);
      burst.startRight = Math.max(burst.startRight, start);
      burst.endLeft = Math.min(burst.endLeft, end);
      burst.endRight = Math.max(burst.endRight, end);
      continue;
    }
    const begun = {
      first: message,
      messages: [message],
      startLeft: start,
      startRight: start,
      endLeft: end,
      endRight: end,
    };
    bursts.push(begun);
    latest.set(key, begun);
  }
  return bursts;
}
