import { findLayer } from '@lockstep/runs';
import { isIgnored } from '@lockstep/test-harness/load';
import type { LabInfo } from '@lockstep/test-harness/runner';
import type { EventEmitter } from 'node:events';
import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { layerFolders } from '../code/layers.ts';
import { loadOwnTests } from '../code/own-tests.ts';
import { LAB_TEST_FILE } from '../labs/vitest-files.ts';
import { UsageError } from '../terminal/exit.ts';
import { said, type Io } from '../terminal/io.ts';
import { groupTests } from './groups.ts';
import { noTestRan } from './no-test-ran.ts';
import { ioInto, loadLab, type Target } from './target.ts';
import { brokenOwnTestsCode, failingCode, testFileCode } from './test-file.ts';

/** The files that a solution or its own tests may import. */
const SOURCE = /\.(ts|mts|json)$/i;

const SETTINGS = {
  // With `-t`, a hundred skipped tests would push the chosen ones off the screen.
  hideSkippedTests: true,
  // Node can load our program as it is. Without this setting, Vite would transform all of it in a clone.
  server: { deps: { external: [/[\\/]vitest-tests\.mjs$/] } },
};

/** The part of Vite's plugin context that we use. */
interface PluginContext {
  addWatchFile(path: string): void;
}

/** The part of a running vitest that we use. */
interface Vitest {
  readonly config: {
    readonly root: string;
    readonly testNamePattern?: RegExp;
    readonly reporters: unknown[];
  };
  readonly vite: { readonly watcher: EventEmitter };
}

/** The hooks of our Vite plugin. They're declared here because a course may not have Vite installed. */
export interface Plugin {
  readonly name: string;
  config(): object;
  configureVitest(context: { readonly vitest: Vitest }): void;
  transform(this: PluginContext, code: string, path: string): Promise<string | undefined>;
}

/**
 * Returns the plugin that fills lab.test.mjs with a lab's tests.
 *
 * @param program the URL of the module that exports this function.
 */
export function labTestsPlugin(program: string, lab: string, layers: readonly string[]): Plugin {
  return {
    name: 'lockstep',
    config: () => ({ test: SETTINGS }),
    configureVitest({ vitest }) {
      vitest.config.reporters.push(noTestRan(() => vitest.config.testNamePattern));
      rerunOnNewSources(vitest);
    },
    async transform(_code, path) {
      if (basename(path) !== LAB_TEST_FILE) return undefined;
      const target: Target = { lab, folder: dirname(path), with: layers, columns: process.stdout.columns };
      const io = ioInto([], target);
      // Lockstep bundles the code itself, so vitest doesn't see the imports. These calls make --watch rerun the tests.
      const watch = (folder: string): void => sourcesIn(folder).forEach((file) => this.addWatchFile(file));
      watch(target.folder);
      try {
        const loaded = await loadLab(target);
        foldersBelow(loaded.labs, loaded.lab, target).forEach(watch);
        return await codeOfTests(io, program, target, loaded.lab);
      } catch (error) {
        if (!(error instanceof UsageError)) throw error;
        return failingCode(said(io, error.message));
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
    return `${graded}\n${brokenOwnTestsCode(said(io, error.message))}`;
  }
}

/** `addWatchFile` covers only the files that exist. A new one may be a missing import, or a test. */
function rerunOnNewSources({ config: { root }, vite: { watcher } }: Vitest): void {
  const onFile = (path: string): void => {
    const isInWork = !relative(root, path).split(sep).some(isIgnored);
    if (isInWork && SOURCE.test(path)) watcher.emit('change', join(root, LAB_TEST_FILE));
  };
  watcher.on('add', onFile);
  watcher.on('unlink', onFile);
}

/** Lists the folders of a lab's lower layers: the student's own, and in a clone our libraries. */
function foldersBelow(labs: readonly LabInfo[], lab: LabInfo, target: Target): string[] {
  const own = layerFolders(labs, lab, { impl: target.folder, with: target.with });
  const layers = lab.layers.map((id) => findLayer(labs, id));
  const entries = layers.flatMap(({ reference, libraries }) => [reference, ...Object.values(libraries)]);
  return [...own, ...entries.filter((entry) => existsSync(entry)).map((entry) => dirname(entry))];
}

function sourcesIn(folder: string): string[] {
  const entries = readdirSync(folder, { withFileTypes: true }).filter(({ name }) => !isIgnored(name));
  return entries.flatMap((entry) => {
    const path = resolve(folder, entry.name);
    if (entry.isDirectory()) return sourcesIn(path);
    return SOURCE.test(entry.name) ? [path] : [];
  });
}
