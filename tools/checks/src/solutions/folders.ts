/* Maintainers edit a worked solution as whole folders, one for each step. */
import { writeWhole } from '@lockstep/files';
import { compareSteps, diffPath, readSolution, storedSteps } from '@lockstep/cli/labs/stored';
import { readFiles } from '@lockstep/cli/system/read-files';
import { diffOf, workedSteps } from '@lockstep/handouts/worked-solution';
import type { Files } from '@lockstep/handouts/files';
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempDisposableSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const STARTER = 'starter';

/** Writes the starter and each step's code to subfolders of an empty `folder`. */
export function unpack(labFolder: string, folder: string): void {
  if (existsSync(folder) && readdirSync(folder).length > 0)
    throw new Error(`${folder} isn't empty. Delete it, or name another folder.`);
  for (const [id, files] of storedVersions(labFolder)) writeSources(join(folder, id), files);
}

/** Stores the steps in `folder` as the lab's diffs, and its starter if it has one. Returns the steps. */
export function pack(labFolder: string, folder: string): string[] {
  const ids = stepsIn(folder);
  if (ids.length === 0) throw new Error(`${folder} has no folder that is named after a step.`);
  if (existsSync(join(folder, STARTER)))
    writeSources(join(labFolder, STARTER), readSources(join(folder, STARTER)));
  let before = readSources(join(labFolder, STARTER));
  for (const id of ids) {
    const after = readSources(join(folder, id));
    writeWhole(diffPath(labFolder, id), diffOf(before, after));
    before = after;
  }
  for (const id of storedSteps(labFolder)) if (!ids.includes(id)) rmSync(diffPath(labFolder, id));
  return ids;
}

/**
 * Merges the edits made to one step since the last {@link pack} into all later steps.
 *
 * @throws at the first step with a conflict, whose files then have conflict markers.
 */
export function carry(labFolder: string, folder: string, from: string): void {
  const stored = storedVersions(labFolder);
  const ids = [STARTER, ...stepsIn(folder)];
  if (!ids.includes(from) || !stored.has(from)) throw new Error(`There is no packed step ${from}.`);
  let [base, fixed] = [stored.get(from) ?? {}, readSources(join(folder, from))];
  for (const id of ids.slice(ids.indexOf(from) + 1)) {
    const own = readSources(join(folder, id));
    const merged = mergeFiles(own, base, fixed);
    writeSources(join(folder, id), merged);
    const conflict = Object.entries(merged).find(([, text]) => /^<{7} /m.test(text));
    if (conflict !== undefined)
      throw new Error(
        `Resolve the conflict in ${join(folder, id, conflict[0])}, then carry from step ${id}.`,
      );
    [base, fixed] = [stored.get(id) ?? own, merged];
  }
}

function storedVersions(labFolder: string): Map<string, Files> {
  const steps = workedSteps(readSolution(labFolder)).map(({ id, after }) => [id, after] as const);
  return new Map([[STARTER, readSources(join(labFolder, STARTER))], ...steps]);
}

function stepsIn(folder: string): string[] {
  return readdirSync(folder)
    .filter((name) => /^(?:\w+\.)?\d+[a-z]?$/.test(name))
    .sort(compareSteps);
}

/** Leaves out the settings and types that `lockstep new` adds to a work folder. */
function readSources(folder: string): Files {
  return Object.fromEntries(Object.entries(readFiles(folder)).filter(([path]) => /^[^.].*\.ts$/.test(path)));
}

/** Replaces the sources in a folder. */
export function writeSources(folder: string, files: Files): void {
  for (const [path, text] of Object.entries(files)) writeWhole(join(folder, path), text);
  for (const path of existsSync(folder) ? Object.keys(readSources(folder)) : [])
    if (!Object.hasOwn(files, path)) rmSync(join(folder, path));
}

function mergeFiles(own: Files, base: Files, fixed: Files): Files {
  const merged = Object.keys({ ...own, ...fixed }).map((path) => [
    path,
    mergeText(own[path] ?? '', base[path] ?? '', fixed[path] ?? ''),
  ]);
  return Object.fromEntries(merged.filter(([, text]) => text !== ''));
}

function mergeText(own: string, base: string, fixed: string): string {
  if (base === fixed) return own;
  using folder = mkdtempDisposableSync(join(tmpdir(), 'lockstep-merge-'));
  writeSources(folder.path, { own, base, fixed });
  const git = spawnSync('git', ['merge-file', '-p', 'own', 'base', 'fixed'], {
    cwd: folder.path,
    encoding: 'utf8',
  });
  // A status up to 127 is the number of conflicts.
  if (git.status === null || git.status > 127) throw git.error ?? new Error(git.stderr);
  return git.stdout;
}
