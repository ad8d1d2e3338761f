import { MessageError, type PackedText } from '@lockstep/sentences';
import type { Stats } from 'node:fs';
import { DEFAULT_SPLIT_BYTES, type Job, type JobProgress } from '@lockstep/api';
import type { FileTree, PeerAddress } from '@lockstep/host';

/** How a job's inputs are decoded. */
export interface InputOptions {
  /** The encoding of inputs without a byte order mark. The default is UTF-8. */
  readonly encoding?: string;
  /** Read invalid bytes as U+FFFD, instead of refusing the input. */
  readonly replacesInvalid?: true;
}

/** A job as its user describes it. */
export interface JobSpec extends InputOptions {
  /** The application's bundle for `import()`, and its digest. */
  readonly app: { readonly path: string; readonly digest: string };
  /** The coordinator and workers for `loadCode`, and their digest. The default is the reference. */
  readonly code?: { readonly path: string; readonly digest: string };
  /** The options of `--set`. */
  readonly options: Readonly<Record<string, string>>;
  /** Sample lines from across the inputs. */
  readonly sample: readonly string[];
  readonly inputs: readonly InputFile[];
  readonly reduceTasks: number;
  readonly splitBytes?: number;
  /** The folder of the outputs. */
  readonly out: string;
}

/** An input file with its size and times when the job started. */
export interface InputFile {
  /** The path as the user typed it. This is what the application sees. */
  readonly name: string;
  readonly path: string;
  readonly bytes: number;
  readonly mtimeMs: number;
  /** Unlike the modification time, no tool can set this back. */
  readonly ctimeMs: number;
}

/** Describes an input as it is now. */
export function toInputFile(name: string, path: string, { size, mtimeMs, ctimeMs }: Stats): InputFile {
  return { name, path, bytes: size, mtimeMs, ctimeMs };
}

/** Picks a prefix for the outputs that no input uses. A job's inputs may be another job's outputs. */
function outputName({ inputs }: JobSpec): string {
  const taken = new Set(inputs.map(({ name }) => name.split('/')[0]));
  let name = 'output';
  while (taken.has(name)) name += '_';
  return name;
}

/**
 * A worker that times out loses all its map output, so a job can fail if one record or one sort takes longer than
 * this. The reference can wait that long, because it notices a crash as soon as the process has restarted. A student's
 * code may depend on the timeout for that, so it keeps the contract's default.
 */
const REFERENCE_TIMEOUT_MS = 20_000;

/** Converts a spec to the contract's `Job`. */
export function toJob(spec: JobSpec): Job {
  return {
    id: 'mr',
    inputs: spec.inputs.map(({ name }) => name),
    output: outputName(spec),
    reduceTasks: spec.reduceTasks,
    splitBytes: spec.splitBytes ?? DEFAULT_SPLIT_BYTES,
    ...(spec.code === undefined ? { workerTimeoutMs: REFERENCE_TIMEOUT_MS } : {}),
  };
}

/** The shared file system as the machines of the job see it. */
export function toSharedFiles(spec: JobSpec): FileTree {
  return {
    folders: { [outputName(spec)]: spec.out },
    files: Object.fromEntries(spec.inputs.map(({ name, path }) => [name, path])),
  };
}

/**
 * Identifies a job. Jobs with equal fingerprints produce equal outputs.
 *
 * @param contents the digest of each input.
 */
export function fingerprint(spec: JobSpec, contents: readonly string[]): string {
  const inputs = spec.inputs.map(({ path, name, bytes, mtimeMs }) => [name, path, bytes, mtimeMs]);
  const options = Object.entries(spec.options).sort(([a], [b]) => (a < b ? -1 : 1));
  const { splitBytes = DEFAULT_SPLIT_BYTES } = spec;
  const code = spec.code === undefined ? {} : { code: spec.code.digest };
  const encoding = spec.encoding === undefined ? {} : { encoding: spec.encoding };
  return JSON.stringify({
    app: spec.app.digest,
    options,
    inputs,
    contents,
    reduceTasks: spec.reduceTasks,
    splitBytes,
    ...code,
    ...encoding,
    replacesInvalid: spec.replacesInvalid,
  });
}

/** An error that the user can fix. Its message says how. */
export class JobRefusedError extends MessageError {
  override readonly name = 'JobRefusedError';
}

/** The id of the node that runs the coordinator. */
export const COORDINATOR = 'coordinator';

/** The settings of a job's process. */
export type Settings = NodeSettings | SequentialSettings;

/** The settings of a node in a distributed run. */
export interface NodeSettings {
  readonly role: 'coordinator' | 'worker';
  readonly spec: JobSpec;
  readonly id: string;
  readonly addresses: Readonly<Record<string, PeerAddress>>;
  /** The node's own folder, which exists and is empty. */
  readonly folder: string;
}

/** The settings of the single process in a sequential run. */
export interface SequentialSettings {
  readonly role: 'sequential';
  readonly spec: JobSpec;
  readonly folder: string;
}

/** The messages that a job's process sends to its parent. */
export type ChildMessage =
  /** The job has made progress. */
  | { readonly kind: 'progress'; readonly progress: JobProgress }
  /** A file can't be read or written. */
  | { readonly kind: 'file-error'; readonly reason: string }
  /** An input has changed, so the job must fail. */
  | { readonly kind: 'input-changed'; readonly reason: PackedText }
  /** The application can't be loaded. The reason is shown to the user. */
  | { readonly kind: 'bad-app'; readonly reason: string }
  /** The coordinator or worker code can't be used. */
  | { readonly kind: 'bad-code'; readonly reason: string };
