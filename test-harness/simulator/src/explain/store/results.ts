/*
 * Follows the write that a wrong result shows too often, or not at all. For example, a get returns "<a><a>". We show
 * that append <a> is in the log at indexes 4 and 7, and that the server restored a snapshot between them.
 */
import type { Sentence } from '@lockstep/sentences';
import type { Evidence, Finding } from '../../suite/explainer.ts';
import type { AppliedFact, RepliedFact, SentFact } from '../../trace/record.ts';
import { factsOf } from '../facts.ts';
import { outcomesOf } from '../follow/handover.ts';
import { noteAt } from '../follow/step.ts';
import { isNested, quote } from '../values.ts';
import { namedOperations, valueOf, versionMade, type Anomaly } from './anomaly.ts';
import { findText, fingerprint, hasString, showPath } from './data.ts';
import { describeRetry, describeSession } from './identity.ts';
import { findLookalike } from './lookalike.ts';
import { callOf, nameOf } from './requests.ts';
import { describeRestore, explainAnswer, lastApplied, restoresOf, type Snapshot } from './servers.ts';
import { byReturnTime, precedes, returnedMs, type Operation, type StoreRun } from './store-run.ts';
import { say } from './words.ts';

/** A log entry or a delivery that contains a write. */
type Copy = Operation['copies'][number];

/** Says who sent a wrong result, and what became of the write that it gets wrong. */
export function* explainAnomaly(store: StoreRun, anomaly: Anomaly): Iterable<Finding> {
  const { operation, repeated, missed } = anomaly;
  const source = explainSource(store, operation);
  if (repeated !== undefined) {
    yield* explainSuspects(store, anomaly.suspects ?? [repeated], anomaly);
    yield source;
    return;
  }
  yield source;
  const answer = store.answerAt(operation.returned);
  if (missed === undefined || answer === undefined) return;
  const fate = explainMissed(store, missed, anomaly, answer);
  yield fate;

  // If nothing else explains the loss, a server may have taken the write for a duplicate. Across groups we can't
  // conclude that, because a write may also vanish when its shard moves.
  const isExplained = source.summary !== undefined || fate.summary !== undefined;
  const writeServer = store.answerAt(missed.returned)?.node ?? '';
  const isSameGroup = store.groupOf(answer.node).includes(writeServer);
  if (!isExplained && isSameGroup) {
    const lookalike = findLookalike(store, missed) ?? findLookalike(store, operation);
    if (lookalike !== undefined) yield lookalike;
  }
  // A report opens with the first summary, so the mere symptoms come last.
  yield* describeSymptoms(anomaly, missed);
}

/** Says what the clients' results alone show about a missed write. */
function* describeSymptoms({ key, operation }: Anomaly, missed: Operation): Iterable<Finding> {
  const values = { operation: nameOf(operation), write: nameOf(missed), key: quote(key) };
  const isWrite = valueOf(operation, key) !== '';
  const version = isWrite ? versionMade(operation, key) : undefined;
  if (version !== undefined && version === versionMade(missed, key))
    yield { summary: say('same version', values) };
  if (precedes(missed, operation)) yield { summary: say('missing write', values) };
}

/** Says where the last results that a violation names came from. Use it if there is no {@link Anomaly}. */
export function explainNamed(store: StoreRun): Finding[] {
  const { violation, endMs } = store.run;
  // A clerk's invalid result names no node, but it follows the last reply.
  const isInvalid = violation.kind === 'crash';
  const lastReceiver = isInvalid ? factsOf(store.run, 'returned').at(-1)?.node : undefined;
  const node = violation.node ?? lastReceiver ?? '';
  const answer = store.answerAt({ node, atMs: endMs });
  if (answer !== undefined) {
    // An invalid result may be the remembered reply to another write.
    const answered = isInvalid ? store.operationOf(answer.call) : undefined;
    const lookalike = answered && findLookalike(store, answered);
    return [lookalike ?? {}, explainAnswer(store, answer)];
  }

  const client = violation.phrase?.values['client'];
  const ofClient = store.operations.filter(
    ({ returned }) => returned !== undefined && returned.node === client,
  );
  const operations = [...namedOperations(store), ...ofClient].sort(byReturnTime);
  return operations.slice(-2).map((operation) => explainSource(store, operation));
}

