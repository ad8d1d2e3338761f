/* Follows the write that a wrong result shows too often, or not at all. */
import type { Sentence } from '@lockstep/sentences';
import type { Evidence, Finding } from '../../suite/explainer.ts';
import type { Replied } from '../../trace/record.ts';
import { factsOf } from '../facts.ts';
import { outcomesOf } from '../follow/handover.ts';
import { noteAt } from '../follow/step.ts';
import { isNested, quote } from '../values.ts';
import { namedOperations, valueOf, versionMade, type Anomaly } from './anomaly.ts';
import { findText, hasString, showPath } from './data.ts';
import { describeRetry, describeSession, findLookalike } from './identity.ts';
import { callOf, nameOf } from './requests.ts';
import { describeRestore, explainAnswer, lastApplied, restoresOf, type Snapshot } from './servers.ts';
import type { Operation, StoreRun } from './store-run.ts';
import { say } from './words.ts';

/** Says who sent a wrong result, and what became of the write that it gets wrong. */
export function* explainAnomaly(store: StoreRun, anomaly: Anomaly): Iterable<Finding> {
  const { key, operation, repeated, missed } = anomaly;
  const answer = store.answerAt(operation.returned);
  const source = explainSource(store, operation);
  if (repeated !== undefined)
    return yield* [...explainSuspects(store, anomaly.suspects ?? [repeated], anomaly), source];
  if (missed === undefined || answer === undefined) return yield source;
  const story = [source, explainMissed(store, missed, anomaly, answer)];
  // A write may also vanish when its shard moves.
  const isOneGroup = store.groupOf(answer.node).includes(store.answerAt(missed.returned)?.node ?? '');
  const isOpen = isOneGroup && story.every(({ summary }) => summary === undefined);
  const lookalike = isOpen ? (findLookalike(store, missed) ?? findLookalike(store, operation)) : undefined;
  const values = { operation: nameOf(operation), write: nameOf(missed), key: quote(key) };
  const version = valueOf(operation, key) === '' ? undefined : versionMade(operation, key);
  if (lookalike !== undefined) story.push(lookalike);
  if (version !== undefined && version === versionMade(missed, key))
    story.push({ summary: say('same version', values) });
  if ((missed.returned?.atMs ?? Infinity) <= operation.called.atMs)
    story.push({ summary: say('missing write', values) });
  yield* story;
}

/** Says where the last results that a violation names came from. Use it if there is no {@link Anomaly}. */
export function explainNamed(store: StoreRun): Finding[] {
  const { violation, endMs } = store.run;
  // A clerk's invalid result names no node, but it follows the last reply.
  const isInvalid = violation.kind === 'crash';
  const { node = isInvalid ? factsOf(store.run, 'returned').at(-1)?.node : '' } = violation;
  const answer = store.answerAt({ node: node ?? '', atMs: endMs });
  const answered = isInvalid && answer && store.operationOf(answer.call);
  if (answer !== undefined)
    return [(answered && findLookalike(store, answered)) || {}, explainAnswer(store, answer)];
  const client = violation.phrase?.values['client'];
  const own = store.operations.filter(({ returned }) => client !== undefined && returned?.node === client);
  return [...namedOperations(store), ...own]
    .sort((a, b) => (a.returned?.atMs ?? 0) - (b.returned?.atMs ?? 0))
    .slice(-2)
    .map((last) => explainSource(store, last));
}

function explainSource(store: StoreRun, operation: Operation): Finding {
  const { returned } = operation;
  const answer = store.answerAt(returned);
  if (answer !== undefined) return explainAnswer(store, answer, operation);
  const end = returned && noteAt(returned, say('unanswered', { operation: nameOf(operation) }));
  return { evidence: [...outcomesOf({ ...store.run, endMs: Infinity }, store.callsOf(operation)), end] };
}

/** Lists the first and the last two of a write's log entries or deliveries. */
function describeCopies({ run }: StoreRun, write: Operation, copies: Operation['copies']): Evidence[] {
  return copies.toSpliced(1, Math.max(0, copies.length - 3)).map((copy) => {
    const values = { node: copy.node, write: callOf(write) };
    if (copy.kind === 'applied') return noteAt(copy, say('applied', { ...values, index: copy.index }));
    const reply = factsOf(run, 'replied').find(({ received }) => received === copy);
    const fate = reply === copy.call.returned?.reply ? 'arrived, answered' : 'arrived, reply lost';
    return { at: copy, sentence: say(reply ? fate : 'arrived', { ...values, reply: quote(reply?.value) }) };
  });
}

