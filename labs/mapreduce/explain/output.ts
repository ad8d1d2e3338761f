/*
 * Goes back from a wrong output through reduce and the intermediate files to map.
 *
 * Suppose the output says "the 41" instead of "the 42". We find the attempt that wrote it, and see that reduce got 41
 * values. Then we look for the missing value: in a line that was never mapped, or in a file that was never read.
 */
import { groupBy, observationsOf, quote, type Finding } from '@lockstep/test-harness/explain';
import type { WrongOutput } from '../src/seen.ts';
import { assignmentOf, describeAttempt, nameOf, startOf } from './attempts.ts';
import { damagedFile, describeFile, filesWithKey, hasUnreadKey } from './files.ts';
import type { Attempt, File, JobRecord, Line } from './job.ts';
import { unmappedLine } from './records.ts';
import { say } from './words.ts';

/** Reduce got `count` values for a key, but map emits `expected`. */
interface Miscount {
  readonly key: string;
  readonly count: number;
  readonly expected: number;
}

/** Explains the first wrong line of an output. */
export function wrongOutput(job: JobRecord, { path, line, fault }: WrongOutput): Finding | undefined {
  const output = committedFile(job, path);
  // An attempt that was abandoned may commit after a later one has begun, so the file decides.
  const reducer = output?.appends.at(-1)?.attempt;
  // The record of a very long run omits the file calls.
  if (output === undefined || reducer === undefined) return undefined;
  const damage = damagedFile(job, [output]);
  if (damage !== undefined) return damage;
  if (fault === 'misplaced') return wrongPartition(job, reducer);

  const [key = ''] = line.split(' ');
  const intermediates = filesWithKey(job, key);
  if (fault === 'mixed') {
    const rewritten = intermediates.find((file) => countAttempts(file) > 1);
    return damagedFile(job, intermediates) ?? { evidence: describeFile(job, rewritten, 6) };
  }
  const cause =
    wrongOrder(job, reducer) ??
    wrongType(job, reducer) ??
    wrongValues(job, reducer, key) ??
    damagedFile(job, intermediates);
  if (cause !== undefined) return cause;

  // The calls of reduce look right. That leaves the combiner, or the code that writes the output.
  const values = { attempt: nameOf(reducer) };
  if (job.app.combine) {
    return { summary: say('wrong combination', values), evidence: describeFile(job, intermediates[0]) };
  }
  return { summary: say('right values', values), evidence: describeFile(job, output) };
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

/** Names a key that belongs to another reduce task. */
function wrongPartition(job: JobRecord, reducer: Attempt): Finding {
  const call = reducer.calls.find(({ argument }) => job.taskOf(argument) !== reducer.task);
  if (call === undefined) return {};
  return {
    summary: say('foreign key', { attempt: nameOf(reducer), key: quote(call.argument) }),
    rule: say(job.app.partition ? 'rule/own partition' : 'rule/default partition', {}),
  };
}

/** Finds two calls of reduce in a row whose keys are equal or out of order. */
function wrongOrder(job: JobRecord, reducer: Attempt): Finding | undefined {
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

/** Finds a value that changed its type between map and reduce, such as a number that was read back as a string. */
function wrongType({ run, app, types }: JobRecord, reducer: Attempt): Finding | undefined {
  // A combiner may change the type on purpose.
  if (app.combine) return undefined;
  const isReducersCall = (event: number): boolean => reducer.calls.some((call) => call.event === event);
  const input = observationsOf(run, 'reduce-input').find(
    ({ event, seen }) => !types.has(seen.type ?? '') && isReducersCall(event),
  );
  if (input?.seen.type === undefined) return undefined;
  const { key, type } = input.seen;
  const values = { attempt: nameOf(reducer), key: quote(key), type, types: [...types] };
  return { summary: say('wrong type', values) };
}

/** Finds a key for which reduce got too few or too many values, and follows those values from map. */
function wrongValues(job: JobRecord, reducer: Attempt, keyOfWrongLine: string): Finding | undefined {
  const toMs = reducer.calls.at(-1)?.atMs ?? job.run.endMs;
  const miscounts = miscountsOf(job, reducer, toMs);
  // The report quotes the wrong line, so that line's key makes the best example.
  const miscount = miscounts.find(({ key }) => key === keyOfWrongLine) ?? miscounts[0];
  const key = miscount?.key ?? keyOfWrongLine;
  const sources = job.lines.filter(({ keys }) => keys?.includes(key));

  const unmapped = unmappedLine(job, sources, toMs, reducer);
  if (unmapped !== undefined) return unmapped;
  if (miscount === undefined) return undefined;
  return explainMiscount(job, reducer, miscount, sources, toMs);
}

/** Compares the values that a reduce attempt got by `toMs` with those that map emits for its task. */
function miscountsOf(job: JobRecord, reducer: Attempt, toMs: number): Miscount[] {
  const { node, request, task } = reducer;
  const counts = new Map<string, number>();
  for (const input of observationsOf(job.run, 'reduce-input')) {
    const isDuringAttempt = input.atMs >= request.atMs && input.atMs <= toMs;
    if (input.node === node && isDuringAttempt) counts.set(input.seen.key, input.seen.count);
  }
  const calls = task?.attempts.flatMap((attempt) => attempt.calls) ?? [];
  const badKeys = new Set(calls.filter((call) => !call.hasReturned).map((call) => call.argument));
  const emitted = job.lines.flatMap(({ keys }) => keys ?? []).filter((key) => job.taskOf(key) === task);

  const miscounts: Miscount[] = [];
  for (const copies of groupBy(emitted, (key) => key)) {
    const [key] = copies;
    const count = counts.get(key) ?? 0;
    if (count === copies.length) continue;
    // A key on which reduce threw is rightly left out (§4.6).
    if (count === 0 && badKeys.has(key)) continue;
    // A combiner changes the number of values (§4.3).
    if (count > 0 && job.app.combine) continue;
    miscounts.push({ key, count, expected: copies.length });
  }
  return miscounts;
}

/** Every line in `sources` was mapped, so the values were lost or duplicated in the intermediate files. */
function explainMiscount(
  job: JobRecord,
  reducer: Attempt,
  { key, count, expected }: Miscount,
  sources: readonly Line[],
  toMs: number,
): Finding {
  const intermediates = filesWithKey(job, key);
  const damage = damagedFile(job, intermediates);
  if (damage !== undefined) return damage;

  // If a task ran twice, the output of one attempt rightly stays unread.
  const isWronglyUnread = (file: File): boolean => countAttempts(file) === 1 && hasUnreadKey(file, key);
  const unread = count < expected ? intermediates.find(isWronglyUnread) : undefined;
  const values = { attempt: nameOf(reducer), key: quote(key), count, expected, name: quote(unread?.path) };
  if (unread !== undefined) {
    const evidence = [...describeFile(job, unread), startOf(reducer)];
    const beganTooEarly = unread.appends.some(({ atMs }) => atMs >= reducer.request.atMs);
    if (!beganTooEarly) return { summary: say('never read', values), evidence };
    return { summary: say('began too early', values), decision: assignmentOf(reducer), evidence };
  }

  const rerunTask = sources.find(({ task }) => task.attempts.length > 1)?.task;
  const lastAttempts = rerunTask?.attempts.slice(-2) ?? [];
  return {
    summary: say(count > 0 ? 'wrong values' : 'never reduced', values),
    evidence: [
      ...lastAttempts.flatMap((attempt) => describeAttempt(job, attempt, toMs)),
      ...describeFile(job, intermediates[0]),
      startOf(reducer),
    ],
  };
}
