/*
 * What a server knew and did when it answered. For example, n1 is cut off, n2 becomes the leader and commits a write,
 * and n1 still answers a get from its own state.
 */
import type { Sentence } from '@lockstep/sentences';
import type { Evidence, Finding } from '../../suite/explainer.ts';
import { formatMs } from '../../text/index.ts';
import {
  OMITTED,
  type AppliedFact,
  type ObservationFact,
  type RepliedFact,
  type Stamp,
} from '../../trace/record.ts';
import { requestOf } from '../calls.ts';
import { differenceOf } from '../difference.ts';
import { observationsOf, roleAt } from '../facts.ts';
import { noteAt } from '../follow/step.ts';
import { lastConfirmation, successorOf } from '../leaders.ts';
import { quote, quoteBriefly } from '../values.ts';
import { fingerprint, sorted } from './data.ts';
import { nameOf } from './requests.ts';
import type { Operation, StoreRun } from './store-run.ts';
import { say } from './words.ts';

/** A snapshot that a server took or restored. The data is missing if it's very large. */
export interface Snapshot extends Stamp {
  readonly seen: { readonly index: number; readonly data: unknown };
}

/** A call to `start()`, with the index and the term that it returned. */
type Proposal = ObservationFact<{ readonly index: number; readonly term: number }>;

/** Quotes a reply. It has a summary if the server didn't wait for its own entry, or wasn't the leader. */
export function explainAnswer(
  store: StoreRun,
  answer: RepliedFact,
  answered = store.operationOf(answer.call),
): Finding {
  const { node } = answer;
  const operation = answered === undefined ? requestOf(answer.call) : nameOf(answered);
  const values = { node, operation, reply: quoteBriefly(answer.value) };
  const reply = { at: answer, sentence: say('replied', values) };

  // A duplicate of a logged write may get its remembered result at any time.
  const loggedMs = answered?.copies[0]?.atMs ?? Infinity;
  const isRetry = loggedMs <= answer.atMs;
  const isReplicated = store.groupOf(node).length > 1;
  if (isRetry || !isReplicated) return { evidence: [reply] };

  // A leader that steps down may still answer the requests that it had accepted. So if it called start(), its role
  // at the time of the reply doesn't matter.
  const proposal = proposalFor(store, answer);
  const { summary, evidence = [] } =
    proposal === undefined
      ? explainLocalAnswer(store, answer, operation, reply)
      : explainLoggedAnswer(store, answer, proposal, operation, reply);
  return { summary: canRuleOutRetry(store, answered) ? summary : undefined, evidence };
}

/** True for a read, and for a write whose log entries we would recognize. */
function canRuleOutRetry(store: StoreRun, operation: Operation | undefined): boolean {
  if (operation === undefined || operation.input.op === 'transact') return false;
  return operation.input.op === 'get' || store.entries.length > 0;
}

/** Returns what a server did between a request's arrival and its reply. */
function factsWhileHandling(store: StoreRun, answer: RepliedFact): ReturnType<StoreRun['sinceBoot']> {
  const facts = store.sinceBoot(answer);
  return facts.slice(facts.indexOf(answer.received) + 1);
}

/** Returns the call to `start()` that a request caused at once. A later call may be for another request. */
function proposalFor(store: StoreRun, answer: RepliedFact): Proposal | undefined {
  const facts = factsWhileHandling(store, answer);
  const end = facts.findIndex(({ kind, atMs }) => kind === 'received' || atMs > answer.received.atMs);
  const immediate = end < 0 ? facts : facts.slice(0, end);
  return observationsOf({ facts: immediate }, 'started')[0];
}

/** Explains a reply for which the server put nothing into the log. Only the current leader may give one. */
function explainLocalAnswer(
  store: StoreRun,
  answer: RepliedFact,
  operation: Sentence | string,
  reply: Evidence,
): Finding {
  const { run } = store;
  const { node, atMs, received } = answer;
  const group = store.groupOf(node);
  const successor = successorOf(run, group, answer, received.atMs);
  const elected =
    successor && noteAt(successor, say('elected', { node: successor.node, term: successor.term }));

  const facts = factsWhileHandling(store, answer);
  const usedLease = observationsOf({ facts }, 'lease').length > 0;
  const usedReadIndex = observationsOf({ facts }, 'read index').length > 0;
  const hasWaited = received.atMs < atMs || usedReadIndex;
  // A server that waited may have confirmed that it was the leader, so we don't accuse it.
  if (hasWaited && !usedLease) {
    const term = roleAt(run, node, received.atMs)?.term ?? 0;
    const accepted = successor && noteAt(received, say('accepted', { node, operation, term }));
    return { evidence: [accepted, elected, reply] };
  }

  const evidence = usedLease
    ? [elected, successor && describeLease(store, answer), reply]
    : [elected, reply, noteAt(answer, say('at once', {}))];
  const values = { node, operation, other: successor?.node ?? '' };
  if (successor !== undefined) return { summary: say('deposed read', values), evidence };
  const isFollower = roleAt(run, node, atMs)?.isLeader === false;
  return { summary: isFollower ? say('follower read', values) : undefined, evidence };
}

