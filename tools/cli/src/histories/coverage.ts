/* Tells how much of a history could have contradicted the model. */
import { msg, type Text } from '@lockstep/sentences';
import { mutex, type Operation, type SomeModel } from '@lockstep/linearizability';
import { UsageError } from '../terminal/exit.ts';
import type { RecordedHistory } from './read-history.ts';

/** A write fits any state, and so does an operation that never returned. A mutex has no results, but it blocks. */
function canFail(model: SomeModel, { ret, output }: Operation<unknown, unknown>): boolean {
  return ret !== undefined && (output !== undefined || model.name === mutex.name);
}

/** Throws a {@link UsageError} unless at least one operation could contradict the model. */
export function requireEvidence(file: string, { model, history, reader }: RecordedHistory): void {
  if (history.some((operation) => canFail(model, operation))) return;
  if (history.some(({ ret }) => ret !== undefined))
    throw new UsageError(msg`${file} has no read that returned, so there is nothing to check.`);
  if (history.length > 0)
    throw new UsageError(msg`${file} has no operation that returned, so there is nothing to check.`);
  if (reader.failed > 0)
    throw new UsageError(msg`${file} has only failed operations, so there is nothing to check.`);
  throw new UsageError(msg`${file} has no operations, so there is nothing to check.`);
}

/** Names the parts of a history that the verdict "linearizable" says nothing about. */
export function gapsIn({ model, history, reader }: RecordedHistory): Text[] {
  const [keys, readKeys] = [new Set<string>(), new Set<string>()];
  let [returned, lastCall, firstReturn] = [0, -Infinity, Infinity];
  for (const operation of history) {
    const key = String(model.partition?.(operation.input));
    keys.add(key);
    if (canFail(model, operation)) readKeys.add(key);
    if (operation.ret === undefined) continue;
    returned += 1;
    lastCall = Math.max(lastCall, operation.call);
    firstReturn = Math.min(firstReturn, operation.ret);
  }
  const [pending, unread] = [history.length - returned, keys.size - readKeys.size];
  return [
    reader.failed > 0 && msg`Failed operations, which were left out: ${reader.failed}.`,
    pending > 0 &&
      msg`Operations that never returned, and so can't be wrong: ${pending} of ${history.length}.`,
    unread > 0 && msg`Keys that were never read, and so weren't checked: ${unread} of ${keys.size}.`,
    returned > 1 &&
      lastCall <= firstReturn &&
      'All operations overlap in time, so any order was allowed. Is the clock too coarse?',
  ].filter((gap) => gap !== false);
}
