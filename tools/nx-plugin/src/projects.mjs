// @ts-check
// Nx loads this file for every command, so it's plain JavaScript and needs no compiler.
import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isRepeatable, runsMany, targetArguments } from './command-line.mjs';

/** A project's checks read its own files, and the types of everything that it imports. */
const TYPES = ['default', '^default', '{workspaceRoot}/{package-lock,tsconfig*}.json'];

/**
 * Gives every package its tags, and the targets `lint` and `typecheck`. A lab also gets `begin`.
 *
 * @type {import('@nx/devkit').CreateNodes}
 */
export const createNodes = [
  '{{libs,labs,tools,test-harness}/*,test-harness}/package.json',
  (files, _options, { workspaceRoot }) =>
    files.map((file) => [file, { projects: { [dirname(file)]: projectIn(dirname(file), workspaceRoot) } }]),
];

/**
 * Makes a target run if its arguments may name a file to read or to write, because a target's inputs can't cover
 * that. So the input `arguments` in nx.json gets a new value. If we skipped the cache instead, Nx would tell the user
 * to drop --skip-nx-cache. Refuses a command line if Nx would drop some of the arguments.
 *
 * @type {import('@nx/devkit').PreTasksExecution}
 */
export const preTasksExecution = (_options, { argv }) => {
  const args = targetArguments(argv.slice(2));
  // Nx's own key has the arguments as numbers, so it takes step 1.10 for step 1.1.
  process.env['LOCKSTEP_NX_RUN'] = isRepeatable(args) ? JSON.stringify(args) : randomUUID();
  // Nx prints a task's heading twice if it's alone in a batch.
  if (!runsMany(argv.slice(2))) process.env['NX_BATCH_MODE'] ??= 'false';
  // Nx would set FORCE_COLOR for every task. That overrides NO_COLOR, and each Node process then warns about it.
  if (process.env['NO_COLOR']) process.env['FORCE_COLOR'] ??= '0';
};

/**
 * @param {string} folder
 * @param {string} workspaceRoot
 */
function projectIn(folder, workspaceRoot) {
  const [floor = '', name = ''] = folder.split('/');
  const isOfLab = ['labs', 'libs'].includes(floor) && existsSync(join(workspaceRoot, 'labs', name, 'lab.ts'));
  const isLab = isOfLab && floor === 'labs';
  const check = (/** @type {string} */ command, /** @type {string[]} */ ...inputs) => ({
    command: `${command} ${folder}`,
    cache: true,
    inputs: [...TYPES, ...inputs.map((path) => `{workspaceRoot}/${path}`)],
  });
  return {
    tags: [`floor:${floor}`, ...(isOfLab ? [`lab:${name}`] : []), ...(isLab ? ['system'] : [])],
    targets: {
      ...(isLab && { begin: { executor: '@lockstep/nx-plugin:begin' } }),
      lint: check(
        'oxlint --type-aware --deny-warnings --report-unused-disable-directives',
        '.oxlintrc.json',
        'tools/checks/src/lint-rules.mjs',
      ),
      typecheck: check('tsx tools/checks/src/typecheck.ts', 'tools/checks/src/typecheck.ts'),
    },
  };
}
