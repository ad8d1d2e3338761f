/* Finds a job's tasks. The coordinator stores nothing, so it does this at every boot. */
import { DEFAULT_SPLIT_BYTES, FileError, outputPath, type FileStore, type Job } from '@lockstep/api';
import type { FileRange } from './rpc.ts';

export interface Plan {
  readonly splits: readonly FileRange[];
  readonly partitions: readonly number[];
  /** The partitions whose outputs already exist. */
  readonly committed: ReadonlySet<number>;
  /** Why the job can't run. */
  readonly failure?: string;
}

export async function planJob(job: Job, shared: FileStore): Promise<Plan> {
  const partitions = Array.from({ length: job.reduceTasks }, (_, partition) => partition);
  const outputs = new Set(await shared.list(`${job.output}/part-`));
  const committed = new Set(partitions.filter((partition) => outputs.has(outputPath(job.output, partition))));

  const splitBytes = job.splitBytes ?? DEFAULT_SPLIT_BYTES;
  const inputs = await Promise.all(job.inputs.map((path) => splitFile(shared, path, splitBytes)));
  const missing = job.inputs.find((_, index) => inputs[index] === undefined);
  if (missing !== undefined) {
    return { splits: [], partitions, committed, failure: `The input ${missing} doesn't exist.` };
  }
  return { splits: inputs.flatMap((splits) => splits ?? []), partitions, committed };
}

/** Returns undefined if the file doesn't exist. */
async function splitFile(
  shared: FileStore,
  path: string,
  splitBytes: number,
): Promise<FileRange[] | undefined> {
  try {
    const size = await shared.size(path);
    return Array.from({ length: Math.ceil(size / splitBytes) }, (_, index) => ({
      path,
      start: index * splitBytes,
      end: Math.min((index + 1) * splitBytes, size),
    }));
  } catch (error) {
    if (error instanceof FileError && error.code === 'not-found') return undefined;
    throw error;
  }
}
