import { DEFAULT_SPLIT_BYTES } from '@lockstep/api';
import type { Application, FileStore, Job, WorkerDeps } from '@lockstep/api';
import { Cancellation } from './cancellation.ts';
import { mapFile, MapTask, memoryOf } from './map-task.ts';
import { PairBuffer } from './pairs.ts';
import { ReduceTask } from './reduce-task.ts';
import type { MappedReport, ReducedReport, Report } from './messages.ts';
import { sourcesOf } from './sources.ts';
import { makeSplits } from './splits.ts';
import { addUp } from './tally.ts';

/** The task count and counters of a sequential run. */
export interface SequentialResult {
  readonly mapTasks: number;
  readonly counters: Readonly<Record<string, number>>;
}

/**
 * Runs a job in this process, one task at a time, without a coordinator or workers. The output is the same as that of
 * a distributed run. An application error ends the job.
 *
 * @param progress called with each task's report when the task finishes.
 */
export async function runSequentially(
  app: Application,
  job: Job,
  deps: WorkerDeps & { readonly shared: FileStore },
  progress: (report: Report) => void = () => {},
): Promise<SequentialResult> {
  const { reduceTasks, output } = job;
  const splits = await makeSplits(deps.shared, job.inputs, job.splitBytes ?? DEFAULT_SPLIT_BYTES);
  const mapped: MappedReport[] = [];
  const reports: (MappedReport | ReducedReport)[] = [];
  const done = (report: MappedReport | ReducedReport): void => {
    reports.push(report);
    progress(report);
  };
  const buffer = new PairBuffer(app, memoryOf(deps));
  for (const [task, split] of splits.entries()) {
    const assignment = {
      kind: 'map',
      task,
      attempt: `sequential-${task}`,
      reduceTasks,
      split,
      skip: [],
    } as const;
    const report = await new MapTask(app, assignment, deps, buffer).run(new Cancellation());
    mapped.push(report);
    done(report);
  }
  for (let task = 0; task < reduceTasks; task++) {
    const sources = sourcesOf(
      task,
      mapped.map((report) => ({ ...report, node: 'here' })),
    );
    const assignment = {
      kind: 'reduce',
      task,
      attempt: `sequential-r${task}`,
      output,
      sources,
      skip: [],
    } as const;
    const fetch = (source: { readonly file: string }, offset: number, length: number): Promise<Uint8Array> =>
      deps.local.read(source.file, offset, length);
    done(await new ReduceTask(app, assignment, deps, fetch).run(new Cancellation()));
  }
  for (const { attempt } of mapped) await deps.local.remove(mapFile(attempt));
  return { mapTasks: splits.length, counters: addUp(reports) };
}
