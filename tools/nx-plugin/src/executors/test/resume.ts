import { readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { ExecutorContext, TaskGraph } from 'nx/src/devkit-exports';
import { createTaskHasher } from 'nx/src/hasher/create-task-hasher';
import { createProjectGraphAsync } from 'nx/src/project-graph/project-graph';
import { hashWithWorkspaceContext } from 'nx/src/utils/workspace-context';
import type { Reporter, TestModule } from 'vitest/node';
import { JOURNAL } from './counts.ts';
import { Journal } from './journal.ts';

/** What is left of a full run. */
export interface Resumed {
  readonly remaining: string[];
  readonly reporter: Reporter;
  passedBefore(name: string): number;
  forget(module: TestModule): void;
}

/** Leaves out the files that have passed with the same inputs, and records the files that pass now. */
export async function resume(context: ExecutorContext, taskGraph: TaskGraph): Promise<Resumed> {
  const journal = new Journal(join(context.root, JOURNAL));
  const everything = await hashWithWorkspaceContext(context.root, ['**/*'], ['**/*.test.ts']);
  // Nx passes no hashes to a batch, and its hasher needs a graph that was built in this process.
  const hasher = createTaskHasher(await createProjectGraphAsync(), context.nxJsonConfiguration);
  const packages = await Promise.all(
    Object.values(taskGraph.tasks).map(async (task) => ({
      name: task.target.project,
      folder: testFolderOf(context, task.target.project),
      hash: (await hasher.hashTask(task, taskGraph, process.env)).value,
    })),
  );
  const files = packages.flatMap(({ name, folder, hash }) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((path) => path.endsWith('.test.ts'))
      .map((path) => {
        const file = join(folder, path);
        // A tool's inputs don't cover the tests that only a full run has, which may run any other tool.
        const isWide = path.endsWith('.full.test.ts') && folder.startsWith(join(context.root, 'tools'));
        const key = isWide ? `${hash} ${everything}` : hash;
        return { name, file, key, passed: journal.passedIn(file, key) };
      }),
  );
  const record = (module: TestModule, result: { readonly passed?: number }): void => {
    const { collectDuration, duration } = module.diagnostic();
    const seconds = Math.round((collectDuration + duration) / 100) / 10;
    for (const { file, key } of files)
      if (file === resolve(module.moduleId)) journal.record({ file, key, seconds, ...result });
  };
  const remaining = files.filter(({ passed }) => passed === undefined).map(({ file }) => file);
  if (remaining.length < files.length)
    process.stdout.write(
      `Resuming: ${files.length - remaining.length} of ${files.length} test files have passed.\n`,
    );
  return {
    remaining,
    reporter: {
      onTestModuleEnd(module) {
        const states = [...module.children.allTests()].map((test) => test.result().state);
        // A skipped test may run next time, once a missing program is installed.
        const hasPassed = module.ok() && states.every((state) => state === 'passed');
        record(module, hasPassed ? { passed: states.length } : {});
      },
    },
    passedBefore: (name) => files.reduce((sum, one) => sum + (one.name === name ? (one.passed ?? 0) : 0), 0),
    forget: (module) => record(module, {}),
  };
}

/** Returns the folder of a package's tests, with a final separator. */
export function testFolderOf({ root, projectsConfigurations }: ExecutorContext, name: string): string {
  return join(root, projectsConfigurations.projects[name]?.root ?? '', 'test/');
}
