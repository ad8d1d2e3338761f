/* Explains a single server's first bugs, which would otherwise look like lost or concurrent writes. */
import type { KvEntry } from '@lockstep/api';
import { differenceOf, fingerprint, keysOf, nameOf, noteAt, quote } from '@lockstep/test-harness/explain';
import type { Anomaly, Evidence, Finding, Operation, StoreRun } from '@lockstep/test-harness/explain';
import { say } from './words.ts';

/** Names the first wrong result, if one clerk ran one operation at a time, without any faults. */
export function explainInOrder(store: StoreRun): Finding[] {
  const { operations } = store;
  // Only then does each operation have a single correct result, which a plain map can compute.
  if (!areSequential(operations) || !isFaultless(store)) return [];
  const model = new Map<string, KvEntry>();
  for (const [i, operation] of operations.entries()) {
    const { output, returned } = operation;
    // After an operation with an unknown outcome, we no longer know the correct state.
    if (output === undefined || returned === undefined) break;
    const expected = applyTo(model, operation);
    if (fingerprint(expected) === fingerprint(output)) continue;

    const values = { operation: nameOf(operation), actual: show(output), expected: show(expected) };
    const evidence = describeLastWrites(operations.slice(0, i), keysOf(operation.input)[0]);
    const summary = isShortened(output, expected)
      ? say('wrong long result', { operation: values.operation, difference: differenceOf(output, expected) })
      : say('wrong result', values);
    return [{ summary, evidence }];
  }
  return [];
}

/** True if quoting two values leaves out a part, which may be the one where they differ. */
function isShortened(...values: readonly unknown[]): boolean {
  return values.some((value) => quote(value).includes('…'));
}

/** True if one clerk called all operations, each after the previous one had returned. */
function areSequential(operations: readonly Operation[]): boolean {
  return operations.every(({ clerk, called }, i) => {
    const previous = operations[i - 1];
    if (previous === undefined) return true;
    const returnedMs = previous.returned?.atMs ?? Infinity;
    return clerk === previous.clerk && returnedMs <= called.atMs;
  });
}

/** True if each request got one reply in time, and no node crashed. */
function isFaultless({ calls, replies, run }: StoreRun): boolean {
  if (calls.length !== replies.length) return false;
  const areInTime = calls.every(({ returned }) => returned?.isInTime === true);
  return areInTime && run.facts.every(({ kind }) => kind !== 'crash');
}

/** Applies an operation to a correct store, and returns its result. */
function applyTo(model: Map<string, KvEntry>, { input }: Operation): Operation['output'] {
  if (input.op === 'transact') return undefined;
  const old = model.get(input.key) ?? { value: '', version: 0 };
  if (input.op === 'get') return old;
  if (input.op === 'put-if' && input.version !== old.version) return false;
  const value = input.op === 'append' ? old.value + input.value : input.value;
  const version = old.version + 1;
  model.set(input.key, { value, version });
  return version;
}

/** Lists the last two successful writes of a key. */
function describeLastWrites(
  operations: readonly Operation[],
  key: string | undefined,
): (Evidence | undefined)[] {
  const writes = operations.filter(
    ({ input, output }) => typeof output === 'number' && keysOf(input)[0] === key,
  );
  return writes.slice(-2).map((write) => {
    const made = say('made', { operation: nameOf(write), version: Number(write.output) });
    return write.returned && noteAt(write.returned, made);
  });
}

/** The history records a rejection as `false`, but the clerk returns `undefined`. */
function show(output: Operation['output']): string {
  return output === false ? 'undefined' : quote(output);
}

/** If two writes returned the same version, finds the one whose retry didn't get the original reply. */
export function explainChangedReply(store: StoreRun, { operation, missed }: Anomaly): Finding[] {
  if (missed === undefined || missed.output !== operation.output) return [];
  const findings: Finding[] = [];
  for (const write of [operation, missed]) {
    const first = store.replies.find(({ received }) => received === write.copies[0]);
    const last = store.answerAt(write.returned);
    if (first === undefined || last === undefined) continue;
    // A retry may be in another batch, and then its reply has to differ.
    const isSameRequest = fingerprint(first.call.value) === fingerprint(last.call.value);
    const isSameReply = fingerprint(first.value) === fingerprint(last.value);
    if (!isSameRequest || isSameReply) continue;
    const values = { operation: nameOf(write), first: quote(first.value), last: quote(last.value) };
    const summary = isShortened(first.value, last.value)
      ? say('changed long reply', {
          operation: values.operation,
          difference: differenceOf(last.value, first.value),
        })
      : say('changed reply', values);
    findings.push({ summary });
  }
  return findings;
}

/** Recognizes a clerk that sends concurrent operations one after another. */
export function explainQueue({ calls, operations }: StoreRun): Finding[] {
  // With fewer calls than operations, the clerk sends batches, and one batch at a time is fine.
  if (calls.length < operations.length) return [];
  const isQueued = calls.every(({ atMs }, i) => {
    const previous = calls[i - 1];
    if (previous === undefined) return true;
    return previous.returned !== undefined && previous.returned.atMs <= atMs;
  });
  return isQueued ? [{ summary: say('queued', {}) }] : [];
}
