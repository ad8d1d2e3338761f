import type { Host, NodeId } from './host.ts';

/**
 * The version of this contract. A submission can export `contract = 'mapreduce/1'` to declare the version it targets.
 */
export const MAPREDUCE_CONTRACT = 'mapreduce/1';

/** The default export of a MapReduce submission: a coordinator and a matching worker. */
export interface MapReduce {
  readonly coordinator: CoordinatorFactory;
  readonly worker: WorkerFactory;
}

/**
 * Creates the coordinator for one job (the "master" in the paper). It is called once per boot. After a restart, the
 * coordinator must find the outputs that are already committed, and must not produce them again.
 *
 * @param host the machine's environment. The protocol between the coordinator and the workers is up to you.
 */
export type CoordinatorFactory = (
  host: Host,
  job: Job,
  deps: CoordinatorDeps,
) => Coordinator | Promise<Coordinator>;

/**
 * Creates the worker for one machine. It is called once per boot. The worker asks the coordinator for tasks until the
 * job is over. After a restart its memory is gone, but its local files remain unless the disk was lost.
 *
 * @param coordinator the machine that runs the job's coordinator. It may start later than the workers.
 */
export type WorkerFactory = (
  host: Host,
  coordinator: NodeId,
  app: Application,
  deps: WorkerDeps,
) => MapReduceWorker | Promise<MapReduceWorker>;

/** A coordinator's dependencies. */
export interface CoordinatorDeps {
  /** The file system that all machines share (GFS in the paper). It holds the inputs and outputs. */
  readonly shared: FileStore;
}

/** A worker's dependencies. */
export interface WorkerDeps {
  /** The file system that all machines share (GFS in the paper). It holds the inputs and outputs. */
  readonly shared: FileStore;
  /**
   * This machine's own disk, for intermediate data. No other machine can read it, so reduce workers must fetch the
   * data from this worker. If the machine is lost, so is the data.
   */
  readonly local: FileStore;
  /**
   * Roughly how many bytes of intermediate data the worker may buffer before it writes them to the local disk.
   * Default: 64 MiB.
   */
  readonly memoryBytes?: number;
}

/** The description of a MapReduce job, as plain data. */
export interface Job {
  /** The job's name. It may contain letters, digits, `-` and `_`. */
  readonly id: string;
  /** Text files in the shared file system. Every line ends in `\n`, except possibly the last. */
  readonly inputs: readonly string[];
  /**
   * The output folder. Reduce task r commits the file `outputPath(output, r)`, with its lines in key order. A task
   * with no keys commits an empty file. The names of temporary files must start with `<output>/tmp-`.
   */
  readonly output: string;
  /** The number of reduce tasks, and therefore of output files (R in the paper). */
  readonly reduceTasks: number;
  /**
   * The number of input bytes that each map task covers. Default: {@link DEFAULT_SPLIT_BYTES}. A file of n bytes has
   * ceil(n / splitBytes) splits. A line belongs to the split that contains its first byte, so no line is ever
   * divided.
   */
  readonly splitBytes?: number;
  /**
   * If the coordinator gets no message from a worker for this long, it treats the worker as failed and reassigns its
   * tasks. Default: {@link DEFAULT_WORKER_TIMEOUT_MS}.
   */
  readonly workerTimeoutMs?: number;
  /** Whether to also run unusually slow tasks on a second worker (paper §3.6). Default: true. */
  readonly backupTasks?: boolean;
  /**
   * Whether to skip a record after map fails on it twice, and a key after reduce fails on it twice (paper §4.6).
   * Default: false.
   */
  readonly skipBadRecords?: boolean;
}

/** 32 MiB. The paper uses 16 to 64 (§3.1). */
export const DEFAULT_SPLIT_BYTES = 33_554_432;

/** Two seconds. */
export const DEFAULT_WORKER_TIMEOUT_MS = 2_000;

/** Without `skipBadRecords`, the job fails after this many attempts at one task have ended in an application error. */
export const MAX_TASK_FAILURES = 4;

/** Returns the path of the output file for reduce task `task`, such as `out/part-00007`. */
export function outputPath(output: string, task: number): string {
  return `${output}/part-${String(task).padStart(5, '0')}`;
}

/** The public interface of a job's coordinator. */
export interface Coordinator {
  /**
   * Returns the job's progress. The harness calls it after every event, so it must be cheap and have no side effects.
   */
  progress(): JobProgress;
  /** Optional. Returns fields to show on the page of a failed run. Must be cheap and free of side effects. */
  inspect?(): Readonly<Record<string, unknown>>;
}

/** The progress of a job. */
export interface JobProgress {
  /**
   * `succeeded` once every output is committed. `failed` if an input is missing or the application keeps throwing
   * (see {@link MAX_TASK_FAILURES}). Neither state changes until the coordinator restarts. A new boot finds the
   * outputs again, but it may forget that the application has failed, and run the job once more.
   */
  readonly state: 'running' | 'succeeded' | 'failed';
  /** A sentence that explains why the job failed. If the application threw an error, it includes that error. */
  readonly failure?: string;
  readonly map: PhaseProgress;
  readonly reduce: PhaseProgress;
  /** The total size of the input, and how much of it the finished map tasks cover. */
  readonly inputBytes: { readonly total: number; readonly done: number };
  /**
   * The application's counters, summed over the finished tasks. Each task counts once, no matter how often it ran
   * (paper §4.9).
   */
  readonly counters: Readonly<Record<string, number>>;
  /** How many records and keys were skipped because the application failed on them twice. */
  readonly skipped: number;
  /** How many workers have sent a message within the timeout. */
  readonly workers: number;
}

