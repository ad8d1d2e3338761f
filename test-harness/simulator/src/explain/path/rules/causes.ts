/*
 * Rules that go back from a violation to its causes. A server became the leader because of a vote, which answered a
 * request, which an election timer had sent.
 */
import { firstOfEach } from '../../../trace/groups.ts';
import {
  effectsOf,
  idOf,
  isJudgedCall,
  triggerOf,
  type Clue,
  type EvidenceByWork,
  type Story,
} from '../story.ts';
import { factsOf, stateChangesOf, messageOf, type WorkItem } from '../../../trace/work-items.ts';

/** The maximum length of a chain of causes. */
const MAX_CHAIN = 200;

/** The fraction of its weight that a cause keeps if it changed nothing relevant. */
const MINOR_WORTH = 0.1;

/** A cause that is this many steps further back gets half the weight. */
const HALF_WEIGHT_DISTANCE = 4;

/** The test's own actions have no cause in the run. */
const TEST_ACTIONS = new Set(['boot', 'control', 'crash', 'fault']);

/** Traces each work item back through messages, timers and writes. More distant causes get less weight. */
export function* causes(story: Story, evidence: EvidenceByWork): Iterable<Clue> {
  for (const moment of evidence.keys()) {
    const chain = chainTo(story, evidence, moment);
    // Always show the last message before the failure, even if it had no visible effect.
    const lastDelivery = [moment, ...chain].find(isDelivery);
    const visible = chain.filter((work) => isDelivery(work) || effectsOf(story, work).length > 0);
    for (const [distance, work] of visible.entries()) {
      const worth = isMinor(story, work, work === lastDelivery) ? MINOR_WORTH : 1;
      yield { work, worth: worth / (1 + distance / HALF_WEIGHT_DISTANCE) };
    }
  }
}

/** Finds messages that arrived during a write. The node may have acted on them before the write finished. */
export function* overlaps({ works }: Story, evidence: EvidenceByWork): Iterable<Clue> {
  for (const write of evidence.keys()) {
    if (write.opener.kind !== 'disk-done') continue;
    const start = works.causeOf(write)?.opener.sequence ?? Infinity;
    const end = write.opener.sequence;
    const during = works
      .ofNode(write.node)
      .filter(({ opener }) => start < opener.sequence && opener.sequence < end);
    const firsts = firstOfEach(during.filter(isDelivery), triggerOf);
    for (const first of firsts.slice(0, 2)) yield { work: first };
  }
}

/** Finds the first appearance of each state or observation that mentions one of the violation's values. */
export function* values({ tokens, works }: Story): Iterable<Clue> {
  const known = new Set<string>();
  for (const work of works.all) {
    const newFacts = factsOf(work).filter((fact) => tokens.areIn(fact) && !known.has(fact));
    for (const fact of newFacts) known.add(fact);
    if (newFacts.length > 0) yield { work };
  }
}

/** Finds the last role change of each server that did more than copy a log. */
export function* roles({ works, scopes, isReplication }: Story, evidence: EvidenceByWork): Iterable<Clue> {
  const actions = [...evidence.keys()].filter((work) => !isReplication(work));
  const actors = new Set(actions.flatMap((work) => [work.node, messageOf(work)?.from]));
  // Without a log, the server that took over matters even if it has done nothing since.
  const nodes = scopes.length > 0 ? actors : works.nodes;
  for (const node of nodes) {
    const change = works.lastOf(node, changesRole);
    if (change === undefined) continue;
    // Under a service, an election before the first step is routine.
    const isAfterFirstStep = actions.some(({ opener }) => opener.atUs < change.opener.atUs);
    if (isAfterFirstStep || !isReplication(change)) yield { work: change };
  }
}

function changesRole({ changes }: WorkItem): boolean {
  for (const [, , , name, value, news] of changes) {
    if (name.endsWith('/role') && value !== null && news !== undefined) return true;
  }
  return false;
}

function isDelivery(work: WorkItem): boolean {
  return messageOf(work) !== undefined;
}

/** Returns the cause of a work item, the cause of that cause, and so on. */
function chainTo(story: Story, evidence: EvidenceByWork, moment: WorkItem): WorkItem[] {
  // A wrong output leads back through the lab's work to the input behind it.
  const followsLabWork = moment.events.some((event) => isJudgedCall(event, story.violation));
  const chain: WorkItem[] = [];
  let work = moment;
  let effect = moment;
  // Stop where an operation starts. What the client did before that is unrelated.
  while (chain.length < MAX_CHAIN && !onlyStartsOperations(evidence, work)) {
    const cause = causeOf(story, work, effect, followsLabWork);
    if (cause === undefined) break;
    chain.push(cause);
    effect = work;
    work = cause;
  }
  return chain;
}

function onlyStartsOperations(evidence: EvidenceByWork, work: WorkItem): boolean {
  const notes = evidence.get(work)?.notes ?? [];
  return notes.length > 0 && notes.every((note) => idOf(note) === 'trace/calls');
}

/**
 * Returns the cause of a work item. If a timer resends data, its cause is the work item in which the node first
 * received that data.
 *
 * @param effect the work item that `work` led to. It shows which data was sent.
 */
function causeOf(
  { works }: Story,
  work: WorkItem,
  effect: WorkItem,
  followsLabWork: boolean,
): WorkItem | undefined {
  const { kind, sequence, phrase } = work.opener;
  if (TEST_ACTIONS.has(kind)) return undefined;
  const isLabWork = phrase?.id === 'trace/worked';
  const isDelay = kind === 'timer' || (isLabWork && !followsLabWork);
  if (!isDelay) return works.causeOf(work);

  // A timer that changes the node's state, such as an election timeout, starts something new.
  if (stateChangesOf(work).length > 0) return undefined;
  const sentData = new Set(factsOf(effect));
  const hasData = (earlier: WorkItem): boolean => factsOf(earlier).some((fact) => sentData.has(fact));
  return works.lastOf(work.node, hasData, sequence);
}

/** Reports whether a work item changed nothing that is relevant to the failure. */
function isMinor(story: Story, work: WorkItem, isLastDelivery: boolean): boolean {
  const { tokens, isReplication, phrases } = story;
  const effects = effectsOf(story, work);
  if (tokens.areUnique && !effects.some((text) => tokens.areIn(text))) return true;
  if (effects.length === 0) return !isLastDelivery;
  // Don't show followers storing the leader's entries. That is routine in a lab that runs on top of a log.
  const storesEntry = (text: string): boolean => idOf(phrases.of(text)) === 'trace/stores';
  return isReplication(work) && stateChangesOf(work).every(storesEntry);
}