/** Says which reply an operation's result came from, or that the clerk returned without one. */
function explainSource(store: StoreRun, operation: Operation): Finding {
  const { returned } = operation;
  const answer = store.answerAt(returned);
  if (answer !== undefined) return explainAnswer(store, answer, operation);
  // The last calls before the end of the run count too, although their replies may still be in flight.
  const outcomes = outcomesOf({ ...store.run, endMs: Infinity }, store.callsOf(operation));
  const unanswered = returned && noteAt(returned, say('unanswered', { operation: nameOf(operation) }));
  return { evidence: [...outcomes, unanswered] };
}

/** Lists the first and the last two of a write's log entries or deliveries. */
function describeCopies(store: StoreRun, write: Operation, copies: readonly Copy[]): Evidence[] {
  const leftOut = Math.max(0, copies.length - 3);
  return copies.toSpliced(1, leftOut).map((copy) => describeCopy(store, write, copy));
}

function describeCopy({ run }: StoreRun, write: Operation, copy: Copy): Evidence {
  const names = { node: copy.node, write: callOf(write) };
  if (copy.kind === 'applied') return noteAt(copy, say('applied', { ...names, index: copy.index }));

  const reply = factsOf(run, 'replied').find(({ received }) => received === copy);
  const values = { ...names, reply: quote(reply?.value) };
  if (reply === undefined) return { at: copy, sentence: say('arrived', values) };
  const hasReachedClerk = reply === copy.call.returned?.reply;
  return { at: copy, sentence: say(hasReachedClerk ? 'arrived, answered' : 'arrived, reply lost', values) };
}

/** Explains the writes that may have taken effect once too often. */
function explainSuspects(store: StoreRun, suspects: readonly Operation[], anomaly: Anomaly): Finding[] {
  const rejectedEarly = suspects.find(isLoggedAfterRejection);
  if (rejectedEarly !== undefined) {
    const rejection = explainSource(store, rejectedEarly).evidence ?? [];
    const copies = describeCopies(store, rejectedEarly, rejectedEarly.copies);
    const summary = say('rejected, then logged', { write: nameOf(rejectedEarly) });
    return [{ summary, evidence: [...rejection, ...copies] }];
  }
  // A duplicate in the log is usually harmless, so we accuse none of several suspects.
  const doubt = suspects.length > 1 && say('suspects', { count: suspects.length });
  const findings = suspects.slice(0, 2).map((write) => explainRepeated(store, write, anomaly));
  return [{ evidence: [doubt] }, ...findings];
}

function isLoggedAfterRejection({ output, copies, returned }: Operation): boolean {
  const loggedMs = copies[0]?.atMs ?? 0;
  const rejectedMs = returned?.atMs ?? 0;
  return output === false && loggedMs > rejectedMs;
}

/** Shows the copies of a write, its retry, and any snapshot that may have made the server forget the first copy. */
function explainRepeated(store: StoreRun, write: Operation, { key, operation, isGuess }: Anomaly): Finding {
  const delivered = store.callsOf(write).filter(({ received }) => received !== undefined);
  const copies = copiesUntil(store, write, delivered, operation.returned?.atMs ?? 0);
  const retry = delivered.length > 1 ? delivered.at(-1) : undefined;
  const evidence = [
    ...describeCopies(store, write, copies),
    retry && { at: retry, sentence: describeRetry(store, write) },
  ];

  const answer = store.answerAt(operation.returned);
  const snapshot = answer && restoreBetween(store, answer, copies);
  const values = { write: nameOf(write), node: snapshot?.node ?? '' };
  if (snapshot !== undefined) {
    // A duplicate gets through if the snapshot lacks the clerk's session. With one copy, look for the value instead.
    const hasDuplicate = copies.length > 1;
    const contents = describeSnapshot(store, snapshot, write, key);
    const session = hasDuplicate ? describeSession(store, write, snapshot.seen.data) : [];
    const sentences = hasDuplicate ? [...contents.slice(0, 1), ...session] : contents;
    for (const sentence of sentences) evidence.push(noteAt(snapshot, sentence));
    if (session[0]?.id === 'store/no session') return { summary: say('twice, forgotten', values), evidence };
  }
  const id = write.output === false ? 'rejected, then applied' : 'twice';
  if (isGuess === true) return { evidence };
  return { summary: say(id, values), decision: secondExecution(store, copies), evidence };
}

/**
 * Returns the copy of a repeated write that took effect again. That is the only duplicate, or else the first one that
 * got a new reply. Several duplicates in a log look alike.
 */
function secondExecution({ replies }: StoreRun, [first, ...duplicates]: readonly Copy[]): Copy | undefined {
  if (duplicates.length === 1) return duplicates[0];
  const replyTo = (copy: Copy | undefined): RepliedFact | undefined =>
    replies.find(({ received }) => received === copy);
  const original = replyTo(first);
  return duplicates.find((copy) => {
    const reply = replyTo(copy);
    return original && reply && fingerprint(reply.value) !== fingerprint(original.value);
  });
}

