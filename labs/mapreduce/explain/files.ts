/* Goes back from a key to the files that held it, and to the attempts that wrote them. */
import { fieldsOf, historyOf, quote, type Finding } from '@lockstep/test-harness/explain';
import { nameOf, startOf, type Rows } from './attempts.ts';
import type { File, JobRecord } from './job.ts';
import { say } from './words.ts';

/** Shows who wrote and read a file. */
export function rowsOf({ run }: JobRecord, file: File | undefined, most = 3): Rows {
  if (file === undefined) return [];
  const { path, node, appends } = file;
  const writers = [...new Set(appends.map(({ attempt }) => attempt))].slice(0, 2);
  const fromMs = appends[0]?.atMs ?? 0;
  const [history] = historyOf(run, path, {
    most,
    only: (fact) => fact.kind === 'used' && fact.atMs >= fromMs && fact.node === (node ?? fact.node),
  });
  // The attempts' names replace the quoted assignments, which belong to no event.
  const steps = (history?.evidence ?? []).filter((row) => row && 'at' in row && row.at?.event !== undefined);
  return [...writers.map(startOf), ...steps];
}

/** Finds one of these files that was used although two attempts had written to it, or without its last block. */
export function damagedFile(job: JobRecord, files: readonly File[]): Finding | undefined {
  for (const file of files) {
    const { path, node, reads, appends } = file;
    // Data that is appended after a file's last reading does no harm.
    const used = appends.filter(({ atMs }) => node === undefined || atMs <= (reads.at(-1)?.atMs ?? 0));
    // A worker may keep the output of many tasks in one file.
    if (new Set(appends.map(({ attempt }) => attempt?.task)).size > 2) continue;
    const first = appends[0]?.attempt;
    const second = used.find(({ attempt }) => first && attempt && attempt !== first)?.attempt;
    if (second === undefined) continue;
    const summary = say('two writers', { name: quote(path), attempt: nameOf(second), other: nameOf(first) });
    return { summary, evidence: rowsOf(job, file, 4), rule: say('rule/own files', {}) };
  }
  return unflushed(job, files);
}

/** Finds a text file that was used without its last block. One file may fill its blocks by chance, but not all. */
function unflushed(job: JobRecord, files: readonly File[]): Finding | undefined {
  const isUsed = ({ reads, renamed }: File): boolean => reads.length > 0 || renamed !== undefined;
  const isCut = (text: string): boolean => !text.endsWith('\n') && !text.includes('\0');
  const file = files.find((one) => isUsed(one) && one.bytes.length > 0 && isCut(textOf(one.bytes)));
  const size = job.blockBytes[file?.node ? 'local' : 'shared'];
  const alike = job.files.filter((one) => isUsed(one) && !one.node === !file?.node);
  if (file === undefined || alike.some(({ bytes }) => bytes.length % size > 0)) return undefined;
  const summary = say('unflushed', { name: quote(file.path), size });
  return { summary, evidence: rowsOf(job, file), rule: say('rule/flush', {}) };
}

function textOf(bytes: readonly number[]): string {
  return new TextDecoder().decode(Uint8Array.from(bytes));
}

/** Returns the local files that have a key. */
export function holdersOf({ files }: JobRecord, key: string): File[] {
  return files.filter((file) => file.node !== undefined && timesIn(file.bytes, key) > 0);
}

/** Says whether a file has a key in a place that no worker ever read. */
export function isUnread(file: File, key: string): boolean {
  const read: number[] = [];
  for (const { args, result } of file.reads) {
    const offset = Number(Object.fromEntries(fieldsOf(args))['offset']);
    if (result instanceof Uint8Array) for (const [i, byte] of result.entries()) read[offset + i] = byte;
  }
  return timesIn(read, key) < timesIn(file.bytes, key);
}

/** Only a word looks the same in every format, and unlike any value. */
function timesIn(bytes: readonly number[], key: string): number {
  const words = textOf(bytes).match(/[\p{L}/]+/gu) ?? [];
  return words.filter((word) => word === key).length;
}
