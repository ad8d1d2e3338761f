/* Goes back from a key to the files that held it, and to the attempts that wrote and read them. */
import {
  describeCall,
  factsOf,
  fieldsOf,
  historyOf,
  noteAt,
  observationsOf,
} from '@lockstep/test-harness/explain';
import { quote, requestBehind, type Finding, type Sent, type Used } from '@lockstep/test-harness/explain';
import type { Sentence } from '@lockstep/test-harness/suite';
import { nameOf, startOf, type Rows } from './attempts.ts';
import type { Attempt, File, JobRecord, Task } from './job.ts';
import { say } from './words.ts';

/** Local files that hold a key, each with the offsets at which the key ends. */
export type Holders = ReadonlyMap<File, readonly number[]>;

/** Shows who wrote and read a file. */
export function rowsOf({ run }: JobRecord, file: File | undefined, most = 3, fromAppend = 0): Rows {
  if (file === undefined) return [];
  const { path, node, appends } = file;
  const writers = [...new Set(appends.slice(fromAppend).map(({ attempt }) => attempt))].slice(0, 2);
  const fromMs = appends.find(({ attempt }) => attempt === writers[0])?.atMs ?? 0;
  const [history] = historyOf(run, path, {
    most,
    only: (fact) => fact.kind === 'used' && fact.atMs >= fromMs && fact.node === (node ?? fact.node),
  });
  // The attempts' names replace the quoted assignments, which belong to no event.
  const steps = (history?.evidence ?? []).filter((row) => row && 'at' in row && row.at?.event !== undefined);
  return [...writers.map(startOf), ...steps];
}

/** Shows when a machine's disk was destroyed, if that was after `fromMs`. */
export function diskLoss({ run }: JobRecord, node: string | undefined, fromMs = 0): Rows[number] {
  const loss = observationsOf(run, 'disk-lost').find(
    ({ seen, atMs }) => seen.node === node && atMs >= fromMs,
  );
  return loss && noteAt(loss, say('disk lost', { node: loss.seen.node }));
}

/** Shows the last of these calls that got an error, or no reply in time. */
export function lastFailure(
  calls: readonly Sent[],
  endMs: number,
): { at: Sent; sentence: Sentence } | undefined {
  const at = calls.findLast(
    ({ reply, returned, deadlineMs }) => reply?.error ?? (!returned?.isInTime && deadlineMs <= endMs),
  );
  return at && { at, sentence: describeCall(at) };
}

/** Finds one of these files that was used although two attempts had written to it, or before it was complete. */
export function damagedFile(job: JobRecord, files: readonly File[]): Finding | undefined {
  for (const file of files) {
    const { path, node, reads } = file;
    // Data that is appended after a file's last reading from its start does no harm.
    const usedMs =
      node === undefined ? Infinity : (reads.findLast((read) => offsetOf(read) === 0)?.atMs ?? 0);
    const appends = file.appends.filter(({ atMs }) => atMs <= usedMs);
    // A worker may keep the output of many tasks in one file, as long as they write one after the other.
    const isLog = new Set(file.appends.map(({ attempt }) => attempt?.task)).size > 2;
    const at = appends.findIndex(({ attempt }, i) => {
      const before = appends[i - 1]?.attempt;
      if (before === undefined || attempt === undefined || before === attempt) return false;
      return !isLog || before.task === attempt.task || attempt.request.atMs < before.request.atMs;
    });
    const failed = appends.find(({ error }) => error !== undefined);
    const own = file.appends.filter(({ attempt }) => attempt === file.appends[0]?.attempt);
    const late = own.find(({ atMs }) => atMs > (reads[0]?.atMs ?? Infinity));
    const wrong = appends[at] ?? failed ?? late;
    if (wrong === undefined) continue;
    const values = {
      name: quote(path),
      attempt: nameOf(wrong.attempt),
      other: nameOf(appends[at - 1]?.attempt),
    };
    const summary = say(at >= 0 ? 'two writers' : failed ? 'failed append' : 'read too early', values);
    return {
      summary,
      evidence: rowsOf(job, file, 5, Math.max(0, at - 1)),
      rule: at >= 0 ? say('rule/own files', {}) : undefined,
    };
  }
  return undefined;
}

function offsetOf({ args }: Used): number {
  return Number(Object.fromEntries(fieldsOf(args))['offset']);
}

/** Searches the local files for a key. Only a word looks the same in every format, and unlike any value. */
export function holdersOf({ files }: JobRecord, key: string): Holders {
  if (!/^\p{L}+$/u.test(key)) return new Map();
  const latin = (bytes: Uint8Array): string => Array.from(bytes, (one) => String.fromCharCode(one)).join('');
  const word = latin(new TextEncoder().encode(key));
  const pattern = new RegExp(`(?<![A-Za-z\\x80-\\xff])${word}(?![A-Za-z/\\x80-\\xff])`, 'g');
  const found = files.map((file) => {
    const text = file.node === undefined ? '' : file.appends.map(({ bytes }) => latin(bytes)).join('');
    return [file, [...text.matchAll(pattern)].map(({ index }) => index + word.length)] as const;
  });
  return new Map(found.filter(([, ends]) => ends.length > 0));
}

/** Finds out whether a map task's pairs for a key didn't reach a reduce attempt, or reached it from two attempts. */
export function lostPairs(
  job: JobRecord,
  key: string,
  holders: Holders,
  task: Task,
  reducer: Attempt,
): Finding | undefined {
  const { run, files } = job;
  const values = { key: quote(key), task: task.name, reducer: nameOf(reducer) };
  const isOwn = (read: Used): boolean => {
    const asker = requestBehind(run, read)?.call.node ?? reducer.node;
    return read.atMs >= reducer.request.atMs && asker === reducer.node;
  };
  const covers = (read: Used, end: number): boolean =>
    read.result instanceof Uint8Array && offsetOf(read) < end && end <= offsetOf(read) + read.result.length;
  const isUnread = (file: File): boolean =>
    holders.get(file)?.some((end) => !file.reads.some((read) => covers(read, end) && isOwn(read))) === true;
  const written = task.attempts.map((one) =>
    files.filter((file) => file.appends.some(({ attempt }) => attempt === one)),
  );
  const outputs = written
    .map((own) => own.filter((file) => holders.has(file)))
    .filter(({ length }) => length > 0);
  // Only other files show that the key can be found in the student's format.
  if (outputs.length === 0 && holders.size > 0)
    return {
      summary: say('never stored', values),
      evidence: [startOf(task.attempts.at(-1)), ...rowsOf(job, written.flat().at(-1))],
    };
  const read = [...new Set(outputs.flatMap((own) => own.find((file) => !isUnread(file)) ?? []))];
  if (read.length > 1)
    return {
      summary: say('two attempts read', values),
      evidence: read.slice(0, 2).flatMap((file) => rowsOf(job, file, 2)),
    };
  const file = outputs.every((own) => own.some(isUnread)) ? outputs.at(-1)?.find(isUnread) : undefined;
  if (file?.node === undefined) return undefined;
  const { node, path, reads, appends } = file;
  const fetches = factsOf(run, 'sent').filter(
    (call) => call.to === node && requestBehind(run, call) === reducer.request,
  );
  const failure = lastFailure(fetches, run.endMs);
  return {
    summary: say(reads.some(isOwn) ? 'partly read' : 'never read', { ...values, name: quote(path), node }),
    evidence: [...rowsOf(job, file), diskLoss(job, node, appends[0]?.atMs), startOf(reducer), failure],
  };
}