/** Returns a write's copies up to a time. Without a log to read, those are the requests that reached a leader. */
function copiesUntil(
  store: StoreRun,
  write: Operation,
  delivered: readonly SentFact[],
  untilMs: number,
): Copy[] {
  let { copies } = write;
  if (copies.length === 0) copies = store.toLeaders(delivered).flatMap(({ received }) => received ?? []);
  return copies.filter(({ atMs }) => atMs <= untilMs);
}

/** Finds the last snapshot that the answering server restored after a write's first copy, and before its last. */
function restoreBetween(store: StoreRun, answer: RepliedFact, copies: readonly Copy[]): Snapshot | undefined {
  const [first, ...duplicates] = copies;
  if (first === undefined) return undefined;
  const last = duplicates.at(-1);
  const restores = restoresOf(store, answer);
  // A server may replay its log long after the entries were first applied, so compare indexes if there are any.
  if (first.kind === 'applied' && last?.kind === 'applied') {
    const group = store.groupOf(first.node);
    const inGroup = restores.filter(({ node }) => group.includes(node));
    return inGroup.findLast(({ seen }) => first.index <= seen.index && seen.index < last.index);
  }
  const lastMs = last?.atMs ?? Infinity;
  return restores.findLast(({ atMs }) => first.atMs < atMs && atMs <= lastMs);
}

/** Says why the server that sent `answer` lacked a write: it was never logged, not yet applied, or not restored. */
function explainMissed(
  store: StoreRun,
  write: Operation,
  { key, operation }: Anomaly,
  answer: RepliedFact,
): Finding {
  const { node } = answer;
  const entries = write.copies.filter(
    (copy): copy is AppliedFact => copy.kind === 'applied' && copy.atMs <= answer.atMs,
  );
  const source = explainSource(store, write);
  // The write was acknowledged without being in the log, and we know how.
  if (entries.length === 0 && source.summary !== undefined) return source;

  const evidence = [...describeCopies(store, write, entries), ...(source.evidence ?? [])];
  const entry = entries.findLast(({ atMs }) => atMs <= returnedMs(write));
  if (entry !== undefined) {
    // An index in another group's log says nothing about this server.
    if (store.groupOf(entry.node) !== store.groupOf(node)) return { evidence };
    const applied = lastApplied(store, answer);
    if (applied < entry.index) {
      const values = { node, operation: nameOf(operation), write: callOf(write), applied };
      evidence.push(noteAt(answer, say('applied up to', values)));
      return { summary: say('lagging read', values), evidence };
    }
  }

  // Take the first snapshot that should have the write. Later ones may be the server's own, and repeat its mistake.
  const snapshot = restoresOf(store, answer).find(({ seen, atMs }) =>
    entry === undefined ? atMs > write.called.atMs : seen.index >= entry.index,
  );
  if (snapshot === undefined) return { evidence };
  const contents = describeSnapshot(store, snapshot, write, key);
  // If a later put may have replaced the value, a correct snapshot lacks it too.
  const sentences = mayBeOverwritten(store, write, key, snapshot.atMs) ? contents.slice(0, 1) : contents;
  for (const sentence of sentences) evidence.push(noteAt(snapshot, sentence));
  return { evidence };
}

/** True if another put of the key may have taken effect between a write and `untilMs`. */
function mayBeOverwritten(store: StoreRun, write: Operation, key: string, untilMs: number): boolean {
  return store.operations.some((other) => {
    const isPut = other.input.op !== 'append' && valueOf(other, key) !== '';
    if (other === write || !isPut) return false;
    return other.called.atMs <= untilMs && !precedes(other, write);
  });
}

/** Describes a snapshot that a server restored, and says whether it contains a write. */
export function describeSnapshot(
  store: StoreRun,
  snapshot: Snapshot,
  write: Operation,
  key: string,
): Sentence[] {
  const { data } = snapshot.seen;
  const restored = describeRestore(store, snapshot);
  // We can't search data that is encoded or was too large to record.
  if (!isNested(data)) return [restored];

  // Every string contains an empty value, so for such a write we look for its exact key.
  const value = valueOf(write, key);
  const text = value === '' ? key : value;
  const lacksKey = value === '' && !hasString(data, key);
  const found = lacksKey ? undefined : findText(data, text);
  const values = { value: quote(text), path: showPath(found?.path ?? []) };
  return [restored, say(found === undefined ? 'lacks the value' : 'has the value', values)];
}
