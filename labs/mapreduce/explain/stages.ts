/*
 * Finds the stage at which a key's values first went wrong: input, map, combine, fetch or reduce.
 *
 * Suppose map emitted "the" 42 times, and reduce got 41 values. If the map tasks' files hold 41, the stage is map. If
 * they hold 42 and 41 reached the reduce attempt, it's fetch. If all 42 reached it, it's reduce.
 */
import { quote, type Finding } from '@lockstep/test-harness/explain';
import { nameOf } from './attempts.ts';
import type { Shuffle } from './shuffle.ts';
import { deliveryRow, emitRow, listOf, reduceRow, writeRow } from './stage-rows.ts';
import { say } from './words.ts';
import { invalidCombineInput, emittedAfterLastWrite, leftOutOfCombine, wrongFile } from './map-stages.ts';
import { wrongDelivery, neverFetched, fetchedTwice, wrongGrouping } from './reduce-stages.ts';

/** Tries each stage in order. Returns nothing if the record proves none of them. */
export function wrongStage(shuffle: Shuffle, key: string): Finding | undefined {
  return (
    invalidCombineInput(shuffle, key) ??
    emittedAfterLastWrite(shuffle, key) ??
    leftOutOfCombine(shuffle, key) ??
    wrongFile(shuffle, key) ??
    wrongDelivery(shuffle, key) ??
    neverFetched(shuffle, key) ??
    fetchedTwice(shuffle, key) ??
    wrongGrouping(shuffle, key)
  );
}

/** Shows what is known about a key's way, if no single stage can be named. */
export function unknownStage(shuffle: Shuffle, key: string): Finding {
  const { reader, written } = shuffle;
  const [mapper] = shuffle.emittersOf(key);
  const isWritten = written !== undefined && reader.compare(written, key) === 'due';
  return {
    summary: symptomOf(shuffle, key),
    evidence: [
      say(isWritten ? 'stage/after map' : 'stage/after input', {}),
      mapper && emitRow(shuffle, mapper, key),
      mapper && writeRow(shuffle, mapper, key),
      mapper && deliveryRow(shuffle, mapper, key),
      reduceRow(shuffle, key),
    ],
  };
}

function symptomOf({ reducer, got }: Shuffle, key: string): Finding['summary'] {
  const values = { attempt: nameOf(reducer.attempt), key: quote(key) };
  const [given = [], due = []] = [got.get(key), reducer.after.get(key)];
  if (given.length === 0) return say('never reduced', values);
  if (due.length === 0) return say('never emitted', values);
  return say('other values', { ...values, given: listOf(given), due: listOf(due) });
}
