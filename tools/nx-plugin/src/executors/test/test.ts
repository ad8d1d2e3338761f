import { writeWhole } from '@lockstep/files';
import { join, relative, resolve, sep } from 'node:path';
import type { ExecutorContext, TaskGraph } from '@nx/devkit';
import { parseCLI, startVitest, type TestModule } from 'vitest/node';
import { refusalInWork } from '../../learner/our-code.ts';
import type { PassedOptions } from '../arguments.ts';
import type { Outcome } from '../lockstep.ts';
import { refusalOf } from './check-arguments.ts';
import { countsFile, type Counts } from './counts.ts';
import { progressReporter } from './progress.ts';
import { skipsIn } from './skips.ts';
import { stuckWorkersReporter } from './stuck-workers.ts';

interface TaskResult {
  readonly success: boolean;
  readonly terminalOutput: string;
}

interface PackageResult {
  readonly success: boolean;
  /** What vitest's own output doesn't say. */
  readonly lines: readonly string[];
  readonly counts?: Counts;
}

/**
 * Tests all packages without a cached result in a single vitest run, since separate runs would reload the same
 * modules. Nx still caches each package's result separately.
 */
export async function* testPackages(
  taskGraph: TaskGraph,
  options: Readonly<Record<string, PassedOptions>>,
  _overrides: object,
  context: ExecutorContext,
): AsyncGenerator<{ readonly task: string; readonly result: TaskResult }> {
  const tasks = Object.values(taskGraph.tasks);
  const names = tasks.map(({ target }) => target.project);
  const resultOf = await runVitest(context, names, options[tasks[0]?.id ?? '']);
  for (const { id, target } of tasks) {
    const { success, lines, counts } = resultOf(target.project);
    // vitest prints only the total of all packages.
    const total = counts === undefined ? [] : [`${counts.passed} passed, ${counts.failed} failed`];
    yield { task: id, result: { success, terminalOutput: `${[...lines, ...total].join('\n')}\n` } };
  }
}

/** Tests one package. Nx uses this for a single project, and with `--batch=false`. */
export async function testPackage(options: PassedOptions, context: ExecutorContext): Promise<Outcome> {
  const { projectName: name = '' } = context;
  const { success, lines } = (await runVitest(context, [name], options))(name);
  for (const line of lines) process.stdout.write(`${line}\n`);
  return { success };
}

/** Runs vitest. The returned function gives a package's result, and writes its counts for Nx to cache. */
async function runVitest(
  context: ExecutorContext,
  names: readonly string[],
  { args = [] }: PassedOptions = {},
): Promise<(name: string) => PackageResult> {
  const { root, cwd, projectsConfigurations } = context;
  const [project = ''] = names;
  const refusal =
    refusalInWork(root, cwd, { project, target: 'test', args }) ?? refusalOf(args, project, root);
  if (refusal !== undefined) return () => ({ success: false, lines: [refusal] });
  const folderOf = (name: string): string =>
    join(root, projectsConfigurations.projects[name]?.root ?? '', 'test/');
  const { filter, options } = parseCLI(['vitest', 'run', ...args]);
  // File filters are relative to their package, which must then be its own vitest project.
  const files = filter.length === 0 ? names.map(folderOf) : filter;
  const which = filter.length === 0 ? { mode: 'together' } : { project: [...names] };
  const reporters = [
    process.env['LOCKSTEP_FULL'] === '1' ? 'verbose' : 'minimal',
    progressReporter(root),
    stuckWorkersReporter(),
  ];
  const vitest = await startVitest('test', files, { reporters, ...options, root, ...which });
  const modules = vitest.state.getTestModules();
  const stray = vitest.state.getUnhandledErrors().map(fileOf);
  await vitest.close();
  // Without arguments, a package may have only tests of a higher tier, or tests that are reported as skipped.
  const isEmpty = args.length > 0 && Object.values(count(modules)).every((tests) => tests === 0);
  // Some tests can't run on other systems.
  const mustRunAll = process.env['LOCKSTEP_CI'] === '1' && process.platform === 'linux';
  return (name) => {
    // vitest writes paths with `/` on Windows too.
    const own = modules.filter(({ moduleId }) => resolve(moduleId).startsWith(folderOf(name)));
    // An unhandled error without a file could come from any package, so it fails them all.
    const unsound = own.filter(({ moduleId }) =>
      stray.some((file) => file === undefined || file === moduleId),
    );
    const now = count(own);
    const skipped = options.testNamePattern === undefined ? skipsIn(own, root) : [];
    const counts: Counts = {
      passed: now.passed,
      failed: now.failed + (mustRunAll ? skipped.length : 0),
      skipped,
      files: own.map((module) => ({
        path: relative(root, module.moduleId).replaceAll(sep, '/'),
        seconds: Math.round((module.diagnostic().collectDuration + module.diagnostic().duration) / 1000),
        isOk: module.ok() && !unsound.includes(module) && !(mustRunAll && skipsIn([module], root).length > 0),
      })),
    };
    writeWhole(join(root, countsFile(name)), JSON.stringify(counts), { isScratch: true });
    const notes = isEmpty ? [...skipped, 'No test ran.'] : skipped;
    const isLab = projectsConfigurations.projects[name]?.targets?.['lab'] !== undefined;
    const pointer = isLab
      ? [`These are the project's own tests. For the lab's points, run: npx nx lab ${name}`]
      : [];
    const success = !isEmpty && unsound.length === 0 && counts.failed === 0;
    return { success, lines: [...notes, ...pointer], counts };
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
