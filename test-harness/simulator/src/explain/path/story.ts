/* What the timeline's rules work with: the run up to its violation, and the clues that they find in it. */
import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import { isPhrase } from '../../trace/bounded.ts';
import { isDeviceCall, type TraceEvent } from '../../trace/event.ts';
import type { TraceHints } from '../../trace/hints.ts';
import { scopeOf, shapeKey } from '../../trace/message-event.ts';
import { textsIn, upToCitedEvents } from '../../trace/key-events.ts';
import type { Phrases } from '../../trace/phrases.ts';
import type { StateChange } from '../../trace/states.ts';
import { stateChangesOf, messageOf, textsOf, WorkItems, type WorkItem } from '../../trace/work-items.ts';
import { Tokens } from './tokens.ts';

/** A work item that helps to explain the failure. */
export interface Clue {
  /** Undefined if the rule found nothing. */
  readonly work: WorkItem | undefined;
  /** Text to add to the work item's own description. */
  readonly note?: string | Sentence;
  /** The fraction of the rule's weight that this clue gets. Default: 1. */
  readonly worth?: number;
}

/** How relevant a step is to the failure, and the notes that are attached to it. */
export interface Evidence {
  readonly weight: number;
  readonly notes: readonly (string | Sentence)[];
}

/** The work items found so far. */
export type EvidenceByWork = ReadonlyMap<WorkItem, Evidence>;

/** Looks for one kind of clue. `evidence` has what earlier rules have found. */
export type Rule = (story: Story, evidence: EvidenceByWork) => Iterable<Clue>;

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
  readonly works: WorkItems;
  /** Recognizes the violation's values in a text. */
  readonly tokens: Tokens;
  /** See `TraceHints.replicationScopes`. */
  readonly scopes: readonly string[];
  /** Whether a work item's message only replicates the log under a service. Those rarely show anything new. */
  readonly isReplication: (work: WorkItem) => boolean;
  /** The nodes that report changes in their internal state. */
  readonly nodesWithState: ReadonlySet<NodeId | undefined>;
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
  const untilViolation = trace.slice(0, end + 1);
  // Anything after the last event that the violation mentions can't have caused it.
  const shortened = upToCitedEvents(untilViolation);
  const events = shortened ?? untilViolation;
  // A shortened list still ends with the violation, so the cut is at the event before that.
  const lastSequence = shortened === undefined ? Infinity : (shortened.at(-2)?.sequence ?? 0);
  const changes = states.filter(([sequence]) => sequence <= lastSequence);

  const works = new WorkItems(events, changes);
  const scopes = hints.replicationScopes ?? [];
  const phrase = violation.phrase ?? [];
  return {
    trace: events,
    states: changes,
    phrases: phrases.addEvents(events),
    explanation,
    violation,
    values: textsIn(phrase).filter((text) => text !== ''),
    works,
    tokens: new Tokens(phrase, phrases),
    scopes,
    isReplication: makeIsReplication(works, scopes),
    nodesWithState: nodesThatReport(changes),
  };
}

/** If all messages belong to the log, then the log itself is under test, and none of them is mere replication. */
function makeIsReplication(works: WorkItems, scopes: readonly string[]): Story['isReplication'] {
  const messages = works.all.flatMap((work) => messageOf(work) ?? []);
  const hasService = messages.some((message) => !scopes.includes(scopeOf(message)));
  return (work) => {
    const message = messageOf(work);
    return hasService && message !== undefined && scopes.includes(scopeOf(message));
  };
}

function nodesThatReport(changes: readonly StateChange[]): Set<NodeId> {
  const nodes = new Set<NodeId>();
  for (const [, , node, , , news] of changes) {
    if (news !== undefined) nodes.add(node);
  }
  return nodes;
}

/** Returns the texts of a work item's visible effects, most important first. */
export function effectsOf(story: Story, work: WorkItem): string[] {
  const { tokens, nodesWithState, violation, explanation } = story;
  const judgedCalls = work.events.filter((event) => isJudgedCall(event, violation));
  const withTokens = textsOf(work, 'observe', 'device', 'log', 'lost').filter((text) => tokens.areIn(text));
  const effects = [
    ...relevantLogLines(story, work).slice(-1),
    ...textsOf(work, 'threw', 'timeout'),
    ...stateChangesOf(work),
    ...judgedCalls.map(({ text }) => text),
  ];
  if (isInput(work)) effects.push(work.opener.text);
  // If a node reports its internal state, hide its observations unless they contain one of the violation's values.
  const showsAllObservations = withTokens.length === 0 && !nodesWithState.has(work.node);
  const observations = showsAllObservations ? textsOf(work, 'observe') : withTokens;
  const brokenInvariant = textsOf(work, 'note').filter((text) => text === explanation);
  return [...new Set([...effects, ...observations, ...brokenInvariant])];
}

/** Returns what the code logged just before the failure. If the test timed out, earlier warnings count too. */
function relevantLogLines({ works, violation }: Story, work: WorkItem): string[] {
  const isLastWork = work === works.of(violation.parent);
  const isTimeout = violation.node === undefined;
  return work.events
    .filter(({ kind }) => kind === 'log')
    .filter(({ phrase }) => isLastWork || (isTimeout && phrase?.id === 'trace/warning'))
    .map(({ text }) => text);
}

/** Reports whether an event is the call to a device in which the violation was detected. */
export function isJudgedCall(event: TraceEvent, violation: TraceEvent): boolean {
  return isDeviceCall(event) && event.sequence === violation.parent && violation.node !== undefined;
}

/** Reports whether a work item starts with an input that the lab has words for, such as a client's packet. */
function isInput({ opener }: WorkItem): boolean {
  return opener.phrase?.id === 'trace/answered' && isPhrase(opener.phrase.values['value']);
}

/** Returns the start of the measurement that failed, if any. Its violation cites a start and an end with no node. */
export function measuredSince({ violation }: Story): number | undefined {
  const [start, end] = (violation.contradicts ?? []).filter(({ node }) => node === undefined);
  return end === undefined ? undefined : start?.atUs;
}

/** Returns a key that is equal for work items with the same kind of trigger. */
export function triggerOf(work: WorkItem): string {
  const { kind, phrase } = work.opener;
  const trigger = kind === 'device' ? phrase?.id : kind;
  const message = messageOf(work);
  const shape = message && shapeKey(message);
  return [work.node, trigger, message?.from, shape].join();
}

/** Returns a sentence's id, or `undefined` for plain text. */
export function idOf(text: string | Sentence): string | undefined {
  return typeof text === 'string' ? undefined : text.id;
}
