import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import { isPhrase } from '../../trace/bounded.ts';
import { isDeviceCall, type TraceEvent } from '../../trace/event.ts';
import type { TraceHints } from '../../trace/hints.ts';
import { scopeOf, shapeKey } from '../../trace/message-event.ts';
import { textsIn, upToStory } from '../../trace/news.ts';
import type { Phrases } from '../../trace/phrases.ts';
import type { StateChange } from '../../trace/states.ts';
import { insideOf, messageOf, textsOf, Works, type Work } from '../../trace/works.ts';
import { Tokens } from './tokens.ts';

/** A work item that helps to explain the failure. */
export interface Clue {
  /** Undefined if the rule found nothing. */
  readonly work: Work | undefined;
  /** Text to add to the work item's own description. */
  readonly says?: string | Sentence;
  /** The fraction of the rule's weight that this clue gets. Default: 1. */
  readonly worth?: number;
}

/** How relevant a step is to the failure, and the notes that are attached to it. */
export interface Evidence {
  readonly weight: number;
  readonly said: readonly (string | Sentence)[];
}

/** The work items found so far. */
export type Found = ReadonlyMap<Work, Evidence>;

/** Looks for one kind of clue. `found` has the results of the earlier stages. */
export type Rule = (story: Story, found: Found) => Iterable<Clue>;

/** A failed run, prepared for the rules. */
export interface Story {
  readonly trace: readonly TraceEvent[];
  readonly states: readonly StateChange[];
  readonly phrases: Phrases;
  readonly violation: TraceEvent;
  /** The strings in the violation's values. */
  readonly values: readonly string[];
  /** The text of the note about the first internal invariant that broke. */
  readonly explanation: string | undefined;
  readonly works: Works;
  readonly tokens: Tokens;
  /** See `TraceHints.replicationScopes`. */
  readonly scopes: readonly string[];
  /** Whether a work item's message only replicates the log under a service. Those rarely show anything new. */
  readonly isCopy: (work: Work) => boolean;
  /** The nodes that report changes in their internal state. */
  readonly open: ReadonlySet<NodeId | undefined>;
}

/** Prepares a run up to its violation. Returns `undefined` if there is no violation. */
export function storyOf(
  trace: readonly TraceEvent[],
  states: readonly StateChange[],
  explanation: string | undefined,
  phrases: Phrases,
  hints: TraceHints,
): Story | undefined {
  const end = trace.findLastIndex(({ kind }) => kind === 'violation');
  const violation = trace[end];
  if (violation === undefined) return undefined;
  const whole = trace.slice(0, end + 1);
  // Anything after the last event that the violation mentions can't have caused it.
  const events = upToStory(whole) ?? whole;
  const last = events === whole ? Infinity : (events.at(-2)?.sequence ?? 0);
  const held = states.filter(([sequence]) => sequence <= last);
  const works = new Works(events, held);
  const values = textsIn(violation.phrase ?? []).filter((text) => text !== '');
  const open = new Set(held.flatMap(([, , node, , , news]) => (news === undefined ? [] : [node])));
  const { replicationScopes: scopes = [] } = hints;
  const messages = works.all.flatMap((work) => messageOf(work) ?? []);
  const hasService = messages.some((message) => !scopes.includes(scopeOf(message)));
  const isCopy = (work: Work): boolean => {
    const message = messageOf(work);
    return hasService && message !== undefined && scopes.includes(scopeOf(message));
  };
  return {
    trace: events,
    states: held,
    phrases: phrases.addEvents(events),
    explanation,
    violation,
    values,
    works,
    tokens: new Tokens(violation.phrase ?? [], phrases),
    scopes,
    isCopy,
    open,
  };
}

/** Returns the texts of a work item's visible effects. */
export function newsOf({ works, tokens, open, violation, explanation }: Story, work: Work): string[] {
  const named = textsOf(work, 'observe', 'device', 'log', 'lost').filter((text) => tokens.areIn(text));
  // If a node reports its internal state, hide its observations unless they contain one of the violation's values.
  const isEnough = open.has(work.node) || named.length > 0;
  // Show the last log line before the failure. If the test timed out, show warnings too.
  const isLast = work === works.of(violation.parent);
  const isTimeout = violation.node === undefined;
  const logs = work.events
    .filter(({ kind, phrase }) => kind === 'log' && (isLast || (isTimeout && phrase?.id === 'trace/warning')))
    .map(({ text }) => text);
  const all = [
    ...logs.slice(-1),
    ...textsOf(work, 'threw', 'timeout'),
    ...insideOf(work),
    ...work.events.filter((event) => isJudgedCall(event, violation)).map(({ text }) => text),
    ...(isInput(work) ? [work.opener.text] : []),
    ...named,
    ...(isEnough ? [] : textsOf(work, 'observe')),
    ...textsOf(work, 'note').filter((text) => text === explanation),
  ];
  return [...new Set(all)];
}

/** Reports whether an event is the call to a device in which the violation was detected. */
export function isJudgedCall(event: TraceEvent, violation: TraceEvent): boolean {
  return isDeviceCall(event) && event.sequence === violation.parent && violation.node !== undefined;
}

/** Reports whether a work item starts with an input that the lab has words for, such as a client's packet. */
function isInput({ opener }: Work): boolean {
  return opener.phrase?.id === 'trace/answered' && isPhrase(opener.phrase.values['value']);
}

/** Returns the start of the measurement that failed, if any. Its violation gives two times without a node. */
export function measuredSince({ violation }: Story): number | undefined {
  const [start, end] = (violation.contradicts ?? []).filter(({ node }) => node === undefined);
  return end === undefined ? undefined : start?.atUs;
}

/** Returns a key that is equal for work items with the same kind of trigger. */
export function triggerOf(work: Work): string {
  const message = messageOf(work);
  const { kind, phrase } = work.opener;
  return [
    work.node,
    kind === 'device' ? phrase?.id : kind,
    message?.from,
    message && shapeKey(message),
  ].join();
}

/** Returns a sentence's id, or `undefined` for plain text. */
export function idOf(said: string | Sentence): string | undefined {
  return typeof said === 'string' ? undefined : said.id;
}
