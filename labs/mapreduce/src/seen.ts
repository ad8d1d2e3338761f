import type { JobProgress, NodeId } from '@lockstep/api';
import type { Lead, Stall } from '@lockstep/test-harness/explain';
import type { Sentence } from '@lockstep/test-harness/suite';

/** What this lab's judges observe: files, calls of the application, and the status of the coordinator and workers. */
export type MapReduceObservation =
  | JobPosted
  | FileChanged
  | MapCalled
  | MapReturned
  | ReduceCalled
  | ReduceArguments
  | CombineReturned
  | ReduceReturned
  | ProgressChanged
  | WorkerFinished
  | ContractViolated;

/** The script has posted a job. */
export interface JobPosted {
  readonly kind: 'job-posted';
  readonly text: string | Sentence;
  readonly reduceTasks: number;
  readonly mapTasks: number;
  readonly output: string;
  /** The lines of each input. */
  readonly records: Readonly<Record<string, readonly string[]>>;
  /** The output files of a sequential run. */
  readonly expected: readonly string[];
  readonly counters: Readonly<Record<string, number>>;
  /**
   * True if the application is nondeterministic. Each line then ends with a tag that identifies an execution of map.
   */
  readonly isTagged: boolean;
}

/** A non-temporary file in the shared file system has changed. */
export interface FileChanged {
  readonly kind: 'file-changed';
  readonly text: string | Sentence;
  readonly how: 'append' | 'rename' | 'remove';
  readonly path: string;
  readonly by: NodeId;
  /** The file's current contents. Absent if it was removed. */
  readonly content?: string;
}

/** The application's map was called with a record. `Mapped` follows when it returns. */
export interface MapCalled {
  readonly kind: 'mapping';
  readonly path: string;
  readonly line: string;
}
export interface MapReturned {
  readonly kind: 'mapped';
  readonly path: string;
  readonly line: string;
}

/** The application's reduce was called with a key. `Reduced` follows when it returns. */
export interface ReduceCalled {
  readonly kind: 'reducing';
  readonly key: string;
}
export interface ReduceReturned {
  readonly kind: 'reduced';
  readonly key: string;
}

/** What reduce got. Only the record has it. */
export interface ReduceArguments {
  readonly kind: 'reduce-input';
  readonly key: string;
  /** One value on each line; see `textOfValue`. */
  readonly values: string;
}

/** What combine got and returned, in the same form. Only the record has it. */
export interface CombineReturned {
  readonly kind: 'combined';
  readonly key: string;
  readonly values: string;
  readonly result: string;
}

/** The coordinator's `progress()` has changed. */
export interface ProgressChanged {
  readonly kind: 'progressed';
  readonly text?: string | Sentence;
  readonly progress: JobProgress;
}

/** A worker reports that it has finished. */
export interface WorkerFinished {
  readonly kind: 'worker-finished';
  readonly text: string | Sentence;
}

/** The implementation did something that the contract forbids. `what` describes it. */
export interface ContractViolated {
  readonly kind: 'misused';
  readonly what: string | Sentence;
}

/** An output lacks a line of a sequential run, has a line of another output, or mixes two calls of map. */
export type WrongOutput = Lead & {
  kind: 'output';
  path: string;
  line: string;
  fault?: 'misplaced' | 'mixed';
};

/** A counter differs from that of a sequential run. */
export type WrongCounter = Lead & { kind: 'counter'; name: string; count: number; expected: number };

/** A wait has timed out. */
export interface JobStall extends Stall {
  /** True if the test waited for a worker to begin a task. The job wasn't due to end yet. */
  readonly isForTask?: boolean;
}
