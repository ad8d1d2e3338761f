import { DEFAULT_SPLIT_BYTES } from '@lockstep/api';
import type { Application, Job, Json } from '@lockstep/api';

/** An input file of a test. */
export interface Input {
  readonly path: string;
  readonly text: string;
}

/** The result of a sequential run. */
export interface SequentialResult {
  /** The text of each output file. */
  readonly outputs: readonly string[];
  /** The keys in each output file. */
  readonly keys: readonly (readonly string[])[];
  readonly counters: Readonly<Record<string, number>>;
  readonly records: number;
  readonly mapTasks: number;
  readonly inputBytes: number;
}

/** Splits an input into its records, one per line. */
export function recordsOf({ text }: Input): string[] {
  const lines = text.split('\n');
  if (lines.at(-1) === '') lines.pop();
  return lines;
}

/** A line of an input: its number from 1, its first byte, and the byte after its text. */
export interface InputLine {
  readonly text: string;
  readonly number: number;
  readonly start: number;
  readonly end: number;
}

/** Returns a job's splits in order, each with the lines that begin in it. */
export function splitsOf(
  { inputs, splitBytes = DEFAULT_SPLIT_BYTES }: Job,
  records: Readonly<Record<string, readonly string[]>>,
): { readonly path: string; readonly start: number; readonly lines: readonly InputLine[] }[] {
  return [...new Set(inputs)].flatMap((path) => {
    const splits: InputLine[][] = [];
    let start = 0;
    for (const [i, text] of ((Object.hasOwn(records, path) && records[path]) || []).entries()) {
      const end = start + new TextEncoder().encode(text).length;
      // The last line may reach into further splits. It may also lack its newline.
      while (splits.length * splitBytes < Math.max(end, start + 1)) splits.push([]);
      splits[Math.floor(start / splitBytes)]?.push({ text, number: i + 1, start, end });
      start = end + 1;
    }
    return splits.map((lines, i) => ({ path, start: i * splitBytes, lines }));
  });
}

/**
 * Runs a job sequentially, as simply as possible. A distributed run must give the same result (paper §3.3).
 *
 * @param isBad selects the records and keys to skip.
 */
export function runSequentially(
  app: Application,
  job: Job,
  inputs: readonly Input[],
  isBad: (record: string) => boolean = () => false,
): SequentialResult {
  const counters = new Map<string, number>();
  const count = (name: string, by = 1): void => void counters.set(name, (counters.get(name) ?? 0) + by);
  const groups = new Map<string, Json[]>();
  const emit = (key: string, value: Json): void => {
    groups.getOrInsert(key, []).push(value);
  };
  let records = 0;
  for (const input of inputs) {
    for (const line of recordsOf(input)) {
      records++;
      if (!isBad(line)) void app.map(line, { path: input.path, emit, count });
    }
  }
  const keys = [...groups.keys()].sort((a, b) => app.compare?.(a, b) ?? (a < b ? -1 : a > b ? 1 : 0));
  const outputs = Array.from({ length: job.reduceTasks }, () => '');
  const keysOf = outputs.map((): string[] => []);
  for (const key of keys) {
    if (isBad(key)) continue;
    const task = partitionOf(app, key, job);
    const write = (line: string): void => void (outputs[task] += `${line}\n`);
    keysOf[task]?.push(key);
    void app.reduce(key, groups.get(key) ?? [], { write, count });
  }
  const sizes = inputs.map(({ text }) => new TextEncoder().encode(text).length);
  const { splitBytes = DEFAULT_SPLIT_BYTES } = job;
  return {
    outputs,
    keys: keysOf,
    counters: Object.fromEntries(counters),
    records,
    mapTasks: sizes.reduce((total, size) => total + Math.ceil(size / splitBytes), 0),
    inputBytes: sizes.reduce((total, size) => total + size, 0),
  };
}

/** Returns the number of a key's reduce task. The contract defines the default. */
export function partitionOf(app: Application, key: string, { reduceTasks }: Job): number {
  return app.partition?.(key, reduceTasks) ?? (hashOf(key) & 0x7fffffff) % reduceTasks;
}

/** Returns the FNV-1a hash of the UTF-8 bytes, as a signed 32-bit integer. */
export function hashOf(key: string): number {
  let hash = 0x811c9dc5;
  let ascii = 0;
  // Encoding is slow, and ASCII doesn't need it.
  for (; ascii < key.length && key.charCodeAt(ascii) < 0x80; ascii++)
    hash = Math.imul(hash ^ key.charCodeAt(ascii), 0x01000193);
  if (ascii === key.length) return hash;
  for (const byte of new TextEncoder().encode(key.slice(ascii))) hash = Math.imul(hash ^ byte, 0x01000193);
  return hash;
}
