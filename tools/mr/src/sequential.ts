import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { DEFAULT_SPLIT_BYTES, type Application, type JobProgress } from '@lockstep/api';
import { messageOf } from '@lockstep/files';
import { openFileStore } from '@lockstep/host';
import { makeSplits, runSequentially } from '@lockstep/mapreduce';
import { guardInputs } from './changed-inputs.ts';
import { toJob, toSharedFiles, type SequentialSettings } from './job-spec.ts';

/** Runs the whole job in this process, one task at a time. `onProgress` receives progress reports. */
export async function runSequentialJob(
  app: Application,
  { spec, folder }: SequentialSettings,
  onProgress: (progress: JobProgress) => void,
): Promise<void> {
  const local = join(folder, 'local');
  await mkdir(local, { recursive: true });
  const job = toJob(spec);
  const files = openFileStore(toSharedFiles(spec));
  // The first error ends a sequential job, so nobody else needs to know.
  const shared = guardInputs(files, spec.inputs, () => undefined);
  const disk = openFileStore({ folders: { '': local }, isDurable: false });
  const deps = { shared, local: disk };
  const splits = await makeSplits(files, job.inputs, job.splitBytes ?? DEFAULT_SPLIT_BYTES);
  const tally = new Tally(
    splits.map(({ start, end }) => end - start),
    job.reduceTasks,
  );
  onProgress(tally.progress('running'));
  try {
    await runSequentially(app, job, deps, (report) => {
      if (report.kind === 'mapped') tally.mapped++;
      else if (report.kind === 'reduced') tally.reduced++;
      if ('counters' in report) tally.add(report.counters);
      onProgress(tally.progress('running'));
    });
    onProgress(tally.progress('succeeded'));
  } catch (error) {
    onProgress({
      ...tally.progress('failed'),
      failure: messageOf(error),
    });
  } finally {
    files.close();
    disk.close();
  }
}

/** Tracks a sequential run in the progress format of a distributed one. */
class Tally {
  mapped = 0;
  reduced = 0;
  readonly #splitBytes: readonly number[];
  readonly #reduceTasks: number;
  readonly #counters = new Map<string, number>();

  constructor(splitBytes: readonly number[], reduceTasks: number) {
    this.#splitBytes = splitBytes;
    this.#reduceTasks = reduceTasks;
  }

  add(counters: Readonly<Record<string, number>>): void {
    for (const [name, by] of Object.entries(counters))
      this.#counters.set(name, (this.#counters.get(name) ?? 0) + by);
  }

  progress(state: JobProgress['state']): JobProgress {
    const total = this.#splitBytes.length;
    const isMapping = state === 'running' && this.mapped < total;
    const isReducing = state === 'running' && !isMapping && this.reduced < this.#reduceTasks;
    const phase = (all: number, done: number, isRunning: boolean): JobProgress['map'] => ({
      total: all,
      done,
      running: isRunning ? 1 : 0,
      backups: 0,
      attempts: done + (isRunning ? 1 : 0),
    });
    const bytes = (sizes: readonly number[]): number => sizes.reduce((sum, size) => sum + size, 0);
    return {
      state,
      map: phase(total, this.mapped, isMapping),
      reduce: phase(this.#reduceTasks, this.reduced, isReducing),
      inputBytes: { total: bytes(this.#splitBytes), done: bytes(this.#splitBytes.slice(0, this.mapped)) },
      counters: Object.fromEntries(this.#counters),
      skipped: 0,
      workers: 1,
    };
  }
}
