/* Explains a wrong result of a key/value store. */
import type { Sentence } from '@lockstep/sentences';
import type { Finding } from '../../suite/explainer.ts';
import { formatMs } from '../../text/index.ts';
import type { Applied, Received, Replied } from '../../trace/record.ts';
import { factsOf, roleAt } from '../facts.ts';
import { paragraph } from '../paragraph.ts';
import { contains, isNested, quote } from '../values.ts';
import { namedOperations, valueOf, type Anomaly } from './anomaly.ts';
import { findText, hasString, showPath } from './data.ts';
import type { Mismatch } from './replay.ts';
import { describeLookalike, describeOutcomes, describeRetries, describeSession, nameOf } from './requests.ts';
import { describeAnswer, describeRestore, lastApplied, restoresOf, type Snapshot } from './servers.ts';
import { seenIn, type Operation, type StoreRun } from './store-run.ts';
import { say } from './words.ts';

/** Says which result was the first wrong one, who sent it, and what became of the write that it gets wrong. */
export function* explainAnomaly(store: StoreRun, anomaly: Anomaly): Iterable<Finding> {
  const { key, operation, mismatch, repeated, missed } = anomaly;
  const answer = store.answerAt(operation.returned);
  // A judge's violation already says that a result is wrong, but a timeout or an exception doesn't.
  const isHidden = store.run.violation.kind !== 'safety' || factsOf(store.run, 'threw').length > 0;
  const at = answer ?? operation.returned;
  const source = repeated !== undefined && answer !== undefined ? [] : describeSource(store, operation);
  yield* paragraph(
    [...(mismatch === undefined ? [] : [describeMismatch(store, mismatch)]), ...source],
    [answer, operation.returned],
    isHidden && mismatch !== undefined && at !== undefined ? { title: 'wrong result', at } : undefined,
  );
  if (repeated !== undefined) {
    yield* paragraph(
      [...describeRepeated(store, repeated, anomaly), anomaly.isOnce === true && say('only once', {})],
      repeated.copies.slice(0, 2),
    );
    return;
  }
  if (answer === undefined) return;
  const isIgnored =
    mismatch !== undefined &&
    operation.input.op !== 'get' &&
    store.operations.every(({ output }) => !contains(output, valueOf(operation, key)));
  const lookalike = isIgnored ? describeLookalike(store, operation) : [];
  if (lookalike.length > 0) yield* paragraph(lookalike);
  else if (missed !== undefined)
    yield* paragraph(describeMissed(store, missed, key, answer), [missed.returned]);
}

/** Says where the last result that a violation names came from. Use it if there is no {@link Anomaly}. */
export function explainNamed(store: StoreRun): Finding[] {
  const {
    violation: { node = '', phrase },
    endMs,
  } = store.run;
  const answer = store.answerAt({ node, atMs: endMs });
  if (answer !== undefined) return paragraph(describeAnswer(store, answer));
  const own = store.operations.filter(
    ({ returned }) => returned !== undefined && returned.node === phrase?.values['client'],
  );
  const last = [...namedOperations(store), ...own]
    .sort((a, b) => (a.returned?.atMs ?? 0) - (b.returned?.atMs ?? 0))
    .at(-1);
  return last === undefined ? [] : paragraph(describeSource(store, last), [last.returned]);
}

function describeSource(store: StoreRun, operation: Operation): Sentence[] {
  const answer = store.answerAt(operation.returned);
  if (answer !== undefined) return describeAnswer(store, answer);
  const outcomes = describeOutcomes(store.callsOf(operation));
  return outcomes.length === 0 ? [] : [say('no answer', { operation: nameOf(operation), outcomes })];
}

function describeMismatch({ isAlone }: StoreRun, { key, operation, expected }: Mismatch): Sentence {
  const show = (result: Operation['output']): Sentence => {
    if (typeof result === 'number') return say('version', { version: result });
    return typeof result === 'object' && 'value' in result
      ? say('entry', { value: quote(result.value), version: result.version })
      : say('rejection', {});
  };
  const due =
    expected === undefined
      ? say(isAlone ? 'not received' : 'not in the log', {})
      : say(isAlone ? 'by arrival' : 'by the log', { result: show(expected) });
  return say('first wrong', {
    key: quote(key),
    operation: nameOf(operation),
    result: show(operation.output),
    at: formatMs(operation.returned?.atMs ?? 0),
    due,
  });
}

