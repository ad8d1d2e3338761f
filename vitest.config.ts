import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { dirname, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  configDefaults,
  defineConfig,
  type Plugin,
  type TestProjectInlineConfiguration,
} from 'vitest/config';
import { BaseSequencer, type TestSpecification, type Vitest } from 'vitest/node';
import { prepareEnvironment } from './test-harness/test/environment.ts';

/**
 * Each package with a test folder is one project, under its Nx name. So `vitest run --project raft` and `nx test
 * raft` run the same files. Files named `*.full.test.ts`, and tests with the tag `full`, run only when
 * LOCKSTEP_FULL is 1. `*.ci.test.ts` and the tag `ci` also run when LOCKSTEP_CI is 1.
 *
 * With `--mode together`, as in `npm test`, all packages form one project. Projects share neither processes nor
 * modules, and reloading them for each package would take a quarter of the time.
 */
const root = dirname(fileURLToPath(import.meta.url));
const full = process.env['LOCKSTEP_FULL'] === '1';
const ci = full || process.env['LOCKSTEP_CI'] === '1';
const excluded = [
  ...configDefaults.exclude,
  '**/fixtures/**',
  ...(ci ? [] : ['**/*.ci.test.ts']),
  ...(full ? [] : ['**/*.full.test.ts']),
];

/** A timeout only ends a test that is stuck. It's far more than any test needs on a slow, busy machine. */
const STUCK_MS = (full ? 60 : 15) * 60_000;

/** The slowest files start first. If one started last, it would leave the other core idle. */
const LONGEST = [
  'tools/editions/test/machines.full',
  'tools/chaos/test/chaos.full',
  'labs/shardkv/test/suite',
  // These need no lab. A second test that did would build all labs again, before the first has cached them.
  'test-harness/simulator/test/explore/',
  'test-harness/simulator/test/shrink/',
  'libs/guest-machine/test/',
  'labs/kv/test/suite',
  'tools/checks/test/solutions',
  ...(full ? ['tools/checks/test/reports.ci'] : []),
  'tools/editions/test/packages',
  'tools/nx-plugin/test/lab',
  'labs/raft/test/suite',
  'tools/site/test/site',
  // These wait a lot. The static checks use that time, but only until they are done.
  'tools/grader/test/attacks',
  'test-harness/runner/test/run/run-job',
  'tools/chaos/test/chaos.test',
  'tools/cluster/test/cluster.test',
  'tools/cluster/test/full-store.test',
  'tools/queue/test/queue.test',
  'libs/host/test/processes.test',
  'libs/host/test/rpc/calls.test',
];

/** These tests use real processes and depend on timing, so a full run does them last, on an idle machine. */
const ALONE = '**/losses.full.test.ts';

/** These reset the module cache, so any later file would have to load and optimize its imports again. */
const LAST = ['libs/host/test/files/folders', 'tools/go/test/shortcuts', 'tools/cli/test/teacher/'];

/** Sorts the other files by path, because neighbours share warm code and idle children. Large projects go first. */
class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const counts = new Map<string, number>();
    for (const { project } of files) counts.set(project.name, (counts.get(project.name) ?? 0) + 1);
    const rank = ({ moduleId }: TestSpecification): number => {
      const matches = (start: string): boolean => moduleId.startsWith(join(root, start));
      if (LAST.some(matches)) return LONGEST.length + 1;
      return LONGEST.some(matches) ? LONGEST.findIndex(matches) : LONGEST.length;
    };
    const size = ({ project }: TestSpecification): number => counts.get(project.name) ?? 0;
    return files.toSorted(
      (a, b) => rank(a) - rank(b) || size(b) - size(a) || a.moduleId.localeCompare(b.moduleId),
    );
  }
}

function foldersIn(group: string): string[] {
  return existsSync(join(root, group))
    ? readdirSync(join(root, group)).map((name) => `${group}/${name}`)
    : [];
}

function packageFolders(): string[] {
  const nested = ['libs', 'labs', 'tools'].flatMap(foldersIn);
  return [...nested, 'test-harness', 'test-harness/simulator', 'test-harness/runner'].filter(
    (folder) => existsSync(join(root, folder, 'package.json')) && existsSync(join(root, folder, 'test')),
  );
}

/**
 * Returns the packages to test: that of the current folder, or else all. vitest doesn't search upward for its settings,
 * so each lab and library has a file that points here.
 */
function packagesHere(): string[] {
  if (process.argv.slice(2).some((word) => existsSync(join(word, 'lab.test.mjs'))))
    throw new Error('To test your own solution, run vitest in its folder: cd work/raft && npx vitest');
  const here = relative(root, process.cwd()).replaceAll('\\', '/');
  return packageFolders().includes(here) ? [here] : packageFolders();
}

/** One project for all packages, followed by the tests that must run alone. */
function together(): TestProjectInlineConfiguration[] {
  const include = packageFolders().map((folder) => `${folder}/test/**/*.test.ts`);
  return [
    { extends: true, test: { name: 'together', include, exclude: [...excluded, ALONE] } },
    ...(full
      ? [{ extends: true as const, test: { name: 'alone', include: [ALONE], sequence: { groupOrder: 1 } } }]
      : []),
  ];
}

function projectOf(folder: string): TestProjectInlineConfiguration {
  const name = nxName(folder);
  return {
    extends: true,
    test: { name, root: join(root, folder), include: ['test/**/*.test.ts'] },
  };
}

