import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { ExecutorContext, Task, TaskGraph } from 'nx/src/devkit-exports';
import { parseCLI, startVitest, type TestModule } from 'vitest/node';
import { runCommands, type CommandsResult } from './commands.ts';
import { countsFile, type Counts } from './counts.ts';

/** Options of the executor. */
export interface TestOptions {
  /** Arguments for vitest. */
  readonly args?: readonly string[];
  /** Commands to run instead of tests, in order, until one fails. */
  readonly commands?: readonly string[];
}

interface Tested {
  readonly counts: Counts;
  readonly success: boolean;
}

interface TaskResult {
  readonly task: string;
  readonly result: CommandsResult;
}

/**
 * Tests all packages without a cached result in a single vitest run, since separate runs would reload the same
 * modules. The static checks run alongside, because tests often wait. Nx still caches each package's result
 * separately.
 */
export async function* testPackages(
  { tasks }: TaskGraph,
  options: Readonly<Record<string, TestOptions>>,
  _overrides: object,
  context: ExecutorContext,
): AsyncGenerator<TaskResult> {
  const all = Object.values(tasks);
  const isTest = ({ id }: Task): boolean => options[id]?.commands === undefined;
  const tests = all.filter(isTest);
  const checks = runChecks(
    all.filter((task) => !isTest(task)),
    options,
    context.root,
  );
  const [first] = tests;
  if (first !== undefined) {
    const names = tests.map(({ target }) => target.project);
    const tested = await runVitest(context, names, options[first.id]);
    for (const { id, target } of tests) {
      const { success, counts } = tested(target.project);
      const terminalOutput = `${counts.passed} passed, ${counts.failed} failed\n`;
      yield { task: id, result: { success, terminalOutput } };
    }
  }
  yield* await checks;
}

/** Runs the checks one at a time, since two at once would slow the tests down. */
async function runChecks(
  tasks: readonly Task[],
  options: Readonly<Record<string, TestOptions>>,
  root: string,
): Promise<TaskResult[]> {
  const results: TaskResult[] = [];
  for (const { id } of tasks)
    results.push({ task: id, result: await runCommands(options[id]?.commands ?? [], root) });
  return results;
}

/** Tests one package. Nx uses this with `--batch=false`. */
export async function testPackage(
  options: TestOptions,
  context: ExecutorContext,
): Promise<{ readonly success: boolean }> {
  const { projectName = '', root } = context;
  if (options.commands !== undefined) return runCommands(options.commands, root);
  return (await runVitest(context, [projectName], options))(projectName);
}

/** Runs vitest. The returned function gives a package's result, and writes its counts for Nx to cache. */
async function runVitest(
  { root, projectsConfigurations }: ExecutorContext,
  names: readonly string[],
  { args = [] }: TestOptions = {},
): Promise<(name: string) => Tested> {
  const folderOf = (name: string): string => `${projectsConfigurations.projects[name]?.root ?? name}/test/`;
  const { filter, options } = parseCLI(['vitest', 'run', ...args]);
  const reporters = process.env['LOCKSTEP_FULL'] === '1' ? 'verbose' : 'minimal';
  // File filters are relative to their package, which must then be its own vitest project.
  const [files, which] =
    filter.length === 0 ? [names.map(folderOf), { mode: 'together' }] : [filter, { project: [...names] }];
  const vitest = await startVitest('test', files, { reporters, ...options, root, ...which });
  const modules = vitest.state.getTestModules();
  const stray = vitest.state.getUnhandledErrors().map(fileOf);
  await vitest.close();
  return (name) => {
    // vitest writes paths with `/` on Windows too.
    const own = modules.filter(({ moduleId }) => resolve(moduleId).startsWith(join(root, folderOf(name))));
    const counts = count(own);
    // An unhandled error without a file could come from any package, so it fails them all.
    const isSound = stray.every(
      (file) => file !== undefined && !own.some(({ moduleId }) => moduleId === file),
    );
    const file = join(root, countsFile(name));
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, JSON.stringify(counts));
    return { counts, success: isSound && counts.failed === 0 };
  };
}

/** Returns the test file that was running when an unhandled error occurred. */
function fileOf(error: unknown): string | undefined {
  const { VITEST_TEST_PATH: file } = error as { readonly VITEST_TEST_PATH?: string };
  return file;
}

/** Counts passed and failed tests. A file that failed to load counts as one failure. */
export function count(modules: readonly Pick<TestModule, 'children' | 'state'>[]): Counts {
  let passed = 0;
  let failed = 0;
  for (const module of modules) {
    const failures = [...module.children.allTests('failed')].length;
    passed += [...module.children.allTests('passed')].length;
    failed += module.state() === 'failed' ? Math.max(failures, 1) : failures;
  }
  return { passed, failed };
}
