import { msg, textOfError, type Text } from '@lockstep/sentences';
import type { FolderOptions } from '@lockstep/grader';
import { engine, type Engine } from '@lockstep/runs';
import { cacheFolderHere, hasWildcard } from '@lockstep/test-harness/programs';
import { bubblewrapRefusal, sandboxLayers, type LabInfo } from '@lockstep/test-harness/runner';
import { UsageError } from '../terminal/exit.ts';
import { defaultJobs } from '../terminal/options.ts';
import { withPassword, type QueueOptions } from '../terminal/queue-options.ts';

/** The engine that executes the runs, how many submissions it takes at once, and a signal if it can fail. */
export type GradingBackend = readonly [
  engine: Engine,
  pace: Pick<FolderOptions, 'jobs' | 'cores' | 'watchJobs' | 'walls' | 'signal'>,
];

/** The options that choose between grading locally and using a queue. */
export interface BackendOptions extends QueueOptions {
  readonly jobs?: number;
}

/** Calls `grade` with the local engine, or with one that sends the runs to a queue. */
export async function withGradingBackend<T>(
  backend: BackendOptions,
  labs: readonly LabInfo[],
  onNote: (note: Text) => void,
  grade: (...where: GradingBackend) => Promise<T>,
): Promise<T> {
  const { queue, jobs } = backend;
  if (queue === undefined) {
    refuseWildcardCache();
    const here = jobs ?? defaultJobs();
    return grade(engine, { jobs: here, cores: Math.min(here, defaultJobs()), walls: sandboxLayers });
  }
  // The Redis client is large, so load it only when it's needed.
  const { queuedEngine } = await import('@lockstep/queue');
  const queued = await withQueueErrors(() =>
    queuedEngine(engine, { url: withPassword(queue, backend), labs, onNote }),
  );
  const watchJobs = (onChange: (jobs: number) => void): void => queued.watchJobs(onChange);
  const walls = (): readonly string[] => queued.walls();
  const pace = jobs === undefined ? { jobs: defaultJobs(), watchJobs } : { jobs };
  try {
    // If Redis fails, the grading stops as it does after Ctrl-C, and keeps its finished runs.
    return await withQueueErrors(() =>
      grade(queued, { ...pace, walls, signal: queued.refused }).finally(() =>
        queued.refused.throwIfAborted(),
      ),
    );
  } finally {
    await queued.close();
  }
}

/** Stops a command that would run submissions with access to the whole cache, which holds hidden tests. */
export function refuseWildcardCache(cache: string = cacheFolderHere()): void {
  if (hasWildcard(cache))
    throw new UsageError(
      msg`The sandbox can't protect a cache with a * in its path: ${cache}. Set LOCKSTEP_CACHE to another
          folder.`,
    );
}

/** Turns queue errors that the user can fix into usage errors. */
export async function withQueueErrors<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof Error && error.name === 'QueueProblem') throw new UsageError(textOfError(error));
    throw error;
  }
}

/** Lists the sandbox layers that this machine's operating system provides, and says why `bwrap` isn't among them. */
export function describeSandbox(
  layers: readonly string[] = sandboxLayers(),
  refusal: string | undefined = bubblewrapRefusal(),
): Text[] {
  const summary =
    layers.length === 0
      ? 'operating system sandbox: none on this machine'
      : msg`operating system sandbox: ${layers.join(', ')}`;
  if (refusal === undefined) return [summary];
  return [
    summary,
    msg`bwrap isn't used, because it failed with "${refusal}". It needs user namespaces; see docs/sandbox.md.`,
  ];
}
