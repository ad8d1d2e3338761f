import type { ExecutorContext } from '@nx/devkit';
import { argumentsOf, type PassedOptions } from '../arguments.ts';
import { runLockstep } from '../lockstep.ts';

/**
 * Runs `lockstep test` on the project's lab. Nx never caches the result, because it depends on files that Nx doesn't
 * track: the code in `--impl`, and the failures that earlier runs have remembered.
 */
export async function runLab(
  options: PassedOptions,
  context: ExecutorContext,
): Promise<{ success: boolean }> {
  const { projectName: lab, root } = context;
  if (lab === undefined) throw new Error('Name a lab, as in: nx lab raft');
  return runLockstep(root, ['test', lab, ...argumentsOf(options, context)]);
}
