/* The targets of a learner's work. They run in the user's folder, so that the commands in a report work from there. */
import type { ExecutorContext } from '@nx/devkit';
import { SETTINGS_FILE } from '@lockstep/runs/work-settings';
import { basename, dirname, isAbsolute, join, relative, sep } from 'node:path';
import { isRepeatable } from '../../command-line.mjs';
import { codeDigest, digestVariable, type Place } from '../../learner/digest.ts';
import {
  filesBelow,
  LAB_TEST_FILE,
  projectName,
  DEFAULT_WORK_FOLDER,
  enclosingWorkFolder,
} from '../../learner/folders.ts';
import { readSettings } from '../../learner/settings.ts';
import type { PassedOptions } from '../arguments.ts';
import { fail, runLockstep, runProgram, type Outcome } from '../lockstep.ts';

type Executor = (options: PassedOptions, context: ExecutorContext) => Promise<Outcome>;
type Task = (place: Place, args: readonly string[]) => Promise<Outcome>;

const OWN_TEST = /\.lockstep\.ts$/i;
const UNIT_TEST = /\.(?:test|spec)\.[cm]?[jt]sx?$/;

/** Runs `lockstep test` on the folder and its lower layers. */
export const lab: Executor = cached(testWithLockstep);

/** Runs the learner's own tests: the scenarios with `lockstep test`, and the unit tests with vitest. */
export const test: Executor = cached(async (place, args) => {
  const { root, folder } = place;
  const names = filesBelow(join(root, folder)).map((file) => basename(file));
  const hasScenarios = names.some((name) => OWN_TEST.test(name));
  const hasUnitTests = names.some((name) => UNIT_TEST.test(name) && name !== LAB_TEST_FILE);
  if (!hasScenarios && !hasUnitTests)
    return fail(
      `${folder} has no tests of your own. For the graded tests, run: npx nx lab ${projectName(folder)}\n` +
        `To add a test, run: npx nx begin ${readSettings(root, join(root, folder)).lab} ${shown(place)} --test`,
    );
  if (!hasScenarios && args.length > 0)
    return fail(`The arguments are for tests in *.lockstep.ts, and ${folder} has none.`);
  const outcomes = [
    ...(hasScenarios ? [await testWithLockstep(place, ['--part', 'T', ...args])] : []),
    ...(hasUnitTests ? [await runUnitTests(place)] : []),
  ];
  return { success: outcomes.every(({ success }) => success) };
});

/** Checks the types as an editor does: with the folder's tsconfig.json, and with that of its tests. */
export const typecheck: Executor = cached(async ({ root, cwd, folder }, args) => {
  const compiler = join(root, 'node_modules/typescript-native/bin/tsc');
  const found = filesBelow(join(root, folder)).filter((file) => basename(file) === 'tsconfig.json');
  let success = true;
  for (const file of new Set([join(root, folder, 'tsconfig.json'), ...found]))
    success = (await runProgram(compiler, ['--noEmit', '-p', file, ...args], cwd)).success && success;
  return { success };
});

/** Runs `lockstep submit` on the folder. */
export const submit: Executor = async ({ args = [] }, context) => {
  const place = placeOf(context);
  const { lab: id } = readSettings(place.root, join(place.root, place.folder));
  if (id === undefined) return failWithoutLab(place);
  return runLockstep(place.root, ['submit', id, shown(place), ...args], place.cwd);
};

/**
 * Nx computes a task's cache key when the command starts, and the task reads the code later. After a save in between,
 * Nx would store the new code's pass under the old code's key.
 */
function cached(task: Task): Executor {
  return async ({ args = [] }, context) => {
    const place = placeOf(context);
    const isUnchanged = (): boolean =>
      codeDigest(place) === process.env[digestVariable(place.folder, 'CODE')];
    const wasUnchanged = isUnchanged();
    const outcome = await task(place, args);
    if (!outcome.success || !isRepeatable(args) || (wasUnchanged && isUnchanged())) return outcome;
    return fail(
      `The code of ${place.folder} changed while Nx was running, so this pass doesn't count. Run it again.`,
    );
  };
}

async function testWithLockstep(place: Place, args: readonly string[]): Promise<Outcome> {
  const { root, cwd, folder } = place;
  const { lab: id, layers } = readSettings(root, join(root, folder));
  if (layers === undefined)
    return fail(
      `Nx can't read the lower layers in ${folder}/${SETTINGS_FILE}. Call labTests once, with plain strings:\n` +
        "  labTests('kv', { with: ['raft=../raft'] })",
    );
  if (id === undefined) return failWithoutLab(place);
  const below = layers.flatMap((layer) => ['--with', `${layer.id}=${typedFrom(cwd, layer.choice)}`]);
  return runLockstep(root, ['test', id, '--impl', shown(place), ...below, ...args], cwd);
}

async function runUnitTests({ root, cwd, folder }: Place): Promise<Outcome> {
  // Nothing confines a unit test, and a folder elsewhere may be a student's submission in a teacher's clone.
  if (dirname(folder) !== DEFAULT_WORK_FOLDER && enclosingWorkFolder(root, cwd) !== folder)
    return fail(
      `Unit tests run without a sandbox. If you trust those in ${folder}, run "npx nx test" in that folder.`,
    );
  const args = ['run', '--exclude', LAB_TEST_FILE];
  return runProgram(join(root, 'node_modules/vitest/vitest.mjs'), args, join(root, folder));
}

function failWithoutLab({ folder }: Place): Outcome {
  return fail(
    `Nx can't tell the lab of ${folder}. To restore its files, run: npx lockstep new LAB ${folder}`,
  );
}

function placeOf({ root, cwd, projectName: name = '', projectsConfigurations }: ExecutorContext): Place {
  return { root, cwd, folder: projectsConfigurations.projects[name]?.root ?? '' };
}

/** Returns the work folder's path as the user would type it. */
function shown({ root, cwd, folder }: Place): string {
  return relative(cwd, join(root, folder)) || '.';
}

/** Shortens a layer's path. It keeps a separator, or a missing folder `paxos` would stand for our Paxos. */
function typedFrom(cwd: string, choice: string): string {
  if (!isAbsolute(choice)) return choice;
  const path = relative(cwd, choice);
  return path.includes(sep) ? path : `.${sep}${path}`;
}
