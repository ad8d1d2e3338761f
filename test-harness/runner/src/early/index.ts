import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { startBuilder } from '../bundle/builders.ts';
import { bundleOf } from '../bundle/program-cache.ts';
import { labProgram, labsProgram } from '../bundle/programs.ts';
import { LANGUAGE_FILES, PACKAGE_LABS } from '../language-files.ts';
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
 * @param impl the folder that probably has the code. If that seems to be in Go, the children are for Go.
 * @param record the jobs will record their runs.
 */
export async function startEarly(
  labIds: readonly string[],
  suites: readonly string[],
  children: number,
  jobs?: number,
  impl?: string,
  record = false,
): Promise<ChildKeeper[]> {
  const language = impl === undefined ? undefined : likelyLanguage(labIds[0], impl);
  // The check for data races is a further job with the same code.
  const keepers = Array.from({ length: children }, () => new ChildKeeper(language ? undefined : jobs));
  const labs = labIds.map((id) => ({ id, folder: join(REPO_ROOT, 'labs', id) }));
  const [first] = labs;
  const areThere = labs.every(({ id, folder }) => /^[\w-]+$/.test(id) && existsSync(join(folder, 'lab.ts')));
  if (first === undefined || !areThere) return keepers;
  try {
    if (impl !== undefined && language === undefined && !record) await startBuilder();
    const files = suites.map((path) => resolve(path));
    const isAlone = labs.length === 1 || language !== undefined;
    const program = isAlone ? labProgram(first.id, first.folder, files, language) : labsProgram(labs);
    const options = childOptions(await bundleOf(program), { hasWasm: language !== undefined, record });
    await Promise.all(keepers.map((keeper) => keeper.prepare(options)));
  } catch {
    // The job will hit the same error and report it.
  }
  return keepers;
}

/** Returns the id of the code's language, unless that seems to be TypeScript. A wrong guess only costs time. */
function likelyLanguage(labId: string | undefined, impl: string): string | undefined {
  const { id, siblings } = LANGUAGE_FILES;
  const isModule = (place: string): boolean => siblings.some((name) => existsSync(join(impl, place, name)));
  const isAccepted = PACKAGE_LABS.values().some((one) => one.id === labId);
  return isAccepted && ['.', 'src', '..'].some(isModule) ? id : undefined;
}
