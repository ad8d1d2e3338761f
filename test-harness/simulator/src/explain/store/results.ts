/* Explains a wrong result of a key/value store. */
import type { Sentence } from '@lockstep/sentences';
import type { Evidence, Finding } from '../../suite/explainer.ts';
import type { Applied, Received, Replied } from '../../trace/record.ts';
import { fateOf, MAX_QUOTED } from '../calls.ts';
import { differenceOf } from '../difference.ts';
import { factsOf, roleAt } from '../facts.ts';
import { outcomesOf } from '../follow/handover.ts';
import { noteAt } from '../follow/step.ts';
import { contains, isNested, quote } from '../values.ts';
import { namedOperations, valueOf, type Anomaly } from './anomaly.ts';
import { findText, hasString, leavesOf, partAt, showPath } from './data.ts';
import { describeSession, findLookalike } from './identity.ts';
import type { Mismatch } from './replay.ts';
import { callOf, nameOf } from './requests.ts';
import { describeRestore, explainAnswer, lastApplied, restoresOf, type Snapshot } from './servers.ts';
import type { Operation, StoreRun } from './store-run.ts';
import { say } from './words.ts';

/** Says which result was the first wrong one, who sent it, and what became of the write that it gets wrong. */
export function* explainAnomaly(store: StoreRun, anomaly: Anomaly): Iterable<Finding> {
  const { key, operation, mismatch, repeated, missed } = anomaly;
  const answer = store.answerAt(operation.returned);
  const source = explainSource(store, operation);
  const isIgnored =
    typeof mismatch?.expected === 'number' &&
    Number(operation.output) < mismatch.expected &&
    repeated === undefined &&
    store.operations.every(({ output }) => !contains(output, valueOf(operation, key)));
  const ignored = isIgnored ? operation : missed;
  const lookalike = ignored && source.summary === undefined ? findLookalike(store, ignored) : undefined;
  const write: Finding =
    repeated !== undefined
      ? explainRepeated(store, repeated, anomaly)
      : missed !== undefined && answer !== undefined && !(isIgnored && lookalike)
        ? explainMissed(store, missed, anomaly, answer)
        : { evidence: describeEntries(store, operation, operation.copies) };
  const cause = (repeated === undefined ? source.summary : undefined) ?? write.summary;
  const symptom =
    missed && operation.input.op === 'get'
      ? say('missing write', { operation: nameOf(operation), write: nameOf(missed) })
      : mismatch && describeMismatch(store, mismatch);
  // A judge's violation already says that a result is wrong, but a timeout or an exception doesn't.
  const isHidden = store.run.violation.kind !== 'safety' || factsOf(store.run, 'threw').length > 0;
  const at = answer ?? operation.returned;
  yield {
    summary: cause ?? lookalike?.summary ?? symptom,
    wrong: isHidden && mismatch !== undefined && at !== undefined ? { title: 'wrong result', at } : undefined,
    evidence: [cause === undefined ? lookalike : undefined, write, source].flatMap(
      (one) => one?.evidence ?? [],
    ),
  };
}

/** Says where the last result that a violation names came from. Use it if there is no {@link Anomaly}. */
export function explainNamed(store: StoreRun): Finding[] {
  const { violation, endMs } = store.run;
  // A clerk's invalid result names no node, but it follows the last reply.
  const { node = violation.kind === 'crash' ? factsOf(store.run, 'returned').at(-1)?.node : '' } = violation;
  const answer = store.answerAt({ node: node ?? '', atMs: endMs });
  if (answer !== undefined) {
    const operation = store.operationOf(answer.call);
    const isInvalid = violation.kind === 'crash' && operation !== undefined && 'value' in operation.input;
    return [(isInvalid && findLookalike(store, operation)) || {}, explainAnswer(store, answer, operation)];
  }
  const own = store.operations.filter(
    ({ returned }) => returned !== undefined && returned.node === violation.phrase?.values['client'],
  );
  const last = [...namedOperations(store), ...own]
    .sort((a, b) => (a.returned?.atMs ?? 0) - (b.returned?.atMs ?? 0))
    .at(-1);
  return last === undefined ? [] : [explainSource(store, last)];
}

