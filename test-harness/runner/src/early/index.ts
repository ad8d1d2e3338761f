import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { bundleOf } from '../bundle/program-cache.ts';
import { labProgram, labsProgram } from '../bundle/programs.ts';
import { ChildKeeper } from '../process/child-keeper.ts';
import { REPO_ROOT } from '../repo.ts';
import { childOptions } from '../run/child-options.ts';

/*
 * This module has few imports, so that children can start early. A child takes about as long to start as the parent
 * takes to prepare its first request.
 */

/**
 * Starts child processes early, for upcoming jobs. The caller must close them. Errors are ignored here: the job
 * then starts its own child, and reports the error.
 *
 * @param suites the extra suite files that the jobs will have.
 * @param jobs the number of jobs that each child may run.
 */
export async function startEarly(
  labIds: readonly string[],
  suites: readonly string[],
  children: number,
  jobs?: number,
): Promise<ChildKeeper[]> {
  const keepers = Array.from({ length: children }, () => new ChildKeeper(jobs));
  const labs = labIds.map((id) => ({ id, folder: join(REPO_ROOT, 'labs', id) }));
  const [first] = labs;
  const areThere = labs.every(({ id, folder }) => /^[\w-]+$/.test(id) && existsSync(join(folder, 'lab.ts')));
  if (first === undefined || !areThere) return keepers;
  try {
    const files = suites.map((path) => resolve(path));
    const options = childOptions(
      await bundleOf(labs.length === 1 ? labProgram(first.id, first.folder, files) : labsProgram(labs)),
    );
    await Promise.all(keepers.map((keeper) => keeper.prepare(options)));
  } catch {
    // The job will hit the same error and report it.
  }
  return keepers;
}
