import { findLayer } from '@lockstep/runs';
import { isIgnored } from '@lockstep/test-harness/load';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { layerFolders } from '../code/layers.ts';
import { LAB_TEST_FILE } from '../labs/vitest-files.ts';
import { UsageError } from '../terminal/exit.ts';
import { said } from '../terminal/io.ts';
import { groupTests } from './groups.ts';
import { ioInto, loadLab, type Target } from './target.ts';
import { failingCode, testFileCode } from './test-file.ts';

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

/** The hooks of our Vite plugin. They're declared here because a course may not have Vite installed. */
export interface Plugin {
  readonly name: string;
  config(): object;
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
        return testFileCode(program, target, await groupTests(io, loaded.lab, target.folder));
      } catch (error) {
        if (!(error instanceof UsageError)) throw error;
        return failingCode(said(io, error.message));
      }
    },
  };
}

/** Lists the folders of a lab's lower layers: the student's own, and in a clone our libraries. */
function foldersBelow(labs: readonly LabInfo[], lab: LabInfo, target: Target): string[] {
  const own = layerFolders(labs, lab, { impl: target.folder, with: target.with });
  const layers = lab.layers.map((id) => findLayer(labs, id));
  const entries = layers.flatMap(({ reference, libraries }) => [reference, ...Object.values(libraries)]);
  return [...own, ...entries.filter((entry) => existsSync(entry)).map((entry) => dirname(entry))];
}

/** Lists the files that a solution or its own tests may import. */
function sourcesIn(folder: string): string[] {
  const entries = readdirSync(folder, { withFileTypes: true }).filter(({ name }) => !isIgnored(name));
  return entries.flatMap((entry) => {
    const path = resolve(folder, entry.name);
    if (entry.isDirectory()) return sourcesIn(path);
    return /\.(ts|mts|json)$/i.test(entry.name) ? [path] : [];
  });
}
