/*
 * Goes back from a wrong output through reduce and the intermediate files to map.
 *
 * Suppose the output says "the 41" instead of "the 42". We find the attempt that wrote it, and see that reduce got 41
 * values. Then we look for the missing value: in a line that was never mapped, or at a later stage (stages.ts).
 */
import { observationsOf, quote, type Finding } from '@lockstep/test-harness/explain';
import type { WrongOutput } from '../src/seen.ts';
import { nameOf } from './attempts.ts';
import { damagedFile, describeFile, filesWithKey } from './files.ts';
import type { File, JobRecord } from './job.ts';
import { mappedTwice } from './map-stages.ts';
import type { PairFlow } from './pairs.ts';
import { unmappedLine } from './records.ts';
import { Shuffle } from './shuffle.ts';
import { deliveryRow, reduceRow, writeRow } from './stage-rows.ts';
import { unknownStage, wrongStage } from './stages.ts';
import { say, stage } from './words.ts';

/** A fault usually hits many keys, so a few are enough to find one whose way the record shows. */
const MAX_FOLLOWED_KEYS = 20;

/** Explains the first wrong line of an output. */
export function wrongOutput(job: JobRecord, { path, line, fault }: WrongOutput): Finding | undefined {
  const output = committedFile(job, path);
  // An attempt that was abandoned may commit after a later one has begun, so the file decides.
  const reducer = output?.appends.at(-1)?.attempt;
  // The record of a very long run omits the file calls.
  if (output === undefined || reducer === undefined) return undefined;
  const damage = damagedFile(job, [output]);
  if (damage !== undefined) return damage;

  const [key = ''] = line.split(' ');
  if (fault === 'mixed') {
    const intermediates = filesWithKey(job, key);
    const rewritten = intermediates.find((file) => countAttempts(file) > 1);
    return damagedFile(job, intermediates) ?? { evidence: describeFile(job, rewritten, 6) };
  }
  const shuffle = new Shuffle(job, reducer);
  const cause = wrongPartition(shuffle) ?? wrongOrder(shuffle) ?? wrongValues(shuffle, key);
  if (cause !== undefined) return cause;

  // The calls of reduce were right. That leaves the code that writes the output.
  return {
    summary: say('right arguments', { attempt: nameOf(reducer) }),
    evidence: [stage('reduce'), reduceRow(shuffle, key), ...describeFile(job, output)],
  };
}

/** Returns the temporary file that was renamed to an output. */
function committedFile(job: JobRecord, path: string): File | undefined {
  const commit = observationsOf(job.run, 'file-changed').find(({ seen }) => seen.path === path);
  return job.files.find(({ renamed }) => renamed?.to === path && renamed.use.node === commit?.seen.by);
}

/** Counts the attempts at the task that wrote a file. */
function countAttempts(file: File): number {
  const task = file.appends[0]?.attempt?.task;
  return task?.attempts.length ?? 0;
}

/** Names a key that belongs to another reduce task, and shows how it got here. */
function wrongPartition(shuffle: Shuffle): Finding | undefined {
  const {
    job,
    mappers,
    reducer: { attempt: reducer },
  } = shuffle;
  const emitterOf = (key: string): PairFlow | undefined => mappers.find(({ before }) => before.has(key));
  // A key that map never emitted was damaged on its way, and has no partition.
  const key = reducer.calls
    .map(({ argument }) => argument)
    .find((one) => job.taskOf(one) !== reducer.task && emitterOf(one) !== undefined);
  const mapper = key === undefined ? undefined : emitterOf(key);
  if (key === undefined || mapper === undefined) return undefined;
  return {
    summary: say('foreign key', { attempt: nameOf(reducer), key: quote(key) }),
    evidence: [writeRow(shuffle, mapper, key), deliveryRow(shuffle, mapper, key), reduceRow(shuffle, key)],
    rule: say(job.app.partition ? 'rule/own partition' : 'rule/default partition', {}),
  };
}

/** Finds two calls of reduce in a row whose keys are equal or out of order. */
function wrongOrder(shuffle: Shuffle): Finding | undefined {
  const {
    job,
    reducer: { attempt: reducer },
  } = shuffle;
  const compare = job.app.compare ?? defaultOrder;
  let previous: string | undefined;
  for (const { argument: key, hasReturned } of reducer.calls) {
    if (!hasReturned) continue;
    if (previous !== undefined && compare(previous, key) >= 0) {
      // A merge assumes sorted files, so a damaged file also breaks the order.
      const damage = damagedFile(job, filesWithKey(job, key));
      if (damage !== undefined) return damage;
      const values = { attempt: nameOf(reducer), key: quote(key), first: quote(previous) };
      return {
        summary: say(previous === key ? 'reduced twice' : 'out of order', values),
        evidence: [reduceRow(shuffle, key)],
        rule: job.app.compare && say('rule/own order', {}),
      };
    }
    previous = key;
  }
  return undefined;
}

function defaultOrder(a: string, b: string): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}

/** Follows the values that reduce got back to map. Returns nothing if the record shows no fault in them. */
function wrongValues(shuffle: Shuffle, keyOfWrongLine: string): Finding | undefined {
  const {
    job,
    reducer: { attempt: reducer },
  } = shuffle;
  const toMs = reducer.calls.at(-1)?.atMs ?? job.run.endMs;
  const needed = job.lines.filter(({ keys }) => keys?.some((key) => job.taskOf(key) === reducer.task));
  // The report quotes the wrong line, so that line's key makes the best example.
  const ofWrongLine = needed.filter(({ keys }) => keys?.includes(keyOfWrongLine));
  const unmapped = unmappedLine(job, [...ofWrongLine, ...needed], toMs, reducer);
  if (unmapped !== undefined) return unmapped;

  const keys = shuffle.wrongKeys.toSorted(
    (a, b) => Number(b === keyOfWrongLine) - Number(a === keyOfWrongLine),
  );
  const [example] = keys;
  const damage = damagedFile(job, filesWithKey(job, example ?? keyOfWrongLine));
  if (damage !== undefined) return damage;
  // Without a full set of map attempts, we don't know what reduce should have got.
  if (!shuffle.coversInput) return {};
  const repetition = mappedTwice(shuffle);
  if (repetition !== undefined || example === undefined) return repetition;

  for (const key of keys.slice(0, MAX_FOLLOWED_KEYS)) {
    const finding = wrongStage(shuffle, key);
    if (finding !== undefined) return finding;
  }
  return unknownStage(shuffle, example);
}
