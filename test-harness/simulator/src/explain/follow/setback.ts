/*
 * A change may be wrong only because it happens again. If a server applies index 1 twice, `applied 0 → 1` is correct
 * code. The mistake is the write before it, `applied 3 → 0`.
 */
import type { CodeNote } from '../../trace/change-log.ts';
import { restartOf, type Facts } from '../facts.ts';

/** Returns the write before a change of a field, if it lowered a number or brought back an earlier value. */
export function setbackBefore(
  run: Facts,
  notes: readonly CodeNote[],
  change: CodeNote,
): CodeNote | undefined {
  const writes = earlierWrites(run, notes, change);
  const previous = writes.pop();
  // If the values don't connect, the name now stands for another object's field.
  if (previous === undefined || previous.after !== change.before) return undefined;
  // A write without an old value creates the field.
  if (previous.before === undefined) return undefined;
  const isLower = Number(previous.after) < Number(previous.before);
  const isEarlierValue = writes.some(({ before }) => before === previous.after);
  return isLower || isEarlierValue ? previous : undefined;
}

/** Returns the writes of the same field before a change, since its node last booted. */
function earlierWrites(run: Facts, notes: readonly CodeNote[], change: CodeNote): CodeNote[] {
  const position = notes.indexOf(change);
  // A save isn't among the notes.
  if (position < 0 || change.kind !== 'changed') return [];
  const bootMs = restartOf(run, change.node, 0, change.atMs)?.atMs ?? 0;
  return notes
    .slice(0, position)
    .filter(({ node, name, atMs }) => node === change.node && name === change.name && atMs >= bootMs);
}
