/* What a server knew and did when it answered. */
import type { Sentence } from '@lockstep/sentences';
import type { Finding } from '../../suite/explainer.ts';
import { formatMs } from '../../text/index.ts';
import { OMITTED, type Applied, type Observed, type Replied, type Stamp } from '../../trace/record.ts';
import { requestOf } from '../calls.ts';
import { differenceOf } from '../difference.ts';
import { observationsOf, roleAt } from '../facts.ts';
import { noteAt } from '../follow/step.ts';
import { lastConfirmation, successorOf } from '../leaders.ts';
import { quote, quoteBriefly } from '../values.ts';
import { fingerprint, sorted } from './data.ts';
import { nameOf } from './requests.ts';
import type { StoreRun } from './store-run.ts';
import { say } from './words.ts';

/** A snapshot that a server took or restored. The data is missing if it's very large. */
export interface Snapshot extends Stamp {
  readonly seen: { readonly index: number; readonly data: unknown };
}

/** Quotes a reply. It has a summary if the server didn't wait for its own entry, or wasn't the leader. */
export function explainAnswer(
  store: StoreRun,
  answer: Replied,
  answered = store.operationOf(answer.call),
): Finding {
  const { node, atMs, call, value, received } = answer;
  const facts = store.sinceBoot(answer);
  const during = facts.slice(facts.indexOf(received) + 1);
  const next = during.findIndex((one) => one.kind === 'received' || one.atMs > received.atMs);
  const [started] = observationsOf({ facts: next < 0 ? during : during.slice(0, next) }, 'started');
  const operation = answered === undefined ? requestOf(call) : nameOf(answered);
  const reply = { at: answer, sentence: say('replied', { node, operation, reply: quoteBriefly(value) }) };
  const group = store.groupOf(node);
  // A duplicate of a logged write may get its remembered result at any time.
  const isRetry = (answered?.copies[0]?.atMs ?? Infinity) <= atMs;
  if (isRetry || group.length <= 1) return { evidence: [reply] };
  // We can rule that out only for a read, or for a write whose entries we would recognize.
  const isProven =
    answered?.input.op === 'get' ||
    (answered?.input.op !== 'transact' && answered && store.entries.length > 0);
  // A leader that steps down may still answer the requests that it had accepted.
  if (started !== undefined) {
    const { summary, evidence = [] } = explainWait(store, answer, started, operation);
    return { summary: isProven ? summary : undefined, evidence: [...evidence, reply] };
  }
  const isLeased = observationsOf({ facts: during }, 'lease').length > 0;
  const won = successorOf(store.run, group, answer, received.atMs);
  const elected = won && noteAt(won, say('elected', { node: won.node, term: won.term }));
  if (!isLeased && (received.atMs < atMs || observationsOf({ facts: during }, 'read index').length > 0)) {
    const { term = 0 } = roleAt(store.run, node, received.atMs) ?? {};
    const accepted = won && noteAt(received, say('accepted', { node, operation, term }));
    return { evidence: [accepted, elected, reply] };
  }
  const last = isLeased ? won && lastConfirmation(store.run, group, answer) : undefined;
  const evidence = [
    elected,
    last && noteAt(answer, say('old lease', { node, age: formatMs(atMs - last.call.atMs) })),
    reply,
    !isLeased && noteAt(answer, say('at once', {})),
  ];
  const isFollower = roleAt(store.run, node, atMs)?.isLeader === false;
  const values = { node, operation, other: won?.node ?? '' };
  const summary = say(won === undefined ? 'follower read' : 'deposed read', values);
  return { summary: isProven && (won || isFollower) ? summary : undefined, evidence };
}

/** Reports a reply that didn't wait for its own entry. */
function explainWait(
  store: StoreRun,
  answer: Replied,
  started: Observed<{ readonly index: number; readonly term: number }>,
  operation: Sentence | string,
): Finding {
  const { index, term } = started.seen;
  const values = { node: answer.node, operation, index, term, applied: lastApplied(store, answer) };
  const accepted = noteAt(started, say('started', values));
  const progress = noteAt(answer, say('applied up to', values));
  if (values.applied < index) return { summary: say('early', values), evidence: [accepted, progress] };
  const entry = store.logOf(answer.node).find((one) => one.index === index);
  const rival = entry && store.proposalOf(entry);
  if (rival === undefined || rival.seen.term <= term) return {};
  const replaced = noteAt(rival, say('started another', { node: rival.node, index, term: rival.seen.term }));
  return { summary: say('replaced', values), evidence: [accepted, replaced] };
}

/** Returns the last index that a server had been given at some point. */
export function lastApplied(store: StoreRun, at: Stamp): number {
  return store.sinceBoot(at).findLast((one): one is Applied => one.kind === 'applied')?.index ?? 0;
}

/** Returns the snapshots that a server had restored by some time, in any boot. */
export function restoresOf(store: StoreRun, { node, atMs }: Pick<Stamp, 'node' | 'atMs'>): Snapshot[] {
  return observationsOf(store.run, 'snapshot restored').filter(
    (one) => one.node === node && one.atMs <= atMs,
  );
}

/** Says how a server came by a snapshot, and outlines its contents. */
export function describeRestore(store: StoreRun, snapshot: Snapshot): Sentence {
  const { node, seen } = snapshot;
  const isAtBoot = store.sinceBoot(snapshot).every(({ kind }) => kind !== 'received');
  const source = store.isAlone ? 'save' : isAtBoot ? 'boot' : 'leader';
  return say(`restored/${source}`, { node, index: seen.index, data: quote(seen.data ?? OMITTED, 100) });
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
  const known = new Map<string, Snapshot>();
  for (const second of observationsOf(store.run, 'snapshot taken')) {
    if (second.atMs > untilMs) break;
    const { index } = second.seen;
    const id = `${store.groupOf(second.node).join()} ${index}`;
    const first = known.get(id) ?? second;
    known.set(id, first);
    if (first === second || fingerprint(first.seen.data) === fingerprint(second.seen.data)) continue;
    const difference = differenceOf(sorted(second.seen.data), sorted(first.seen.data));
    const restores = [first, second].flatMap((one) => restoresOf(store, one).slice(-1));
    const evidence = [
      noteAt(second, say('snapshots differ', { node: second.node, other: first.node, index, difference })),
      ...restores.map((one) => noteAt(one, say('had restored', { node: one.node, index: one.seen.index }))),
    ];
    const decision = restores.find(({ node }) => sources.includes(node));
    const { node: other } = decision?.node === first.node ? second : first;
    return [
      { summary: decision && say('diverged', { node: decision.node, other, index }), decision, evidence },
    ];
  }
  return [];
}
