import type { ExecutorContext } from '@nx/devkit';
import { refusalInWork } from '../../learner/our-code.ts';
import { argumentsOf, type PassedOptions } from '../arguments.ts';
import { fail, runLockstep, type Outcome } from '../lockstep.ts';

/**
 * Runs `lockstep test` on the project's lab. Nx never caches the result, because it depends on files that Nx doesn't
 * track: the code in `--impl`, and the failures that earlier runs have remembered.
 */
export async function runLab(options: PassedOptions, context: ExecutorContext): Promise<Outcome> {
  const { projectName: lab, root, cwd } = context;
  if (lab === undefined) throw new Error('Name a lab, as in: nx lab raft');
  const args = argumentsOf(options, context);
  const refusal = refusalInWork(root, cwd, { project: lab, target: 'lab', args });
  return refusal === undefined ? runLockstep(root, ['test', lab, ...args]) : fail(refusal);
}
