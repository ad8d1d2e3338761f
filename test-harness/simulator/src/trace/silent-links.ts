import type { Sentence } from '@lockstep/sentences';
import { readMessage } from './message-event.ts';
import type { TraceEvent } from './event.ts';
import type { Rpc } from './rpc.ts';
import { say } from './words.ts';

/** The first of a series of repeated messages. The timeline shows only this one. */
export interface Representative {
  readonly event: TraceEvent;
  /** How many repetitions followed. */
  readonly more: number;
  /** When the last repetition arrived, in µs of virtual time. */
  readonly untilUs: number;
}

/**
 * Finds the links on which every message from `sequence` onward is hidden, and picks the first such message on each
 * link. These messages only repeat earlier ones, but the link would look silent if we showed none.
 */
export function representatives(
  events: readonly TraceEvent[],
  isShown: (event: TraceEvent) => boolean,
  sequence: number,
): Representative[] {
  const byLink = new Map<string, Representative | 'shown'>();
  for (const event of events) {
    if (event.sequence < sequence || (event.kind !== 'deliver' && event.kind !== 'lost')) continue;
    const part = readMessage(event);
    if (part === undefined) continue;
    // A delivered message is no repetition of a lost one.
    const link = `${event.kind} ${part.from}>${part.to}`;
    const known = byLink.get(link);
    if (known === 'shown') continue;
    if (isShown(event)) byLink.set(link, 'shown');
    else if (known === undefined) byLink.set(link, { event, more: 0, untilUs: event.atUs });
    else byLink.set(link, { ...known, more: known.more + 1, untilUs: event.atUs });
  }
  return [...byLink.values()].filter((one) => one !== 'shown');
}

/** How many kinds of hidden messages a summary names. */
const MAX_KINDS = 4;

/** Summarizes the delivered messages, most frequent first: `n1→n2 appendEntries ×12`. */
export function summaryOf(
  events: readonly TraceEvent[],
  nameOf: (message: Rpc) => string | Sentence,
): Sentence[] {
  const counts = new Map<string, { readonly link: Sentence; times: number }>();
  for (const event of events) {
    const part = event.kind === 'deliver' ? readMessage(event) : undefined;
    if (part === undefined) continue;
    const link = say('of a link', { from: part.from, to: part.to, what: nameOf(part) });
    counts.getOrInsert(String(link), { link, times: 0 }).times++;
  }
  const sorted = [...counts.values()].sort((a, b) => b.times - a.times);
  const rest = sorted.slice(MAX_KINDS).reduce((sum, { times }) => sum + times, 0);
  return [
    ...sorted.slice(0, MAX_KINDS).map((one) => say('so often', one)),
    ...(rest === 0 ? [] : [say('other messages', { count: rest })]),
  ];
}