/** Says how old the confirmation behind a deposed leader's lease was. */
function describeLease(store: StoreRun, answer: RepliedFact): Evidence | undefined {
  const { node, atMs } = answer;
  const confirmation = lastConfirmation(store.run, store.groupOf(node), answer);
  if (confirmation === undefined) return undefined;
  const age = formatMs(atMs - confirmation.call.atMs);
  return noteAt(answer, say('old lease', { node, age }));
}

/** Explains a reply that followed `start()`. The server must wait until its own entry is applied at that index. */
function explainLoggedAnswer(
  store: StoreRun,
  answer: RepliedFact,
  proposal: Proposal,
  operation: Sentence | string,
  reply: Evidence,
): Finding {
  const { index, term } = proposal.seen;
  const applied = lastApplied(store, answer);
  const values = { node: answer.node, operation, index, term, applied };
  const started = noteAt(proposal, say('started', values));
  if (applied < index) {
    const progress = noteAt(answer, say('applied up to', values));
    return { summary: say('early', values), evidence: [started, progress, reply] };
  }

  // The index was applied, but the entry there may be from a later leader.
  const committed = store.logOf(answer.node).find((entry) => entry.index === index);
  const winner = committed && store.proposalOf(committed);
  if (winner === undefined || winner.seen.term <= term) return { evidence: [reply] };
  const replacement = say('started another', { node: winner.node, index, term: winner.seen.term });
  return { summary: say('replaced', values), evidence: [started, noteAt(winner, replacement), reply] };
}

/** Returns the last index that a server had been given at some point. */
export function lastApplied(store: StoreRun, at: Stamp): number {
  const entry = store.sinceBoot(at).findLast((fact): fact is AppliedFact => fact.kind === 'applied');
  return entry?.index ?? 0;
}

/** Returns the snapshots that a server had restored by some time, in any boot. */
export function restoresOf(store: StoreRun, { node, atMs }: Pick<Stamp, 'node' | 'atMs'>): Snapshot[] {
  const restores = observationsOf(store.run, 'snapshot restored');
  return restores.filter((restore) => restore.node === node && restore.atMs <= atMs);
}

/** Says how a server came by a snapshot, and outlines its contents. */
export function describeRestore(store: StoreRun, snapshot: Snapshot): Sentence {
  const { node, seen } = snapshot;
  const values = { node, index: seen.index, data: quote(seen.data ?? OMITTED, 100) };
  if (store.isAlone) return say('restored/save', values);
  // Before its first message, a server can only have a snapshot from its own disk.
  const hasReceived = store.sinceBoot(snapshot).some(({ kind }) => kind === 'received');
  return say(hasReceived ? 'restored/leader' : 'restored/boot', values);
}

/**
 * Finds the first index at which two replicas took different snapshots. After a wrong result, that is no news.
 *
 * @param sources the servers that the result came from. There is a summary if one differed only after a restore.
 */
export function explainDivergence(
  store: StoreRun,
  untilMs = Infinity,
  sources: readonly string[] = [],
): Finding[] {
  const firstSnapshots = new Map<string, Snapshot>();
  for (const snapshot of observationsOf(store.run, 'snapshot taken')) {
    if (snapshot.atMs > untilMs) break;
    const id = `${store.groupOf(snapshot.node).join()} ${snapshot.seen.index}`;
    const first = firstSnapshots.getOrInsert(id, snapshot);
    if (first !== snapshot && fingerprint(first.seen.data) !== fingerprint(snapshot.seen.data)) {
      return [compareSnapshots(store, first, snapshot, sources)];
    }
  }
  return [];
}

/** Says how two snapshots of one index differ, and what each server had last restored. */
function compareSnapshots(
  store: StoreRun,
  first: Snapshot,
  second: Snapshot,
  sources: readonly string[],
): Finding {
  const { index } = second.seen;
  const difference = differenceOf(sorted(second.seen.data), sorted(first.seen.data));
  const values = { node: second.node, other: first.node, index, difference };
  const evidence = [noteAt(second, say('snapshots differ', values))];

  const restores = [first, second].flatMap((snapshot) => restoresOf(store, snapshot).slice(-1));
  for (const restore of restores) {
    const sentence = say('had restored', { node: restore.node, index: restore.seen.index });
    evidence.push(noteAt(restore, sentence));
  }

  const decision = restores.find(({ node }) => sources.includes(node));
  const other = decision?.node === first.node ? second.node : first.node;
  const summary = decision && say('diverged', { node: decision.node, other, index });
  return { summary, decision, evidence };
}
