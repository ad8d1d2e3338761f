/*
 * Goes back from a key to the files that held it, and to the attempts that wrote them.
 *
 * For example, a second attempt at a map task appends to the file of the first, and reduce sees every key twice.
 */
import { historyOf, quote, type Finding } from '@lockstep/test-harness/explain';
import { nameOf, startOf, type Rows } from './attempts.ts';
import type { File, JobRecord } from './job.ts';
import { say, stage } from './words.ts';

/** Shows who wrote and read a file, in up to `most` steps. */
export function describeFile({ run }: JobRecord, file: File | undefined, most = 3): Rows {
  if (file === undefined) return [];
  const { path, node, appends } = file;
  const writers = new Set(appends.map(({ attempt }) => attempt));
  const starts = [...writers].slice(0, 2).map(startOf);

  // An earlier file, or a file on another worker's disk, may have the same path.
  const createdMs = appends[0]?.atMs ?? 0;
  const isOnSameDisk = (user: string): boolean => node === undefined || user === node;
  const [history] = historyOf(run, path, {
    most,
    only: (fact) => fact.kind === 'used' && fact.atMs >= createdMs && isOnSameDisk(fact.node),
  });
  // The attempts' names replace the quoted assignments, which belong to no event.
  const rows = history?.evidence ?? [];
  const steps = rows.filter((row) => row && 'at' in row && row.at?.event !== undefined);
  return [...starts, ...steps];
}

/** Finds one of these files that was used although two attempts had written to it, or without its last block. */
export function damagedFile(job: JobRecord, files: readonly File[]): Finding | undefined {
  for (const file of files) {
    const finding = twoWriters(job, file);
    if (finding !== undefined) return finding;
  }
  return unflushed(job, files);
}

function twoWriters(job: JobRecord, file: File): Finding | undefined {
  const { path, node, reads, appends } = file;
  // A worker may keep the output of many tasks in one file.
  const tasks = new Set(appends.map(({ attempt }) => attempt?.task));
  if (tasks.size > 2) return undefined;
  const first = appends[0]?.attempt;
  if (first === undefined) return undefined;

  // Data that is appended to a local file after its last read does no harm.
  const lastReadMs = reads.at(-1)?.atMs ?? 0;
  const harmful = appends.filter(({ atMs }) => node === undefined || atMs <= lastReadMs);
  const second = harmful.find(({ attempt }) => attempt !== undefined && attempt !== first)?.attempt;
  if (second === undefined) return undefined;
  return {
    summary: say('two writers', { name: quote(path), attempt: nameOf(second), other: nameOf(first) }),
    evidence: [stageOf(job, file), ...describeFile(job, file, 4)],
    rule: say('rule/own files', {}),
  };
}

/** Finds a text file that was used without its last block. */
function unflushed(job: JobRecord, files: readonly File[]): Finding | undefined {
  const truncated = files.find((file) => isUsed(file) && endsMidLine(file));
  if (truncated === undefined) return undefined;

  // One file may fill its blocks by chance. If the writer is never flushed, every file does.
  const store = storeOf(truncated);
  const size = job.blockBytes[store];
  const comparable = job.files.filter((file) => isUsed(file) && storeOf(file) === store);
  if (comparable.some(({ bytes }) => bytes.length % size > 0)) return undefined;
  return {
    summary: say('unflushed', { name: quote(truncated.path), size }),
    evidence: [stageOf(job, truncated), ...describeFile(job, truncated)],
    rule: say('rule/flush', {}),
  };
}

/** Names the stage that wrote a file. */
function stageOf({ maps }: JobRecord, { appends }: File): Rows[number] {
  const task = appends[0]?.attempt?.task;
  return task && stage(maps.includes(task) ? 'map' : 'reduce');
}

function storeOf(file: File): 'local' | 'shared' {
  return file.node === undefined ? 'shared' : 'local';
}

function isUsed({ reads, renamed }: File): boolean {
  return reads.length > 0 || renamed !== undefined;
}

function endsMidLine({ bytes }: File): boolean {
  if (bytes.length === 0) return false;
  const text = textOf(bytes);
  const isBinary = text.includes('\0');
  return !isBinary && !text.endsWith('\n');
}

function textOf(bytes: readonly number[]): string {
  return new TextDecoder().decode(Uint8Array.from(bytes));
}

/** Returns the local files that contain a key. */
export function filesWithKey({ files }: JobRecord, key: string): File[] {
  return files.filter((file) => file.node !== undefined && countKey(file.bytes, key) > 0);
}

/** Counts only keys that are words. The file's format is the student's, and a number could just as well be a value. */
function countKey(bytes: readonly number[], key: string): number {
  const words = textOf(bytes).match(/[\p{L}/]+/gu) ?? [];
  return words.filter((word) => word === key).length;
}