function explainSource(store: StoreRun, operation: Operation): Finding {
  const { returned } = operation;
  const answer = store.answerAt(returned);
  if (answer !== undefined) return explainAnswer(store, answer, operation);
  const end = returned && noteAt(returned, say('unanswered', { operation: nameOf(operation) }));
  return { evidence: [...outcomesOf({ ...store.run, endMs: Infinity }, store.callsOf(operation)), end] };
}

function describeMismatch({ isAlone }: StoreRun, { operation, expected }: Mismatch): Sentence {
  const { output } = operation;
  const show = (result: Operation['output']): Sentence => {
    const version = typeof result === 'object' && 'version' in result ? result.version : result;
    return typeof version === 'number' ? say('version', { version }) : say('rejection', {});
  };
  const values = { operation: nameOf(operation), result: show(output) };
  if (expected === undefined) return say(isAlone ? 'never received' : 'never applied', values);
  if (
    typeof output === 'object' &&
    typeof expected === 'object' &&
    'value' in output &&
    output.value !== expected.value
  )
    return say('wrong value', { ...values, difference: differenceOf(output.value, expected.value) });
  return say('wrong outcome', { ...values, expected: show(expected) });
}

/** Lists the first and the last two of a write's log entries or deliveries. */
function describeCopies(
  store: StoreRun,
  write: Operation,
  copies: readonly (Applied | Received)[],
): Evidence[] {
  return copies.toSpliced(1, Math.max(0, copies.length - 3)).map((copy) => {
    const values = { node: copy.node, write: callOf(write) };
    if (copy.kind === 'applied') return noteAt(copy, say('applied', { ...values, index: copy.index }));
    const reply = store.replies.find(({ received }) => received === copy);
    const id = reply === undefined ? 'silent' : fateOf(copy.call) === 'answered' ? 'replied' : 'lost';
    const outcome = say(`arrived/${id}`, { reply: quote(reply?.value, MAX_QUOTED) });
    return { at: copy, sentence: say('arrived', { ...values, outcome }) };
  });
}

/** A single delivery adds nothing to the row of its answer. */
function describeEntries(store: StoreRun, write: Operation, copies: Operation['copies']): Evidence[] {
  return store.isAlone && copies.length === 1 ? [] : describeCopies(store, write, copies);
}

function explainRepeated(
  store: StoreRun,
  write: Operation,
  { key, operation, isOnce, isGuess }: Anomaly,
): Finding {
  const answer = store.answerAt(operation.returned);
  const all = write.copies.length > 0 ? write.copies : deliveriesOf(store, write);
  const copies = all.filter(({ atMs }) => atMs <= (operation.returned?.atMs ?? 0));
  const [first] = copies;
  const last = copies.at(-1);
  const evidence: (Evidence | Sentence | false)[] = describeCopies(store, write, copies);
  const isTwice = isOnce !== true && isGuess !== true;
  const name = nameOf(write);
  const twice = isTwice
    ? say(write.output === false ? 'rejected, then applied' : 'twice', { write: name })
    : undefined;
  if (first === undefined || last === undefined || answer === undefined) return { summary: twice, evidence };
  const restores = restoresOf(store, answer);
  if (first === last) {
    const restored = restores.findLast(({ atMs }) => atMs > first.atMs);
    return {
      summary: twice,
      evidence: [...evidence, ...(restored ? snapshotRows(store, restored, write, key) : [])],
    };
  }
  const { fields, row } = compareRetries(store, write);
  evidence.push(row, isOnce === true && say('only once', {}));
  const isOneGroup = store.groupOf(first.node) === store.groupOf(last.node);
  const between = restores.find(({ atMs, seen: { index } }) =>
    first.kind === 'applied' && last.kind === 'applied'
      ? isOneGroup && first.index <= index && index < last.index
      : first.atMs < atMs && atMs <= last.atMs,
  );
  if (between !== undefined) {
    const session = describeSession(store, write, between.seen.data);
    evidence.push(...[describeRestore(store, between), ...session].map((one) => noteAt(between, one)));
    if (session[0]?.id === 'store/no session' && isOnce !== true)
      return { summary: say('twice, forgotten', { write: name, node: between.node }), evidence };
  } else if (isOneGroup && fields.length === 0 && first.kind === 'applied' && last.kind === 'applied') {
    const start = store.proposalOf(last);
    if (start !== undefined && lastApplied(store, start) < first.index)
      evidence.push(noteAt(start, say('start before apply', { node: start.node })));
  }
  return {
    summary: isTwice && fields.length > 0 ? say('twice, changed', { write: name, fields }) : twice,
    evidence,
  };
}

