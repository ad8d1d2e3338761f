import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { ExecutorContext, TaskGraph } from 'nx/src/devkit-exports';
import { hashWithWorkspaceContext } from 'nx/src/utils/workspace-context';
import { parseCLI, startVitest, type Reporter, type TestModule } from 'vitest/node';
import { countsFile, JOURNAL, type Counts } from './counts.ts';
import { Journal } from './journal.ts';

/** Options of the executor. */
export interface TestOptions {
  /** Arguments for vitest. */
  readonly args?: readonly string[];
}

interface Package {
  readonly name: string;
  /** Nx's hash of the inputs of its tests. */
  readonly hash?: string | undefined;
}

interface TaskResult {
  readonly success: boolean;
  readonly terminalOutput: string;
}

/**
 * Tests all packages without a cached result in a single vitest run, since separate runs would reload the same
 * modules. Nx still caches each package's result separately.
 */
export async function* testPackages(
  { tasks }: TaskGraph,
  options: Readonly<Record<string, TestOptions>>,
  _overrides: object,
  context: ExecutorContext,
): AsyncGenerator<{ readonly task: string; readonly result: TaskResult }> {
  const all = Object.values(tasks);
  const packages = all.map(({ target, hash }) => ({ name: target.project, hash }));
  const resultOf = await runVitest(context, packages, options[all[0]?.id ?? '']);
  for (const { id, target } of all) yield { task: id, result: resultOf(target.project) };
}

/** Tests one package. Nx uses this with `--batch=false`. */
export async function testPackage(options: TestOptions, context: ExecutorContext): Promise<TaskResult> {
  const { projectName: name = '' } = context;
  return (await runVitest(context, [{ name }], options))(name);
}

/** Runs vitest. The returned function gives a package's result, and writes its counts for Nx to cache. */
async function runVitest(
  { root, projectsConfigurations }: ExecutorContext,
  packages: readonly Package[],
  { args = [] }: TestOptions = {},
): Promise<(name: string) => TaskResult> {
  const folderOf = (name: string): string =>
    join(root, projectsConfigurations.projects[name]?.root ?? '', 'test/');
  const names = packages.map(({ name }) => name);
  const { filter, options } = parseCLI(['vitest', 'run', ...args]);
  const resumed =
    process.env['LOCKSTEP_RESUME'] === '1' && args.length === 0
      ? await resume(root, packages, folderOf)
      : undefined;
  // File filters are relative to their package, which must then be its own vitest project.
  const files = resumed?.remaining ?? (filter.length === 0 ? names.map(folderOf) : filter);
  const which = filter.length === 0 ? { mode: 'together' } : { project: names };
  const style = process.env['LOCKSTEP_FULL'] === '1' ? 'verbose' : 'minimal';
  const reporters = resumed === undefined ? style : [style, resumed.reporter];
  // Without a filter, vitest would run everything.
  const vitest =
    files.length === 0
      ? undefined
      : await startVitest('test', files, { reporters, ...options, root, ...which });
  const modules = vitest?.state.getTestModules() ?? [];
  const stray = vitest?.state.getUnhandledErrors().map(fileOf) ?? [];
  await vitest?.close();
  return (name) => {
    // vitest writes paths with `/` on Windows too.
    const own = modules.filter(({ moduleId }) => resolve(moduleId).startsWith(folderOf(name)));
    // An unhandled error without a file could come from any package, so it fails them all.
    const unsound = own.filter(({ moduleId }) =>
      stray.some((file) => file === undefined || file === moduleId),
    );
    for (const module of unsound) resumed?.forget(module);
    const now = count(own);
    const counts = { ...now, passed: now.passed + (resumed?.passedBefore(name) ?? 0) };
    const file = join(root, countsFile(name));
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, JSON.stringify(counts));
    const terminalOutput = `${counts.passed} passed, ${counts.failed} failed\n`;
    return { success: unsound.length === 0 && counts.failed === 0, terminalOutput };
  };
}

interface Resumed {
  readonly remaining: string[];
  readonly reporter: Reporter;
  passedBefore(name: string): number;
  forget(module: TestModule): void;
}

/** Leaves out the files that have passed with the same inputs, and records the files that pass now. */
async function resume(
  root: string,
  packages: readonly Package[],
  folderOf: (name: string) => string,
): Promise<Resumed> {
  const journal = new Journal(join(root, JOURNAL));
  const everything = await hashWithWorkspaceContext(root, ['**/*']);
  const files = packages.flatMap(({ name, hash = everything }) =>
    readdirSync(folderOf(name), { recursive: true, encoding: 'utf8' })
      .filter((path) => path.endsWith('.test.ts'))
      .map((path) => {
        const file = join(folderOf(name), path);
        // A package's inputs don't cover the tests that only a full run has.
        const key = path.endsWith('.full.test.ts') ? `${hash} ${everything}` : hash;
        return { name, file, key, passed: journal.passedIn(file, key) };
      }),
  );
  const record = ({ moduleId }: TestModule, result: { readonly passed?: number }): void => {
    for (const { file, key } of files)
      if (file === resolve(moduleId)) journal.record({ file, key, ...result });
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
        if (module.ok() && states.every((state) => state === 'passed'))
          record(module, { passed: states.length });
      },
    },
    passedBefore: (name) => files.reduce((sum, one) => sum + (one.name === name ? (one.passed ?? 0) : 0), 0),
    forget: (module) => record(module, {}),
  };
}

/** Returns the test file that was running when an unhandled error occurred. */
function fileOf(error: unknown): string | undefined {
  const { VITEST_TEST_PATH: file } = error as { readonly VITEST_TEST_PATH?: string };
  return file;
}

/** Counts passed and failed tests. A file that failed to load counts as one failure. */
function count(modules: readonly TestModule[]): Counts {
  let passed = 0;
  let failed = 0;
  for (const module of modules) {
    const failures = [...module.children.allTests('failed')].length;
    passed += [...module.children.allTests('passed')].length;
    failed += module.state() === 'failed' ? Math.max(failures, 1) : failures;
  }
  return { passed, failed };
}
