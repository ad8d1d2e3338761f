import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/linearizability';
import type { TraceEvent } from '../event.ts';
import type { TraceHints } from '../hints.ts';
import { shapeKey } from '../message-event.ts';
import { textsIn, upToStory } from '../news.ts';
import type { Phrases } from '../phrases.ts';
import type { StateChange } from '../states.ts';
import { Groups } from './groups.ts';
import { Tokens } from './tokens.ts';
import { insideOf, messageOf, textsOf, Works, type Work } from './works.ts';

/** A work that answers a question about the failure. */
export interface Clue {
  /** Absent where the question has no answer. */
  readonly work: Work | undefined;
  /** What there is to say beside what the work says itself. */
  readonly says?: string | Sentence;
  /** The part of its rule's weight that it has; default: 1. */
  readonly worth?: number;
}

/** What is known of a work: how much it explains, and what clues say of it. */
export interface Evidence {
  readonly weight: number;
  readonly said: readonly (string | Sentence)[];
}

/** Works of a run that explain its failure. */
export type Found = ReadonlyMap<Work, Evidence>;

/** Looks for the answers to one question about a failure; knows what the stages before it have found. */
export type Rule = (story: Story, found: Found) => Iterable<Clue>;

/** A run that failed, as rules look at it. */
export interface Story {
  readonly trace: readonly TraceEvent[];
  readonly states: readonly StateChange[];
  readonly phrases: Phrases;
  readonly hints: TraceHints;
  readonly violation: TraceEvent;
  /** The texts among the values of the violation. */
  readonly values: readonly string[];
  /** The first invariant that was seen broken inside, as the trace words it. */
  readonly explanation: string | undefined;
  readonly works: Works;
  readonly tokens: Tokens;
  readonly groups: Groups;
  /** Nodes that tell what changes inside. */
  readonly open: ReadonlySet<NodeId | undefined>;
}

/** The story of a run up to its violation; `undefined` when there is none. */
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
  // What came after the last moment that the violation speaks of has not led to it.
  const events = upToStory(whole) ?? whole;
  const last = events === whole ? Infinity : (events.at(-2)?.sequence ?? 0);
  const held = states.filter(([sequence]) => sequence <= last);
  const works = new Works(events, held);
  const values = textsIn(violation.phrase ?? []).filter((text) => text !== '');
  const open = new Set(held.flatMap(([, , node, , , news]) => (news === undefined ? [] : [node])));
  const [tokens, groups] = [new Tokens(values), new Groups(works.all, hints.replicationScopes ?? [])];
  return {
    trace: events,
    states: held,
    phrases: phrases.addEvents(events),
    hints,
    explanation,
    violation,
    values,
    works,
    tokens,
    groups,
    open,
  };
}

/** What a work says by itself; empty when it has changed nothing that one sees. */
export function newsOf({ works, tokens, open, violation, explanation }: Story, work: Work): string[] {
  const named = textsOf(work, 'observe', 'device', 'log', 'lost').filter((text) => tokens.areIn(text));
  // Of a node that tells what changes inside, what else is seen counts only when the violation speaks of it.
  const isEnough = open.has(work.node) || named.length > 0;
  // What the code said just before it failed is worth a line, and what it warned of while others waited.
  const isLast = work === works.of(violation.parent);
  const isVain = violation.node === undefined;
  const logs = work.events
    .filter(({ kind, phrase }) => kind === 'log' && (isLast || (isVain && phrase?.id === 'trace/warning')))
    .map(({ text }) => text);
  const all = [
    ...logs.slice(-1),
    ...textsOf(work, 'threw', 'timeout'),
    ...insideOf(work),
    ...named,
    ...(isEnough ? [] : textsOf(work, 'observe')),
    ...textsOf(work, 'note').filter((text) => text === explanation),
  ];
  return [...new Set(all)];
}

/** What a work has in common with those that the same thing sets off. */
export function triggerOf(work: Work): string {
  const message = messageOf(work);
  return [work.node, work.opener.kind, message?.from, message && shapeKey(message)].join();
}

/** The first of these works for each thing that sets works off, so many at the most. */
export function firstOfEach(works: readonly Work[], most: number, isMeant = (_work: Work) => true): Work[] {
  const first = new Map<string, Work>();
  for (const work of works) {
    if (first.size >= most) break;
    if (isMeant(work) && !first.has(triggerOf(work))) first.set(triggerOf(work), work);
  }
  return [...first.values()];
}

/** The id of what is said, where it is known as a sentence. */
export function idOf(said: string | Sentence): string | undefined {
  return typeof said === 'string' ? undefined : said.id;
}
