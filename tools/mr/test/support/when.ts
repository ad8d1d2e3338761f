import type { JobProgress } from '@lockstep/api';
import type { JobEvents } from '../../src/index.ts';

/** Runs an action once, as soon as the job's progress meets a condition. */
export function when(
  isSoFar: (progress: JobProgress) => boolean,
  act: (pids: ReadonlyMap<string, number>) => void,
): JobEvents {
  let pids: ReadonlyMap<string, number> = new Map();
  let isDone = false;
  return {
    processes: (now) => (pids = now),
    progress: (progress) => {
      if (isDone || !isSoFar(progress)) return;
      isDone = true;
      act(pids);
    },
  };
}

/** Kills a process with SIGKILL. */
export function kill(pid: number | undefined): void {
  if (pid === undefined) throw new Error('there is no such process');
  process.kill(pid, 'SIGKILL');
}
