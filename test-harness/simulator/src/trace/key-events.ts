import type { NodeId } from '@lockstep/api';
import type { Value } from '@lockstep/sentences';
import { isDeviceResult, type TraceEvent, type TraceKind } from './event.ts';
import { readMessage, shapeKey } from './message-event.ts';

/** How many events a failure file keeps. */
export const MAX_KEY_EVENTS = 300;

/** How many of the violation's causes we always keep. */
const MAX_LINEAGE = 40;

/** These events are worth showing no matter how old they are. Messages matter only near the end of the run. */
const LANDMARKS: ReadonlySet<TraceKind> = new Set(['boot', 'crash', 'fault', 'note', 'observe', 'violation']);

/** An event that causes one of these is worth showing. */
const VISIBLE_EFFECTS: ReadonlySet<TraceKind> = new Set([...LANDMARKS, 'log', 'threw', 'device']);

/** Reports whether an event is a landmark, which is worth showing no matter how old it is. */
export function isLandmark(event: TraceEvent): boolean {
  return LANDMARKS.has(event.kind);
}

/**
 * Selects up to `limit` events that best explain a run, in order. It stops at the violation. Near the end it keeps
 * all interesting events, and before that only landmarks.
 *
 * It drops timers, disk operations, and repeated messages with no visible effect, such as heartbeats. It always keeps
 * the violation's causes, the events that the violation mentions, and the first exception in a handler.
 *
 * @param toEnd keeps the end of the run even if the violation is about much earlier events.
 */
export function selectKeyEvents(
  trace: readonly TraceEvent[],
  limit: number = MAX_KEY_EVENTS,
  toEnd: boolean = false,
): TraceEvent[] {
  // Events after the violation don't matter.
  const end = trace.findLastIndex(({ kind }) => kind === 'violation');
  const whole = end < 0 ? trace : trace.slice(0, end + 1);
  const events = whole.length > limit && !toEnd ? (upToCitedEvents(whole) ?? whole) : whole;
  const bySequence = new Map(events.map((event) => [event.sequence, event]));
  const lineage = lineageOf(events, bySequence);
  const isNews = newsFilter(events, lineage);
  const isMentioned = mentionedTimes(events.at(-1));
  const tokens = mentionedTokens(events.at(-1));
  const mentioned = events
    .filter(
      (event) =>
        (isLandmark(event) && isMentioned(event.atUs)) || tokens.some((token) => event.text.includes(token)),
    )
    .slice(-MAX_LINEAGE);
  const thrown = events.find(({ kind }) => kind === 'threw');
  const first = [...lineage, ...(thrown === undefined ? [] : [thrown]), ...mentioned].slice(0, limit);
  const kept = new Map(first.map((event) => [event.sequence, event]));
  const detailed = Math.floor(limit * 0.75);
  for (let i = events.length - 1; i >= 0 && kept.size < limit; i--) {
    const event = events[i];
    if (event === undefined || !isNews(event)) continue;
    if (kept.size >= detailed && !isLandmark(event)) continue;
    kept.set(event.sequence, event);
    const cause = event.parent === undefined ? undefined : bySequence.get(event.parent);
    // Keep the send too, so that readers can see the delay.
    if (cause?.kind === 'send' && readMessage(event) !== undefined) kept.set(cause.sequence, cause);
  }
  return [...kept.values()].sort((a, b) => a.sequence - b.sequence);
}

/** Returns a function that reports whether the violation refers to an event at a given time. */
export function mentionedTimes({ contradicts = [] }: Partial<TraceEvent> = {}): (atUs: number) => boolean {
  const times = new Set(contradicts.map(({ atUs }) => atUs));
  return (atUs) => times.has(atUs);
}

/**
 * A judge that checks the whole history reports at the end of the run, often about much earlier events. This returns
 * the trace up to those events, followed by the violation. It returns `undefined` for other violations.
 */