/** Compares a write's first request with its last. */
function compareRetries(
  store: StoreRun,
  write: Operation,
): { fields: string[]; row: Evidence | Sentence | false } {
  const [first, ...retries] = store.callsOf(write).filter(({ received }) => received !== undefined);
  const last = retries.at(-1);
  if (first === undefined || last === undefined)
    return { fields: [], row: first !== undefined && say('not resent by its clerk', {}) };
  const changed = leavesOf(last.value).flatMap(({ path, value }) => {
    const before = partAt(first.value, path);
    return before === value ? [] : { field: showPath(path), before: quote(before), after: quote(value) };
  });
  const changes = changed.map((change) => say('change', change));
  const sentence = say(changes.length === 0 ? 'resent' : 'resent changed', { node: last.node, changes });
  return { fields: changed.slice(0, 3).map(({ field }) => field), row: { at: last, sentence } };
}

/** Without a log to read, we list the requests that reached a leader. */
function deliveriesOf(store: StoreRun, write: Operation): Received[] {
  const all = store.callsOf(write).flatMap(({ received }) => received ?? []);
  return all.filter(({ node, atMs }) => roleAt(store.run, node, atMs)?.isLeader !== false);
}

function explainMissed(
  store: StoreRun,
  write: Operation,
  { key, operation }: Anomaly,
  answer: Replied,
): Finding {
  const { node } = answer;
  const copies = write.copies.filter(({ atMs }) => atMs <= answer.atMs);
  const source = explainSource(store, write);
  const evidence = [...describeEntries(store, write, copies), ...(source.evidence ?? [])];
  if (copies.length === 0 && source.summary !== undefined) return source;
  const entry = copies.findLast(({ atMs }) => atMs <= (write.returned?.atMs ?? Infinity));
  if (entry !== undefined && store.groupOf(entry.node) !== store.groupOf(node)) return { evidence };
  const values = {
    node,
    operation: nameOf(operation),
    write: callOf(write),
    applied: lastApplied(store, answer),
  };
  if (entry?.kind === 'applied' && values.applied < entry.index) {
    const row = noteAt(answer, say('applied up to', values));
    return { summary: say('lagging read', values), evidence: [...evidence, row] };
  }
  // Later snapshots may be the server's own, and then they only repeat its mistake.
  const snapshot = restoresOf(store, answer).find(({ seen, atMs }) =>
    entry?.kind === 'applied' ? seen.index >= entry.index : atMs > write.called.atMs,
  );
  if (snapshot === undefined)
    return {
      evidence: [
        ...evidence,
        entry?.kind === 'applied' && entry.node !== node && say('also applied', { node }),
      ],
    };
  const rows = snapshotRows(store, snapshot, write, key);
  // If no read has ever shown the value, the snapshot may only record that the write had no effect.
  const wasRead = store.operations.some(({ output }) => contains(output, valueOf(write, key)));
  const isLost = wasRead && rows[1]?.sentence.id === 'store/lacks the value';
  return {
    summary: isLost ? say('lost in a snapshot', values) : undefined,
    evidence: [...evidence, ...rows],
  };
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

function snapshotRows(store: StoreRun, snapshot: Snapshot, write: Operation, key: string): Evidence[] {
  return describeSnapshot(store, snapshot, write, key).map((sentence) => noteAt(snapshot, sentence));
}
