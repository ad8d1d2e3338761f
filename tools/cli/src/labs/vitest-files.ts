/*
 * The two files that let vitest run a lab's graded tests in a work folder. They name only the lab.
 * The plugin in ../vitest does the work.
 */
import { msg } from '@lockstep/sentences';
import { API_FOLDER, type Files } from '@lockstep/handouts/files';
import { SETTINGS_FILE } from '@lockstep/runs/work-settings';
import { REPO_ROOT, type LabInfo } from '@lockstep/test-harness/runner';
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { localize, type Io } from '../terminal/io.ts';
import { shortPath } from '../terminal/shell.ts';

/** The file in which vitest finds the lab's tests. */
export const LAB_TEST_FILE = 'lab.test.mjs';

const PLUGIN = 'lockstep/vitest';

/** An editor opens this text for every test. Without the plugin, vitest fails the file because it has no tests. */
const LAB_TEST = `// This file stands for the lab's tests. The plugin in ${SETTINGS_FILE} adds them
// when vitest runs, so there is nothing to edit here.
//
// If a test fails, its report names the broken rule and the lines of your code.
// The lab's handout describes the tests, and "lockstep replay" repeats a failing run.
//
// If vitest finds no tests in this file, run "npx vitest" in this folder.
`;

/**
 * Returns the files for a work folder.
 *
 * @param folder where they go. Leave it out for a course, which installs Lockstep later.
 */
export function vitestFiles(lab: LabInfo, folder?: string): Files {
  const settings = `import { fileURLToPath } from 'node:url';
import { labTests } from ${quoted(pluginFor(folder))};

const api = fileURLToPath(new URL('${API_FOLDER}/index.ts', import.meta.url));

export default {
  root: fileURLToPath(new URL('.', import.meta.url)),
  plugins: [labTests(${quoted(lab.id)})],
  resolve: { alias: { '@lockstep/api': api } },
};
`;
  return { [SETTINGS_FILE]: settings, [LAB_TEST_FILE]: LAB_TEST };
}

/** Says how to run a work folder's tests with vitest, and what is missing for that. */
export function showVitestAdvice(io: Io, lab: LabInfo, folder: string): void {
  if (settingsIn(folder)?.includes('labTests') !== true) {
    const [plugin, call] = [quoted(pluginFor(folder)), `labTests(${quoted(lab.id)})`];
    return io.out(
      localize(
        io,
        msg`For the graded tests, import labTests from ${plugin} in vitest.config.mjs, and add ${call} to its
            plugins.`,
      ),
    );
  }
  io.out(
    localize(
      io,
      msg`You can also run the graded tests with "npx vitest" in ${shortPath(folder)}, or from your editor.`,
    ),
  );
  if (resolvesFrom(folder, 'vitest/package.json')) return;
  // The teacher's updates replace a course's package.json, so a student shouldn't change it.
  const flag = lab.course === undefined ? '--save-dev' : '--no-save';
  // npm picks the newest version that runs on the user's Node.
  io.out(localize(io, msg`For that, first install vitest: npm install ${flag} vitest`));
}

/** A folder outside any project can't import Lockstep by name, so it gets this installation's path. */
function pluginFor(folder: string | undefined): string {
  if (folder === undefined || resolvesFrom(folder, PLUGIN)) return PLUGIN;
  return pathToFileURL(join(REPO_ROOT, 'tools/cli/bin/vitest.mjs')).href;
}

function resolvesFrom(folder: string, name: string): boolean {
  try {
    createRequire(join(folder, SETTINGS_FILE)).resolve(name);
    return true;
  } catch {
    return false;
  }
}

function settingsIn(folder: string): string | undefined {
  const file = join(folder, SETTINGS_FILE);
  return existsSync(file) ? readFileSync(file, 'utf8') : undefined;
}

/** Quotes a lab's id or a URL, in which `%27` stands for a quote. */
function quoted(text: string): string {
  return `'${text.replaceAll("'", '%27')}'`;
}