export function upToCitedEvents(events: readonly TraceEvent[]): TraceEvent[] | undefined {
  const violation = events.at(-1);
  const { contradicts = [], node, atUs = 0 } = violation ?? {};
  if (violation === undefined || node !== undefined || contradicts.length === 0) return undefined;
  // Keep the whole trace, because a missing acknowledgment has no visible effect until the other node takes over.
  if (contradicts.some(({ needed }) => needed !== undefined)) return undefined;
  const endUs = Math.max(...contradicts.map((event) => event.atUs));
  return endUs >= atUs ? undefined : [...events.filter((event) => event.atUs <= endUs), violation];
}

/** Returns the unique tokens in a violation's values, such as the one in `<5d81b7c7cefa1a42>`. */
export function mentionedTokens({ kind, phrase }: Partial<TraceEvent> = {}): string[] {
  if (kind !== 'violation' || phrase === undefined) return [];
  const tokens = textsIn(phrase).flatMap((text) => [...text.matchAll(/[<‹]([0-9a-f]{8,})/g)]);
  return [...new Set(tokens.map(([, token = '']) => token))];
}

/** Returns all strings in a phrase's values. */
export function textsIn(value: Value): string[] {
  if (typeof value === 'number') return [];
  if (typeof value === 'string') return [value];
  return ('id' in value ? Object.values(value.values) : value).flatMap(textsIn);
}

/** Returns the last violation and its causes, nearest first. */
function lineageOf(
  events: readonly TraceEvent[],
  bySequence: ReadonlyMap<number, TraceEvent>,
): Set<TraceEvent> {
  const lineage = new Set<TraceEvent>();
  let event = events.findLast(({ kind }) => kind === 'violation');
  while (event !== undefined && lineage.size < MAX_LINEAGE) {
    lineage.add(event);
    event = event.parent === undefined ? undefined : bySequence.get(event.parent);
  }
  return lineage;
}

function newsFilter(
  events: readonly TraceEvent[],
  lineage: ReadonlySet<TraceEvent>,
): (event: TraceEvent) => boolean {
  const consequential = new Set<number>();
  const causes = new Set(events.map(({ parent }) => parent));
  const settled = new Set<string>();
  for (const event of events) {
    if (event.parent !== undefined && VISIBLE_EFFECTS.has(event.kind) && !isDeviceResult(event))
      consequential.add(event.parent);
    if (event.message !== undefined && event.kind !== 'send') settled.add(event.message);
  }
  const repeats = repeatedMessages(events);
  return (event) => {
    if (isDeviceResult(event)) return lineage.has(event);
    if (VISIBLE_EFFECTS.has(event.kind) || lineage.has(event)) return true;
    switch (event.kind) {
      case 'deliver':
      case 'lost':
      case 'timeout':
        return consequential.has(event.sequence) || !repeats.has(event);
      case 'send':
        // Show a send only if the message was still in flight at the end. The others appear when they arrive.
        return event.message !== undefined && !settled.has(event.message) && !repeats.has(event);
      case 'control':
        // Show a call from the test only if its effect doesn't appear in another row.
        return causes.has(event.sequence) && !consequential.has(event.sequence);
      case 'disk-write':
      case 'disk-done':
      case 'timer':
        return false;
      default:
        return true;
    }
  };
}

/** Finds the messages and failed calls that repeat the previous one on the same link. */
function repeatedMessages(events: readonly TraceEvent[]): Set<TraceEvent> {
  const last = new Map<string, string>();
  const repeats = new Set<TraceEvent>();
  for (const event of events) {
    const part = readMessage(event);
    if (part === undefined && event.kind !== 'timeout') continue;
    const key =
      part === undefined
        ? `timeout ${event.node ?? ''} ${event.text}`
        : `${event.kind} ${part.from}>${part.to} ${shapeKey(part)}`;
    const text = part === undefined ? event.text : part.content;
    if (last.get(key) === text) repeats.add(event);
    else last.set(key, text);
  }
  return repeats;
}

/** Returns the nodes in these events, sorted so that n10 comes after n9. */
export function nodesOf(events: readonly TraceEvent[]): NodeId[] {
  const ids = new Set(events.flatMap(({ node }) => (node === undefined ? [] : [node])));
  const key = (id: NodeId): string => id.replace(/\d+/g, (digits) => digits.padStart(6, '0'));
  return [...ids].sort((a, b) => (key(a) < key(b) ? -1 : key(a) > key(b) ? 1 : 0));
}