/** Task counts for the map phase or the reduce phase. */
export interface PhaseProgress {
  readonly total: number;
  /** Finished tasks. This decreases if a disk with a map task's output is lost. */
  readonly done: number;
  /** Tasks that a worker is currently running. */
  readonly running: number;
  /** Attempts that started while another attempt at the same task was still running (paper §3.6). */
  readonly backups: number;
  /** The total number of attempts started. */
  readonly attempts: number;
}

/** The public interface of a worker. */
export interface MapReduceWorker {
  /**
   * Returns `finished` only after the coordinator has reported that the job succeeded or failed. Must be cheap and
   * have no side effects.
   */
  status(): 'working' | 'finished';
  /** Optional. Returns fields to show on the page of a failed run. Must be cheap and free of side effects. */
  inspect?(): Readonly<Record<string, unknown>>;
}

/** A JSON value. Map functions may emit only JSON values. Numbers must be finite. */
export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };

/**
 * A MapReduce program as described in the paper (§2). Keys are strings, and `V` is the type of the intermediate
 * values. The functions may be called many times for the same data, on any machine, so they should depend only on
 * their arguments. If they throw, that counts as a failure of the application, not of the worker.
 */
export interface Application<V extends Json = Json> {
  /** Turns one line of input, without its newline, into any number of intermediate pairs. */
  map(line: string, context: MapContext<V>): void | Promise<void>;
  /**
   * Turns a key and all its values into any number of output lines. It is called once for each key in a partition, in
   * key order. The values are in no particular order, and are all held in memory.
   */
  reduce(key: string, values: readonly V[], context: ReduceContext): void | Promise<void>;
  /**
   * Merges some of a key's values (paper §4.3). Reduce must produce the same output for `combine(key, values)` as for
   * the original values. It may be called any number of times, or not at all.
   */
  combine?(key: string, values: readonly V[]): V;
  /**
   * Returns the reduce task for a key, as an integer from 0 to `reduceTasks` - 1 (paper §4.1). The default takes the
   * 32-bit FNV-1a hash of the key's UTF-8 bytes, clears the top bit, and returns the result modulo `reduceTasks`.
   */
  partition?(key: string, reduceTasks: number): number;
  /**
   * Compares two keys within a partition (paper §4.2), as for `Array.prototype.sort`. It must be a total order that
   * returns 0 only for equal keys. The default compares UTF-16 code units, like `<`.
   */
  compare?(a: string, b: string): number;
}

/** The second argument of a map function. It's safe to destructure. */
export interface MapContext<V extends Json = Json> {
  /** The input file that the record comes from. */
  readonly path: string;
  readonly emit: (key: string, value: V) => void;
  /** Adds `by` (default 1) to the job's counter with that name. */
  readonly count: (counter: string, by?: number) => void;
}

/** The last argument of a reduce function. It's safe to destructure. */
export interface ReduceContext {
  /** Writes one line to the output. Don't include the newline. */
  readonly write: (line: string) => void;
  /** Adds `by` (default 1) to the job's counter with that name. */
  readonly count: (counter: string, by?: number) => void;
}

/**
 * A shared or local file system. Paths look like `out/part-00003`. You don't have to create folders, or open and
 * close files. Data is read and written in blocks, so a program never has to hold a whole file in memory.
 */
export interface FileStore {
  /** The maximum number of bytes in one `read` or `append`. A larger request rejects with `too-large`. */
  readonly blockBytes: number;
  /** Returns a file's size in bytes. Rejects with `not-found` if the file doesn't exist. */
  size(path: string): Promise<number>;
  /** Returns all paths that start with `prefix`, sorted by UTF-16 code units. */
  list(prefix: string): Promise<readonly string[]>;
  /**
   * Reads `length` bytes starting at `offset`. Returns fewer bytes at the end of the file, and none past the end.
   * Rejects with `not-found` if the file doesn't exist.
   */
  read(path: string, offset: number, length: number): Promise<Uint8Array>;
  /**
   * Appends bytes to a file, and creates the file if necessary. `bytes` may be empty. Appends take effect in call
   * order. A crash may lose all or part of an append that hasn't resolved. The store keeps a reference to `bytes`, so
   * don't modify them afterward.
   */
  append(path: string, bytes: Uint8Array): Promise<void>;
  /**
   * Renames a file atomically. Once the promise resolves, the new name and all earlier appends are durable.
   *
   * If `to` already exists, it is left unchanged and the call rejects with `exists`. So if several callers race, only
   * one succeeds. Rejects with `not-found` if `from` doesn't exist.
   */
  rename(from: string, to: string): Promise<void>;
  /** Removes a file. Does nothing if the file doesn't exist. */
  remove(path: string): Promise<void>;
}

/**
 * The reason a file operation failed.
 *
 * - `not-found`: the file doesn't exist.
 * - `exists`: a file with that name already exists. Nothing was changed.
 * - `too-large`: the request exceeds `blockBytes`. Nothing was done.
 * - `failed`: the disk or its machine failed. The outcome is unknown.
 */
export type FileErrorCode = 'not-found' | 'exists' | 'too-large' | 'failed';

/** Every failed file operation rejects with this error. */
export class FileError extends Error {
  override readonly name = 'FileError';
  readonly code: FileErrorCode;

  constructor(code: FileErrorCode, message: string) {
    super(message);
    this.code = code;
  }
}