interface Manifest {
  readonly name: string;
  readonly dependencies?: Record<string, string>;
  readonly nx?: { readonly name?: string; readonly implicitDependencies?: string[] };
}

function manifestOf(folder: string): Manifest {
  return JSON.parse(readFileSync(join(root, folder, 'package.json'), 'utf8'));
}

function nxName(folder: string): string {
  const manifest = manifestOf(folder);
  return manifest.nx?.name ?? manifest.name;
}

/** Returns a lab's folder, and those of the labs and libraries that Nx says it depends on. */
function foldersBehind(lab: string): string[] {
  const packages = ['libs', 'labs']
    .flatMap(foldersIn)
    .filter((folder) => existsSync(join(root, folder, 'package.json')));
  const found = new Set([lab]);
  // A loop over a set also visits the members that it adds.
  for (const folder of found) {
    const { dependencies = {}, nx } = manifestOf(folder);
    const names = [...Object.keys(dependencies), ...(nx?.implicitDependencies ?? [])];
    for (const other of packages) if (names.includes(nxName(other))) found.add(other);
  }
  return [...found];
}

/**
 * A lab's tests don't import the library that they test, or even their suite: the runner bundles both. So this plugin
 * tells `--watch` about those files. It also tells the suites when `-t` is given, so that they leave out no test.
 */
function labSuites(): Plugin {
  let isWatching = false;
  return {
    name: 'lab-suites',
    configureVitest({ vitest, project, defineCacheKeyGenerator }) {
      isWatching = vitest.config.watch;
      // A cached module would skip the hook below.
      defineCacheKeyGenerator(() => (isWatching ? false : undefined));
      project.config.env['LOCKSTEP_BY_NAME'] = vitest.config.testNamePattern === undefined ? '' : '1';
    },
    transform(_code, file) {
      const [group, lab] = relative(root, file).split(/[\\/]/);
      if (!isWatching || group !== 'labs' || !file.endsWith('.test.ts')) return;
      for (const folder of foldersBehind(`labs/${lab}`))
        for (const source of sourcesIn(join(root, folder))) this.addWatchFile(source);
    },
  };
}

/** Adds the tests of each lab that bundles one of the files. vitest would only find the tests that import them. */
function withLabTests(files: readonly string[]): string[] {
  const paths = files.map((file) => relative(root, file).replaceAll('\\', '/'));
  const isChanged = (folder: string): boolean =>
    paths.some((path) => path.startsWith(`${folder}/`) && !path.startsWith(`${folder}/test/`));
  const tests = packageFolders()
    .filter((folder) => folder.startsWith('labs/') && foldersBehind(folder).some(isChanged))
    .flatMap((lab) => sourcesIn(join(root, lab, 'test')));
  return [...files, ...tests.map((file) => file.replaceAll('\\', '/'))];
}

/** vitest resolves paths against `root`, but a user in a package's folder types them relative to that folder. */
function resolveTypedPaths({ config }: Vitest): void {
  const { outputFile, related } = config;
  if (typeof outputFile === 'string') config.outputFile = resolve(outputFile);
  else for (const [name, file] of Object.entries(outputFile ?? {})) outputFile[name] = resolve(file);
  // These are already resolved, and may have been absolute from the start. So both readings count.
  related?.push(...related.map((file) => resolve(relative(root, file)).replaceAll('\\', '/')));
}

/** Adapts `--outputFile`, `--changed` and `related` to this repository. */
function commandLine(): Plugin {
  return {
    name: 'command-line',
    configureVitest({ vitest, project }) {
      // This hook runs once for each project.
      if (project !== vitest.projects[0]) return;
      resolveTypedPaths(vitest);
      const { config, vcs } = vitest;
      if (config.related !== undefined) config.related = withLabTests(config.related);
      vitest.vcs = { findChangedFiles: async (options) => withLabTests(await vcs.findChangedFiles(options)) };
    },
  };
}

/** Lists a package's TypeScript files, without its tests. */
function sourcesIn(folder: string): string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.ts') && !/^(test|node_modules)[\\/]/.test(path))
    .map((path) => join(folder, path));
}

export default defineConfig(({ mode }) => ({
  root,
  // Vite's own search for this file fails if the clone's path has brackets.
  tsconfig: join(root, 'tsconfig.base.json'),
  plugins: [labSuites(), commandLine()],
  test: {
    watch: false,
    env: prepareEnvironment(),
    pool: 'forks',
    // A process per file would cost more than many files take. A test that mocks a module imports it again.
    isolate: false,
    // Tests create a lot of garbage. A larger young generation saves a twentieth of the time.
    execArgv: ['--max-semi-space-size=64'],
    // Run children and checks keep the cores busy while a test waits, and each extra worker loads all modules again.
    // The slower tiers get one more worker, because their tests of browsers and real processes wait longer.
    maxWorkers: availableParallelism() + (ci ? 1 : 0),
    sequence: { sequencer: LongestFirst },
    testTimeout: STUCK_MS,
    hookTimeout: STUCK_MS,
    // A poll must give up before its test does, or the failure wouldn't show the last value.
    expect: { poll: { timeout: STUCK_MS / 2 } },
    exclude: excluded,
    tags: [
      { name: 'ci', description: 'Too slow for `npm test`.', skip: !ci },
      { name: 'full', description: 'Too slow for CI.', skip: !full },
    ],
    ...(mode === 'together' ? { projects: together() } : { projects: packagesHere().map(projectOf) }),
  },
}));
