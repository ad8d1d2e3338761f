/* What a job owes in a quiet period, in which no machine joins, restarts or fails. */
import type { JobProgress, NodeId } from '@lockstep/api';
import type { Sentence, PendingWork } from '@lockstep/test-harness/suite';
import { COORDINATOR } from './boot.ts';
import { say } from './words.ts';

/** The state of a job, as the lab has observed it. */
export interface JobState {
  /** `undefined` while the coordinator is booting. */
  readonly progress: JobProgress | undefined;
  /** The workers that take part in the quiet period, and those of them that haven't exited. */
  readonly present: readonly NodeId[];
  readonly working: readonly NodeId[];
  readonly hasAllOutputs: boolean;
}

/** The job must end, unless it needs a worker and has none. */
export function unfinishedJob({ progress, working, hasAllOutputs }: JobState): PendingWork | undefined {
  if (progress !== undefined && progress.state !== 'running') return undefined;
  if (working.length === 0 && !hasAllOutputs) return undefined;
  const what =
    progress === undefined
      ? say('undone/boot', {})
      : say(hasAllOutputs ? 'undone/success' : 'undone/job', { phases: describePhases(progress) });
  return { what, actors: [COORDINATOR, ...working] };
}

/** Every worker must exit, however the job has ended, and even if that worker is stuck in a task. */
export function lingeringWorker({ progress, working: [node] }: JobState): PendingWork | undefined {
  if (node === undefined) return undefined;
  const what = say(progress?.state === 'failed' ? 'undone/exit after failure' : 'undone/exit', { node });
  return { what, actors: [COORDINATOR, node] };
}

/** Workers must drop out of `progress().workers` when they time out, even if no message arrives any more. */
export function staleWorkerCount({ progress, present }: JobState): PendingWork | undefined {
  if (progress === undefined || progress.workers <= present.length) return undefined;
  const what = say('undone/workers', { counted: progress.workers, present: present.length });
  return { what, actors: [COORDINATOR] };
}

/** Describes what the coordinator counts. */
export function describeProgress(progress: JobProgress | undefined): Sentence {
  if (progress === undefined) return say('no answer', {});
  return say('counted', { phases: describePhases(progress), workers: progress.workers });
}

function describePhases(progress: JobProgress): Sentence[] {
  return (['map', 'reduce'] as const).map((phase) => {
    const { total, done, running, attempts } = progress[phase];
    return say('phase', { done, total, phase, running, attempts });
  });
}
