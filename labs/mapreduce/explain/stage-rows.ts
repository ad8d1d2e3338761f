/* Describes each step on a key's way in one row, with the student's line that took it. */
import {
  quote,
  stepOf,
  type Evidence,
  type ObservationFact,
  type Stamp,
} from '@lockstep/test-harness/explain';
import type { Sentence } from '@lockstep/test-harness/suite';
import { nameOf } from './attempts.ts';
import { excerptAt } from './contents.ts';
import type { Call, Combination } from './job.ts';
import type { PairFlow } from './pairs.ts';
import type { Shuffle } from './shuffle.ts';
import { outputOf, writtenBy } from './transfers.ts';
import { say } from './words.ts';

/** A list shows at most this many values, and this many characters of each. */
const SHOWN = { values: 4, characters: 24 };

/** A row, and the line that it's about. */
type Row = Evidence & { readonly source: Evidence['line'] };

/** Quotes values. A long list is cut, and ends with its length. */
export function listOf(values: readonly string[]): string | Sentence {
  const shown = values.slice(0, SHOWN.values).map(shortened);
  if (values.length <= SHOWN.values) return `[${shown.join(',')}]`;
  return say('many values', { count: values.length, start: shown.join(',') });
}

function shortened(text: string): string {
  return text.length > SHOWN.characters ? `${text.slice(0, SHOWN.characters)}…` : text;
}

/** Makes the report quote a row's line. */
export function quoted(row: Row | undefined): Evidence | undefined {
  return row && { ...row, line: row.source };
}

/** The row names the attempt, so it leaves out the message behind the step. */
function rowOf(
  { job }: Shuffle,
  step: Stamp & Pick<ObservationFact<unknown>, 'lines'>,
  clause: Sentence,
): Row {
  const { node, atMs, event, lines } = step;
  const fact = { kind: 'seen', node, atMs, event, lines };
  return { ...stepOf(job.run, fact, clause), source: lines?.[0] };
}

/** Shows a call of map. */
export function mapRow(shuffle: Shuffle, call: Call): Row {
  const attempt = shuffle.job.attempts.find(({ calls }) => calls.includes(call));
  return rowOf(
    shuffle,
    call,
    say('called map', { node: call.node, attempt: nameOf(attempt), line: quote(call.argument) }),
  );
}

/** Shows what a map attempt emitted for a key, at the last call that did so. */
export function emitRow(shuffle: Shuffle, { attempt, before }: PairFlow, key: string): Row | undefined {
  const call = attempt.calls.findLast(({ hasReturned, line }) => hasReturned && line?.keys?.includes(key));
  const values = { attempt: nameOf(attempt), key: quote(key), values: listOf(before.get(key) ?? []) };
  return call && rowOf(shuffle, call, say('emitted', { ...values, node: call.node }));
}

/** Shows what a call of combine got and returned. */
export function combineRow(shuffle: Shuffle, call: Combination): Row {
  const { node, seen } = call;
  const values = listOf(shuffle.job.valuesIn(call));
  return rowOf(
    shuffle,
    call,
    say('called combine', { node, key: quote(seen.key), values, result: shortened(seen.result) }),
  );
}

/** Shows how a map attempt wrote a key. If we can't find the key, the row shows the attempt's last write. */
export function writeRow(shuffle: Shuffle, { attempt }: PairFlow, key?: string): Row | undefined {
  const { node } = attempt;
  const files = outputOf(shuffle.job, attempt);
  for (const file of files) {
    const text = key === undefined ? undefined : excerptAt(writtenBy(attempt, file), key);
    const append = file.appends.findLast((one) => one.attempt === attempt);
    if (text === undefined || append === undefined) continue;
    return rowOf(shuffle, append, say('wrote key', { node, name: quote(file.path), text }));
  }
  const appends = files.flatMap((file) => file.appends).filter((one) => one.attempt === attempt);
  const last = appends.toSorted((a, b) => a.atMs - b.atMs).at(-1);
  return last && rowOf(shuffle, last, say('last write', { node, attempt: nameOf(attempt) }));
}

/** Shows how much of a map attempt's file reached the reduce attempt. */
export function deliveryRow(
  shuffle: Shuffle,
  { attempt }: PairFlow,
  key: string,
): Row | Sentence | undefined {
  const { node } = shuffle.reducer.attempt;
  const deliveries = shuffle.deliveriesFrom(attempt);
  const withKey = deliveries.findLast(
    ({ file }) => file && excerptAt(writtenBy(attempt, file), key) !== undefined,
  );
  const { call, file } = withKey ?? deliveries.at(-1) ?? {};
  if (call === undefined || file === undefined) {
    return shuffle.isUnfetched(attempt) ? say('got no file', { node, source: nameOf(attempt) }) : undefined;
  }
  const blocks = deliveries.filter((delivery) => delivery.file === file);
  const count = blocks.reduce((sum, { bytes }) => sum + bytes.length, 0);
  return rowOf(
    shuffle,
    call,
    say('got bytes', { node, count, name: quote(file.path), size: file.bytes.length }),
  );
}

/** Shows what reduce got for a key. */
export function reduceRow(shuffle: Shuffle, key: string): Row | undefined {
  const call = shuffle.reducer.attempt.reductions.findLast(({ seen }) => seen.key === key);
  if (call === undefined) return undefined;
  const values = listOf(shuffle.job.valuesIn(call));
  return rowOf(shuffle, call, say('called reduce', { node: call.node, key: quote(key), values }));
}