function describeCopies(
  store: StoreRun,
  write: Operation,
  copies: readonly (Applied | Received)[],
): Sentence[] {
  const operation = nameOf(write);
  const places = copies.toSpliced(2, Math.max(0, copies.length - 4)).map((copy) => {
    const { node, atMs } = copy;
    if (copy.kind === 'applied') return say('at an index', { index: copy.index, node, at: formatMs(atMs) });
    const reply = store.replies.find(({ received }) => received === copy);
    return say('at a server', {
      node,
      at: formatMs(atMs),
      outcome: reply === undefined ? say('no reply', {}) : say('reply', { reply: quote(reply.value, 80) }),
    });
  });
  if (copies.length === 0) return [];
  const id = copies[0]?.kind === 'applied' ? 'logged' : 'delivered';
  return [
    say(copies.length === 1 ? `${id} once` : id, {
      operation,
      count: copies.length,
      places: copies.length > 4 ? [places.slice(0, 2), '…', places.slice(2)] : places,
    }),
  ];
}

function describeRepeated(store: StoreRun, write: Operation, { key, operation }: Anomaly): Sentence[] {
  const answer = store.answerAt(operation.returned);
  const all = write.copies.length > 0 ? write.copies : deliveriesOf(store, write);
  const copies = all.filter(({ atMs }) => atMs <= (operation.returned?.atMs ?? 0));
  const [first, last] = [copies[0], copies.at(-1)];
  if (first === undefined || last === undefined || answer === undefined) return [];
  const parts = describeCopies(store, write, copies);
  const restores = restoresOf(store, answer);
  if (first === last) {
    const restored = restores.filter(({ atMs }) => atMs > first.atMs).slice(-1);
    return [
      ...parts,
      ...describeAnswer(store, answer),
      ...restored.flatMap((one) => describeSnapshot(store, one, write, key)),
    ];
  }
  parts.push(...describeRetries(store, write));
  const { returned } = write;
  if (returned !== undefined && returned.atMs < last.atMs)
    parts.push(say('late copy', { at: formatMs(returned.atMs) }));
  if (store.groupOf(first.node) !== store.groupOf(last.node)) return parts;
  const between = restores.find(({ atMs, seen: { index } }) =>
    first.kind === 'applied' && last.kind === 'applied'
      ? first.index <= index && index < last.index
      : first.atMs < atMs && atMs <= last.atMs,
  );
  if (between !== undefined)
    return [...parts, describeRestore(store, between), ...describeSession(store, write, between.seen.data)];
  if (last.kind !== 'applied') return parts;
  const isInFlight = seenIn(store.factsOf(last.node), 'started').some(
    ({ seen, atMs }) =>
      seen.index === last.index && lastApplied(store, { ...last, atMs }) < (first as Applied).index,
  );
  return [
    ...parts,
    ...(isInFlight ? [say('both in flight', { node: last.node })] : []),
    say('answered by', { node: answer.node }),
  ];
}

/** Without a log to read, we list the requests that reached a leader. */
function deliveriesOf(store: StoreRun, write: Operation): Received[] {
  const all = store.callsOf(write).flatMap(({ received }) => received ?? []);
  return all.filter(({ node, atMs }) => roleAt(store.run, node, atMs)?.isLeader !== false);
}

function describeMissed(store: StoreRun, write: Operation, key: string, answer: Replied): Sentence[] {
  const { node } = answer;
  const copies = write.copies.filter(({ atMs }) => atMs <= answer.atMs);
  const acknowledged = store.answerAt(write.returned);
  const parts = describeCopies(store, write, copies);
  if (parts.length === 0 && acknowledged !== undefined)
    parts.push(say('missed', { operation: nameOf(write) }), ...describeAnswer(store, acknowledged));
  const entry = copies.findLast(({ atMs }) => atMs <= (write.returned?.atMs ?? Infinity));
  if (entry !== undefined && store.groupOf(entry.node) !== store.groupOf(node)) return parts;
  const applied = lastApplied(store, answer);
  if (entry?.kind === 'applied' && applied < entry.index) return [...parts, say('behind', { node, applied })];

  const covering = restoresOf(store, answer).filter(({ seen, atMs }) =>
    entry?.kind === 'applied' ? seen.index >= entry.index : atMs > write.called.atMs,
  );
  // Later snapshots may be the server's own, and then they only repeat its mistake.
  const [snapshot] = covering;
  if (snapshot === undefined)
    return entry?.kind === 'applied' ? [...parts, say('was applied', { node })] : parts;
  return [...parts, ...describeSnapshot(store, snapshot, write, key)];
}

/** Describes a snapshot that a server restored, and says whether it contains a write. */
export function describeSnapshot(
  store: StoreRun,
  snapshot: Snapshot,
  write: Operation,
  key: string,
): Sentence[] {
  const [{ data }, value] = [snapshot.seen, valueOf(write, key)];
  const restored = describeRestore(store, snapshot);
  if (!isNested(data)) return [restored];
  const found = value === '' && !hasString(data, key) ? undefined : findText(data, value || key);
  const values = { value: quote(value || key), path: showPath(found?.path ?? []) };
  return [restored, say(found === undefined ? 'lacks the value' : 'has the value', values)];
}
