import { countsFile, type Counts } from '../../nx-plugin/src/executors/test/counts.ts';

/** Nx's report on its last run. */
interface Run {
  readonly tasks: readonly {
    readonly projectName: string;
    readonly target: string;
    /** 0 if the task passed, in this run or in a cached one. */
    readonly status: number;
  }[];
}

/**
 * Adds up the tests of an Nx run. A failed task without tests counts as one failure, and a failed run always has at
 * least one.
 *
 * @param run Nx's report, or `undefined` if Nx stopped before writing it.
 * @param read reads a file of the workspace, or returns `undefined` if it doesn't exist.
 */
export function addUp(
  run: string | undefined,
  status: number,
  read: (path: string) => string | undefined,
): Counts {
  const { tasks } = JSON.parse(run ?? '{"tasks":[]}') as Run;
  let passed = 0;
  let failed = 0;
  for (const task of tasks) {
    const text = task.target === 'test' ? read(countsFile(task.projectName)) : undefined;
    const counts = JSON.parse(text ?? '{"passed":0,"failed":0}') as Counts;
    passed += counts.passed;
    failed += task.status === 0 ? counts.failed : Math.max(counts.failed, 1);
  }
  return { passed, failed: status === 0 ? failed : Math.max(failed, 1) };
}
