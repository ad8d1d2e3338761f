import { SETTINGS_FILE } from '@lockstep/runs/work-settings';
import { dependencyFolder, type LabInfo } from '@lockstep/test-harness/runner';
import type { EventEmitter } from 'node:events';
import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { loadOwnTests } from '../code/own-tests.ts';
import { LAB_TEST_FILE } from '../labs/vitest-files.ts';
import { UsageError } from '../terminal/exit.ts';
import { localize, type Io } from '../terminal/io.ts';
import { groupTests } from './groups.ts';
import { noTestRan } from './no-test-ran.ts';
import { Restarter, type WatchingVitest } from './restart.ts';
import { isSource, literalGlob, slashed, sourceGlobs, sourceRoots, sourcesIn } from './sources.ts';
import { ioInto, loadLab, type Target } from './target.ts';
import { brokenOwnTestsCode, failingCode, testFileCode } from './test-file.ts';

const SETTINGS = {
  // With `-t`, a hundred skipped tests would push the chosen ones off the screen.
  hideSkippedTests: true,
  // vitest would cache the list of tests that we generate, and miss a new test or a change to the course.
  fsModuleCache: false,
  // Node can load our program as it is. Without this setting, Vite would transform all of it in a clone.
  server: { deps: { external: [/[\\/]vitest-tests\.mjs$/] } },
};

/** The part of Vite's plugin context that we use. */
interface PluginContext {
  addWatchFile(path: string): void;
}

/** The part of a running vitest that we use. */
interface Vitest extends WatchingVitest {
  readonly config: {
    readonly watch: boolean;
    forceRerunTriggers: readonly string[];
    related?: string[] | undefined;
    readonly testNamePattern?: RegExp;
    readonly reporters: unknown[];
  };
  readonly vite: { readonly watcher: EventEmitter & { add(paths: readonly string[]): void } };
}

/** The hooks of our Vite plugin. They're declared here because a course may not have Vite installed. */
export interface Plugin {
  readonly name: string;
  config(): object;
  configResolved(config: { readonly root: string }): Promise<void>;
  configureVitest(context: { readonly vitest: Vitest }): void;
  resolveId(name: string): string | undefined;
  transform(this: PluginContext, code: string, path: string): Promise<string | undefined>;
}

/**
 * Returns the plugin that fills lab.test.mjs with a lab's tests.
 *
 * @param program the URL of the module that exports this function.
 */
export function labTestsPlugin(program: string, lab: string, layers: readonly string[]): Plugin {
  const targetIn = (folder: string): Target => ({
    lab,
    folder,
    with: layers,
    columns: process.stdout.columns,
  });
  let folder = '';
  let roots: readonly string[] = [];
  return {
    name: 'lockstep',
    config: () => ({ test: SETTINGS }),
    async configResolved({ root }) {
      folder = root;
      roots = await sourceRoots(targetIn(root));
    },
    configureVitest({ vitest }) {
      const { config } = vitest;
      config.reporters.push(noTestRan(() => config.testNamePattern));
      // `--changed` and `related` follow only imports and these globs.
      config.forceRerunTriggers = [
        ...config.forceRerunTriggers,
        ...sourceGlobs(roots),
        literalGlob(join(folder, SETTINGS_FILE)),
      ];
      // The globs have real paths, but the shell's $PWD may lead through a link.
      config.related &&= config.related.map((path) =>
        existsSync(path) ? slashed(realpathSync(path)) : path,
      );
      if (config.watch) restartOnSave(vitest, folder, roots);
    },
    // A unit test may import code that imports p-queue, and a work folder has no node_modules.
    resolveId: (name) =>
      name === 'p-queue' ? slashed(join(dependencyFolder(name), 'dist/index.js')) : undefined,
    async transform(_code, path) {
      if (basename(path) !== LAB_TEST_FILE) return undefined;
      const target = targetIn(dirname(path));
      const io = ioInto([], target);
      // These calls make vitest list the tests again after a change.
      for (const file of (await sourceRoots(target)).flatMap(sourcesIn)) this.addWatchFile(file);
      try {
        return await codeOfTests(io, program, target, (await loadLab(target)).lab);
      } catch (error) {
        if (!(error instanceof UsageError)) throw error;
        return failingCode(localize(io, error.text));
      }
    },
  };
}

async function codeOfTests(io: Io, program: string, target: Target, lab: LabInfo): Promise<string> {
  try {
    const own = await loadOwnTests(lab, target.folder, {});
    return testFileCode(program, target, groupTests(io, lab, own));
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    const graded = testFileCode(program, target, groupTests(io, lab, undefined));
    return `${graded}\n${brokenOwnTestsCode(localize(io, error.text))}`;
  }
}

/** Restarts the lab's tests when a source is saved, added or deleted. */
function restartOnSave(vitest: Vitest, folder: string, roots: readonly string[]): void {
  const { watcher } = vitest.vite;
  const restarter = new Restarter(vitest);
  vitest.config.reporters.push(restarter);
  const onFile = (path: string): void => {
    if (!isSource(roots, path)) return;
    // `addWatchFile` covers only the files that existed. A new one may be a missing import, or a test.
    watcher.emit('change', join(folder, LAB_TEST_FILE));
    restarter.onSave();
  };
  // vitest names a rerun after the last event that it sees, which should be the user's.
  for (const event of ['change', 'add', 'unlink']) watcher.prependListener(event, onFile);
  watcher.add(roots);
}