/** A duplicate in the log is usually harmless, so this picks none of several. */
function explainSuspects(store: StoreRun, suspects: readonly Operation[], anomaly: Anomaly): Finding[] {
  const unlogged = suspects.find(
    ({ output, copies, returned }) => output === false && (copies[0]?.atMs ?? 0) > (returned?.atMs ?? 0),
  );
  if (unlogged !== undefined) {
    const { evidence = [] } = explainSource(store, unlogged);
    const summary = say('rejected, then logged', { write: nameOf(unlogged) });
    return [{ summary, evidence: [...evidence, ...describeCopies(store, unlogged, unlogged.copies)] }];
  }
  const doubt = suspects.length > 1 && say('suspects', { count: suspects.length });
  return [
    { evidence: [doubt] },
    ...suspects.slice(0, 2).map((write) => explainRepeated(store, write, anomaly)),
  ];
}

function explainRepeated(store: StoreRun, write: Operation, { key, operation, isGuess }: Anomaly): Finding {
  const answer = store.answerAt(operation.returned);
  const calls = store.callsOf(write).filter(({ received }) => received !== undefined);
  // Without a log to read, we list the requests that reached a leader.
  const all =
    write.copies.length > 0 ? write.copies : store.toLeaders(calls).flatMap(({ received }) => received ?? []);
  const copies = all.filter(({ atMs }) => atMs <= (operation.returned?.atMs ?? 0));
  const [first, ...later] = copies;
  const last = later.at(-1);
  const snapshot = (answer === undefined ? [] : restoresOf(store, answer)).findLast(({ node, atMs, seen }) =>
    first?.kind === 'applied' && last?.kind === 'applied'
      ? store.groupOf(first.node).includes(node) && first.index <= seen.index && seen.index < last.index
      : (first?.atMs ?? Infinity) < atMs && atMs <= (last?.atMs ?? Infinity),
  );
  const session = snapshot && last ? describeSession(store, write, snapshot.seen.data) : [];
  const restored = snapshot ? describeSnapshot(store, snapshot, write, key).slice(0, last ? 1 : 2) : [];
  const retry = calls.slice(1).at(-1);
  const evidence = [
    ...describeCopies(store, write, copies),
    retry && { at: retry, sentence: describeRetry(store, write) },
    ...[...restored, ...session].map((sentence) => snapshot && noteAt(snapshot, sentence)),
  ];
  const values = { write: nameOf(write), node: snapshot?.node ?? '' };
  if (session[0]?.id === 'store/no session') return { summary: say('twice, forgotten', values), evidence };
  const id = write.output === false ? 'rejected, then applied' : 'twice';
  return { summary: isGuess === true ? undefined : say(id, values), evidence };
}

function explainMissed(
  store: StoreRun,
  write: Operation,
  { key, operation }: Anomaly,
  answer: Replied,
): Finding {
  const { node } = answer;
  const copies = write.copies.filter(({ kind, atMs }) => kind === 'applied' && atMs <= answer.atMs);
  const source = explainSource(store, write);
  if (copies.length === 0 && source.summary !== undefined) return source;
  const evidence = [...describeCopies(store, write, copies), ...(source.evidence ?? [])];
  const entry = copies.findLast(({ atMs }) => atMs <= (write.returned?.atMs ?? Infinity));
  if (entry !== undefined && store.groupOf(entry.node) !== store.groupOf(node)) return { evidence };
  const applied = lastApplied(store, answer);
  const values = { node, operation: nameOf(operation), write: callOf(write), applied };
  const index = entry?.kind === 'applied' ? entry.index : undefined;
  const progress = noteAt(answer, say('applied up to', values));
  if (applied < (index ?? 0))
    return { summary: say('lagging read', values), evidence: [...evidence, progress] };
  // Later snapshots may be the server's own, and then they only repeat its mistake.
  const snapshot = restoresOf(store, answer).find(({ seen, atMs }) =>
    index === undefined ? atMs > write.called.atMs : seen.index >= index,
  );
  if (snapshot === undefined) return { evidence };
  // A later write in that snapshot may have replaced the value.
  const mayReplace = (one: Operation): boolean =>
    one !== write && one.input.op !== 'append' && valueOf(one, key) !== '';
  const isSafe = store.operations
    .filter(mayReplace)
    .every(
      ({ called, returned }) =>
        called.atMs > snapshot.atMs || (returned?.atMs ?? Infinity) <= write.called.atMs,
    );
  const sentences = describeSnapshot(store, snapshot, write, key).slice(0, isSafe ? 2 : 1);
  const rows = sentences.map((sentence) => noteAt(snapshot, sentence));
  return { evidence: [...evidence, ...rows] };
}

/** Describes a snapshot that a server restored, and says whether it contains a write. */
export function describeSnapshot(
  store: StoreRun,
  snapshot: Snapshot,
  write: Operation,
  key: string,
): Sentence[] {
  const { data } = snapshot.seen;
  const value = valueOf(write, key);
  const restored = describeRestore(store, snapshot);
  if (!isNested(data)) return [restored];
  const found = value === '' && !hasString(data, key) ? undefined : findText(data, value || key);
  const values = { value: quote(value || key), path: showPath(found?.path ?? []) };
  return [restored, say(found === undefined ? 'lacks the value' : 'has the value', values)];
}
