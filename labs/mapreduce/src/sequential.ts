import { DEFAULT_SPLIT_BYTES } from '@lockstep/api';
import type { Application, Job, Json } from '@lockstep/api';

/** An input file of a test. */
export interface Input {
  readonly path: string;
  readonly text: string;
}

/** The result of a sequential run. */
export interface Sequential {
  /** The text of each output file. */
  readonly outputs: readonly string[];
  /** The keys in each output file. */
  readonly keys: readonly (readonly string[])[];
  /** How many values reduce gets for each key. It's empty if the application has a combiner. */
  readonly valueCounts: ReadonlyMap<string, number>;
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
): Sequential {
  const counters = new Map<string, number>();
  const count = (name: string, by = 1): void => void counters.set(name, (counters.get(name) ?? 0) + by);
  const groups = new Map<string, Json[]>();
  const emit = (key: string, value: Json): void => {
    const values = groups.get(key);
    if (values === undefined) groups.set(key, [value]);
    else values.push(value);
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
    const task = app.partition?.(key, job.reduceTasks) ?? defaultPartition(key, job.reduceTasks);
    const write = (line: string): void => void (outputs[task] += `${line}\n`);
    keysOf[task]?.push(key);
    void app.reduce(key, groups.get(key) ?? [], { write, count });
  }
  const sizes = inputs.map(({ text }) => new TextEncoder().encode(text).length);
  const { splitBytes = DEFAULT_SPLIT_BYTES } = job;
  return {
    outputs,
    keys: keysOf,
    valueCounts: new Map(app.combine === undefined ? [...groups].map(([key, all]) => [key, all.length]) : []),
    counters: Object.fromEntries(counters),
    records,
    mapTasks: sizes.reduce((total, size) => total + Math.ceil(size / splitBytes), 0),
    inputBytes: sizes.reduce((total, size) => total + size, 0),
  };
}

/** The contract's default partition function. */
function defaultPartition(key: string, reduceTasks: number): number {
  return (hashOf(key) & 0x7fffffff) % reduceTasks;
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
